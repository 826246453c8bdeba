package consult_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/serviceregistry"
)

// voidCash has the village doctor take back the cash entry of a question.
func (f *fixture) voidCash(id care.ID) {
	f.t.Helper()
	in := payment.CashBack{Order: care.OrderID(consultation.CaseKind.Ref(id)), Shown: questionFee, Void: true}
	f.station.Look(func(r protocol.Reader) error {
		v, err := billing.ReadInvoice(r, billing.Charge{About: consultation.CaseKind.Ref(id)})
		if err == nil {
			in.Payment = v.Payments[0].Number
		}
		return err
	})
	f.do(f.station, villageDoctor, "payment.return-cash", in)
}

func TestVoidedCashTakesACaseOutOfTheQueue(t *testing.T) {
	f := setUp(t)
	id := f.pay(f.ask(nil))
	f.voidCash(id)
	f.expect(id, consultation.Unpaid, "")
	f.county.StateReason(doctor, patient.ID)
	f.county.Refused("case-unpaid", verified(doctor), "consult.accept", form{"case": id})
	f.expect(f.pay(id), consultation.Queued, "")
}

func TestCompletedCaseWithVoidedCashStaysDue(t *testing.T) {
	f := setUp(t)
	id := f.active()
	f.voidCash(id)
	f.do(f.county, doctor, "consult.close", conclusion(id))
	listed := func(want string) {
		t.Helper()
		f.county.Look(func(r protocol.Reader) error {
			number := billing.PaymentNumber(r, "", care.OrderID(consultation.CaseKind.Ref(id)))
			d, err := care.ReadOrNone(r, payment.DifferenceKind, payment.DifferenceRef(payment.Underpaid, number).ID)
			if d.State != want {
				t.Errorf("the underpayment is %q, want %q", d.State, want)
			}
			return err
		})
	}
	listed("open")
	f.pay(id)
	listed("done")
}

// Back in a queue, the case could be cancelled or expire, which refunds an interpretation that was delivered.
func TestSignedInterpretationIsNotHandedOver(t *testing.T) {
	f := setUp(t)
	f.labReport(1, "lab1")
	id := f.accept(f.do(f.station, patient, "consult.interpret", request(form{"reports": []string{"r1"}})))
	f.do(f.county, doctor, "consult.explain", form{"case": id, "text": "一个月后复查"})
	f.applySignature(doctor, protocol.Ref{Kind: consult.KindInterpretation, ID: id})
	f.county.Refused("already-signed", doctor, "consult.hand-over", form{"case": id, "doctor": colleague.ID, "text": "下班"})
}

func TestOnlyAFullRefundCancelsAQueuedCase(t *testing.T) {
	for amount, want := range map[string]consultation.Outcome{"8": consultation.Cancelled, "3": consultation.Expired} {
		f, finance := setUp(t), caretest.Staff("f1", care.Finance)
		id := f.pay(f.ask(nil))
		order := care.OrderID(consultation.CaseKind.Ref(id))
		if page := caretest.Show[payment.OrderPage](f.county, finance, "payment.order", form{"order": order}); page.RefundNote == "" {
			t.Error("the refund form does not say what becomes of the case")
		}
		f.do(f.county, finance, "payment.refund", payment.Waiver{Order: order, Shown: questionFee, Amount: amount, Reason: "患者取消"})
		if want == consultation.Expired {
			f.expect(id, consultation.Queued, "")
			f.Advance(25 * time.Hour)
			f.Chores()
			f.Settle()
		}
		f.expect(id, consultation.Closed, want)
		f.do(f.station, villageDoctor, "payment.return-cash", payment.CashBack{Order: order, Shown: questionFee, Payment: f.invoice(id).Payments[0].Number})
		if v := f.invoice(id); len(v.Refunds) != 1 || v.Refunds[0].Fen != questionFee || v.SurplusAt("v01") != 0 {
			t.Errorf("refunded %+v, and %d more is owed", v.Refunds, v.SurplusAt("v01"))
		}
	}
}

func (f *fixture) invoice(id care.ID) (v *billing.Invoice) {
	f.t.Helper()
	f.county.Look(func(r protocol.Reader) (err error) {
		v, err = payment.BooksOf(serviceregistry.Services()).Invoice(r, care.OrderID(consultation.CaseKind.Ref(id)))
		return err
	})
	return v
}

func TestFeeOfAWithdrawnCompletedCaseGoesToFinance(t *testing.T) {
	f := setUp(t)
	id := f.active()
	order := care.OrderID(consultation.CaseKind.Ref(id))
	listed := func(want string) {
		t.Helper()
		f.county.Look(func(r protocol.Reader) error {
			at := payment.DifferenceRef(payment.WithdrawnPaid, billing.PaymentNumber(r, "", order))
			d, err := care.ReadOrNone(r, payment.DifferenceKind, at.ID)
			if d.State != want {
				t.Errorf("the difference is %q, want %q", d.State, want)
			}
			return err
		})
	}
	f.do(f.county, doctor, "consult.close", conclusion(id))
	listed("")
	f.do(f.county, supervisor, "correction.withdraw", form{"kind": consultation.KindCase, "id": id, "reason": "wrong-patient"})
	listed("open")
	refund := payment.Waiver{Order: order, Shown: questionFee, Amount: "8", Reason: "记错了患者"}
	f.do(f.county, caretest.Staff("f1", care.Finance), "payment.refund", refund)
	listed("done")
}
