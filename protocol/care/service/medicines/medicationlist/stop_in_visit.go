package medicationlist

import (
	"fmt"
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/noteplan"
	"xiangyi/protocol/care/internal/summary"
)

// visitLasts is for how long after its note a stop on the visit's page belongs to that visit.
const visitLasts = 12 * time.Hour

// noteOfPage is the note that a page shows, or empty.
func noteOfPage(path string) string {
	for _, prefix := range []string{"/visit/note/", "/record/note/"} {
		if note, found := strings.CutPrefix(path, prefix); found {
			return note
		}
	}
	return ""
}

// stopReason is the alert's own words, unless they would disclose a protected fact.
func (a alert) stopReason() string {
	words := fmt.Sprintf(a.Words, a.Args...)
	if a.protected() || len([]rune(words)) > maxReason {
		return "有严重用药警示"
	}
	return words
}

// stateInNote makes a stop a decision of the actor's own visit, as one in the order form is. The note then needs a new
// signature. Any other note stays as it is, and so does one that would name a protected medicine.
func stateInNote(d *care.Deed, note care.ID, stop *summary.Statement, protected bool) error {
	if !note.Valid() || protected || stop.Status != summary.Stopped {
		return nil
	}
	visit, err := care.ReadOrNone(d, chart.VisitNoteKind, note)
	if err != nil {
		return err
	}
	own := visit.By == d.Actor.ID && visit.Person == stop.Person && visit.Site == d.Site()
	if !own || d.Now().Sub(visit.At) > visitLasts {
		return nil
	}
	for _, editor := range care.Contributions[noteplan.Editor](d.Roster()) {
		stop.Source = chart.VisitNoteKind.Ref(note)
		return editor.Edit(d, note, func(plan string) string { return noteplan.Add(plan, chart.StopWords(stop)) })
	}
	return nil
}
