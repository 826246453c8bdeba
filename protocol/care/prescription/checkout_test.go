package prescription

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/medicine"
	"xiangyi/protocol/care/payment"
	"xiangyi/protocol/care/screen"
)

type noteOnly struct {
	Note care.ID `json:"note"`
}

// clinic is a village whose station charges 10.00 a visit, 2.00 an injection and 0.50 a syringe. Online payment is off.
func clinic(t *testing.T) *village {
	var signed care.Kind
	roster := []care.Service{people(&signed), medicine.Service()}
	public := func(k protocol.Kind, indexes ...protocol.Index) care.Kind {
		return care.Kind{KindSpec: protocol.KindSpec{Kind: k, Class: protocol.ClassPublic, Retention: protocol.RetainClinical, Indexes: indexes}}
	}
	roster[0].Kinds = append(roster[0].Kinds, public(care.KindItem),
		public(care.KindPrice, protocol.Index{Name: "place", Fields: []string{"organisation"}}))
	bill := care.View{Name: "people.bill", Roles: care.Clinicians, Purpose: care.ForCare}
	roster[0].Views = append(roster[0].Views, care.Show(bill, func(l *care.Look, in noteOnly) (*Checkout, error) {
		return CheckoutForm(l, medicine.Judge, granny, in.Note)
	}))
	roster[0].Views = append(roster[0].Views, QuoteView("people.quote"))
	bill.Name = "people.state"
	roster[0].Views = append(roster[0].Views, care.Show(bill, func(l *care.Look, in noteOnly) (VisitState, error) {
		return StateOf(l, medicine.Judge, granny, in.Note, true)
	}))
	roster = append(roster, Service(medicine.Judge, roster))
	signed = roster[2].Kinds[0]
	w := caretest.New(t, append(roster, payment.Service(roster))...)
	v := &village{World: w, t: t, county: w.County(), v01: w.Station("v01"), v02: w.Station("v02")}
	v.county.Do(care.Machine("setup"), "people.settle", nil)
	v.county.Seed(care.OrganisationRef("v01"), "", &care.Organisation{
		Name: "清溪村卫生站", Type: "village", Site: "v01", Visits: []care.VisitPrice{{Code: "fee"}},
	})
	for _, p := range []care.Price{
		{Code: "fee", Name: "一般诊疗费", Unit: "次", Fen: 1000},
		{Code: "im", Name: "肌肉注射", Unit: "次", Fen: 200},
		{Code: "syringe", Name: "一次性注射器", Unit: "支", Fen: 50},
	} {
		p.Organisation = "v01"
		v.county.Seed(care.PriceRef("v01", p.Code), "", &p)
	}
	v.Settle()
	return v
}

func (v *village) note() care.ID {
	return v.v01.Do(doctor, "people.note", care.Visit{Person: granny, Diagnosis: "2型糖尿病", Code: "E11.9"}).About.ID
}

// visit has a reviewed prescription: 21 tablets of metformin in two packs at 3.80, and a pack of loratadine at 6.00.
func (v *village) visit() (note, id care.ID) {
	v.t.Helper()
	note = v.note()
	id = v.v01.Do(doctor, "prescription.begin", FromNote{note}).About.ID
	v.v01.Do(doctor, "prescription.add", takes(id, "metformin", "0.5", "tid", 7))
	v.v01.Do(doctor, "prescription.add", takes(id, "loratadine", "10", "qd", 3))
	v.v01.Do(doctor, "prescription.settle", here(id))
	v.v01.Do(doctor, "people.sign", seals{id, AsPrescriber})
	v.v01.Refused("not-ready", doctor, actCheckout, pay(note, "cash"))
	v.Settle()
	v.county.Do(pharmacist, "people.sign", seals{id, AsReviewer})
	v.Settle()
	return note, id
}

func pay(note care.ID, how string) CheckoutInput {
	return CheckoutInput{Note: note, Tender: Tender{Paid: how}}
}

func (v *village) bill(note care.ID) *Checkout {
	v.t.Helper()
	return caretest.Show[*Checkout](v.v01, doctor, "people.bill", noteOnly{note})
}

