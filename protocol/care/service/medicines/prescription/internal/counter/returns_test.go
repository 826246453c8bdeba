package counter_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

func TestTheReturnPageProposesTheFeesOfDosesNotGiven(t *testing.T) {
	v := Clinic(t)
	note, id := v.Injections(3)
	form := v.FormOf(note)
	form.Set("pieces", "3")
	form["count"] = []string{"3", "4"} // one syringe more than the doses need
	sale := v.MustSubmit(ActCheckout, form)
	expect := func(want string) SalePage {
		t.Helper()
		var got []string
		page := caretest.Show[SalePage](v.V01, Doctor, "prescription.sale", SaleInput{sale})
		for _, l := range page.Lines {
			got = append(got, fmt.Sprintf("%s:%d/%d", l.Sold.Code, l.Proposed, l.Ungiven))
		}
		if text := strings.Join(got, " "); text != want {
			t.Fatalf("proposed/ungiven are %q, want %q", text, want)
		}
		return page
	}
	expect("ampoule:0/0 fee:0/0 im:0/3 syringe:0/3")
	v.GiveDose(id, "ampoule", 1)
	v.ExpectPage("prescription/sale", expect("ampoule:0/0 fee:0/0 im:0/2 syringe:0/2"), "其中 2 份尚未给药")

	v.GiveBack(sale, nil, []string{"1"})
	expect("ampoule:0/0 fee:0/0 im:1/2 syringe:1/2")
	v.GiveBack(sale, nil, []string{"1"})
	v.ExpectPage("prescription/sale", expect("ampoule:0/0 fee:0/0 im:2/2 syringe:2/2"), `inputmode="numeric" value="2"`)

	v.GiveBack(sale, []string{"", "", "2", "2"}, nil)
	expect("ampoule:0/0 fee:0/0 im:0/0 syringe:0/0")
	expectOrder(v, BillOrder(note), 150+1000+200+2*50, 0, 0)
}

func TestAStaleCheckoutOfAChargedVisitSaysSo(t *testing.T) {
	v := Clinic(t)
	feeOnly := v.Note()
	v.Advance(Day) // a day has one visit fee
	withMedicines, _ := v.Visit()
	for _, note := range []care.ID{withMedicines, feeOnly} {
		form := v.FormOf(note)
		v.MustSubmit(ActCheckout, form)
		_, err := v.Submit(ActCheckout, form)
		if no, refused := protocol.AsRefusal(err); !refused || !strings.Contains(no.Words, "已经收过费") {
			t.Errorf("the second tab gets %v", err)
		} else if strings.Contains(no.Words, "药已经发出") != (note == withMedicines) {
			t.Errorf("the second tab is told of the medicines: %s", no.Words)
		}
	}
	v.ExpectTill(3360, billing.Takings{Cash: 3360})

	later := v.FormOf(withMedicines)
	later.Set("extra", "im")
	v.County.Seed(billing.PriceRef("v01", "im"), "", &billing.Price{Organisation: "v01", Code: "im", Name: "肌肉注射", Fen: 300})
	v.Settle()
	_, err := v.Submit(ActCheckout, later)
	if no, refused := protocol.AsRefusal(err); !refused || !strings.Contains(no.Words, "刚有变化") {
		t.Errorf("a later charge at an old price gets %v", err)
	}
}

func TestReturnedAmpoulesTakeTheirFeesWithThem(t *testing.T) {
	v := Clinic(t)
	note, id := v.Injections(3)
	form := v.FormOf(note)
	form.Set("pieces", "3")
	form["count"] = []string{"3", "3"}
	sale := v.MustSubmit(ActCheckout, form)
	v.GiveDose(id, "ampoule", 1)
	page := caretest.Show[SalePage](v.V01, Doctor, "prescription.sale", SaleInput{sale})
	v.ExpectPage("prescription/sale", page, `name="doseFees" value="true" checked`)

	const keepSyringes = "0"
	back := SaleReturn{Sale: sale, Packs: []string{"", "", "", keepSyringes}, Pieces: []string{"2"}, DoseFees: true, Why: "好了"}
	v.V01.Do(Doctor, rx.ActReturnSale, back)
	expectOrder(v, BillOrder(note), 150+1000+200+3*50, 0, 0)
}

func TestAnInjectionFeeThatWasAddedByHandIsReturnedToo(t *testing.T) {
	v := Clinic(t)
	note, id := v.Injections(3)
	form := v.FormOf(note)
	v.V01.Do(Doctor, "prescription.compose", map[string]any{
		"note": note, "rx": map[string]any{"treatment": map[string]any{"waive": form["extra"]}},
	})
	form.Set("pieces", "3")
	form["count"] = []string{"3", "3"}
	sale := v.MustSubmit(ActCheckout, form)
	if !quote.AddedByHand(&v.Sale(sale).Lines[2]) {
		t.Fatal("the fee was proposed")
	}
	v.GiveDose(id, "ampoule", 1)
	v.V01.Do(Doctor, rx.ActReturnSale, SaleReturn{Sale: sale, Pieces: []string{"2"}, DoseFees: true, Why: "好了"})
	expectOrder(v, BillOrder(note), 150+1000+200+50, 0, 0)
}

