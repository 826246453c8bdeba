package chart

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
)

// AllergyKeys lists the keys that a write can add to the summary's allergies, for a follower that sees only the feed.
// It errs towards too many.
func AllergyKeys(w *protocol.Write) (keys []string) {
	if w.Ref.Kind == care.KindStatement {
		if s := care.DecodeOrZero[summary.Statement](w.Value); s.Fact == summary.Allergy {
			keys = append(keys, s.Key)
		}
	}
	for _, adapter := range care.AdaptersOf([]summary.Fact{summary.Allergy}) {
		if adapter.Held != "" || !slices.Contains(adapter.Kinds, w.Ref.Kind) {
			continue
		}
		for _, s := range adapter.Allergies(w) {
			if !slices.Contains(keys, s.Key) {
				keys = append(keys, s.Key)
			}
		}
	}
	return keys
}

// SummaryKinds lists the kinds whose writes can change some facts of a summary.
func SummaryKinds(facts ...summary.Fact) []protocol.Kind {
	kinds := []protocol.Kind{care.KindStatement}
	for _, adapter := range care.AdaptersOf(facts) {
		kinds = append(kinds, adapter.Kinds...)
	}
	return kinds
}

// SummaryOf is the summary of what is filed about a person: of some facts, or of all. It includes specially protected
// statements. Whatever is shown, stored or sent comes from ShownSummary instead. The statements that its entries point
// to are shared with other requests, and must not be changed.
func SummaryOf(r protocol.Reader, person care.ID, facts ...summary.Fact) (summary.Summary, error) {
	return derivedSummary(r, summaryKey{person: person}, facts)
}

// CheckedSummary is SummaryOf for safety checks. It also has the held items that name the person.
func CheckedSummary(r protocol.Reader, person care.ID, facts ...summary.Fact) (summary.Summary, error) {
	if len(facts) == 0 {
		facts = summary.Facts
	}
	held, err := HeldStatements(r, person, facts...)
	if err != nil {
		return summary.Summary{}, err
	}
	return derivedSummary(r, summaryKey{person: person, held: len(held) > 0}, facts)
}

func derivedSummary(r protocol.Reader, key summaryKey, facts []summary.Fact) (summary.Summary, error) {
	if len(facts) == 0 {
		facts = summary.Facts
	}
	for _, fact := range facts {
		key.facts += string(fact)
	}
	s, err := care.Derived(r, key, summary.Summary.Bytes, func(r protocol.Reader) (summary.Summary, error) {
		return buildSummary(care.NewSummaryReader(r), key, facts)
	})
	return s.Clone(), err
}

// The summary's types, for connectors, which cannot import its package.
type (
	SummaryFact  = summary.Fact
	SummaryEntry = summary.Entry
)

type summaryKey struct {
	person care.ID
	facts  string
	held   bool
}

func buildSummary(r protocol.Reader, key summaryKey, facts []summary.Fact) (summary.Summary, error) {
	stored, err := storedStatements(r, key.person, facts)
	if err != nil {
		return summary.Summary{}, fmt.Errorf("read statements: %w", err)
	}
	lists := [][]summary.Statement{stored}
	for _, adapter := range care.AdaptersOf(facts) {
		if adapter.Held != "" {
			continue
		}
		more, err := adapter.Statements(r, key.person, facts)
		if err != nil {
			return summary.Summary{}, fmt.Errorf("read the patient summary: %w", err)
		}
		lists = append(lists, more)
	}
	if key.held {
		held, err := HeldStatements(r, key.person, facts...)
		if err != nil {
			return summary.Summary{}, err
		}
		lists = append(lists, held)
	}
	all := slices.DeleteFunc(slices.Concat(lists...), func(s summary.Statement) bool { return !slices.Contains(facts, s.Fact) })
	return summary.BuildOwned(all, care.Today(r).Format(time.DateOnly)), nil
}

// ShownSummary is SummaryOf with only what the reader may see. Protected statements need a view whose viewer has opened
// them, so an action or WithoutProtected never gets them. A visited station gets those of the records that it may read.
func ShownSummary(r protocol.Reader, person care.ID, facts ...summary.Fact) (summary.Summary, error) {
	s, err := SummaryOf(r, person, facts...)
	if err != nil {
		return summary.Summary{}, err
	}
	return visibleSummary(r, person, s)
}

// StaffSummary is ShownSummary with the held items, for what a clinician reads on the screen. Nothing that is prefilled,
// printed, stored or sent may come from it.
func StaffSummary(r protocol.Reader, person care.ID, facts ...summary.Fact) (summary.Summary, error) {
	s, err := CheckedSummary(r, person, facts...)
	if err != nil {
		return summary.Summary{}, err
	}
	return visibleSummary(r, person, s)
}

func visibleSummary(r protocol.Reader, person care.ID, s summary.Summary) (summary.Summary, error) {
	var failed error
	s = s.Visible(func(v *summary.Statement) bool {
		may, err := care.MayShowStatement(r, person, v)
		failed = errors.Join(failed, err)
		return may
	})
	if failed != nil {
		return summary.Summary{}, failed
	}
	return s, nil
}

// StatementSource describes a statement as the basis of a finding.
func StatementSource(s *summary.Statement) care.FactSource {
	return care.FactSource{Ref: cmp.Or(s.Source, care.StatementRecord(s)), At: s.At, Protected: s.Protected}
}
