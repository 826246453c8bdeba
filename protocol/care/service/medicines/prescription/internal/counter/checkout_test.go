package counter_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
	"xiangyi/protocol/care/service/visits/payment"
)

func expectOrder(v *Village, order care.ID, paid, due, refunding care.Fen) {
	v.T.Helper()
	v.Settle()
	v.County.Look(func(r protocol.Reader) error {
		got, err := payment.Books{Billing, VisitBilling}.Invoice(r, order)
		if err == nil && (got.Paid != paid || got.Due != due || got.Refunding != refunding) {
			v.T.Errorf("%s: paid %d, due %d, refunding %d; want %d, %d, %d", order, got.Paid, got.Due, got.Refunding, paid, due, refunding)
		}
		return err
	})
}

func TestCheckoutChoosesChargesAndDispensesOffline(t *testing.T) {
	v := Clinic(t)
	v.Stock(v.V01, Doctor, "v01", "LATE", 400, 5)
	v.Stock(v.V01, Doctor, "v01", "SOON", 30, 1)
	note, id := v.Visit()
	v.V01.Cut()
	if p := v.Bill(note); p.Total != 2360 || !p.Ready() {
		t.Fatalf("the bill is %+v", p)
	}
	in := Pay(note, "cash")
	in.Shown, in.Extra, in.Count = 1000, []string{"im", "", "syringe"}, []string{"2", "1", ""}
	v.V01.Refused("amount-changed", Doctor, ActCheckout, in)
	in.Shown = 2360
	v.V01.Do(Doctor, ActCheckout, in)
	v.V01.Refused("nothing-to-charge", Doctor, ActCheckout, Pay(note, "cash"))
	v.ExpectTill(2810, billing.Takings{Cash: 2810})
	v.ExpectShelf("LATE:4+0")
	v.V01.Restore()
	expectOrder(v, BillOrder(note), 2810, 0, 0)
	expectOrder(v, care.OrderID(chart.PrescriptionKind.Ref(id)), 0, 0, 0)
	v.County.Look(func(r protocol.Reader) error {
		choice, err := care.ReadOrNone(r, medicationrequest.PharmacyChoiceKind, id)
		if choice.Place != "v01" || choice.By != Doctor.ID {
			t.Errorf("the choice is %+v", choice)
		}
		return err
	})
	if v.State(v.County, id) != medicationrequest.Handed {
		t.Error("the prescription is not dispensed")
	}
}

// typed is a visit's checkout with some fields, URL-encoded.
func typed(t *testing.T, note care.ID, fields string) url.Values {
	t.Helper()
	form, err := url.ParseQuery(fields + "&note=" + string(note))
	if err != nil {
		t.Fatal(err)
	}
	return form
}

func TestEverySaleIsInTheCloseByMethod(t *testing.T) {
	v := Clinic(t)
	v.V01.Cut()
	for code, tender := range map[protocol.Code]string{
		"paid-missing":       "paid=telephone",
		"not-authorised":     "paid=insurance",
		"cash-unwanted":      "paid=free&amount=5",
		"cash-wrong":         "paid=account&amount=10.01",
		"settlement-missing": "paid=terminal&copay=3",
		"method-unclear":     "paid=terminal&amount=3&settlement=JS0001",
	} {
		_, err := v.Submit(ActCheckout, typed(t, v.Note(), tender))
		if no, refused := protocol.AsRefusal(err); !refused || no.Code != code {
			t.Errorf("%s: got %v, want %s", tender, err, code)
		}
	}
	v.V01.Refused("paid-missing", Doctor, ActCheckout, Pay(v.Note(), ""))
	var debt care.ID
	for _, tender := range []string{
		"paid=cash", "paid=qr", "paid=free", "paid=insurance&amount=1&authorised=true",
		"paid=terminal&copay=3&settlement=JS0001", "paid=account&amount=4",
	} {
		v.Advance(Day) // a day has one visit fee
		debt = v.Note()
		v.MustSubmit(ActCheckout, typed(t, debt, tender))
	}
	takings := billing.Takings{Cash: 1800, QR: 1000, Terminal: 700, Insurance: 900, Debt: 600, Free: 1000}
	v.ExpectTill(1800, takings)
	owed := func() string {
		return caretest.Show[payment.Tables](v.V01, Doctor, "payment.debts", nil)[0].Controls.Totals[1].Value
	}
	if got := owed(); got != "15.00" {
		t.Errorf("%s is owed", got)
	}
	v.V01.Do(Doctor, "payment.cash", payment.Cash{Order: BillOrder(debt), Shown: 600})
	v.ExpectTill(2400, takings)
	page := caretest.Show[payment.TillPage](v.V01, Doctor, "payment.till", nil)
	v.V01.Do(Doctor, "payment.close-till", payment.Count{Entries: page.Count, Counted: "24"})
	v.ExpectTill(0, billing.Takings{})
	closed := caretest.Show[payment.Tables](v.V01, Doctor, "payment.till-history", nil)[0].Rows[0]
	if got := owed(); got != "9.00" || closed.Cells[6].Text != "50.00" {
		t.Errorf("after the close %s is owed, and it says %v", got, closed)
	}
	v.V01.Restore()
	expectOrder(v, BillOrder(debt), 1000, 0, 0)
}