func (v *village) expectTill(drawer care.Fen, want care.Takings) {
	v.t.Helper()
	v.v01.Look(func(r protocol.Reader) error {
		till, err := care.ReadOrNone[care.Till](r, care.TillRef("v01", doctor.ID))
		if till.In-till.Out != drawer || till.Takings != want {
			v.t.Errorf("the till has %d and %+v, want %d and %+v", till.In-till.Out, till.Takings, drawer, want)
		}
		return err
	})
}

// expectShelf compares metformin at the station with "BATCH:PACKS+PIECES …".
func (v *village) expectShelf(want string) {
	v.t.Helper()
	var got []string
	for _, l := range caretest.Show[lotsPage](v.v01, doctor, "prescription.lots", lotsInput{"metformin"}).Lots {
		got = append(got, fmt.Sprintf("%s:%d+%d", l.Batch, l.Packs, l.Pieces))
	}
	if strings.Join(got, " ") != want {
		v.t.Errorf("the shelf has %v, want %s", got, want)
	}
}

func (v *village) expectOrder(order care.ID, paid, due, refunding care.Fen) {
	v.t.Helper()
	v.Settle()
	v.county.Look(func(r protocol.Reader) error {
		got, err := payment.Books{billing, visitBilling}.Invoice(r, order)
		if err == nil && (got.Paid != paid || got.Due != due || got.Refunding != refunding) {
			v.t.Errorf("%s: paid %d, due %d, refunding %d; want %d, %d, %d", order, got.Paid, got.Due, got.Refunding, paid, due, refunding)
		}
		return err
	})
}

func billOrder(note care.ID) care.ID { return care.OrderID(care.BillRef(note)) }

func TestCheckoutChoosesChargesAndDispensesOffline(t *testing.T) {
	v := clinic(t)
	v.stock(v.v01, doctor, "v01", "LATE", 400, 5)
	v.stock(v.v01, doctor, "v01", "SOON", 30, 1)
	note, id := v.visit()
	v.v01.Cut()
	if p := v.bill(note); p.Total != 2360 || !p.Ready() {
		t.Fatalf("the bill is %+v", p)
	}
	in := pay(note, "cash")
	in.Shown, in.Extra, in.Count = 1000, []string{"im", "", "syringe"}, []string{"2", "1", ""}
	v.v01.Refused("amount-changed", doctor, actCheckout, in)
	in.Shown = 2360
	v.v01.Do(doctor, actCheckout, in)
	v.v01.Refused("nothing-to-charge", doctor, actCheckout, pay(note, "cash"))
	v.expectTill(2810, care.Takings{Cash: 2810})
	v.expectShelf("LATE:4+0")
	v.v01.Restore()
	v.expectOrder(billOrder(note), 2810, 0, 0)
	v.expectOrder(care.OrderID(Ref(id)), 0, 0, 0)
	v.county.Look(func(r protocol.Reader) error {
		choice, err := care.ReadOrNone[Choice](r, choiceRef(id))
		if choice.Place != "v01" || choice.By != doctor.ID {
			t.Errorf("the choice is %+v", choice)
		}
		return err
	})
	if v.state(v.county, id) != Handed {
		t.Error("the prescription is not dispensed")
	}
}

func TestEverySaleIsInTheCloseByMethod(t *testing.T) {
	v := clinic(t)
	v.v01.Cut()
	for code, tender := range map[protocol.Code]Tender{
		"paid-missing": {}, "not-authorised": {Paid: "insurance"}, "cash-unwanted": {Paid: "free", Cash: "5"},
		"cash-wrong": {Paid: "account", Cash: "10.01"}, "settlement-missing": {Paid: "terminal", Cash: "3"},
	} {
		v.v01.Refused(code, doctor, actCheckout, CheckoutInput{Note: v.note(), Tender: tender})
	}
	var debt care.ID
	for _, tender := range []Tender{
		{Paid: "cash"}, {Paid: "qr"}, {Paid: "free"}, {Paid: "insurance", Cash: "1", Authorised: true},
		{Paid: "terminal", Cash: "3", Settlement: "JS0001"}, {Paid: "account", Cash: "4"},
	} {
		debt = v.note()
		v.v01.Do(doctor, actCheckout, CheckoutInput{Note: debt, Tender: tender})
	}
	takings := care.Takings{Cash: 1800, QR: 1000, Terminal: 700, Insurance: 900, Debt: 600, Free: 1000}
	v.expectTill(1800, takings)
	owed := func() string {
		rows := caretest.Show[payment.Tables](v.v01, doctor, "payment.debts", nil)[0].Rows
		return rows[len(rows)-1].Cells[3].Text
	}
	if got := owed(); got != "15.00" {
		t.Errorf("%s is owed", got)
	}
	v.v01.Do(doctor, "payment.cash", payment.Cash{Order: billOrder(debt), Shown: 600})
	v.expectTill(2400, takings)
	page := caretest.Show[payment.TillPage](v.v01, doctor, "payment.till", nil)
	v.v01.Do(doctor, "payment.close-till", payment.Count{Entries: page.Count, Counted: "24"})
	v.expectTill(0, care.Takings{})
	closed := caretest.Show[payment.Tables](v.v01, doctor, "payment.till-history", nil)[0].Rows[0]
	if got := owed(); got != "9.00" || closed.Cells[6].Text != "50.00" {
		t.Errorf("after the close %s is owed, and it says %v", got, closed)
	}
	v.v01.Restore()
	v.expectOrder(billOrder(debt), 1000, 0, 0)
}

