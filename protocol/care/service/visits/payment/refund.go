package payment

import (
	"strings"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

const (
	maxPartialRefunds = 20 // of one order; providers allow about 50
	maxNote           = 200
)

// Waiver is the input of payment.refund.
type Waiver struct {
	Order  care.ID  `json:"order"`
	Shown  care.Fen `json:"shown"`  // the refundable amount on the page, so that two officers do not both refund
	Amount string   `json:"amount"` // yuan
	Reason string   `json:"reason"`
}

// refund lowers what an order costs. settle then returns the surplus like any other.
func (b Books) refund(d *care.Deed, in Waiver) error {
	v, err := b.Invoice(d, in.Order)
	if err != nil {
		return err
	}
	fen, ok := care.ParseYuan(in.Amount)
	switch {
	case refundedByLine(v):
		return protocol.Refuse("by-line", "已经收费发药的订单，请按项目退费").Offer(salePath(v.Sales[0]))
	case !ok || fen <= 0:
		return badAmount("amount")
	case fen > v.Paid:
		return protocol.Refuse("over-refund", "最多还能退 %s 元", v.Paid.Yuan()).OnField("amount")
	case in.Shown != v.Paid:
		return protocol.Refuse("amount-changed", "应退金额有变化，或者已经退过，请重新核对")
	case fen < v.Paid && (v.Insured || v.Due > 0 || len(v.Refunds) >= maxPartialRefunds):
		return protocol.Refuse("whole-only", "医保结算过的、没有缴清的或退款次数太多的订单，只能全额退款").OnField("amount")
	}
	if err := checkNote(in.Reason, "reason"); err != nil {
		return err
	}
	v.Order.Waived = v.Total() + v.Offset - (v.Paid - fen)
	v.Order.Reason = in.Reason
	v.Balance(d.Now())
	return settle(d, v)
}

// refundedByLine reports an order that is lowered by a return. On a disputed one the sale stands, and a second
// payment is refunded.
func refundedByLine(v *billing.Invoice) bool { return len(v.Sales) > 0 && !v.Disputed }

func salePath(sale care.ID) string { return "/prescription/sale/" + string(sale) }

func checkNote(text, field string) error {
	if strings.TrimSpace(text) == "" || utf8.RuneCountInString(text) > maxNote {
		return protocol.Refuse("bad-note", "请写明情况，不超过 200 字").OnField(field)
	}
	return nil
}
