package connecttest

import (
	"net/http"
	"testing"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/correction"
)

func TestNoteEnteredInErrorGetsANewVersion(t *testing.T) {
	f := setUp(t)
	note := f.note(f.resident("wrong"), "高血压；糖尿病", "I10,E11.9")
	for _, typ := range []string{"Encounter", "Composition"} {
		f.search(f.demo, 0, typ+"?status=entered-in-error")
	}
	_, since := f.export(f.demo, "$export")
	f.do(f.station, villageDoctor, correction.Withdraw, form{"kind": chart.KindVisitNote, "id": note, "reason": "wrong-patient"})
	for _, typ := range []string{"Encounter", "Composition"} {
		f.search(f.demo, 1, typ+"?status=entered-in-error&_lastUpdated=gt"+since)
	}
	for _, r := range f.search(f.demo, 2, "Condition?_lastUpdated=gt"+since) {
		f.contains(f.expect(f.demo, http.StatusOK, "GET "+r.path()), "verificationStatus", "entered-in-error")
	}
}