func TestCounterSalesOnInsuranceOrAccountStayInTheBooks(t *testing.T) {
	for how, want := range map[string]care.Takings{"insurance": {Insurance: 2360}, "account": {Debt: 2360}} {
		v := clinic(t)
		note, id := v.visit()
		v.v01.Do(herself, Choose, Wanted{id, "v01"})
		for number, code := range map[string]string{PickupNumber(v.code(id)): v.code(id), "none": "", "": ""} {
			if got := caretest.Show[CounterPage](v.v01, doctor, "prescription.counter", Question{number}).Code; got != code {
				t.Errorf("the pick-up number %q opens %q", number, got)
			}
		}
		slip := Slip{Code: v.code(id), Batch: []string{"A", "B"}, Packs: []string{"2", "1"}, Paid: how, Shown: 2360}
		sale := v.v01.Do(doctor, "prescription.hand-out", slip).About.ID
		v.expectTill(0, want)
		v.expectOrder(billOrder(note), 0, 2360, 0)
		v.v01.Do(doctor, "prescription.return-sale", SaleReturn{Sale: sale, Packs: []string{"2", "1", "1"}, Why: "不用了"})
		v.expectTill(0, care.Takings{})
		v.expectOrder(billOrder(note), 0, 0, 0)
	}
}

func TestHandOutWithoutATotalLeavesTheVisitFeeOpen(t *testing.T) {
	for how, want := range map[string]care.Takings{"cash": {Cash: 1360}, "qr": {QR: 1360}, "account": {Debt: 1360}} {
		v := clinic(t)
		note, id := v.visit()
		v.v01.Do(herself, Choose, Wanted{id, "v01"})
		v.v01.Do(doctor, actHandOut, Slip{Code: v.code(id), Batch: []string{"A", "B"}, Packs: []string{"2", "1"}, Paid: how})
		v.expectTill(want.Cash, want)
		if open := v.bill(note); open.Total != 1000 || open.Fee != 1000 {
			t.Errorf("%s: %d is open, of which %d is the visit fee", how, open.Total, open.Fee)
		}
		v.v01.Do(doctor, actCheckout, pay(note, "cash"))
		want.Cash += 1000
		v.expectTill(want.Cash, want)
		v.expectOrder(care.OrderID(Ref(id)), 1360-want.Debt, want.Debt, 0)
		v.expectOrder(billOrder(note), 1000, 0, 0)
	}
}

