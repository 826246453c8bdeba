package connecttest

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/correction"
)

func TestNoteEnteredInErrorIsCancelledAtTheHospital(t *testing.T) {
	c := newCounty(t)
	h := open(t, c, nil)
	withdraw := func(note care.ID) {
		c.Do(physician, correction.Withdraw, correction.Input{Target: correction.Target{Kind: chart.KindVisitNote, ID: note}, Reason: "duplicate"})
	}
	withdraw(c.write("胃炎")) // before the connector runs, so it never leaves
	note := c.write("胸痛")
	defer c.file(h)()
	c.until("the note is filed", c.has(note, 1, care.DeliveryAcknowledged))
	withdraw(note)
	c.until("the cancellation follows", c.has(note, 2, care.DeliveryAcknowledged))
	if docs := h.Documents(); len(docs) != 1 || !docs[0].Cancelled {
		t.Errorf("the hospital has %+v", docs)
	}
}
