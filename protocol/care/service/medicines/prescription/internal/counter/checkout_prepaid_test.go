package counter_test

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/visits/payment"
)

func hidden(c *Checkout, name string) string {
	return c.Hidden[slices.IndexFunc(c.Hidden, func(h screen.Hidden) bool { return h.Name == name })].Value
}

func TestAPageWhoseCreditIsSpentTakesNoMoney(t *testing.T) {
	v := Clinic(t)
	note, _ := v.Visit()
	wrong := v.V01.Do(Doctor, ActCheckout, Pay(note, "cash")).About.ID
	v.V01.Do(Doctor, "prescription.take-back", Mistake{wrong, "拿错了"})
	stale := Pay(note, "cash")
	stale.Basis = hidden(v.Bill(note), "basis")
	v.V01.Do(Doctor, ActCheckout, stale)
	stale.Extra = []string{"im"} // the page, which still deducts 13.60, says that nothing is due
	v.V01.Refused("amount-changed", Doctor, ActCheckout, stale)
	expectOrder(v, BillOrder(note), 2360, 0, 0)
}

func TestAFeeStaysWaivedBesidePrepaidMedicines(t *testing.T) {
	v, note, _ := PrepaidVisit(t)
	in := Pay(note, "cash")
	in.Waive, in.Amount = true, "5"
	v.V01.Refused("cash-unwanted", Doctor, ActCheckout, in)
	in.Amount = ""
	v.V01.Do(Doctor, ActCheckout, in)
	v.ExpectTill(1360, billing.Takings{Online: 1360, Free: 1000})
	if fee := v.Bill(note).Fee; fee != 0 {
		t.Errorf("a fee of %d is proposed again", fee)
	}
}

func TestACancelledPrescriptionShowsItsRefund(t *testing.T) {
	v, note, id := PrepaidVisit(t)
	v.V01.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: id, Why: "不用了"})
	if s := caretest.Show[prescription.VisitState](v.V01, Doctor, "people.state", NoteOnly{Note: note}); s.Mark.Text != "待退" || s.Fen != 1360 {
		t.Errorf("the visit's state is %+v", s)
	}
}

func TestTheCounterTakesWhatFinanceLeftDue(t *testing.T) {
	officer := care.Actor{ID: "officer", Role: care.Finance}
	for refunded, want := range map[string]struct {
		paid         string
		due, allPaid care.Fen
	}{
		"7.60": {"cash", 760, 760},
		"2.00": {Prepaid, 0, 560},
	} {
		t.Run(refunded, func(t *testing.T) {
			v, id := Payable(t)
			order := care.OrderID(chart.PrescriptionKind.Ref(id))
			v.Prepay(id)
			v.County.Do(officer, "payment.refund", payment.Waiver{Order: order, Shown: 760, Amount: refunded, Reason: "多收"})
			v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v02"})
			v.Settle()
			page := caretest.Show[CounterPage](v.V02, Colleague, "prescription.counter", Question{v.Code(id)})
			if page.Checkout.Total != want.due {
				t.Errorf("the counter is told to take %d", page.Checkout.Total)
			}
			slip := v.Slip(id)
			slip.Packs, slip.Paid = []string{"2"}, want.paid
			v.V02.Do(Colleague, "prescription.hand-out", v.V02.AtCounter(Colleague, slip))
			v.ExpectMoney(id, want.allPaid, 760+want.due-want.allPaid, 0)
		})
	}
}

func TestWhatIsKeptOfDiscountedMedicinesKeepsItsDiscount(t *testing.T) {
	for _, c := range []struct {
		packs, returned string
		paid            care.Fen // of 7.60 less 2.00
	}{{"2", "", 560}, {"1", "", 280}, {"2", "1", 280}, {"2", "2", 0}, {"1", "1", 0}} {
		v, id := Payable(t)
		order := care.OrderID(chart.PrescriptionKind.Ref(id))
		v.Prepay(id)
		discount := payment.Waiver{Order: order, Shown: 760, Amount: "2.00", Reason: "困难减免"}
		v.County.Do(care.Actor{ID: "officer", Role: care.Finance}, "payment.refund", discount)
		v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
		v.Settle()
		slip := v.Slip(id)
		slip.Packs, slip.Paid, slip.Why = []string{c.packs}, Prepaid, "家里还有"
		v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, slip))
		v.Settle()
		if c.returned != "" {
			var invoice *billing.Invoice
			v.V01.Look(func(r protocol.Reader) (err error) {
				invoice, err = OwnOrder(r, id)
				return err
			})
			v.V01.Do(Doctor, rx.ActReturnSale, SaleReturn{Sale: invoice.Sales[0], Packs: []string{c.returned}, Why: "不用了"})
			v.Settle()
		}
		v.County.Look(func(r protocol.Reader) error {
			invoice, err := OwnOrder(r, id)
			if err != nil {
				return err
			}
			if invoice.Paid != c.paid || invoice.Due != 0 || invoice.Refunding+invoice.Refunded != 760-c.paid {
				t.Errorf("%+v: %+v", c, invoice.ByPayer())
			}
			at := payment.DifferenceRef(payment.DiscountReduced, billing.PaymentNumber(r, "", order))
			listed, err := care.ReadOrNone(r, payment.DifferenceKind, at.ID)
			if listed.State != "" {
				t.Errorf("%+v: the difference is %+v", c, listed)
			}
			return err
		})
	}
}

