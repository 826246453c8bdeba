package serviceregistry_test

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// TestAVisitedStationReadsNoChart shows every view of a village doctor at a station that holds all records of the
// services' tests. With a lookup they must show; with a registered visit alone, nothing of the patients' care may.
func TestAVisitedStationReadsNoChart(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the tests of every service")
	}
	all, b := readSamples(t), newBench(t)
	reached := map[protocol.ActionName]bool{}
	for _, r := range declared() {
		if r.verb != "show" || !slices.Contains(r.roles, care.Doctor) || !r.offeredAt(visitedStation) {
			continue
		}
		for _, s := range r.samples(all) {
			w := b.scene(&s)
			w.mark()
			w.closeTasks()
			if len(w.chartShown(&r, care.FollowLookup)) > 0 {
				reached[r.name] = true
			}
			for _, kinds := range w.chartShown(&r, care.FollowVisit) {
				b.report("%s shows a visitor's %v", r.name, kinds)
			}
		}
	}
	if t.Logf("%d views showed the chart after a lookup", len(reached)); len(reached) == 0 {
		t.Error("the test reached nothing")
	}
}

const visitedStation protocol.Site = "v98"

// chartShown lists the kinds that a view shows of the patients' care, at a station that follows them on one basis.
func (w *scene) chartShown(r *row, basis care.FollowType) [][]protocol.Kind {
	w = w.clone()
	w.site = visitedStation
	w.records = slices.DeleteFunc(w.records, func(h protocol.Head) bool { return h.Ref.Kind == care.KindEmergency })
	for i := range w.records {
		if w.records[i].Ref.Kind == chart.KindVisitNote { // allergies are meant to show
			w.edit(&w.records[i], func(members map[string]any) { members["allergies"] = "青霉素" })
		}
		if w.records[i].Ref.Kind == care.KindStatement { // the other facts keep their markers
			w.edit(&w.records[i], func(members map[string]any) {
				if members["fact"] == "allergy" {
					members["name"], members["detail"], members["key"], members["code"] = "青霉素", "", "penicillins", "penicillins"
				}
			})
		}
		if isImportedRow(w.records[i]) { // its diseases and medicines keep their markers
			w.edit(&w.records[i], func(members map[string]any) {
				items, _ := members["items"].([]any)
				for _, item := range items {
					if item := item.(map[string]any); item["fact"] == "allergy" {
						item["words"] = "青霉素"
					}
				}
			})
		}
		if w.records[i].Ref.Kind == "allergy-review" { // its past illnesses keep their markers
			w.edit(&w.records[i], func(members map[string]any) { delete(members, "items") })
		}
	}
	until := w.sample.Now.Add(time.Hour)
	for _, p := range w.patients {
		bases := []care.FollowBasis{{Type: basis, Until: until}}
		w.put(care.FollowRef(w.site, p), "", &care.Follow{Site: w.site, Scope: protocol.PersonScope(p), Until: until, Bases: bases})
	}
	open := func(k protocol.Kind) bool {
		ofCare := slices.Contains([]protocol.Purpose{care.ForCare, care.ForBooking, care.ForPayment}, care.PurposeOf(k))
		return !ofCare || k == "allergies" || k == chart.KindSkinTest || k == care.KindPregnancy
	}
	shown := w.run(r, w, w.inRole(care.Doctor)).touched
	return slices.DeleteFunc(shown, func(kinds []protocol.Kind) bool { return slices.ContainsFunc(kinds, open) })
}
