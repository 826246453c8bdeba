package counter_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/visits/payment"
)

func TestListsOfSalesFollowACorrectedPayment(t *testing.T) {
	v := Clinic(t)
	note, _ := v.Visit()
	sale := v.MustSubmit(ActCheckout, v.FormOf(note))
	expect := func(want string) {
		t.Helper()
		v.Advance(time.Minute)
		sales := caretest.Show[forms.ListPage](v.V01, Doctor, "prescription.sales", care.AboutPerson{Person: Granny}).Table
		today := caretest.Show[CounterPage](v.V01, Doctor, "prescription.counter", nil).Done
		if a, b := sales.Rows[0].Cells[2].Text, today.Rows[0].Cells[3].Text; a != want || b != want {
			t.Errorf("the patient's sales say %s and today's list %s, want %s", a, b, want)
		}
	}
	expect("现金")

	order := BillOrder(note)
	var cash billing.Payment
	v.V01.Look(func(r protocol.Reader) error {
		found, err := care.All(r, billing.PaymentKind, billing.PaymentsByOrder.For(order))
		cash = found[0].Value
		return err
	})
	v.V01.Do(Doctor, "payment.return-cash", payment.CashBack{Order: order, Payment: cash.Number, Shown: cash.Fen, Void: true})
	expect("记账")
	v.V01.Do(Doctor, "payment.tender", payment.TenderInput{Order: order, Shown: cash.Fen, Paid: billing.SoldQR})
	expect("收款码")
	v.GiveBack(sale, []string{"2", "1", "1"}, nil)
	expect("收款码")
}
