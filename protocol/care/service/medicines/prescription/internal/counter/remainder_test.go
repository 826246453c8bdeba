package counter_test

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func TestTheNextDayOfACourseIsNotOfferedBeforeThatDay(t *testing.T) {
	v := Clinic(t)
	note, id := v.Injections(3)
	expect := func(early bool, state string) {
		t.Helper()
		page := v.Bill(note)
		if key := page.Tender(screen.Page{}).Buttons[0].Key; page.EarlyFor.IsZero() == early || (key == "") != early {
			t.Errorf("at %s the dose is early for %s, and cash has the key %q", v.Now(), page.EarlyFor, key)
		}
		expectState(v, note, state)
	}
	v.MustSubmit(ActCheckout, v.FormOf(note))
	v.GiveDose(id, "ampoule", 1)
	due := v.Now().Add(Day)
	expect(true, "给药中|0|")
	v.ExpectPage("prescription/checkout", v.Bill(note), "下次给药约在 "+screen.Stamp(due))
	v.Advance(care.StartOfDay(due).Sub(v.Now()) - time.Minute)
	expect(true, "给药中|0|")
	v.Advance(time.Minute)
	expect(false, "给药中|0|收费发药")

	v.MustSubmit(ActCheckout, v.FormOf(note))
	v.GiveDose(id, "ampoule", 2)
	expect(true, "给药中|0|")
	v.MustSubmit(ActCheckout, v.FormOf(note)) // early, on purpose
	v.ExpectTill(2200, billing.Takings{Cash: 1000 + 3*400})
}

func TestOnlyTheGroupThatIsDueTodayIsProposed(t *testing.T) {
	v := Clinic(t)
	second := Ampoules
	second.Generic, second.Ingredients = "样例注射液", []string{"sample"}
	v.County.Seed(chart.MedicineKind.Ref("ampoule"), "", &Ampoules)
	v.County.Seed(chart.MedicineKind.Ref("second"), "", &second)
	v.Settle()
	note := v.Note()
	lines := []prescription.Entry{OralLine("ampoule", "10", "qd", 5), OralLine("second", "10", "qod", 5)}
	for i := range lines {
		lines[i].Route = rx.Intramuscular
	}
	id := v.Prescribe(note, lines...)
	v.Approve(id)
	v.MustSubmit(ActCheckout, v.FormOf(note))
	v.GiveDose(id, "second", 1)
	for i, want := range []int{0, 1} {
		v.GiveDose(id, "ampoule", i+1)
		v.Advance(Day)
		if got := v.Bill(note).Medicines; got[0].Pieces != 1 || got[1].Pieces != want {
			t.Errorf("day %d proposes %+v", i+2, got)
		}
		v.MustSubmit(ActCheckout, v.FormOf(note))
	}
}

func TestTheCheckoutOfALaterDayRecordsItsDose(t *testing.T) {
	v := Clinic(t)
	note, id := v.Injections(3)
	v.MustSubmit(ActCheckout, v.FormOf(note))
	v.GiveDose(id, "ampoule", 1)
	v.Advance(Day)
	v.MustSubmit(ActCheckout, v.FormOf(note))
	page := caretest.Show[CounterPage](v.V01, Doctor, "prescription.offline", forms.PrescriptionInput{Prescription: id})
	v.ExpectPage("prescription/offline", page, "<details open><summary>记录给药 · 第 2 次，共 3 次")
}

func TestThePaperSaysThatACourseIsPartlyDispensed(t *testing.T) {
	v := Clinic(t)
	note, id := v.Injections(2)
	for i, want := range []string{"已发部分药品，余药只在开方的卫生站发", "已发药，不能再凭此取药"} {
		v.MustSubmit(ActCheckout, v.FormOf(note))
		printed := caretest.Show[parts.Sheet](v.V01, care.Machine("printing"), paper.File, forms.PrescriptionInput{Prescription: id})
		if printed.QRLines[0] != want {
			t.Errorf("on day %d the paper says %q", i+1, printed.QRLines)
		}
		v.GiveDose(id, "ampoule", i+1)
		v.Advance(Day)
	}
}

func TestARemainderEndsWithItsCourse(t *testing.T) {
	v := Clinic(t)
	outage(v, 7)
	note := v.Note()
	id := signedAt(v, note, OralLine("metformin", "0.5", "qd", 28)) // two packs of 20
	if whole := v.Bill(note).Whole.Medicines; whole != 532 {
		t.Errorf("the course is going to cost %d, want 28 tablets at 0.19", whole)
	}
	form := v.FormOf(note)
	form.Set("paid", billing.SoldOnAccount)
	form.Set("verified", "外院肌酐正常")
	v.MustSubmit(ActCheckout, form)
	v.V01.Restore()
	v.Settle()
	v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: prescription.AsReviewer})
	v.Settle()

	page := v.Bill(note)
	if rest := page.Medicines[0]; rest.Quantity != 1 || rest.Pieces != 1 || page.Due() != 399 || page.Whole.Due != 399 {
		t.Errorf("the remainder is %+v, for %d of %d", rest, page.Due(), page.Whole.Due)
	}
	earlier, now := page.Account.Open[0].Form.Buttons[0].Label, page.Tender(screen.Page{}).Buttons[0].Label
	if earlier != "补收现金" || now != "现金" {
		t.Errorf("%q takes the debt, and %q the remainder", earlier, now)
	}
	v.MustSubmit(ActCheckout, v.FormOf(note))
	if v.Bill(note).Remainder {
		t.Error("a remainder is left")
	}
}

func TestWhatWasOutOfStockRemainsToBeDispensed(t *testing.T) {
	shortSupply := func(onShelf int) (*Village, care.ID) {
		v := Clinic(t)
		v.Stock(v.V01, Doctor, "v01", "A", 400, onShelf)
		note, _ := v.Approved(OralLine("metformin", "0.5", "tid", 7)) // two packs
		form := v.FormOf(note)
		form.Set("packs", "1")
		form.Set("why", "先拿一盒")
		v.MustSubmit(ActCheckout, form)
		return v, note
	}
	v, note := shortSupply(5)
	expectState(v, note, "已完成|0|")

	v, note = shortSupply(1)
	expectState(v, note, "待发余药|0|收费发药")
	v.ExpectPage("prescription/counter", caretest.Show[CounterPage](v.V01, Doctor, "prescription.counter", nil), "待发余药")
	v.Advance(2 * Day)
	v.Stock(v.V01, Doctor, "v01", "B", 400, 5)
	v.MustSubmit(ActCheckout, v.FormOf(note))
	expectState(v, note, "已完成|0|")
	v.ExpectTill(1760, billing.Takings{Cash: 1000 + 2*380})
}
