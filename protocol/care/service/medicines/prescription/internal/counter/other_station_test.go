package counter_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/visits/payment"
)

// sellElsewhere dispenses 13.60 of medicines at a station that has only the sheet.
func sellElsewhere(v *Village, slip Slip) (id, sale, order care.ID) {
	v.T.Helper()
	_, id = v.Visit()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v02"})
	v.Settle()
	slip.Code, slip.Batch, slip.Packs = v.Code(id), []string{"A", "B"}, []string{"2", "1"}
	sale = v.V02.Do(Colleague, ActHandOut, v.V02.AtCounter(Colleague, slip)).About.ID
	v.Settle()
	return id, sale, care.OrderID(chart.PrescriptionKind.Ref(id))
}

func TestAnotherStationNamesItsDebtorAndFindsTheSale(t *testing.T) {
	v := Clinic(t)
	id, sale, order := sellElsewhere(v, Slip{Paid: "cash", Amount: "5"})
	name := caretest.Show[CounterPage](v.V02, Colleague, "prescription.counter", Question{}).Done.Rows[0].Cells[1].Text
	bill := caretest.Show[payment.OrderPage](v.V02, Colleague, "payment.order", payment.ByOrder{Order: order})
	for title, page := range map[string]any{
		"order":  bill,
		"debts":  caretest.Show[payment.Tables](v.V02, Colleague, "payment.debts", nil),
		"return": caretest.Show[SalePage](v.V02, Colleague, "prescription.sale", SaleInput{sale}),
	} {
		if name == "" || !strings.Contains(fmt.Sprint(page), name) {
			t.Errorf("the %s page does not name %q", title, name)
		}
	}
	if !strings.Contains(fmt.Sprint(bill.Buttons), paths.Sale(sale)) {
		t.Error("the order does not lead to its sale")
	}
	_, err := v.V02.Try(Colleague, ActHandOut, v.V02.AtCounter(Colleague, v.Slip(id)))
	if no, refused := protocol.AsRefusal(err); !refused || no.Next != paths.Sale(sale) {
		t.Errorf("the used slip does not lead to its sale: %v", err)
	}
}

func TestAStationRefundsOnceAfterThePrescriptionHasMovedOn(t *testing.T) {
	for _, cancelled := range []bool{false, true} {
		v := Clinic(t)
		id, sale, order := sellElsewhere(v, Slip{Paid: "cash"})
		v.V02.Do(Colleague, "prescription.take-back", Mistake{sale, "拿错了"})
		v.Settle()
		v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
		v.Settle()
		back := payment.TenderInput{Order: order, Shown: 1360, Refund: true, Paid: "cash", Amount: "1"}
		v.V02.Refused("nothing-to-return", Colleague, "payment.tender", back)
		if cancelled {
			v.V01.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: id, Why: "不用了"})
		} else {
			less := Slip{Code: v.Code(id), Batch: []string{"A", ""}, Packs: []string{"2", "0"}, Paid: "cash", Why: "缺货"}
			less.Shown = 1000
			v.V01.Do(Doctor, ActHandOut, v.V01.AtCounter(Doctor, less))
			back.Shown = 600
		}
		v.Settle()
		kept := 1360 - back.Shown
		v.V02.Do(Colleague, "payment.tender", back)
		back.Shown, back.Amount = back.Shown-100, ""
		v.V02.Do(Colleague, "payment.tender", back)
		v.V02.Refused("nothing-to-return", Colleague, "payment.tender", back)
		expectOrder(v, order, kept, 0, 0)
		v.V02.Refused("nothing-to-return", Colleague, "payment.tender", back)
	}
}

func TestAnotherStationCanClaimWhatItSells(t *testing.T) {
	for _, how := range []string{InsureOrder, InsureLater} {
		v := Clinic(t)
		v.County.Seed(payment.SettingsRef, "", &payment.Settings{National: true})
		_, _, order := sellElsewhere(v, Slip{Insure: how})
		v.V02.Look(func(r protocol.Reader) error {
			got, err := payment.Books{Billing}.Invoice(r, order)
			if err != nil {
				return err
			}
			if authorised := got.LastClaim() != nil; !got.Claimable() || authorised != (how == InsureLater) {
				t.Errorf("%s: claimable %t, authorised %t", how, got.Claimable(), authorised)
			}
			return nil
		})
	}
}

func TestFinanceFindsAStationsDebtOnce(t *testing.T) {
	for _, slip := range []Slip{{Paid: billing.SoldOnAccount}, {Paid: "cash", Amount: "5"}} {
		v, finance := Clinic(t), caretest.Staff("f01", care.Finance)
		sellElsewhere(v, slip)
		debts := caretest.Show[payment.Tables](v.County, finance, "payment.debts", nil)[0].Rows
		if len(debts) != 1 {
			t.Fatalf("%s: the debts are %v", slip.Paid, debts)
		}
		for to, want := range map[string]int{"": 1, "2020-01-01": 0} {
			in := map[string]string{"q": debts[0].Cells[0].Text, "to": to}
			if got := caretest.Show[payment.Tables](v.County, finance, "payment.orders", in)[0].Rows; len(got) != want {
				t.Errorf("%s: %v finds %v", slip.Paid, in, got)
			}
		}
	}
}

func TestAnotherStationLearnsThatTheNoteWasCorrected(t *testing.T) {
	v := Clinic(t)
	note, id := v.Visit()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v02"})
	v.Settle()
	revised := func() bool {
		return caretest.Show[CounterPage](v.V02, Colleague, "prescription.counter", Question{Code: v.Code(id)}).Revised != nil
	}
	before := revised()
	v.Advance(time.Minute)
	v.V01.Seed(chart.VisitNoteKind.Ref(note), Granny, &chart.Note{Person: Granny, By: Doctor.ID, NoteText: chart.NoteText{Diagnosis: "1型糖尿病", Code: "E10.9"}})
	v.Settle()
	if before || !revised() {
		t.Errorf("the page warns before the correction: %t, and after it: %t", before, revised())
	}
}