func TestCounterSalesOnInsuranceOrAccountStayInTheBooks(t *testing.T) {
	for how, want := range map[string]billing.Takings{"insurance": {Insurance: 2360}, "account": {Debt: 2360}} {
		v := Clinic(t)
		note, id := v.Visit()
		v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
		for number, code := range map[string]string{rx.PickupNumber(v.Code(id)): v.Code(id), "none": "", "": ""} {
			if got := caretest.Show[CounterPage](v.V01, Doctor, "prescription.counter", Question{number}).Code; got != code {
				t.Errorf("the pick-up number %q opens %q", number, got)
			}
		}
		slip := Slip{Code: v.Code(id), Batch: []string{"A", "B"}, Packs: []string{"2", "1"}, Paid: how}
		slip.Shown = 2360
		sale := v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, slip)).About.ID
		v.ExpectTill(0, want)
		expectOrder(v, BillOrder(note), 0, 2360, 0)
		v.V01.Do(Doctor, "prescription.return-sale", SaleReturn{Sale: sale, Packs: []string{"2", "1", "1"}, Why: "不用了"})
		v.ExpectTill(0, billing.Takings{})
		expectOrder(v, BillOrder(note), 0, 0, 0)
	}
}

func TestAHandOutWithoutItsPagesBasisIsRefused(t *testing.T) {
	v := Clinic(t)
	note, id := v.Visit()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	slip := Slip{Code: v.Code(id), Batch: []string{"A", "B"}, Packs: []string{"2", "1"}, Paid: "cash"}
	v.V01.Refused("basis-missing", Doctor, ActHandOut, slip)
	v.ExpectTill(0, billing.Takings{})
	v.V01.Do(Doctor, ActHandOut, v.V01.AtCounter(Doctor, slip))
	v.ExpectTill(2360, billing.Takings{Cash: 2360})
	expectOrder(v, BillOrder(note), 2360, 0, 0)
}

func TestCounterSettlesWithoutAnEstimateOnlyIfAskedTo(t *testing.T) {
	for _, later := range []bool{false, true} {
		v := Clinic(t)
		note, id := v.Visit()
		v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
		slip := Slip{Code: v.Code(id), Batch: []string{"A", "B"}, Packs: []string{"2", "1"}, Paid: "insurance", Later: later}
		slip.Shown = 2360
		if later {
			v.V01.Refused("not-authorised", Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, slip))
		}
		slip.Authorised = true
		sale := v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, slip)).About.ID
		v.V01.Look(func(r protocol.Reader) error {
			s, err := billing.ReadSale(r, sale)
			if s.Authorised != later {
				t.Errorf("later %t: the county may settle unasked: %t", later, s.Authorised)
			}
			return err
		})
		buttons := caretest.Show[CounterPage](v.V01, Doctor, "prescription.counter", Question{}).Done.Rows[0].Cells[4].Buttons
		if got := buttons[len(buttons)-1].Href; got != billing.OrderPath(BillOrder(note)) {
			t.Errorf("the counter leads to %s, not to the order", got)
		}
		if later {
			continue
		}
		v.V01.Do(Doctor, "payment.cash", payment.Cash{Order: BillOrder(note), Shown: 2360})
		cells := caretest.Show[CounterPage](v.V01, Doctor, "prescription.counter", Question{}).Done.Rows[0].Cells
		if len(cells[4].Buttons) != len(buttons)-1 || strings.Contains(cells[3].Text, "待结算") {
			t.Errorf("a settled order still looks open: %+v", cells[3:])
		}
	}
}

