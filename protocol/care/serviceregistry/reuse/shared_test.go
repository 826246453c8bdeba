package reuse

import (
	"fmt"
	"slices"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/visits/staffhome"
)

func TestOrderSetsAreWorkedOutOnceADay(t *testing.T) {
	r := newTrial(t, "model", 0)
	r.County().Do(pharmacist, "medicine.approve-starter", medicine.WholeStarter())
	r.endMedicine("")
	r.sync()
	w := r.watch(true)
	expect := func(when string, person care.ID, wantOffered, wantSearched bool) {
		clear(w.read)
		q := care.Request{Actor: doctor, Name: "visit.new", Input: fmt.Appendf(nil, `{"person":%q}`, person)}
		offered := false
		for _, set := range w.show(q).page.body.(visit.Page).Sets {
			for _, line := range set.Lines {
				p := line.(prescription.Proposal)
				offered = offered || p.Name == products[0].name && p.Values != ""
			}
		}
		if searched := w.read[chart.KindMedicine] > 0; offered != wantOffered || searched != wantSearched {
			t.Errorf("%s: the medicine is offered: %t; the catalogue was searched: %t", when, offered, searched)
		}
	}
	expect("at first", patient(0), true, true)
	expect("for another patient", patient(1), true, false)
	r.Advance(day)
	expect("once it is withdrawn", patient(1), false, true)
}

func TestFollowUpCountsAreWorkedOutOnceADay(t *testing.T) {
	r := newTrial(t, "model", 0)
	r.enrol(patient(0))
	w := r.watch(true)
	expect := func(label string, enrolmentsRead int) {
		t.Helper()
		clear(w.read)
		counts := w.show(care.Request{Actor: doctor, Name: "today.waiting"}).page.body.(*staffhome.Page).Counts.Items
		if !slices.ContainsFunc(counts, func(c screen.Tile) bool { return c.Label == label && c.Count == 1 }) {
			t.Errorf("%s is not 1 in %+v", label, counts)
		}
		if got := w.read[followup.KindEnrolment]; got != enrolmentsRead {
			t.Errorf("%s: %d enrolments were scanned, want %d", label, got, enrolmentsRead)
		}
	}
	expect("近期应随访", 2)
	expect("近期应随访", 1) // the list of the village's
	r.Advance(day)
	expect("逾期未随访", 2)
}
