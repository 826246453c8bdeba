package record

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

func twoDiagnoses(n *Words) { n.Diagnosis, n.Code = "原发性高血压；2型糖尿病", "I10,E11.9" }

func unmarkedAt(s *caretest.Site) unmarkedNotes {
	return caretest.Show[summaryPage](s, doctor, "record.summary", care.AboutPerson{Person: granny}).Unmarked
}

func TestTheSummaryLeadsToTheNotesThatStillExportADiagnosisInError(t *testing.T) {
	w, v01 := village(t)
	earlier, latest := noteWith(w, v01, twoDiagnoses), noteWith(w, v01, twoDiagnoses)
	decide(v01, summary.Condition, "E11.9", summary.InError)
	list := unmarkedAt(v01)
	if len(list.Table.Rows) != 2 || !list.Open {
		t.Fatalf("the summary lists %+v, want both notes, unfolded", list)
	}

	in := map[string]string{}
	for _, f := range list.Table.Rows[0].Cells[2].Buttons[0].Fields[:3] {
		in[f.Name] = f.Value
	}
	v01.Do(doctor, "record.mark-problem", in)
	for note, want := range map[care.ID]string{earlier: "[]", latest: "[1]"} {
		v01.Look(func(r protocol.Reader) error {
			got, err := codesInError(r, note)
			if fmt.Sprint(got) != want {
				t.Errorf("the codes in error are %v, want %s", got, want)
			}
			return err
		})
	}
	w.Advance(24 * time.Hour)
	if list := unmarkedAt(v01); len(list.Table.Rows) != 1 || list.Open {
		t.Errorf("the next day the summary lists %+v, want the earlier note, folded", list)
	}
}

func TestANoteSaysWhenTheSummaryDisagreesWithItsMark(t *testing.T) {
	w, v01 := village(t)
	id := noteWith(w, v01, twoDiagnoses)
	check := func(remark string, buttons int) {
		t.Helper()
		row := caretest.Show[NotePage](v01, doctor, "record.note", noteInput{id}).Problems[1]
		if !strings.Contains(row.Remark, remark) || (remark == "") != (row.Remark == "") || len(row.Buttons) != buttons {
			t.Errorf("the row is %+v, want the remark %q and %d buttons", row, remark, buttons)
		}
		w.Advance(time.Minute)
	}
	check("", 2)
	decide(v01, summary.Condition, "E11.9", summary.InError)
	check("仍按这个诊断申报", 3)
	v01.Do(doctor, "record.mark-problem", problemInput{id, "2型糖尿病", problemInError})
	check("", 2)
	decide(v01, summary.Condition, "E11.9", summary.Active)
	check("仍标为录入有误", 3)
	v01.Do(doctor, "record.mark-problem", problemInput{id, "2型糖尿病", problemActive})
	check("", 2)
}

func TestAResidentIsToldOfADiagnosisInError(t *testing.T) {
	w, v01 := village(t)
	id := noteWith(w, v01, twoDiagnoses)
	v01.Do(doctor, "record.mark-problem", problemInput{id, "2型糖尿病", problemInError})
	resident := caretest.Resident(granny)
	if tile := caretest.Show[screen.Pick](v01, resident, "record.mine", nil).All[0]; tile.Subject != "原发性高血压" {
		t.Errorf("the list says %q", tile.Subject)
	}
	if page := caretest.Show[ReadPage](v01, resident, "record.read", noteInput{id}); page.What != "原发性高血压" || page.InError != "2型糖尿病" {
		t.Errorf("the page says %q, and takes back %q", page.What, page.InError)
	}
	slip := caretest.Show[care.Slip](v01, care.Machine("printing"), SlipFile, noteInput{id})
	if text := strings.Join(slip.Notes, "\n"); !strings.Contains(text, "诊断：原发性高血压\n") || !strings.Contains(text, "撤回：2型糖尿病") {
		t.Errorf("the slip says %q", text)
	}
}
