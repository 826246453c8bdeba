package record

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/list"
)

func openProtected(w *caretest.World, s *caretest.Site) {
	reason := care.Reason{Person: granny, By: doctor.ID, At: w.Now(), Until: w.Now().Add(time.Hour)}
	s.Seed(protocol.Ref{Kind: care.KindOpening, ID: "opening"}, granny, &reason)
}

func protectionOf(s *caretest.Site, id care.ID) ProtectionPage {
	return caretest.Show[ProtectionPage](s, doctor, "record.protection", noteInput{id})
}

func TestReleaseHoldsUntilTheNoteNamesAnotherDisease(t *testing.T) {
	w, v01 := village(t)
	in := cough()
	in.Illness = "在结核病医院食堂工作"
	id := v01.Do(doctor, "record.write", in).About.ID
	page := protectionOf(v01, id)
	if !page.Closed || page.Terms != "" || len(page.Facts.Rows) > 0 {
		t.Fatalf("before it is opened: %+v", page)
	}
	release := ProtectionInput{id, page.Revision, "只是工作单位"}
	v01.Refused("special", doctor, "record.release", release)
	openProtected(w, v01)
	v01.Refused("why-missing", doctor, "record.release", ProtectionInput{id, page.Revision, " "})
	v01.Do(doctor, "record.release", release)
	v01.Refused("note-changed", doctor, "record.release", release)
	if note := caretest.Show[NotePage](v01, colleague, "record.note", noteInput{id}); note.Withheld || note.HistoryClosed {
		t.Errorf("a colleague sees %+v", note)
	}
	w.Settle()
	audit := caretest.Show[WithheldPage](w.County(), caretest.Staff("m1", care.Supervisor), "record.withheld", nil)
	if rows := audit.Decisions.Rows; len(rows) != 1 || rows[0].Cells[3].Text != release.Why {
		t.Errorf("the supervisor sees %+v", rows)
	}
	in.Code = ""
	for _, in.Diagnosis = range []string{"急性病毒性咽炎", "肺结核"} {
		v01.Do(doctor, "record.correct", Correction{Note: id, Words: in.Words, Why: "复核"})
		if got := protectionOf(v01, id).Protected; got != (in.Diagnosis == "肺结核") {
			t.Errorf("%s: protected is %v", in.Diagnosis, got)
		}
	}
	v01.Do(doctor, "record.protect", ProtectionInput{id, protectionOf(v01, id).Revision, ""})
	if rows := protectionOf(v01, id).Decisions.Rows; len(rows) != 2 {
		t.Errorf("the decisions are %+v", rows)
	}
}

func TestReleaseKeepsProtectedCodesAndEarlierContentClosed(t *testing.T) {
	w, v01 := village(t)
	in := cough()
	in.Code = "B20"
	id := v01.Do(doctor, "record.write", in).About.ID
	openProtected(w, v01)
	v01.Refused("protected-code", doctor, "record.release", ProtectionInput{id, protectionOf(v01, id).Revision, "误判"})
	v01.Do(doctor, "record.correct", Correction{Note: id, Words: cough().Words, Why: "代码写错"})
	v01.Do(doctor, "record.release", ProtectionInput{id, protectionOf(v01, id).Revision, "代码写错"})
	if note := caretest.Show[NotePage](v01, colleague, "record.note", noteInput{id}); !note.HistoryClosed || len(note.Before) > 0 {
		t.Errorf("a colleague sees %+v", note.Before)
	}
}

func TestMarkedNotesAreListedAcrossPages(t *testing.T) {
	w, v01 := village(t)
	in := cough()
	in.Past = "否认肝炎、结核等传染病史"
	v01.Do(doctor, "record.write", in)
	in.Protected = true
	for range 51 {
		w.Advance(time.Second)
		v01.Do(doctor, "record.write", in)
	}
	first := caretest.Show[WithheldPage](v01, doctor, "record.withheld", nil)
	second := caretest.Show[WithheldPage](v01, doctor, "record.withheld", list.Query{Page: 2})
	if a, b := len(first.Table.Rows), len(second.Table.Rows); a != 50 || b != 1 {
		t.Errorf("pages of %d and %d", a, b)
	}
	earlier := caretest.Show[WithheldPage](v01, doctor, "record.withheld", withheldInput{Before: w.Now().Unix() - 48})
	if n := len(earlier.Table.Rows); n != 2 {
		t.Errorf("%d notes are earlier, want 2", n)
	}
}

func TestWithheldNotesAreListedWithoutConsent(t *testing.T) {
	_, v01 := village(t)
	in := cough()
	in.Protected = true
	v01.Do(doctor, "record.write", in)
	v01.Seed(care.ConsentRef(granny, care.ConsentHealth), granny, &care.Consent{Person: granny, Purpose: care.ConsentHealth})
	if rows := caretest.Show[WithheldPage](v01, doctor, "record.withheld", nil).Table.Rows; len(rows) != 1 {
		t.Errorf("%d notes are listed", len(rows))
	}
}

func TestLaterProtectionIsAnnouncedInTheUrgentLane(t *testing.T) {
	w, v01 := village(t)
	v01.Cut()
	id := v01.Do(doctor, "record.write", cough()).About.ID
	v01.Do(doctor, "record.protect", ProtectionInput{id, protectionOf(v01, id).Revision, ""})
	w.Settle()
	var lanes []protocol.Lane
	for _, c := range v01.Changes() {
		if c.Action == announceProtection {
			lanes = append(lanes, c.Lane)
		}
	}
	if len(lanes) != 1 || lanes[0] != protocol.Urgent {
		t.Errorf("announced in the lanes %v", lanes)
	}
	v01.Restore()
	w.Settle()
	audit := caretest.Show[WithheldPage](w.County(), caretest.Staff("m1", care.Supervisor), "record.withheld", nil)
	if len(audit.Decisions.Rows) != 1 {
		t.Errorf("the supervisor sees %+v", audit.Decisions.Rows)
	}
}