func TestASmallerHandOutTakesNoCashForTheInsurersShare(t *testing.T) {
	v := Clinic(t)
	note, id := v.Visit()
	claim := billing.Payment{
		Number: "P1", Order: care.OrderID(chart.PrescriptionKind.Ref(id)), Person: Granny, Site: "v01", At: v.Now(), Settled: v.Now(),
		Method: billing.PayInsurance, State: billing.PaymentPaid, Fen: 1360, Fund: 500,
	}
	v.V01.Seed(protocol.Ref{Kind: billing.KindPayment, ID: claim.Number}, Granny, &claim)
	in := v.Proposed(note)
	in.Packs, in.Why = []string{"1", "1"}, "家里还有"
	v.V01.Do(Doctor, ActCheckout, in) // the page says 9.80 less 5.00, and the fee
	v.ExpectTill(1480, billing.Takings{Cash: 1480, Online: 500})
}

func TestAFormThatTakesNoMoneyOffersNoTreatment(t *testing.T) {
	v, note, _ := PrepaidVisit(t)
	fee := Pay(note, "cash")
	fee.Only = true
	v.V01.Do(Doctor, ActCheckout, fee)
	bill := v.Bill(note)
	if !bill.AllPrepaid() || len(bill.Prices) > 0 {
		t.Errorf("with %d to pay, the form offers %d items", bill.Total, len(bill.Prices))
	}
	bill.Waiting = rx.HoldRefusal(rx.HoldUntested, bill.Prescription, "阿莫西林胶囊")
	if buttons := bill.Tender(screen.Page{}).Buttons; buttons[0].Value != billing.SoldCash {
		t.Errorf("while the medicines wait, a skin test is paid by %+v", buttons)
	}
	v.V01.Do(Doctor, ActCheckout, Pay(note, Prepaid))
	if len(v.Bill(note).Prices) == 0 {
		t.Error("no treatment is offered after the hand-over")
	}
}

func TestACheckoutIsRefusedAfterATreatmentIsRepriced(t *testing.T) {
	v := Clinic(t)
	in := Pay(v.Note(), "cash")
	in.Extra, in.Basis = []string{"im"}, hidden(v.Bill(in.Note), "basis")
	v.County.Seed(billing.PriceRef("v01", "im"), "", &billing.Price{Organisation: "v01", Code: "im", Name: "肌肉注射", Unit: "次", Fen: 500})
	v.Settle()
	v.V01.Refused("amount-changed", Doctor, ActCheckout, in)
	in.Basis = hidden(v.Bill(in.Note), "basis")
	v.V01.Do(Doctor, ActCheckout, in)
	v.ExpectTill(1500, billing.Takings{Cash: 1500})
}

func TestPrepaidInjectionsProposeTheFeesOfTheirDoses(t *testing.T) {
	for count, fees := range map[string]care.Fen{"4": 2400, "0": 0} {
		t.Run(count, func(t *testing.T) {
			v := TreatmentRoom(t)
			v.County.Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
			v.County.Seed(billing.PriceRef("v01", "iv"), "", &billing.Price{Organisation: "v01", Code: "iv", Name: "静脉输液", Unit: "次", Fen: 600})
			id := v.ApproveAndChoose(v.Infusion())
			var c rx.Case
			v.V01.Look(func(r protocol.Reader) (err error) {
				c, err = rx.Read(r, id)
				return err
			})
			v.V01.Do(Doctor, "payment.cash", payment.Cash{Order: care.OrderID(chart.PrescriptionKind.Ref(id)), Shown: 3400})
			visitFee := Pay(c.Note, "cash")
			visitFee.Only = true
			v.V01.Do(Doctor, ActCheckout, visitFee)
			v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(id, chart.SkinNegative))

			form := caretest.Show[CounterPage](v.V01, Doctor, "prescription.counter", Question{v.Code(id)}).Checkout
			if form.AllPrepaid() || form.Due() != 2400 {
				t.Fatalf("the form asks for %d, want four drips at 600", form.Due())
			}
			slip := PacksSlip(v.Code(id), "4", "4")
			slip.Extra, slip.Count, slip.Basis = []string{"iv"}, []string{count}, hidden(form, "basis")
			sale := v.V01.Do(Doctor, ActHandOut, v.V01.AtCounter(Doctor, slip)).About.ID
			expectOrder(v, BillOrder(c.Note), 1000+fees, 0, 0)
			expectOrder(v, care.OrderID(chart.PrescriptionKind.Ref(id)), 3400, 0, 0)
			if fees > 0 {
				expectFeesFollowAReturn(v, sale)
			}
		})
	}
}