func TestCounterSettlesWithoutAnEstimateOnlyIfAskedTo(t *testing.T) {
	for _, later := range []bool{false, true} {
		v := clinic(t)
		note, id := v.visit()
		v.v01.Do(herself, Choose, Wanted{id, "v01"})
		slip := Slip{Code: v.code(id), Batch: []string{"A", "B"}, Packs: []string{"2", "1"}, Paid: "insurance", Later: later}
		slip.Shown = 2360
		if later {
			v.v01.Refused("not-authorised", doctor, "prescription.hand-out", slip)
		}
		slip.Authorised = true
		sale := v.v01.Do(doctor, "prescription.hand-out", slip).About.ID
		v.v01.Look(func(r protocol.Reader) error {
			s, err := care.ReadSale(r, sale)
			if s.Authorised != later {
				t.Errorf("later %t: the county may settle unasked: %t", later, s.Authorised)
			}
			return err
		})
		buttons := caretest.Show[CounterPage](v.v01, doctor, "prescription.counter", Question{}).Done.Rows[0].Cells[4].Buttons
		if got := buttons[len(buttons)-1].Href; got != care.OrderPath(billOrder(note)) {
			t.Errorf("the counter leads to %s, not to the order", got)
		}
		if later {
			continue
		}
		v.v01.Do(doctor, "payment.cash", payment.Cash{Order: billOrder(note), Shown: 2360})
		cells := caretest.Show[CounterPage](v.v01, doctor, "prescription.counter", Question{}).Done.Rows[0].Cells
		if len(cells[4].Buttons) != len(buttons)-1 || strings.Contains(cells[3].Text, "待结算") {
			t.Errorf("a settled order still looks open: %+v", cells[3:])
		}
	}
}

func TestSplitPackAndReturnByLine(t *testing.T) {
	v := clinic(t)
	v.stock(v.v01, doctor, "v01", "A", 400, 3)
	note, _ := v.visit()
	v.v01.Cut()
	in := pay(note, "cash")
	for code, pieces := range map[protocol.Code]string{"pieces-wrong": "20", "reason-missing": "0"} {
		in.Packs, in.Pieces = []string{"1", "1"}, []string{pieces, ""}
		v.v01.Refused(code, doctor, actCheckout, in)
	}
	in.Packs, in.Pieces = []string{"1", "0"}, []string{"3", "5"}
	sale := v.v01.Do(doctor, actCheckout, in).About.ID
	v.expectTill(1937, care.Takings{Cash: 1000 + 380 + 57 + 500})
	v.expectShelf("A:1+17")

	back := SaleReturn{Sale: sale, Packs: []string{"2"}, Why: "家里还有"}
	v.v01.Refused("return-many", doctor, "prescription.return-sale", back)
	back.Packs, back.Pieces = []string{"1"}, []string{"1"}
	v.v01.Do(doctor, "prescription.return-sale", back)
	v.expectTill(1538, care.Takings{Cash: 1538})
	v.expectShelf("A:2+18")
	back.Packs, back.Pieces, back.Discard = nil, []string{"2", "5"}, true
	v.v01.Refused("sale-changed", doctor, "prescription.return-sale", back)
	back.Seen = 1
	v.v01.Do(doctor, "prescription.return-sale", back)
	v.expectTill(1000, care.Takings{Cash: 1000})
	v.expectShelf("A:2+18")
	v.v01.Look(func(r protocol.Reader) error {
		takes, err := care.Takes(r, granny)
		if len(takes) != 0 {
			t.Errorf("she still takes %v", takes)
		}
		return err
	})
	v.v01.Restore()
	v.expectOrder(billOrder(note), 1000, 0, 0)
	v.v02.Refused("not-here", colleague, "prescription.return-sale", back)

	next, _ := v.visit()
	in.Note, in.Pieces = next, []string{"19", "5"}
	v.v01.Do(doctor, actCheckout, in)
	v.expectShelf("A:0+19")
	lot := StockIn{"v01", "metformin", Lot{"A", dayOf(v.Now().AddDate(0, 0, 400)), 0}}
	v.v01.Do(doctor, "prescription.stocktake", Recount{Stocktake{lot, "0", "受潮"}, 19, "4"})
	v.expectShelf("A:0+4")
}

func TestReturnAfterTheInsurersTerminal(t *testing.T) {
	v := clinic(t)
	note, _ := v.visit()
	sale := v.v01.Do(doctor, actCheckout, CheckoutInput{Note: note, Tender: Tender{Paid: "terminal", Cash: "7", Settlement: "JS01"}}).About.ID
	back := SaleReturn{Sale: sale, Packs: []string{"", "1"}, Why: "不用了"}
	v.v01.Refused("cash-wrong", doctor, "prescription.return-sale", back)
	back.Cash = "1.80"
	v.v01.Do(doctor, "prescription.return-sale", back)
	v.expectTill(520, care.Takings{Cash: 520, Terminal: 1240})
	v.expectOrder(billOrder(note), 1760, 0, 0)
}

