package followup_test

import (
	"testing"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/followup"
)

func TestADiagnosisInANoteProposesARegister(t *testing.T) {
	for _, c := range []struct {
		diagnosis, code string
		age             int
		enrolled        []string
		want            int
	}{
		{"高血压", "I10.x00", 60, nil, 1},
		{"2型糖尿病", "", 60, nil, 1},
		{"高血压；2型糖尿病", "", 60, []string{htn}, 1},
		{"高血压", "I10.x00", 60, []string{htn}, 0},
		{"高血压", "I10.x00", 30, nil, 0},
		{"高血压？", "", 60, nil, 0},
		{"1型糖尿病", "E10.9", 60, nil, 0},
	} {
		f := setUp(t)
		id := f.enrol("p", c.age, c.enrolled...)
		text := chart.NoteText{Diagnosis: c.diagnosis, Code: c.code}
		f.station.Seed(chart.VisitNoteKind.Ref("n"), id, &chart.Note{Person: id, By: doctor.ID, At: f.Now(), NoteText: text})
		if got := len(show[followup.ProposedPage](f, "followup.proposed", form{}).Table.Rows); got != c.want {
			t.Errorf("%+v: %d proposals", c, got)
		}
	}
}
