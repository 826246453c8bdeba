package consult_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

// A question gets no diagnosis; the renewal tests cover those two sections.
func TestEverySectionOfAnOnlineNoteIsAskedForAndFiled(t *testing.T) {
	f := setUp(t)
	id, markers := f.active(), caretest.NoteMarkers()
	page := fmt.Sprint(caretest.Show[any](f.county, verified(doctor), "consult.conclude", form{"case": id}))
	in := form{"case": id, "first": true}
	for _, s := range chart.NoteSections {
		if asked := strings.Contains(page, "{"+s.Name+" "); asked == (s.Examined || s.Diagnoses) {
			t.Errorf("the form asks for %s: %t", s.Name, asked)
		}
		if !s.Diagnoses {
			in[s.Name] = markers[s.Name]
		}
	}
	f.do(f.county, verified(doctor), "consult.close", in)
	f.county.Look(func(r protocol.Reader) error {
		note, _, err := care.Read(r, chart.VisitNoteKind, id)
		for _, s := range chart.NoteSections {
			if got := *s.Text(&note.NoteText); !s.Diagnoses && got != markers[s.Name] {
				t.Errorf("%s is filed as %q", s.Name, got)
			}
		}
		if note.First {
			t.Error("an online note is filed as a first visit")
		}
		return err
	})
}

func TestMedicinesInUseAreNoPastHistory(t *testing.T) {
	f := setUp(t)
	taking := &chart.MedicationStatement{Person: patient.ID, Name: "六味地黄丸", Until: "2099-01-01", At: f.Now()}
	f.station.Seed(chart.MedicationStatementKind.Ref("t1"), patient.ID, taking)
	id := f.pay(f.ask(form{"history": "六味地黄丸、哮喘", "taking": "吃降压药"}))
	f.accept(id)
	note := (&renewal{fixture: f, id: id}).draftedNote()
	if note["past"] != "哮喘" || !strings.Contains(fmt.Sprint(note["illness"]), "吃降压药") {
		t.Errorf("the note starts as %v", note)
	}
}