func TestSplitPackAndReturnByLine(t *testing.T) {
	v := Clinic(t)
	v.Stock(v.V01, Doctor, "v01", "A", 400, 3)
	note, _ := v.Visit()
	v.V01.Cut()
	in := Pay(note, "cash")
	for code, pieces := range map[protocol.Code]string{"pieces-wrong": "20", "reason-missing": "0"} {
		in.Packs, in.Pieces = []string{"1", "1"}, []string{pieces, ""}
		v.V01.Refused(code, Doctor, ActCheckout, in)
	}
	in.Packs, in.Pieces = []string{"1", "0"}, []string{"3", "5"}
	sale := v.V01.Do(Doctor, ActCheckout, in).About.ID
	v.ExpectTill(1937, billing.Takings{Cash: 1000 + 380 + 57 + 500})
	v.ExpectShelf("A:1+17")

	back := SaleReturn{Sale: sale, Packs: []string{"2"}, Why: "家里还有"}
	v.V01.Refused("return-many", Doctor, "prescription.return-sale", back)
	back.Packs, back.Pieces = []string{"1"}, []string{"1"}
	v.V01.Do(Doctor, "prescription.return-sale", back)
	v.ExpectTill(1538, billing.Takings{Cash: 1538})
	v.ExpectShelf("A:2+18")
	back.Packs, back.Pieces, back.Discard = nil, []string{"2", "5"}, true
	v.V01.Refused("sale-changed", Doctor, "prescription.return-sale", back)
	back.Seen = 1
	v.V01.Do(Doctor, "prescription.return-sale", back)
	v.ExpectTill(1000, billing.Takings{Cash: 1000})
	v.ExpectShelf("A:2+18")
	v.V01.Look(func(r protocol.Reader) error {
		takes, err := chart.Takes(r, Granny)
		if len(takes) != 0 {
			t.Errorf("she still takes %v", takes)
		}
		return err
	})
	v.V01.Restore()
	expectOrder(v, BillOrder(note), 1000, 0, 0)
	v.V02.Refused("not-here", Colleague, "prescription.return-sale", back)

	next, _ := v.Visit()
	in.Note, in.Pieces = next, []string{"19", "5"}
	v.V01.Do(Doctor, ActCheckout, in)
	v.ExpectShelf("A:0+19")
	lot := stock.StockIn{Place: "v01", Medicine: "metformin", Lot: medicationdispense.Lot{Batch: "A", Expires: rx.DayOf(v.Now().AddDate(0, 0, 400)), Packs: 0}}
	v.V01.Do(Doctor, "prescription.stocktake", stock.Recount{Stocktake: stock.Stocktake{StockIn: lot, Counted: "0", Why: "受潮"}, Pieces: 19, CountedPieces: "4"})
	v.ExpectShelf("A:0+4")
}

func TestReturnAfterTheInsurersTerminal(t *testing.T) {
	v := Clinic(t)
	note, _ := v.Visit()
	sale := v.MustSubmit(ActCheckout, typed(t, note, "paid=terminal&copay=7&settlement=JS01"))
	back := SaleReturn{Sale: sale, Packs: []string{"", "1"}, Why: "不用了"}
	v.V01.Refused("cash-wrong", Doctor, "prescription.return-sale", back)
	back.Amount = "1.80"
	v.V01.Do(Doctor, "prescription.return-sale", back)
	v.ExpectTill(520, billing.Takings{Cash: 520, Terminal: 1240})
	expectOrder(v, BillOrder(note), 1760, 0, 0)
}

