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
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/visits/payment"
)

func counterOf(v *Village, at *caretest.Site, who care.Actor, id care.ID) *Checkout {
	return caretest.Show[CounterPage](at, who, "prescription.counter", Question{Code: v.Code(id)}).Checkout
}

func expectInsuranceButtons(t *testing.T, c *Checkout, want string) {
	t.Helper()
	var got []string
	for _, b := range c.Tender(screen.Page{}).Buttons {
		if b.Name == "insure" {
			got = append(got, b.Value)
		}
	}
	if fmt.Sprint(got) != want {
		t.Errorf("the insurance buttons are %v, want %s; problems: %v", got, want, c.Claim.Problems)
	}
}

// insurerAnswers lists a cover for diabetes, and has the fund pay 3.00.
func insurerAnswers(v *Village, order care.ID) {
	v.Settle()
	var e *billing.Estimate
	v.County.Look(func(r protocol.Reader) (err error) {
		e, err = billing.ReadEstimate(r, order)
		return err
	})
	v.County.Do(care.Machine("payment"), payment.ActClaim, payment.ClaimStep{
		Claim:  payment.Claim{Number: e.ID, Step: 1, Stage: payment.ClaimEstimated},
		Answer: &billing.ClaimAnswer{Covers: []billing.ChronicCover{{Code: "M01600", Name: "糖尿病"}}, Queried: v.Now()},
	})
	v.County.Do(care.Machine("payment"), payment.ActResult, payment.Result{
		Number: e.ID, Method: billing.PayInsurance, State: billing.PaymentClosed, Cause: billing.CauseEstimated, Fen: e.Total, Fund: 300,
	})
	v.Settle()
}

func TestAStationTakesTheOwnShareOfACountyPrescription(t *testing.T) {
	v := InsuredClinic(t)
	v.Settle()
	prescriber := Paediatric
	v.County.Do(caretest.Staff("f01", care.Finance), payment.ActMapCodes, payment.Mappings{Codes: []payment.Mapping{
		{Type: payment.CodeStaff, Own: string(prescriber.ID), Code: "D990101000002"},
	}})
	v.County.StateReason(prescriber, Granny)
	id := v.DraftAt(v.County, prescriber, Granny, OralLine("metformin", "0.5", "bid", 7))
	v.County.Do(prescriber, "people.sign", SignInput{ID: id, As: prescription.AsPrescriber})
	v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: prescription.AsReviewer})
	v.Settle()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	v.Settle()
	order := care.OrderID(chart.PrescriptionKind.Ref(id))
	expectInsuranceButtons(t, counterOf(v, v.V01, Doctor, id), "[ask]")

	ask := v.Slip(id)
	ask.Paid, ask.Insure = "", InsureAsk
	v.V01.Do(Doctor, ActHandOut, v.V01.AtCounter(Doctor, ask))
	insurerAnswers(v, order)
	page := counterOf(v, v.V01, Doctor, id)
	if !page.Estimated() || page.Terms.Cover == nil || page.Terms.Cover.Value != "M01600" {
		t.Fatalf("the estimate is not offered under the cover that the county chose: %+v", page.Terms.Cover)
	}
	v.ExpectPage("prescription/checkout", page, "待收自付 0.80 元")
	pay := v.Slip(id)
	pay.Estimate, pay.Disease = page.Estimate.ID, "M01600"
	sale := v.Sale(v.V01.Do(Doctor, ActHandOut, v.V01.AtCounter(Doctor, pay)).About.ID)
	if sale.Order != order || !sale.Authorised || sale.Takings != (billing.Takings{Cash: 80, Insurance: 300}) {
		t.Errorf("the sale is %+v", sale.Sale)
	}
}

func TestAStationWithoutTheNoteLeavesTheClaimToTheCounty(t *testing.T) {
	v := InsuredClinic(t)
	v.Settle()
	_, id := v.Visit()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v02"})
	v.Settle()
	expectInsuranceButtons(t, counterOf(v, v.V02, Colleague, id), "[later]")
}

// owing leaves the visit fee of 10.00 unpaid on each of n days.
func owing(v *Village, n int) (orders []care.ID) {
	for range n {
		note := v.Note()
		v.V01.Do(Doctor, ActCheckout, Pay(note, billing.SoldOnAccount))
		orders = append(orders, BillOrder(note))
		v.Settle()
		v.Advance(24 * time.Hour)
	}
	return orders
}

func TestOnePaymentSettlesTheOldestDebtsFirst(t *testing.T) {
	v := Clinic(t)
	orders := owing(v, 8)
	v.V01.Cut()
	page := func(order care.ID) payment.OrderPage {
		return caretest.Show[payment.OrderPage](v.V01, Doctor, "payment.order", payment.ByOrder{Order: order})
	}
	expectDue := func(want string) {
		t.Helper()
		var due []string
		for _, order := range orders[5:] {
			due = append(due, page(order).Due.Yuan())
		}
		if fmt.Sprint(due) != want {
			t.Errorf("the last bills have %v due, want %s", due, want)
		}
	}
	in := payment.TenderInput{Order: orders[7], AllDebts: true, Shown: 8000, Paid: billing.SoldQR}
	for amount, code := range map[string]protocol.Code{"": "too-many-debts", "80.01": "cash-wrong", "0": "cash-wrong", "十": "cash-wrong"} {
		in.Amount = amount
		v.V01.Refused(code, Doctor, "payment.tender", in)
	}
	in.Amount = "60"
	v.V01.Do(Doctor, "payment.tender", in)
	v.V01.Refused("amount-changed", Doctor, "payment.tender", in)
	in.Shown, in.Amount = 2000, "10.48"
	v.V01.Do(Doctor, "payment.tender", in)
	expectDue("[0.00 0.00 9.52]")

	pages := caretest.PagesOf(t, payment.Service(nil))
	if html := pages.Show("payment/order", page(orders[6]), screen.Chinese, screen.Mode{}); !strings.Contains(html, "在本站共欠 9.52 元") {
		t.Error("a paid bill does not mention the other debt")
	}
	if html := pages.Show("payment/order", page(orders[7]), screen.Chinese, screen.Mode{}); strings.Contains(html, "共欠") {
		t.Error("the only debt has a second form")
	}
	if till := caretest.Show[payment.TillPage](v.V01, Doctor, "payment.till", nil); till.Payers.QR != 7048 {
		t.Errorf("the till has %+v", till.Payers)
	}
}
