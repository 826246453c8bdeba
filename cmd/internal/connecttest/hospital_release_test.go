package connecttest

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/record"
)

func TestWronglyLockedNoteIsDeliveredAfterRelease(t *testing.T) {
	c := newCounty(t)
	h, person, now := open(t, c, nil), c.person(0), c.world.Now()
	// An older station labels this note by the substring 性病.
	note := chart.Note{Person: person, Site: protocol.County, By: physician.ID, At: now, NoteText: chart.NoteText(hospitalWords("腰椎退行性病变"))}
	order := protocol.Order{Actor: physician, Action: "record.write", Purpose: care.ForCare}
	locked, err := c.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
		_, err := care.Write(tx, chart.VisitNoteKind, protocol.Draft{Ref: chart.VisitNoteKind.Ref("n1"), Subject: person, Class: protocol.ClassSensitive}, &note)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	c.SignNote("n1")
	defer c.file(h)()
	c.until("an ordinary note is filed", c.has(c.write("急性病毒性咽炎"), 1, care.DeliveryAcknowledged))
	if len(c.filed("n1")) > 0 {
		t.Fatal("the locked note was sent")
	}
	opening := care.Reason{Person: person, By: physician.ID, At: now, Until: now.Add(time.Hour)}
	c.Seed(protocol.Ref{Kind: care.KindOpening, ID: "o1"}, person, &opening)
	c.Do(physician, "record.release", record.ProtectionInput{Note: "n1", Revision: locked.Rev(0).String(), Why: "误判"})
	c.until("the released note is filed", c.has("n1", 1, care.DeliveryAcknowledged))
	if docs := h.Documents(); len(docs) != 2 || docs[1].Says["DE05.01.025.00"] != note.Diagnosis {
		t.Errorf("the hospital has %+v", docs)
	}
}

func TestNoteProtectedBeforeItLeftIsNotDelivered(t *testing.T) {
	c := newCounty(t)
	h, note := open(t, c, nil), c.write("皮疹待查")
	c.Do(physician, "record.correct", record.Correction{Note: note, Words: hospitalWords("二期梅毒"), Why: "化验回来了"})
	defer c.file(h)()
	c.until("an ordinary note is filed", c.has(c.write("急性病毒性咽炎"), 1, care.DeliveryAcknowledged))
	if docs := h.Documents(); len(docs) != 1 {
		t.Errorf("the hospital has %+v", docs)
	}
}
