package record

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical/diagnosis"
)

// Diagnosis is one code of a visit, as every export states it.
type Diagnosis struct {
	diagnosis.Entry      // as in diagnosis.Split
	InError         bool // a doctor marked it as entered in error
}

// Diagnoses reads a visit's diagnoses. They change with the note and with each ProblemStatus that names it.
func Diagnoses(r protocol.Reader, id care.ID, n *chart.Note) (out []Diagnosis, _ error) {
	marks, err := problemMarksOf(r, n.Person)
	if err != nil {
		return nil, err
	}
	for _, e := range diagnosis.Split(n.Diagnosis, n.Code) {
		out = append(out, Diagnosis{Entry: e, InError: marks.inError(r, id, n, e.Name)})
	}
	return out, nil
}

// codesInError is a chart.DiagnosisErrors.
func codesInError(r protocol.Reader, id care.ID) (positions []int, _ error) {
	n, err := care.ReadOrNone(r, chart.VisitNoteKind, id)
	if err != nil {
		return nil, err
	}
	all, err := Diagnoses(r, id, &n)
	for i, d := range all {
		if d.InError && d.Code != "" {
			positions = append(positions, i)
		}
	}
	return positions, err
}

// inError goes by the statement that has the name. If no single statement has it, all of them must be in error.
func (m problemMarks) inError(r protocol.Reader, id care.ID, n *chart.Note, name string) bool {
	if slices.ContainsFunc(problemsIn(n), func(e diagnosis.Entry) bool { return e.Name == name }) {
		mark := m.of(r, id, n, name)
		return mark != nil && mark.Value.Status == problemInError
	}
	all := n.Diagnosis != ""
	for _, statement := range diagnosis.Statements(n.Diagnosis) {
		wrong := m.status(r, id, statement) == problemInError
		if statement == name {
			return wrong
		}
		if name == n.Diagnosis || strings.Contains(statement, name) {
			all = all && wrong
		}
	}
	return all
}