func TestCheckoutDoesNotChargeWhatIsPaid(t *testing.T) {
	v := Clinic(t)
	v.County.Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
	note, id := v.Visit()
	v.V01.Do(Doctor, "payment.cash", payment.Cash{Order: care.OrderID(chart.PrescriptionKind.Ref(id)), Shown: 1360})
	v.V01.Do(Doctor, ActCheckout, Pay(note, "cash"))
	v.ExpectTill(2360, billing.Takings{Cash: 1000, Online: 1360})
	expectOrder(v, care.OrderID(chart.PrescriptionKind.Ref(id)), 1360, 0, 0)

	v.Advance(Day)
	note, _ = v.Visit() // a wrong hand-out is taken back and made again
	wrong := v.V01.Do(Doctor, ActCheckout, Pay(note, "cash")).About.ID
	v.V01.Do(Doctor, "prescription.take-back", Mistake{wrong, "拿错了"})
	if total := v.Bill(note).Total; total != 0 {
		t.Errorf("the doctor is told to take %d again", total)
	}
	v.V01.Do(Doctor, ActCheckout, Pay(note, "cash"))
	v.ExpectTill(4720, billing.Takings{Cash: 3360, Online: 1360})
	expectOrder(v, BillOrder(note), 2360, 0, 0)
}

func TestPatientWhoCollectsElsewherePaysOnlyTheFee(t *testing.T) {
	v := Clinic(t)
	note, id := v.Visit()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v02"})
	v.V01.Do(Doctor, ActCheckout, Pay(note, "cash"))
	v.ExpectTill(1000, billing.Takings{Cash: 1000})
	if v.State(v.V01, id) != medicationrequest.Good {
		t.Error("it was dispensed against her choice")
	}
}

func TestTraceabilityCodes(t *testing.T) {
	v := Clinic(t)
	code := func(product, serial int) string { return fmt.Sprintf("899000%d%09d0000\n", product, serial) }
	receive := func(medicine care.ID, batch, codes string) stock.StockDelivery {
		lot := medicationdispense.Lot{Batch: batch, Expires: rx.DayOf(v.Now().AddDate(1, 0, len(batch)))}
		return stock.StockDelivery{StockIn: stock.StockIn{Place: "v01", Medicine: medicine, Lot: lot}, Supplier: "示例医药公司", Cost: "3.10", Made: "2029-05-01", Codes: codes}
	}
	v.County.Do(Pharmacist, "prescription.stock-in", receive("metformin", "A", code(1, 1)+code(1, 2)))
	v.Settle()
	v.V01.Do(Doctor, "prescription.stock-in", receive("", "BB", code(1, 3)+code(1, 4))) // the scan picks the medicine
	v.V01.Do(Doctor, "prescription.stock-in", receive("omeprazole", "C", code(2, 1)))
	for want, codes := range map[protocol.Code]string{
		"code-received": code(1, 1), "pack-wrong": code(2, 2), "code-twice": code(1, 5) + code(1, 5),
		"code-barcode": "6901234567892", "code-wrong": "123",
	} {
		v.V01.Refused(want, Doctor, "prescription.stock-in", receive("metformin", "A", codes))
	}
	receipts := caretest.Show[stock.ListPage](v.V01, Doctor, "prescription.stock", nil).Receipts.Rows
	if len(receipts) != 3 || receipts[0].Cells[4].Text != "示例医药公司" || receipts[0].Cells[5].Text != "3.10" {
		t.Errorf("the receipts are %v", receipts)
	}
	first, _ := v.Visit()
	second, _ := v.Visit()
	v.V01.Cut()
	in := Pay(first, "cash")
	in.Packs, in.Pieces = []string{"1", "1"}, []string{"5", ""}
	for want, codes := range map[protocol.Code]string{
		"pack-wrong": code(2, 1), "code-unknown": code(3, 1), "packs-extra": code(1, 1) + code(1, 2) + code(1, 3),
	} {
		in.Codes = codes
		v.V01.Refused(want, Doctor, ActCheckout, in)
	}
	in.Codes = code(1, 3) + code(1, 4)
	sale := v.V01.Do(Doctor, ActCheckout, in).About.ID
	v.ExpectShelf("A:2+0 BB:0+15")

	in.Note, in.Pieces, in.Packs = second, nil, []string{"2", "1"}
	for want, codes := range map[protocol.Code]string{"pack-sold": code(1, 3), "pack-opened": code(1, 4)} {
		in.Codes = codes
		v.V01.Refused(want, Doctor, ActCheckout, in)
	}
	back := SaleReturn{Sale: sale, Packs: []string{"1"}, Why: "家里还有"}
	v.V01.Refused("codes-missing", Doctor, "prescription.return-sale", back)
	back.Packs, back.Codes = nil, code(1, 1)
	v.V01.Refused("pack-not-sold", Doctor, "prescription.return-sale", back)
	back.Codes = code(1, 3)
	v.V01.Do(Doctor, "prescription.return-sale", back)
	v.ExpectShelf("A:2+0 BB:1+15")
	in.Packs, in.Pieces, in.Codes = []string{"1", "1"}, []string{"15", ""}, code(1, 3)+code(1, 4)
	v.V01.Do(Doctor, ActCheckout, in)
	v.ExpectShelf("A:2+0")
	v.V01.Restore()
	v.Settle()
	v.County.Look(func(r protocol.Reader) error {
		s, err := billing.ReadSale(r, sale)
		if got := fmt.Sprint(s.Lines[0].Codes, s.Returns[0].Lines[0].Codes, s.Lines[0].Lots[0].Made); got !=
			"[{89900010000000030000 0 BB} {89900010000000040000 5 BB}] [{89900010000000030000 0 BB}]2029-05-01" {
			t.Errorf("the county has %s", got)
		}
		return err
	})
}