func TestCheckoutDoesNotChargeWhatIsPaid(t *testing.T) {
	v := clinic(t)
	v.county.Seed(care.ItemRef(care.PaymentItem), "", &care.Item{State: care.ItemOnline})
	note, id := v.visit()
	v.v01.Do(doctor, "payment.cash", payment.Cash{Order: care.OrderID(Ref(id)), Shown: 1360})
	v.v01.Do(doctor, actCheckout, pay(note, "cash"))
	v.expectTill(2360, care.Takings{Cash: 1000, Online: 1360})
	v.expectOrder(care.OrderID(Ref(id)), 1360, 0, 0)

	note, _ = v.visit() // a wrong hand-out is taken back and made again
	wrong := v.v01.Do(doctor, actCheckout, pay(note, "cash")).About.ID
	v.v01.Do(doctor, "prescription.take-back", Mistake{wrong, "拿错了"})
	if total := v.bill(note).Total; total != 0 {
		t.Errorf("the doctor is told to take %d again", total)
	}
	v.v01.Do(doctor, actCheckout, pay(note, "cash"))
	v.expectTill(4720, care.Takings{Cash: 3360, Online: 1360})
	v.expectOrder(billOrder(note), 2360, 0, 0)
}

func TestPatientWhoCollectsElsewherePaysOnlyTheFee(t *testing.T) {
	v := clinic(t)
	note, id := v.visit()
	v.v01.Do(herself, Choose, Wanted{id, "v02"})
	v.v01.Do(doctor, actCheckout, pay(note, "cash"))
	v.expectTill(1000, care.Takings{Cash: 1000})
	if v.state(v.v01, id) != Good {
		t.Error("it was dispensed against her choice")
	}
}

func TestTraceabilityCodes(t *testing.T) {
	v := clinic(t)
	code := func(product, serial int) string { return fmt.Sprintf("899000%d%09d0000\n", product, serial) }
	receive := func(medicine care.ID, batch, codes string) StockDelivery {
		lot := Lot{Batch: batch, Expires: dayOf(v.Now().AddDate(1, 0, len(batch)))}
		return StockDelivery{StockIn: StockIn{"v01", medicine, lot}, Supplier: "示例医药公司", Cost: "3.10", Made: "2029-05-01", Codes: codes}
	}
	v.county.Do(pharmacist, "prescription.stock-in", receive("metformin", "A", code(1, 1)+code(1, 2)))
	v.Settle()
	v.v01.Do(doctor, "prescription.stock-in", receive("", "BB", code(1, 3)+code(1, 4))) // the scan picks the medicine
	v.v01.Do(doctor, "prescription.stock-in", receive("omeprazole", "C", code(2, 1)))
	for want, codes := range map[protocol.Code]string{
		"code-received": code(1, 1), "pack-wrong": code(2, 2), "code-twice": code(1, 5) + code(1, 5),
		"code-barcode": "6901234567892", "code-wrong": "123",
	} {
		v.v01.Refused(want, doctor, "prescription.stock-in", receive("metformin", "A", codes))
	}
	receipts := caretest.Show[stockPage](v.v01, doctor, "prescription.stock", nil).Receipts.Rows
	if len(receipts) != 3 || receipts[0].Cells[4].Text != "示例医药公司" || receipts[0].Cells[5].Text != "3.10" {
		t.Errorf("the receipts are %v", receipts)
	}
	first, _ := v.visit()
	second, _ := v.visit()
	v.v01.Cut()
	in := pay(first, "cash")
	in.Packs, in.Pieces = []string{"1", "1"}, []string{"5", ""}
	for want, codes := range map[protocol.Code]string{
		"pack-wrong": code(2, 1), "code-unknown": code(3, 1), "packs-extra": code(1, 1) + code(1, 2) + code(1, 3),
	} {
		in.Codes = codes
		v.v01.Refused(want, doctor, actCheckout, in)
	}
	in.Codes = code(1, 3) + code(1, 4)
	sale := v.v01.Do(doctor, actCheckout, in).About.ID
	v.expectShelf("A:2+0 BB:0+15")

	in.Note, in.Pieces, in.Packs = second, nil, []string{"2", "1"}
	for want, codes := range map[protocol.Code]string{"pack-sold": code(1, 3), "pack-opened": code(1, 4)} {
		in.Codes = codes
		v.v01.Refused(want, doctor, actCheckout, in)
	}
	back := SaleReturn{Sale: sale, Packs: []string{"1"}, Why: "家里还有"}
	v.v01.Refused("codes-missing", doctor, "prescription.return-sale", back)
	back.Packs, back.Codes = nil, code(1, 1)
	v.v01.Refused("pack-not-sold", doctor, "prescription.return-sale", back)
	back.Codes = code(1, 3)
	v.v01.Do(doctor, "prescription.return-sale", back)
	v.expectShelf("A:2+0 BB:1+15")
	in.Packs, in.Pieces, in.Codes = []string{"1", "1"}, []string{"15", ""}, code(1, 3)+code(1, 4)
	v.v01.Do(doctor, actCheckout, in)
	v.expectShelf("A:2+0")
	v.v01.Restore()
	v.Settle()
	v.county.Look(func(r protocol.Reader) error {
		s, err := care.ReadSale(r, sale)
		if got := fmt.Sprint(s.Lines[0].Codes, s.Returns[0].Lines[0].Codes, s.Lines[0].Lots[0].Made); got !=
			"[{89900010000000030000 0 BB} {89900010000000040000 5 BB}] [{89900010000000030000 0 BB}]2029-05-01" {
			t.Errorf("the county has %s", got)
		}
		return err
	})
}