// expectFeesFollowAReturn returns two of a prepaid infusion's doses with their fees, and one apart from its fee.
func expectFeesFollowAReturn(v *Village, sale care.ID) {
	v.T.Helper()
	page := func(form string) SalePage {
		return caretest.Show[SalePage](v.V01, Doctor, "prescription.sale", SalePageInput{sale, form})
	}
	const form = "packs=2&packs=2&withFees=true&doseFees=true&fees="
	v.ExpectPage("prescription/sale", page(form), "本次退费合计 29.00 元 · 退现金 29.00 元")
	v.ExpectPage("prescription/sale", page(form), "68.00 → <b>39.00")
	v.ExpectPage("prescription/sale", page(form+"0"), "本次退费合计 17.00 元")
	v.ExpectPage("prescription/sale", page(form+"5"), "退的不能比发出的多")
	v.ExpectPage("prescription/sale", page(form+"&feesAmount=2"), "合计 29.00 元 · 退现金 19.00 元")
	if p := page(form + "&feesAmount=13").Preview; p.Refusal.Field != "feesAmount" || p.Total() != 2900 {
		v.T.Errorf("too much for the fees gives %+v", p)
	}
	in := SaleReturn{Sale: sale, Packs: []string{"2", "2"}, WithFees: true, DoseFees: true, Why: "不打了"}
	v.V01.Do(Doctor, rx.ActReturnSale, in)
	v.ExpectPage("prescription/sale", page(""), "费用减少 29.00 元 · 退现金 29.00 元")
	in.Seen = 1
	v.V01.Refused("sale-changed", Doctor, rx.ActReturnSale, in)

	v.V01.Do(Doctor, rx.ActReturnSale, SaleReturn{Sale: sale, Seen: 1, Packs: []string{"1", "1"}, DoseFees: true, Why: "不打了"})
	if n := page("").Fees[0].Proposed; n != 1 {
		v.T.Errorf("%d drips are proposed for a refund, want 1", n)
	}
	v.V01.Do(Doctor, rx.ActReturnSale, SaleReturn{Sale: sale, Seen: 2, WithFees: true, FeesSeen: 1, Fees: []string{"1"}, Why: "不打了"})
	if p := page(""); p.Fees[0].Proposed != 0 || len(p.Booked) != 3 || p.Booked[2].Takings.Cash != -600 {
		v.T.Errorf("after the fee alone: %+v, %+v", p.Fees, p.Booked)
	}
}

func TestSelfServiceChargesOneFeeForTwoPrescriptions(t *testing.T) {
	v := Clinic(t)
	v.County.Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
	note, first := v.Visit()
	second := v.Prescribe(note, OralLine("loratadine", "10", "qd", 3))
	v.V01.Do(Doctor, "people.sign", SignInput{ID: second, As: prescription.AsPrescriber})
	v.Settle()
	v.County.Do(Pharmacist, "people.sign", SignInput{ID: second, As: prescription.AsReviewer})
	v.Settle()
	v.V01.Do(Herself, prescription.Choose, map[string]any{"prescription": second, "place": "v01", "total": 1600})
	v.V01.Refused("amount-changed", Herself, prescription.Choose, map[string]any{"prescription": first, "place": "v01", "total": 2360})
	v.V01.Do(Doctor, "payment.cash", payment.Cash{Order: BillOrder(note), Shown: 1600})
	for id, paid := range map[care.ID]string{first: "cash", second: Prepaid} {
		in := Pay(note, paid)
		in.Prescription, in.Verified = id, "已核实"
		v.V01.Do(Doctor, ActCheckout, in)
	}
	expectOrder(v, BillOrder(note), 2960, 0, 0)
}

func TestSelfServiceChargesAnInjectionWithItsFees(t *testing.T) {
	const total = 150 + 1000 + 200 + 50 // an ampoule, the visit, the injection and its syringe
	begin := func(days int) (v *Village, note, id care.ID, request map[string]any) {
		v = Clinic(t)
		v.County.Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
		note, id = v.Injections(days)
		return v, note, id, map[string]any{"prescription": id, "place": "v01", "total": total}
	}
	v, note, id, request := begin(1)
	for _, at := range []*caretest.Site{v.V01, v.County} {
		page := caretest.Show[prescription.ReadPage](at, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id})
		if page.Joint == nil || page.Joint.Total != total || page.VisitFee != total-150 {
			t.Fatalf("the offer is %+v, with fees of %d", page.Joint, page.VisitFee)
		}
	}
	v.V01.Do(Herself, prescription.Choose, request)
	v.V01.Do(Doctor, "payment.cash", payment.Cash{Order: BillOrder(note), Shown: total})
	v.V01.Do(Doctor, ActCheckout, Pay(note, Prepaid))
	v.GiveDose(id, "ampoule", 1)
	expectOrder(v, BillOrder(note), total, 0, 0)
	expectState(v, note, "已完成|0|")

	v, note, id, request = begin(1)
	v.V01.Do(Herself, prescription.Choose, request)
	v.V01.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: id, Why: "不打了"})
	v.Settle()
	expectBalance(v, note, billing.Balance{Owed: 1000})

	v, _, _, request = begin(3) // the price of one day does not buy the course
	v.V01.Refused("amount-changed", Herself, prescription.Choose, request)
}
