package prescription

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

func TestTheNextDayOfACourseIsNotOfferedBeforeThatDay(t *testing.T) {
	v := clinic(t)
	note, id := v.injections(3)
	expect := func(early bool, state string) {
		t.Helper()
		page := v.bill(note)
		if key := page.Tender(screen.Page{}).Buttons[0].Key; page.EarlyFor.IsZero() == early || (key == "") != early {
			t.Errorf("at %s the dose is early for %s, and cash has the key %q", v.Now(), page.EarlyFor, key)
		}
		v.expectState(note, state)
	}
	v.mustSubmit(actCheckout, v.formOf(note))
	v.giveDose(id, "ampoule", 1)
	due := v.Now().Add(day)
	expect(true, "给药中|0|")
	v.expectPage("prescription/checkout", v.bill(note), "下次给药约在 "+screen.Stamp(due))
	v.Advance(startOf(due.In(care.Zone).Date()).Sub(v.Now()) - time.Minute)
	expect(true, "给药中|0|")
	v.Advance(time.Minute)
	expect(false, "给药中|0|收费发药")

	v.mustSubmit(actCheckout, v.formOf(note))
	v.giveDose(id, "ampoule", 2)
	expect(true, "给药中|0|")
	v.mustSubmit(actCheckout, v.formOf(note)) // early, on purpose
	v.expectTill(2200, care.Takings{Cash: 1000 + 3*400})
}

func TestTheCheckoutOfALaterDayRecordsItsDose(t *testing.T) {
	v := clinic(t)
	note, id := v.injections(3)
	v.mustSubmit(actCheckout, v.formOf(note))
	v.giveDose(id, "ampoule", 1)
	v.Advance(day)
	v.mustSubmit(actCheckout, v.formOf(note))
	page := caretest.Show[CounterPage](v.v01, doctor, "prescription.offline", oneInput{id})
	v.expectPage("prescription/offline", page, "<details open><summary>记录给药 · 第 2 次，共 3 次")
}

func TestThePaperSaysThatACourseIsPartlyDispensed(t *testing.T) {
	v := clinic(t)
	note, id := v.injections(2)
	for i, want := range []string{"已发部分药品，余药只在开方的卫生站发", "已发药，不能再凭此取药"} {
		v.mustSubmit(actCheckout, v.formOf(note))
		paper := caretest.Show[care.Sheet](v.v01, care.Machine("printing"), File, oneInput{Prescription: id})
		if paper.QRLines[0] != want {
			t.Errorf("on day %d the paper says %q", i+1, paper.QRLines)
		}
		v.giveDose(id, "ampoule", i+1)
		v.Advance(day)
	}
}