func TestBillPagesInBothLanguages(t *testing.T) {
	v := clinic(t)
	note, _ := v.visit()
	open := v.bill(note)
	sale := v.v01.Do(doctor, actCheckout, pay(note, "account")).About.ID
	v.v01.Do(doctor, "prescription.return-sale", SaleReturn{Sale: sale, Packs: []string{"1"}, Why: "no"})
	service := Service(nil, nil)
	service.Pages = append(service.Pages, care.Page{Path: "/bill", Channels: "desk", Template: "prescription/checkout", Title: "收费发药"})
	pages := caretest.PagesOf(t, service)
	for _, show := range []struct {
		template, says string
		body           any
	}{
		{"prescription/checkout", "患者选择本站取药，收费发药", open},
		{"prescription/checkout", "欠 19.80 元", v.bill(note)},
		{"prescription/sale", "欠 19.80 元", caretest.Show[SalePage](v.v01, doctor, "prescription.sale", saleInput{sale})},
		{"prescription/sales", "23.60", caretest.Show[salesPage](v.v01, doctor, "prescription.sales", care.AboutPerson{Person: granny})},
		{"prescription/stock", "供货单位", caretest.Show[stockPage](v.v01, doctor, "prescription.stock", nil)},
	} {
		if page := pages.Show(show.template, show.body, screen.Chinese, screen.Mode{}); !strings.Contains(page, show.says) {
			t.Errorf("%s does not say %s", show.template, show.says)
		}
		if show.template != "prescription/stock" { // it lists the names of all medicines
			caretest.OnlyEnglish(t, show.template, pages.Show(show.template, show.body, screen.English, screen.Mode{}), own+"|氯雷他定片")
		}
	}
}

func TestOnlyTheSaleThatWasLeftUnpaidIsOnAccount(t *testing.T) {
	for _, paid := range [][2]string{{"cash", "account"}, {"account", "cash"}} {
		v := clinic(t)
		note := v.note()
		v.v01.Do(doctor, actCheckout, pay(note, paid[0]))
		injection := pay(note, paid[1])
		injection.Extra = []string{"im"}
		v.v01.Do(doctor, actCheckout, injection)
		for i, sale := range v.bill(note).Charged {
			if onAccount := sale.Due > 0; onAccount != (paid[i] == "account") {
				t.Errorf("paid by %v, sale %d has %d due", paid, i+1, sale.Due)
			}
		}
	}
}

func TestAVisitWhoseOnlyFeeIsWaivedIsComplete(t *testing.T) {
	v := clinic(t)
	in := pay(v.note(), "cash")
	in.Waive, in.Estimate = true, "P1"
	v.v01.Refused("nothing-to-claim", doctor, actCheckout, in)
	in.Estimate = ""
	v.v01.Do(doctor, actCheckout, in)
	v.expectTill(0, care.Takings{Free: 1000})
	if s := caretest.Show[VisitState](v.v01, doctor, "people.state", noteOnly{in.Note}); s.Mark.Text != "已完成" {
		t.Errorf("the visit's state is %+v", s)
	}
}
