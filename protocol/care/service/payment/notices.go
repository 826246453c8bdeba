package payment

import (
	"errors"
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

type recipient struct {
	person care.ID
	path   string
}

func addressee(v *billing.Invoice) recipient { return recipient{v.Person, billing.OrderPath(v.ID)} }

// tell notifies a person once per record and reason. Money is booked even if their record has not arrived.
func tell(d *care.Deed, to recipient, about protocol.Ref, reason, text string) error {
	routine := reason == "paid" || reason == "payment-failed" || reason == "refunded" // the others ask for something
	err := care.Notify(d, care.Notice{Person: to.person, About: about, Reason: reason, Text: text, Path: to.path, Routine: routine})
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	return err
}

func notifyResults(d *care.Deed, v *billing.Invoice) error {
	var errs []error
	announce := func(about protocol.Ref, reason, text string, fen care.Fen) {
		errs = append(errs, tell(d, addressee(v), about, reason, fmt.Sprintf(text, fen.Yuan())))
	}
	for _, p := range v.Payments {
		about := ref(billing.KindPayment, p.Number)
		switch {
		case p.Received() > 0 && paidByInsurer(p.Method):
			announce(about, "paid", "医保已经为您支付 %s 元，可以在“缴费和退款”里查看。", p.Received())
		case p.Received() > 0:
			announce(about, "paid", "您的 %s 元缴费已经收到，可以在“缴费和退款”里查看。", p.Received())
		case p.State == billing.PaymentClosed && p.Cause == CauseDeclined && v.Payable():
			announce(about, "payment-failed", "您的 %s 元缴费没有成功，可以换一种方式再试。", p.Fen)
		}
	}
	for _, r := range v.Refunds {
		about := ref(billing.KindRefund, r.Number)
		movesMoney := r.Fen > 0 && r.Method != billing.PayWriteOff
		switch {
		case r.State != billing.RefundDone || r.Method.AtCounter() || !movesMoney:
		case paidByInsurer(r.Method):
			announce(about, "refunded", "您的医保结算已撤销，医保付的 %s 元已经退回医保。", r.Fen)
		default:
			announce(about, "refunded", "您的退款 %s 元已经原路退回，请留意到账。", r.Fen)
		}
	}
	return errors.Join(errs...)
}

func paidByInsurer(m billing.PayMethod) bool {
	return m == billing.PayInsurance || m == billing.PayTerminal
}
