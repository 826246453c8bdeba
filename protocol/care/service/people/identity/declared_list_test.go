package identity

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/list"
)

func TestEveryLookupIsOnSomePage(t *testing.T) {
	w, v01, v02 := countyWith(t)
	for _, card := range SampleCards()[:2] {
		byCard(t, v02, card)
		v01.Do(doctor, "identity.lookup", LookupInput{Number: card.Number, Why: "胸闷", Agreed: true})
	}
	w.Settle()
	all := caretest.Show[LookupPage](v01, doctor, "identity.lookup-form", nil).Table.Rows
	second := caretest.Show[LookupPage](v01, doctor, "identity.lookup-form", list.Query{Size: 1, Page: 2}).Table.Rows
	if len(all) != 2 || len(second) != 1 || second[0].Cells[1].Href != all[1].Cells[1].Href {
		t.Errorf("of %v the second page has %v", all, second)
	}
}

func TestCoversAndLocumsAreSearched(t *testing.T) {
	w, _, _ := countyWith(t)
	c, supervisor := w.County(), caretest.Staff("q01", care.Supervisor)
	for _, cover := range []care.Cover{
		{Staff: "d05", Role: care.Scheduler, Whole: true},
		{Staff: "d05", Role: care.Pharmacist, Places: []care.ID{"v02"}},
	} {
		c.Seed(care.CoverRef(cover.Staff, cover.Role), "", &cover)
	}
	periods := []care.LocumPeriod{{From: "2099-01-01", Until: "2099-01-02"}, {From: "2099-02-01", Until: "2099-02-02"}}
	c.Seed(care.LocumRef("v02", "vd01"), "", &care.Locum{Doctor: "vd01", Site: "v02", Periods: periods})
	for _, test := range []struct {
		cover, locum string
		rows         int
	}{{"", "", 2}, {"二村", "2099-02", 1}} {
		covers := caretest.Show[coversPage](c, guard, "identity.covers", list.Query{Search: test.cover}).Covers.Rows
		locums := caretest.Show[locumsPage](c, supervisor, "identity.locums", list.Query{Search: test.locum}).Table.Rows
		if len(covers) != test.rows || len(locums) != test.rows {
			t.Errorf("%+v: %d covers and %d locums", test, len(covers), len(locums))
		}
	}
}
