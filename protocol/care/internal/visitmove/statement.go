package visitmove

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

// Statements lists a person's stored statements that count or have been replaced, oldest first.
func Statements(r protocol.Reader, person care.ID, facts ...summary.Fact) (out []summary.Statement, _ error) {
	found, err := care.RecordsOf(r, chart.StatementKind, person)
	if err != nil {
		return nil, err
	}
	for _, f := range found {
		s := f.Value
		s.ID, s.Stored = f.Ref.ID, true
		undone := slices.ContainsFunc(found, func(other care.Found[summary.Statement]) bool { return other.Value.Undoes == s.ID })
		if s.Undoes == "" && !undone && slices.Contains(facts, s.Fact) {
			out = append(out, s)
		}
	}
	slices.SortStableFunc(out, func(a, b summary.Statement) int { return a.At.Compare(b.At) })
	return out, nil
}

// Undo takes a statement back on the wrong chart. One with a source ends with that.
func (m *Move) Undo(d *care.Deed, s *summary.Statement) error {
	if !s.Source.IsZero() {
		return nil
	}
	return chart.RecordStatementAs(d, m.NewID(d, s.ID+".undo"), s.Undo())
}

// Restate stores the right patient's version of a statement, with the original's author, time and protection.
func (m *Move) Restate(d *care.Deed, old *summary.Statement, s summary.Statement) error {
	s.Person, s.Linked, s.Protected = m.Person, nil, old.Protected
	if s.Source = old.Source; !s.Source.IsZero() {
		s.Source.ID = m.NewID(d, old.Source.ID)
	}
	return chart.RecordStatementAs(d.As(old.By, old.At), m.NewID(d, old.ID), s)
}

// Keep is the answer that an allergy or past illness is that of the person on the chart.
const Keep = "keep"

// KeptAllergy reports whether the doctor has said that an allergy to a medicine is that of the person on the chart. A
// later step does not know, and so warns on both charts.
func (m *Move) KeptAllergy(medicine string) bool {
	if m.Withdrawal == nil {
		return false
	}
	for about, answer := range m.Withdrawal.Answers {
		if answer == Keep && strings.HasPrefix(about, medicine) {
			return true
		}
	}
	return false
}