func TestBillPagesInBothLanguages(t *testing.T) {
	v := Clinic(t)
	note, _ := v.Visit()
	open := v.Bill(note)
	sale := v.V01.Do(Doctor, ActCheckout, Pay(note, "account")).About.ID
	v.V01.Do(Doctor, "prescription.return-sale", SaleReturn{Sale: sale, Packs: []string{"1"}, Why: "no"})
	service := prescription.Service(nil, nil)
	service.Pages = append(service.Pages, care.Page{Path: "/bill", Channels: "desk", Template: "prescription/checkout", Title: "收费发药"})
	pages := caretest.PagesOf(t, service)
	for _, show := range []struct {
		template, says string
		body           any
	}{
		{"prescription/checkout", "患者选择本站取药，收费发药", open},
		{"prescription/checkout", "欠 19.80 元", v.Bill(note)},
		{"prescription/sale", "欠 19.80 元", caretest.Show[SalePage](v.V01, Doctor, "prescription.sale", SaleInput{sale})},
		{"prescription/sales", "23.60", caretest.Show[forms.ListPage](v.V01, Doctor, "prescription.sales", care.AboutPerson{Person: Granny})},
		{"prescription/receiving", "供货单位", caretest.Show[stock.DeliveryPage](v.V01, Doctor, "prescription.receiving", nil)},
	} {
		if page := pages.Show(show.template, show.body, screen.Chinese, screen.Mode{}); !strings.Contains(page, show.says) {
			t.Errorf("%s does not say %s", show.template, show.says)
		}
		if show.template != "prescription/receiving" { // it lists the names of all medicines
			caretest.OnlyEnglish(t, show.template, pages.Show(show.template, show.body, screen.English, screen.Mode{}), Untranslated+"|氯雷他定片")
		}
	}
}

func TestOnlyTheSaleThatWasLeftUnpaidIsOnAccount(t *testing.T) {
	for _, paid := range [][2]string{{"cash", "account"}, {"account", "cash"}} {
		v := Clinic(t)
		note := v.Note()
		v.V01.Do(Doctor, ActCheckout, Pay(note, paid[0]))
		injection := Pay(note, paid[1])
		injection.Extra = []string{"im"}
		v.V01.Do(Doctor, ActCheckout, injection)
		for i, sale := range v.Bill(note).Charged {
			if onAccount := sale.Due > 0; onAccount != (paid[i] == "account") {
				t.Errorf("paid by %v, sale %d has %d due", paid, i+1, sale.Due)
			}
		}
	}
}

func TestAVisitWhoseOnlyFeeIsWaivedIsComplete(t *testing.T) {
	v := Clinic(t)
	in := Pay(v.Note(), "cash")
	in.Waive, in.Estimate = true, "P1"
	v.V01.Refused("nothing-to-claim", Doctor, ActCheckout, in)
	in.Estimate = ""
	v.V01.Do(Doctor, ActCheckout, in)
	v.ExpectTill(0, billing.Takings{Free: 1000})
	if s := caretest.Show[prescription.VisitState](v.V01, Doctor, "people.state", NoteOnly{Note: in.Note}); s.Mark.Text != "已完成" {
		t.Errorf("the visit's state is %+v", s)
	}
}
