package billing

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Kinds of the payment service that other services read through Invoice.
const (
	KindOrder   protocol.Kind = "pay-order"
	KindPayment protocol.Kind = "payment"
	KindRefund  protocol.Kind = "refund"
	KindTill    protocol.Kind = "till"
	KindDebt    protocol.Kind = "pay-debt"
)

// OrderPath is the page on which an order is paid, and its receipt.
func OrderPath(order care.ID) string { return "/payment/order/" + string(order) }
