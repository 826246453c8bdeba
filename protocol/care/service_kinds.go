package care

import (
	"strings"

	"xiangyi/protocol"
)

// Kinds of the payment service that other services read through Invoice.
const (
	KindOrder   protocol.Kind = "pay-order"
	KindPayment protocol.Kind = "payment"
	KindRefund  protocol.Kind = "refund"
	KindTill    protocol.Kind = "till"
	KindDebt    protocol.Kind = "pay-debt"
)

// OrderID names the order of a record, alike at every site.
func OrderID(about protocol.Ref) ID { return ID(about.Kind) + "." + about.ID }

// OrderSource is the inverse of OrderID.
func OrderSource(order ID) protocol.Ref {
	kind, id, _ := strings.Cut(string(order), ".")
	return protocol.Ref{Kind: protocol.Kind(kind), ID: ID(id)}
}

// OrderPath is the page on which an order is paid, and its receipt.
func OrderPath(order ID) string { return "/payment/order/" + string(order) }

// KindVisitNote is the kind of a doctor's notes of visits. The record service owns them; who prescribes reads what such a note decided.
const KindVisitNote protocol.Kind = "visit-note"

// VisitRef names a note.
func VisitRef(id ID) protocol.Ref { return protocol.Ref{Kind: KindVisitNote, ID: id} }

// KindSkinTest is the kind of SkinTest. The prescription service owns it, and the record service counts a positive
// one among the patient's allergies.
const KindSkinTest protocol.Kind = "skin-test"
