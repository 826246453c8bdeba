package homevisit

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

const (
	withdrawalReason = "录入有误"
	inErrorWords     = "已入档的入户记录被标为录入有误，请作废"
)

// withdraw discards an entry that is in no chart, so that a late copy of it changes nothing. For a filed one it asks the
// doctor to void the record. An alarm that has already rung stays open, since only a clinician ends one.
func withdraw(d *care.Deed, in *Hold) error {
	h, err := care.ReadOrNone[Held](d, heldRef(in.ID))
	if err != nil {
		return err
	}
	if h.Received.IsZero() {
		h = Held{Entry: in.Entry, Reason: withdrawalReason, Received: d.Now()}
		if in.Filed {
			h.Outcome = Filed
		}
	}
	switch h.Outcome {
	case "":
		h.Outcome, h.Why, h.By, h.Decided = Discarded, withdrawalReason, h.Doctor, d.Now()
	case Filed:
		h.Outcome, h.Record = InError, in.Record
		// The task is written first, so that the answer is about it. Package round takes the receipt from that.
		if err := h.openVoidTask(d, in.ID); err != nil {
			return err
		}
	default:
		return nil
	}
	return h.write(d, in.ID)
}

func (h *Held) openVoidTask(d *care.Deed, id care.ID) error {
	task := h.task(id, inErrorWords)
	task.Subject = h.Form
	if form := h.formIn(d.Roster()); form != nil {
		task.Subject = form.Title
	}
	if !h.Visited.IsZero() {
		task.Subject += " · " + screen.Stamp(h.Visited)
	}
	return heldTask.Open(d, h.taskID(id), task)
}

// VoidPath is the page on which the filed record is voided.
func (h Held) VoidPath() string {
	switch h.Record.Kind {
	case "":
		return "/identity/person/" + string(h.Person)
	case care.KindStatement:
		return "/record/summary/" + string(h.Person)
	}
	return care.RetractionPath(h.Record)
}

// needVoided keeps the task open while the chart still has the record. A doctor who may no longer read the chart cannot
// void it either, so there their word must do.
func (h *Held) needVoided(d *care.Deed) error {
	counts, err := h.recordCounts(d)
	if care.IsRefusal(err) {
		return nil
	}
	if err != nil {
		return err
	}
	if counts {
		return protocol.Refuse("not-voided", "这条记录仍然有效，请先作废").Offer(h.VoidPath())
	}
	return nil
}

func (h *Held) recordCounts(d *care.Deed) (bool, error) {
	if h.Record.Kind == "" {
		return false, nil
	}
	if h.Record.Kind == care.KindStatement {
		return h.allergyHolds(d)
	}
	for _, k := range care.Retractables(d.Roster()) {
		if k.Kind != h.Record.Kind || k.Voided == nil {
			continue
		}
		record, err := d.Get(h.Record)
		if err != nil {
			return false, err
		}
		voided, err := k.Voided(&record)
		return !voided, err
	}
	retracted, err := care.Retracted(d, h.Record)
	return !retracted, err
}

func (h *Held) allergyHolds(d *care.Deed) (bool, error) {
	s, err := chart.SummaryOf(d, h.Person, summary.Allergy)
	if err != nil {
		return false, err
	}
	filed := func(stated *summary.Statement) bool { return stated.ID == h.Record.ID }
	return slices.ContainsFunc(s.Allergies, func(e summary.Entry) bool { return slices.ContainsFunc(e.Holding(), filed) }), nil
}
