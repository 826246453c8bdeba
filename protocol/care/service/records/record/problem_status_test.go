package record

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

func twoDiagnoses(n *Words) { n.Diagnosis, n.Code = "原发性高血压；2型糖尿病", "I10,E11.9" }

func disagreeingAt(s *caretest.Site) disagreeingNotes {
	return caretest.Show[summaryPage](s, doctor, "record.summary", care.AboutPerson{Person: granny}).Notes
}

func pressFirst(s *caretest.Site, list disagreeingNotes) {
	in := map[string]string{}
	for _, f := range list.Table.Rows[0].Cells[3].Buttons[0].Fields[:3] {
		in[f.Name] = f.Value
	}
	s.Do(doctor, "record.mark-problem", in)
}

func TestTheSummaryLeadsToTheNotesThatStillExportADiagnosisInError(t *testing.T) {
	w, v01 := village(t)
	earlier, latest := noteWith(w, v01, twoDiagnoses), noteWith(w, v01, twoDiagnoses)
	decide(v01, summary.Condition, "E11.9", summary.InError)
	list := disagreeingAt(v01)
	if len(list.Table.Rows) != 2 || !list.Open {
		t.Fatalf("the summary lists %+v, want both notes, unfolded", list)
	}

	pressFirst(v01, list)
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
	if list := disagreeingAt(v01); len(list.Table.Rows) != 1 || list.Open {
		t.Errorf("the next day the summary lists %+v, want the earlier note, folded", list)
	}

	decide(v01, summary.Condition, "E11.9", summary.Active)
	list = disagreeingAt(v01)
	if rows := list.Table.Rows; len(rows) != 1 || rows[0].Cells[2].Text != "仍标为录入有误" || !list.Open {
		t.Fatalf("after 恢复 the summary lists %+v, want the marked note, unfolded", list)
	}
	pressFirst(v01, list)
	if list := disagreeingAt(v01); len(list.Table.Rows) > 0 {
		t.Errorf("the summary still lists %+v", list)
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
	slip := caretest.Show[parts.Slip](v01, care.Machine("printing"), SlipFile, noteInput{id})
	if text := strings.Join(slip.Notes, "\n"); !strings.Contains(text, "诊断：原发性高血压\n") || !strings.Contains(text, "2型糖尿病：写错了") {
		t.Errorf("the slip says %q", text)
	}
}

func TestANotesMarkOutlastsTheCureOfARealEpisode(t *testing.T) {
	w, v01 := village(t)
	wrong := noteWith(w, v01, twoDiagnoses)
	v01.Do(doctor, "record.mark-problem", problemInput{wrong, "2型糖尿病", problemInError})
	noteWith(w, v01, twoDiagnoses)
	decide(v01, summary.Condition, "E11.9", summary.Resolved)
	s := summaryAt(v01)
	if e, _ := s.Find(summary.Condition, "E11.9"); !e.InErrorAt(wrong) {
		t.Error("the diagnosis would be copied from the marked note again")
	}
	if list := disagreeingAt(v01); len(list.Table.Rows) > 0 {
		t.Errorf("the summary lists %+v", list)
	}
}

func TestNoteIsNotDeliveredWhileItsErrorMarkWaits(t *testing.T) {
	w := caretest.New(t, people(), Service(), care.Service{Name: "receipts", Kinds: []care.Kind{care.DeliveryKind.Kind()}})
	v01 := w.Station("v01")
	v01.Do(care.Machine("setup"), "people.settle", nil)
	id := noteWith(w, v01, twoDiagnoses)
	acknowledge := func(receipt care.ID) {
		w.Advance(time.Second)
		d := care.Delivery{Source: protectionOf(v01, id).Revision, About: chart.VisitNoteKind.Ref(id), State: care.DeliveryAcknowledged, At: w.Now()}
		v01.Seed(protocol.Ref{Kind: care.KindDelivery, ID: receipt}, granny, &d)
	}
	check := func(want protocol.Level) {
		t.Helper()
		w.Settle()
		got := caretest.Show[NotePage](v01, doctor, "record.note", noteInput{id}).Receipt.Level
		if got != screen.Level(want)+screen.SavedHere {
			t.Errorf("the receipt is %v, want the level %v", got, want)
		}
	}
	acknowledge("first")
	check(protocol.Delivered)
	v01.Cut()
	v01.Do(doctor, "record.mark-problem", problemInput{id, "2型糖尿病", problemResolved}) // not in the document
	check(protocol.Delivered)
	w.Advance(time.Second)
	v01.Do(doctor, "record.mark-problem", problemInput{id, "2型糖尿病", problemInError})
	check(protocol.SavedHere)
	v01.Restore()
	check(protocol.HeldBy)
	acknowledge("replacement")
	check(protocol.Delivered)
}
