package homevisit

import (
	"xiangyi/protocol/care"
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
		h.Outcome = InError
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
