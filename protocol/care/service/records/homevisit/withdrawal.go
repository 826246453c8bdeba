package homevisit

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

const (
	withdrawalReason = "录入有误"
	inErrorWords     = "已入档的入户记录被标为录入有误，请作废"
)

// withdraw discards an entry that is in no chart, so that a late copy of it changes nothing. For a filed one it asks the
// doctor to void the records. An alarm that has already rung stays open, since only a clinician ends one.
func withdraw(d *care.Deed, in *Hold) error {
	h, err := care.ReadOrNone(d, HeldKind, in.ID)
	if err != nil {
		return err
	}
	var filings []string
	if h.Received.IsZero() {
		h = Held{Entry: in.Entry, Reason: withdrawalReason, Received: d.Now()}
	} else if filings, _, err = decisionsOn(d, in.ID); err != nil {
		return err
	}
	if in.Change != "" {
		filings = append(filings, in.Change)
	}
	records, err := createdBy(d, h.Person, filings)
	if err != nil {
		return err
	}
	records = slices.DeleteFunc(records, func(ref protocol.Ref) bool { return slices.Contains(h.Records, ref) })
	switch {
	case len(records) > 0:
		h.Outcome, h.Records = InError, append(h.Records, records...)
		// The task is written first, so that the answer is about it. Package round takes the receipt from that.
		if err := h.openVoidTask(d, in.ID); err != nil {
			return err
		}
	case h.Outcome == "":
		h.Outcome, h.Why, h.By, h.Decided = Discarded, withdrawalReason, h.Doctor, d.Now()
	default:
		return nil
	}
	return h.write(d, in.ID)
}

// decisionsOn gives the Changes that filed a held entry, and whether it was withdrawn. Sites may have decided it apart.
func decisionsOn(r protocol.Reader, id care.ID) (filings []string, withdrawn bool, _ error) {
	history, err := care.Unmasked(r).History(HeldKind.Ref(id))
	if err != nil {
		return nil, false, fmt.Errorf("read the decisions on a held entry: %w", err)
	}
	for i := range history {
		var h Held
		if err := history[i].Decode(&h); err != nil {
			return nil, false, err
		}
		if h.Outcome == Filed {
			filings = append(filings, history[i].Position.String())
		}
		withdrawn = withdrawn || h.Outcome == InError || h.Why == withdrawalReason
	}
	return filings, withdrawn, nil
}

// withdrawAgain follows a station that filed a held entry before it had heard of the withdrawal.
var withdrawAgain = care.Reaction{
	Name:   "homevisit.withdraw-again",
	Place:  care.InCounty,
	On:     []protocol.ActionName{fileAction},
	Unread: true,
	Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		if c.About().Kind != KindHeld {
			return nil, nil
		}
		id := c.About().ID
		_, withdrawn, err := decisionsOn(r, id)
		if err != nil {
			return nil, err
		}
		if !withdrawn {
			return nil, nil
		}
		input, err := protocol.Encode(&Hold{ID: id, Entry: Entry{Person: c.Writes[0].Subject}, Withdrawn: true})
		return []care.Request{{Actor: care.Machine("round"), Name: HoldAction, Input: input}}, err
	},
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
