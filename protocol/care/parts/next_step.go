package parts

import (
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// NextStep is the ending of an errand: the open step whose page is path, or nil if nothing is left to do. Result
// pages, receipts and notices show it with ui/next-step, so they cannot disagree with the to-do list.
func NextStep(l *care.Look, person care.ID, path string) (*Pending, error) {
	if l.Actor.Role != care.Resident {
		return nil, nil
	}
	steps, err := ToDosOf(l, person)
	if care.IsRefusal(err) { // somebody who may only pay gets a plain receipt
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	if at := slices.IndexFunc(steps, func(p Pending) bool { return p.Path == path }); at >= 0 {
		return &steps[at], nil
	}
	return nil, nil
}

// Notes is the step's preparation, one item a line.
func (s CareStep) Notes() []string {
	return strings.FieldsFunc(s.Note, func(r rune) bool { return r == '\n' })
}

// RouteParts is Route, one part a line, since each is translated by itself.
func (p Pending) RouteParts() []string {
	return strings.FieldsFunc(p.Route, func(r rune) bool { return r == '\n' })
}

// SlipNotes is the step's advice on paper, with the doctor's instruction first.
func (s CareStep) SlipNotes() []string {
	if s.Instruction == "" {
		return s.Notes()
	}
	return append([]string{"医生交代：" + s.Instruction}, s.Notes()...)
}

// CountyInstruction is the plan of a note that was written in the county, which the patient may not have heard.
// It is empty for another site, if the note is protected, or if the reader may not open it.
func CountyInstruction(r protocol.Reader, site protocol.Site, note care.ID) (string, error) {
	if site != protocol.County || note == "" {
		return "", nil
	}
	text, rec, err := care.Read(r, chart.VisitNoteKind, note)
	if care.IsRefusal(err) || errors.Is(err, protocol.ErrNotFound) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	protected, err := care.IsProtected(r, rec.Head())
	if err != nil || protected {
		return "", err
	}
	return text.Plan, nil
}
