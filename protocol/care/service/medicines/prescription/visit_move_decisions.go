package prescription

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/visitmove"
)

// decisionPart moves stops and changes of dose to the right patient's own orders of the medicine.
var decisionPart = visitmove.Part{Kind: care.KindStatement, Stage: visitmove.StageDecision, Items: decisionItems, Move: moveDecision}

func decisionItems(r protocol.Reader, v *visitmove.Visit) (out []visitmove.Item, _ error) {
	all, err := visitmove.Statements(r, v.Person, summary.Medicine)
	if err != nil {
		return nil, err
	}
	for i := range all {
		old := &all[i]
		item := visitmove.Item{Ref: chart.StatementKind.Ref(old.ID), Label: "用药调整", Text: decisionWords(old), Link: visitmove.Optional}
		if old.Source != chart.VisitNoteKind.Ref(v.Note) {
			if !old.Source.IsZero() || old.Reported() || !v.Near(old.By, old.Site, old.At) {
				continue
			}
			item.Link, item.Likely = visitmove.Unlinked, v.During(old.By, old.At)
		}
		if v.To != "" {
			s, err := decideAgain(r, old, v.To)
			no, blocked := protocol.AsRefusal(err)
			switch {
			case blocked:
				item.Blocked = no.Words
			case err != nil:
				return nil, err
			case item.Link == visitmove.Optional:
				item.Plan = decisionWords(&s)
			}
		}
		out = append(out, item)
	}
	return out, nil
}

// decideAgain applies a decision to another patient's medicine. It refuses where that would be a guess.
func decideAgain(r protocol.Reader, old *summary.Statement, to care.ID) (none summary.Statement, _ error) {
	use, err := chart.MedicineUse(r, &chart.MedicationStatement{Dosage: chart.DosageOf(old.Order), Name: old.Name})
	if err != nil {
		return none, err
	}
	if old.Order.Medicine == "" {
		use.Key = old.Key
	}
	s, err := chart.SummaryOf(r, to, summary.Medicine)
	if err != nil {
		return none, err
	}
	e, _ := s.Find(summary.Medicine, use.Key)
	orders := e.Holding()
	if len(orders) == 0 || e.Protected { // the order form lists no protected medicine either
		return none, protocol.Refuse("not-taken", "正确的居民没有在用这种药，这项调整不转移")
	}
	if slices.ContainsFunc(e.Current, func(c *summary.Statement) bool { return c.At.After(old.At) }) {
		return none, protocol.Refuse("decided-since", "正确的居民此后另有医嘱，这项调整不转移")
	}
	if old.Status == summary.Stopped {
		return e.Decide(summary.Stopped, old.Detail), nil
	}
	differs := protocol.Refuse("other-order", "正确的居民的用法或规格不同，这项调整不转移，请另行调整")
	sameProduct := e.Order.Medicine == old.Order.Medicine && e.Order.Unit == old.Order.Unit
	if !old.Holds() || len(orders) > 1 || e.Disputed || !sameProduct {
		return none, differs
	}
	if e.Order.Equal(old.Order) {
		return e.Decide(summary.Active, old.Detail), nil
	}
	// A new dose was chosen with the old one in view, so it holds only for somebody who has that one too.
	theirs, err := chart.SummaryOf(r, old.Person, summary.Medicine)
	if err != nil {
		return none, err
	}
	if !orderBefore(&theirs, use.Key, old).Equal(e.Order) {
		return none, differs
	}
	adjusted, err := chart.AdjustedUse(r, &e, chart.DosageOf(old.Order))
	adjusted.Detail = old.Detail
	return adjusted, err
}

// orderBefore is the order that a decision replaced, whether or not the decision still counts.
func orderBefore(s *summary.Summary, key string, decision *summary.Statement) summary.Order {
	e, _ := s.Find(summary.Medicine, key)
	var latest summary.Statement
	for _, earlier := range e.Statements() {
		if slices.Contains(decision.Replaces, earlier.ID) && earlier.Holds() && !earlier.At.Before(latest.At) {
			latest = *earlier
		}
	}
	return latest.Order
}

func moveDecision(d *care.Deed, m *visitmove.Move, step visitmove.Step) error {
	old, _, err := visitmove.Original(d, chart.StatementKind, step.About.ID)
	if err != nil {
		return err
	}
	old.ID = step.About.ID
	if step.Moves {
		s, err := decideAgain(d, &old, m.Person)
		if err != nil {
			return err
		}
		if err := m.Restate(d, &old, s); err != nil {
			return err
		}
	}
	if step.Moves && old.Status == summary.Stopped {
		if err := tellMoved(d, &old, m.Person, m.NewID(d, old.ID)); err != nil {
			return err
		}
	}
	return m.Undo(d, &old)
}
