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
	errand care.Errand // of the relatives who are told too; empty: that of the page
}

// addressee lets a relative hear of an order that they may pay. Notices that lead to the order's own path reach no
// delegate. The other path names the charged record, so the engine hides the notice if that becomes protected.
func addressee(r protocol.Reader, v *billing.Invoice) (recipient, error) {
	private := recipient{person: v.Person, path: billing.OrderPath(v.ID)}
	if v.Errand == "" {
		return private, nil
	}
	protected, err := protectedCharge(r, &v.Charge)
	if err != nil && !care.IsRefusal(err) && !errors.Is(err, protocol.ErrNotFound) {
		return private, err
	}
	if protected || err != nil {
		return private, nil
	}
	return recipient{v.Person, "/payment/for/" + string(v.About.Kind) + "/" + string(v.About.ID), v.Errand}, nil
}

// tell notifies a person once per record and reason. Money is booked even if their record has not arrived.
func tell(d *care.Deed, to recipient, about protocol.Ref, reason, text string) error {
	routine := reason == "paid" || reason == "payment-failed" || reason == "refunded" // the others ask for something
	err := care.Notify(d, care.Notice{
		Person: to.person, About: about, Reason: reason, Text: text, Path: to.path, Routine: routine, Errand: to.errand,
	})
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	return err
}

func notifyResults(d *care.Deed, v *billing.Invoice) error {
	to, err := addressee(d, v)
	if err != nil {
		return err
	}
	var errs []error
	announce := func(about protocol.Ref, reason, text string, fen care.Fen) {
		errs = append(errs, tell(d, to, about, reason, fmt.Sprintf(text, fen.Yuan())))
	}
	for _, p := range v.Payments {
		about := billing.PaymentKind.Ref(p.Number)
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
		about := billing.RefundKind.Ref(r.Number)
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
