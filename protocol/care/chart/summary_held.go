package chart

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
)

// HeldStatements lists what the items that wait for a person say of some facts. It includes specially protected ones.
func HeldStatements(r protocol.Reader, person care.ID, facts ...summary.Fact) (out []summary.Statement, _ error) {
	reader := care.NewSummaryReader(r)
	for _, adapter := range care.AdaptersOf(facts) {
		if adapter.Held == "" {
			continue
		}
		found, err := adapter.Statements(reader, person, facts)
		if err != nil {
			return nil, fmt.Errorf("read held items: %w", err)
		}
		for _, s := range found {
			held, ok := summary.Hold(s, adapter.Held)
			if ok && slices.Contains(facts, s.Fact) {
				out = append(out, held)
			}
		}
	}
	return out, nil
}

// withHeldAllergies adds the held allergies after the filed ones, except for those that say nothing new.
func withHeldAllergies(r protocol.Reader, person care.ID, filed []Allergy) ([]Allergy, error) {
	held, err := HeldStatements(r, person, summary.Allergy)
	if len(held) == 0 {
		return filed, err
	}
	s := summary.BuildOwned(held, care.Today(r).Format(time.DateOnly))
	for i := range s.Allergies {
		a := AllergyOf(&s.Allergies[i])
		known := func(b Allergy) bool { return a.Words == b.Words && a.Severe == b.Severe }
		if !slices.ContainsFunc(filed, known) {
			filed = append(filed, a)
		}
	}
	return filed, nil
}

// SourceLabel is ReporterLabel for a statement that may be held.
func SourceLabel(s *summary.Statement) string {
	switch {
	case !s.Held:
		return ReporterLabel(s.Reporter)
	case s.Reporter == summary.ByHospital:
		return "医院发来，未归档，待核实"
	case s.Reporter == summary.ByImport:
		return "原系统导入，未归档，待核实"
	}
	return "本站记录，未归档，待核实"
}
