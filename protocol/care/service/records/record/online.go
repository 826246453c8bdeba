package record

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// File writes the actor's note of an encounter that another service conducted, under that encounter's ID.
func File(d *care.Deed, id, person care.ID, words Words) error {
	return fileNote(d, id, chart.Note{Person: person, NoteText: chart.NoteText(words)}, false)
}

// FileFollowOn is File for a note that adopts an opinion. It continues the patient's visit of the day, if there was one.
func FileFollowOn(d *care.Deed, id, person care.ID, words Words) error {
	n := chart.Note{Person: person, Site: d.Site(), At: d.Now(), NoteText: chart.NoteText(words)}
	if err := markAdoption(d, &n); err != nil {
		return err
	}
	return fileNote(d, id, n, false)
}

// FileProtected is File for a note that is marked as specially protected, whatever its words.
func FileProtected(d *care.Deed, id, person care.ID, words Words) error {
	return fileNote(d, id, chart.Note{Person: person, NoteText: chart.NoteText(words)}, true)
}

func fileNote(d *care.Deed, id care.ID, n chart.Note, marked bool) error {
	written, err := care.Exists(d, chart.VisitNoteKind.Ref(id))
	if written {
		return protocol.Refuse("note-written", "这次就诊已经有病历，要改请用“更正”").Offer("/record/note/" + string(id))
	}
	if err := cmp.Or(err, wordsOf(&n).Check()); err != nil {
		return err
	}
	n.Site, n.By, n.At, n.NoteText = d.Site(), d.Actor.ID, d.Now(), chart.NoteText(wordsOf(&n).trimmed())
	if err := checkOnset(&n); err != nil {
		return err
	}
	if n.Code == "" { // coded as on the visit page
		if err := (writeInput{VisitType: visitReturn}).complete(d, &n); err != nil {
			return err
		}
	}
	n.ClockSuspect = clockIsOff(d)
	if err := markCarried(d, &n); err != nil {
		return err
	}
	if marked {
		return saveNote(d, id, &n, true)
	}
	if err := care.Put(d, chart.VisitNoteKind, id, &n); err != nil {
		return err
	}
	return chart.RecordRecheck(d, n.Person, chart.VisitNoteKind.Ref(id), n.Plan)
}
