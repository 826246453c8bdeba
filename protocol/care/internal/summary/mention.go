package summary

import (
	"slices"
	"strings"
)

// OnlyNamed reports whether a hospital's document or an import names the medicine without directions that count.
func (s *Statement) OnlyNamed() bool { return s.Mention && s.Order.Dose == "" }

// BareMention reports whether a hospital only names the medicine, so that nothing says that the patient takes it. It
// counts in the checks, and is no medicine in use on any list until a clinician decides.
func (s *Statement) BareMention() bool { return s.OnlyNamed() && !s.Imported() && s.Holds() }

// InDoubt reports whether a hospital has stopped or may have changed a medicine in use.
func (e *Entry) InDoubt() bool { return e.ReportedStop != nil || e.Questioned != nil }

// markMentioned questions each medicine in use whose ingredient a hospital has named since its order began. It goes by
// ingredient and not by key, since a document may write 胰岛素, or name a part of a compound.
func (s *Summary) markMentioned(all []Entry) {
	var mentions []*Statement
	byHospital := func(m *Statement) bool { return m.Mention && !m.Protected && !m.Imported() }
	for i := range all {
		mentions = append(mentions, filter(all[i].Statements(), byHospital)...)
	}
	slices.SortFunc(mentions, newestFirst)
	for i := range s.Medicines {
		e := &s.Medicines[i]
		if at := slices.IndexFunc(mentions, e.questionedBy); at >= 0 {
			e.Questioned = mentions[at]
		}
	}
	for i := range s.Ended {
		e := &s.Ended[i]
		mentioned := slices.ContainsFunc(e.earlier, func(m *Statement) bool { return m.Mention })
		inUse := slices.ContainsFunc(s.Medicines, func(o Entry) bool { return shareIngredient(&e.Statement, &o.Statement) })
		e.onlyMentioned = mentioned && inUse
	}
}

func (e *Entry) questionedBy(m *Statement) bool {
	sameKey := m.Key == e.Key
	if e.Reported() || e.ReportedStop != nil || e.Replaced(m.ID) || !sameKey && !shareIngredient(m, &e.Statement) {
		return false
	}
	orders := filter(e.Holding(), confirmed)
	repeats := func(o *Statement) bool { return m.Order.Equal(o.Order) && m.Until == "" }
	if sameKey && !m.OnlyNamed() && slices.ContainsFunc(orders, repeats) {
		return false
	}
	// A decision replaces the mentions of its own entry. Those of another one it can only follow in time.
	answers := func(d *Statement) bool { return d.Stored && confirmed(d) && !d.At.Before(m.At) }
	if !sameKey && slices.ContainsFunc(e.Statements(), answers) {
		return false
	}
	return !m.At.Before(e.Began(orders[0]).At)
}

func shareIngredient(a, b *Statement) bool {
	codes := strings.Fields(b.Code)
	return slices.ContainsFunc(strings.Fields(a.Code), func(code string) bool { return slices.Contains(codes, code) })
}
