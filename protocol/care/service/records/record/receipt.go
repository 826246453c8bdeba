package record

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// noteLevel is the receipt of a note together with its diagnoses' marks 录入有误, which its document states too.
func noteLevel(r protocol.Reader, note *protocol.Record) (protocol.Level, error) {
	level, err := care.LevelOf(r, note)
	if err != nil {
		return level, err
	}
	marks, err := problemMarksOf(r, note.Head().Subject)
	if err != nil {
		return level, err
	}
	last := marks.lastErrorChange(note.Ref.ID)
	if last.IsZero() {
		return level, nil
	}
	stored, err := r.Get(last) // the list may be cached, with the level that it had then
	if err != nil {
		return level, err
	}
	mark := stored.Head()
	if mark.Level == protocol.SavedHere || level != protocol.Delivered {
		return min(level, mark.Level), nil
	}
	q := care.DeliveriesByAbout.For(note.Ref.ID)
	receipts, err := care.All(r, care.DeliveryKind, q)
	if err != nil {
		return level, err
	}
	if slices.ContainsFunc(receipts, func(d care.Found[care.Delivery]) bool {
		return d.Value.About == note.Ref && d.Value.State == care.DeliveryAcknowledged && d.Head().HLC > mark.HLC
	}) {
		return protocol.Delivered, nil
	}
	return protocol.HeldBy, nil
}

// lastErrorChange is the newest status that put a diagnosis of a note in error, or took it out; zero if there is none.
func (m problemMarks) lastErrorChange(note care.ID) (last protocol.Ref) {
	inError := map[care.ID]bool{}
	for _, f := range slices.Backward(m) {
		if now := f.Value.Status == problemInError; f.Value.Note == note && now != inError[f.Value.Key] {
			inError[f.Value.Key], last = now, f.Ref
		}
	}
	return last
}
