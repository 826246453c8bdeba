package record

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/internal/sorting"
)

// notesOfDay lists the patient's notes on the day of a note, oldest first.
func notesOfDay(r protocol.Reader, n *chart.Note) ([]care.Found[chart.Note], error) {
	from := care.StartOfDay(n.At)
	q := chart.VisitNotesByPerson.For(n.Person).Since(from).Before(from.AddDate(0, 0, 1))
	return care.All(r, chart.VisitNoteKind, q)
}

// sameDayVisit is the first note of the patient's latest visit at a new note's site and day; empty if there was none.
func sameDayVisit(r protocol.Reader, n *chart.Note) (visit care.ID, _ error) {
	notes, err := notesOfDay(care.Unmasked(r), n) // for their IDs only
	for _, f := range notes {
		if f.Value.Site == n.Site {
			visit = cmp.Or(f.Value.Continues, f.Ref.ID)
		}
	}
	return visit, err
}

// markAdoption relates a new note that adopts advice to the patient's day at its site.
func markAdoption(r protocol.Reader, n *chart.Note) (err error) {
	if n.Continues, err = sameDayVisit(r, n); err != nil {
		return err
	}
	a, err := reception.Of(r, n.Person)
	n.Unattended = !a.Attends()
	return err
}

// NotesOfVisit gives the first note of the visit that a note belongs to, and then those that continue it.
func NotesOfVisit(r protocol.Reader, note care.ID) ([]care.ID, error) {
	n, err := care.ReadOrNone(r, chart.VisitNoteKind, note)
	if err != nil {
		return nil, err
	}
	ids := []care.ID{cmp.Or(n.Continues, note)}
	if n.Continues != "" { // a correction of its time may have moved it to another day
		ids = append(ids, note)
	}
	sameDay, err := notesOfDay(r, &n)
	for _, f := range sameDay {
		if f.Value.Continues == ids[0] && f.Ref.ID != note {
			ids = append(ids, f.Ref.ID)
		}
	}
	sorting.Sort(ids[1:])
	return ids, err
}
