package handover

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

// Outcome is what became of a line, in zh-CN. It is derived, so it follows a cancelled prescription or an undone stop.
type Outcome string

// The outcomes.
const (
	Open       Outcome = "未采纳"
	Adopted    Outcome = "已采纳"
	InEffect   Outcome = "与现用药一致"
	Superseded Outcome = "另有医嘱"
)

// EntryIn finds the line's medicine, by its product too, since a pharmacist can correct that one's ingredients.
func (l *Line) EntryIn(s *summary.Summary) summary.Entry {
	for _, e := range s.Entries() {
		sameProduct := l.Order.Medicine != "" && e.Order.Medicine == l.Order.Medicine && e.Order.Route == l.Order.Route
		if e.Fact == summary.Medicine && (e.Key == l.Key || sameProduct) {
			return e
		}
	}
	return summary.Entry{}
}

// Agrees reports whether a statement has the patient do what the line says.
func (l *Line) Agrees(s *summary.Statement) bool {
	if l.Action == Stop {
		return !s.Holds()
	}
	sameWords := l.Order.Dose != "" || s.Order.Amount == l.Order.Amount
	return s.Holds() && s.Order.Equal(l.Order) && sameWords
}

// Outcomes has one for each line.
func (a *Advice) Outcomes(l *care.Look, person care.ID) (out []Outcome, _ error) {
	s, err := chart.ShownSummary(l, person, summary.Medicine)
	if err != nil {
		return nil, err
	}
	return a.outcomes(l, l.Roster(), person, &s)
}

func (a *Advice) outcomes(r protocol.Reader, roster []care.Service, person care.ID, s *summary.Summary) (out []Outcome, _ error) {
	prescribed, err := signed(r, roster, person, a.At)
	for i := range a.Lines {
		out = append(out, a.outcome(&a.Lines[i], a.Lines[i].EntryIn(s), prescribed))
	}
	return out, err
}

// HasOpenLines reports whether a line is neither adopted nor overruled. It reads specially protected statements too.
func (a *Advice) HasOpenLines(r protocol.Reader, roster []care.Service, person care.ID) (bool, error) {
	if len(a.Lines) == 0 {
		return false, nil
	}
	s, err := chart.SummaryOf(r, person, summary.Medicine)
	if err != nil {
		return false, err
	}
	outcomes, err := a.outcomes(r, roster, person, &s)
	return slices.Contains(outcomes, Open), err
}

// Undecided reports whether a medicine in use still differs from what a discharge has reported of it. Without the
// patient's consent nobody can decide, so nothing waits.
func Undecided(r protocol.Reader, person care.ID, discharge protocol.Ref) (bool, error) {
	withdrawn, err := ConsentWithdrawn(r, person)
	if err != nil {
		return false, err
	}
	if withdrawn {
		return false, nil
	}
	s, err := chart.SummaryOf(r, person, summary.Medicine)
	if err != nil {
		return false, err
	}
	reported := func(s *summary.Statement) bool { return s != nil && s.Source == discharge }
	return slices.ContainsFunc(s.Medicines, func(e summary.Entry) bool {
		return reported(e.ReportedStop) || reported(e.Questioned) || slices.ContainsFunc(e.Orders(), reported)
	}), nil
}

// ConsentWithdrawn reports whether the patient has closed the pages on which advice is adopted.
func ConsentWithdrawn(r protocol.Reader, person care.ID) (bool, error) {
	consent, asked, err := care.ConsentOf(r, person, care.ConsentHealth)
	return asked && !consent.Given, err
}

// outcome does not take a refill at the old dose for a decision against the line.
func (a *Advice) outcome(l *Line, e summary.Entry, prescribed []summary.Statement) Outcome {
	since := slices.DeleteFunc(e.Statements(), func(s *summary.Statement) bool { return s.Reported() || s.At.Before(a.At) })
	overruled := slices.ContainsFunc(since, func(s *summary.Statement) bool {
		return s.Stored || e.Changes(s) || e.Before(s) == nil
	})
	for i := range prescribed {
		if p := &prescribed[i]; p.Key == l.Key && l.Action == Start {
			since, overruled = append(since, p), overruled || !e.Holds() || e.Reported()
		}
	}
	settled := !e.Disputed && !slices.ContainsFunc(e.Holding(), (*summary.Statement).Reported)
	switch {
	case slices.ContainsFunc(since, l.Agrees):
		return Adopted
	case overruled, l.Action == Change && !e.Holds():
		return Superseded
	case l.Action != Start && settled && l.Agrees(&e.Statement):
		return InEffect
	}
	return Open
}

// Adoption words the outcomes for the page of the advice. It is empty for who may not read the chart.
func (a *Advice) Adoption(l *care.Look, person care.ID) (out []care.Line, _ error) {
	if len(a.Lines) == 0 || !slices.Contains(care.Clinicians, l.Actor.Role) {
		return nil, nil
	}
	outcomes, err := a.Outcomes(l, person)
	if err == nil {
		err = care.NeedChart(l, person)
	}
	if _, refused := protocol.AsRefusal(err); refused {
		return nil, nil
	}
	for i, o := range outcomes {
		out = append(out, care.Line{Label: string(o), Value: a.Lines[i].Words})
	}
	return out, err
}

// DecisionKinds gives a task's rule its own kinds, and those that can decide on a line.
func DecisionKinds(own ...protocol.Kind) []protocol.Kind {
	return append(own, care.KindStatement, chart.KindMedicationStatement, kindPrescriptionReview, care.KindConsent)
}

const kindPrescriptionReview protocol.Kind = "drug-review"
