package disclosure

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// AnnouncementRef names the record by which a station says that it has protected a note. The protected revision leaves
// the station behind the note's earlier ones, whereas this record has no such parent and takes the urgent lane.
func AnnouncementRef(note care.ID) protocol.Ref {
	return chart.NoteProtectionKind.Ref("ahead-" + note)
}

// ProtectionAnnounced reports whether the protection of a note, or of the note that a prescription or report belongs to,
// is still on its way from a station. The record must then be treated as protected.
func ProtectionAnnounced(r protocol.Reader, ref protocol.Ref) (bool, error) {
	note, err := noteOf(r, ref)
	if err != nil {
		return false, err
	}
	if note == "" || !AnnouncementRef(note).ID.Valid() {
		return false, nil
	}
	announced, err := care.ReadOrNone(r, chart.NoteProtectionKind, AnnouncementRef(note).ID)
	if err != nil {
		return false, err
	}
	if announced.At.IsZero() {
		return false, nil
	}
	history, err := r.History(chart.VisitNoteKind.Ref(note))
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return false, err
	}
	arrived := func(h protocol.Head) bool { return care.Protected(&h) && !h.HLC.Time().Before(announced.At) }
	return !slices.ContainsFunc(history, arrived), nil
}

// noteOf is empty for a record that does not follow a note's protection.
func noteOf(r protocol.Reader, ref protocol.Ref) (care.ID, error) {
	switch ref.Kind {
	case chart.KindVisitNote:
		return ref.ID, nil
	case "drug-review":
		ref.Kind = "prescription"
	case "prescription", "report":
	default:
		return "", nil
	}
	rec, err := r.Get(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	note, _ := rec.Head().Value.Text("note") // a report need not have one
	return care.ID(note), nil
}