func TestASaleThatNamesNoSourcesReturnsTheFeesOfUngivenDoses(t *testing.T) {
	v := Clinic(t)
	note, id := v.Injections(3)
	form := v.FormOf(note)
	form.Set("pieces", "3")
	form["count"] = []string{"3", "3"}
	sale := v.MustSubmit(ActCheckout, form)
	old := v.Sale(sale).Sale
	for i := range old.Lines {
		old.Lines[i].Sources = nil
	}
	v.V01.Seed(billing.SaleKind.Ref(sale), old.Person, &old)
	v.GiveDose(id, "ampoule", 1)
	page := caretest.Show[SalePage](v.V01, Doctor, "prescription.sale", SaleInput{sale})
	v.ExpectPage("prescription/sale", page, `name="doseFees" value="true" checked`)
	v.V01.Do(Doctor, rx.ActReturnSale, SaleReturn{Sale: sale, Pieces: []string{"2"}, DoseFees: true, Why: "好了"})
	expectOrder(v, BillOrder(note), 150+1000+200+50, 0, 0) // one ampoule, the visit, one injection and its syringe
}

func TestAWholePackComesBackInPieces(t *testing.T) {
	v := Clinic(t)
	v.Stock(v.V01, Doctor, "v01", "A", 400, 3)
	note, _ := v.Visit() // two packs of 20 tablets at 3.80, one of another medicine at 5.00, and the visit fee
	sale := v.V01.Do(Doctor, ActCheckout, Pay(note, "cash")).About.ID
	before := (&billing.Sale{Lines: v.Sale(sale).Kept}).Total()

	v.GiveBack(sale, nil, []string{"6"})
	v.ExpectShelf("A:1+6")
	v.ExpectTill(before-114, billing.Takings{Cash: before - 114})
	if kept := v.Sale(sale).Kept[0]; kept.Quantity != 1 || kept.Pieces != 14 {
		t.Errorf("she keeps %+v", kept)
	}
	tooMany := SaleReturn{Sale: sale, Seen: 1, Packs: []string{"1"}, Pieces: []string{"15"}, Why: "不用了"}
	v.V01.Refused("return-many", Doctor, rx.ActReturnSale, tooMany)

	v.ReviseMetformin(func(m *chart.Medicine) { m.Split = chart.SplitNo })
	tooMany.Packs = nil
	v.V01.Refused("return-many", Doctor, rx.ActReturnSale, tooMany)

	v.GiveBack(sale, []string{"1"}, []string{"14"})
	v.ExpectShelf("A:2+20")
	v.ExpectTill(before-760, billing.Takings{Cash: before - 760})
}

func TestTheLastPiecesReturnTheRestOfThePrice(t *testing.T) {
	v := Clinic(t)
	v.ReviseMetformin(func(m *chart.Medicine) { m.Fen = 389 })
	note, _ := v.Visit()
	sale := v.V01.Do(Doctor, ActCheckout, Pay(note, "cash")).About.ID
	for _, pieces := range []string{"1", "1", "1", "37"} {
		v.GiveBack(sale, nil, []string{pieces})
	}
	if kept := v.Sale(sale).Kept[0]; kept.Quantity != 0 || kept.Pieces != 0 || kept.Fen != 0 {
		t.Errorf("she keeps %+v", kept)
	}
}

func TestPartOfAScannedPackComesBackWithItsCode(t *testing.T) {
	const code = "89900010000000010000"
	v := Clinic(t)
	v.V01.Do(Doctor, stock.ActStockIn, MetforminDelivery("A", "2033-01", 1, code))
	v.Stock(v.V01, Doctor, "v01", "B", 2000, 1)
	note, _ := v.Visit()
	in := Pay(note, "cash")
	in.Codes = code
	sale := v.V01.Do(Doctor, ActCheckout, in).About.ID
	for seen, pieces := range []string{"6", "14"} {
		v.V01.Do(Doctor, rx.ActReturnSale, SaleReturn{Sale: sale, Seen: seen, Pieces: []string{pieces}, Codes: code, Why: "不用了"})
	}
	v.ExpectShelf("A:0+20")
	v.V01.Refused("pack-not-sold", Doctor, rx.ActReturnSale, SaleReturn{Sale: sale, Seen: 2, Codes: code, Why: "不用了"})
}

func TestLoosePiecesOfTwoBatchesMakeAPack(t *testing.T) {
	v := Clinic(t)
	for _, batch := range []string{"A", "BB"} {
		lot := v.Stock(v.V01, Doctor, "v01", batch, 400*len(batch), 1)
		v.V01.Do(Doctor, "prescription.stocktake", stock.Recount{Stocktake: stock.Stocktake{StockIn: lot, Counted: "0", Why: "受潮"}, Pieces: 0, CountedPieces: "12"})
	}
	note, _ := v.Visit()
	in := Pay(note, "cash")
	in.Packs, in.Why = []string{"1", "1"}, "库存不够"
	sale := v.V01.Do(Doctor, ActCheckout, in).About.ID
	v.ExpectShelf("BB:0+4")
	v.GiveBack(sale, []string{"1"}, nil)
	v.ExpectShelf("A:0+12 BB:0+12")
}
