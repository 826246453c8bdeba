package connecttest

import (
	"net/http"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/record"
)

func TestEverySectionOfANoteIsInItsComposition(t *testing.T) {
	f := setUp(t)
	in, markers := form{"person": f.resident("marked")}, caretest.NoteMarkers()
	for name, marker := range markers {
		in[name] = marker
	}
	f.do(f.station, villageDoctor, "record.write", in)
	c := f.approve(f.register("notes", unusedEndpoint, "records text"), care.ByDuty)
	var body string
	found, _ := f.page(c, "Composition")
	for _, r := range found {
		body += f.expect(c, http.StatusOK, "GET "+r.path())
	}
	for _, s := range chart.NoteSections {
		f.contains(body, s.Label, s.LOINC.Code, markers[s.Name])
	}
}

func TestCompositionIsPreliminaryUntilItIsSigned(t *testing.T) {
	f := setUp(t)
	person := f.resident("signing")
	note := f.note(person, "高血压", "I10")
	c := f.approve(f.register("notes", unusedEndpoint, "records text"), care.ByDuty)
	expect := func(status string, want int) {
		t.Helper()
		if found, _ := f.page(c, "Composition?status="+status); len(found) != want {
			t.Errorf("%d compositions are %s, want %d", len(found), status, want)
		}
	}
	expect("final", 0)
	f.county.SignNote(note)
	f.Settle()
	expect("final", 1)
	f.do(f.station, villageDoctor, "record.correct", record.Correction{Note: note, Words: words("高血压病", "I10"), Why: "补充"})
	expect("final,amended", 0)
	f.county.SignNote(note)
	f.Settle()
	expect("amended", 1)
}
