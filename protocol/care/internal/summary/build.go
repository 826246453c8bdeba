package summary

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
)

// Build makes the summary of a person's statements on a day (yyyy-mm-dd). It does not change them.
func Build(statements []Statement, today string) Summary {
	return BuildOwned(slices.Clone(statements), today)
}

// BuildOwned is Build of a list that the summary may change and keep.
func BuildOwned(statements []Statement, today string) Summary {
	s := Summary{Today: today}
	var results []*Statement
	var rechecks []Entry
	all := entries(statements)
	for _, e := range all {
		s.statements += len(e.Current) + len(e.earlier)
		switch e.Fact {
		case Allergy:
			s.addAllergy(e)
		case Condition:
			s.addCondition(e)
		case Medicine:
			s.addMedicine(e)
		case Pregnancy:
			s.addPregnancy(e)
		case Result:
			results = append(results, e.Current...)
		case Recheck:
			rechecks = append(rechecks, e)
		}
	}
	s.markMentioned(all)
	s.addResults(results)
	s.addRechecks(rechecks)
	return s
}

// entries groups the statements by what they are about, and sets the replaced ones aside. All lists are newest first.
func entries(statements []Statement) (out []Entry) {
	g := newGraph(statements)
	type identity struct {
		fact Fact
		key  string
	}
	position := map[identity]int{}
	for _, s := range g.sorted {
		if s.Void {
			continue
		}
		at, known := position[identity{s.Fact, s.Key}]
		if !known {
			at = len(out)
			position[identity{s.Fact, s.Key}] = at
			out = append(out, Entry{})
		}
		if g.replaced[s.ID] {
			out[at].earlier = append(out[at].earlier, s)
		} else {
			out[at].Current = append(out[at].Current, s)
		}
	}
	out = slices.DeleteFunc(out, func(e Entry) bool { return len(e.Current) == 0 })
	for i := range out {
		out[i].settle()
	}
	return out
}

// settle sets the held statements aside meanwhile: they displace no filed one, and no decision replaces them.
func (e *Entry) settle() {
	held := filter(e.Current, func(s *Statement) bool { return s.Held })
	if len(held) > 0 {
		e.Current = filter(e.Current, filed)
	}
	e.settleCopies()
	e.settleImports()
	for _, s := range e.Current {
		e.seen = append(e.seen, s.ID)
	}
	e.Current = append(e.Current, held...)
	e.Statement = *e.Current[0]
}

// settleCopies drops the copies of a fact that has an original. Without one, as after a correction, they become reports:
// their authors may have confirmed what they signed.
func (e *Entry) settleCopies() {
	if originals := filter(e.Current, func(s *Statement) bool { return !s.Copy }); len(originals) > 0 {
		e.Current = originals
		return
	}
	for _, s := range e.Current {
		s.Reporter = cmp.Or(s.Reporter, ByProse)
	}
}

// graph holds the statements, with the effects of Replaces and Undoes.
type graph struct {
	sorted   []*Statement
	byID     map[protocol.ID]*Statement
	replaced map[protocol.ID]bool
}

func newGraph(statements []Statement) *graph {
	g := &graph{
		sorted:   make([]*Statement, 0, len(statements)),
		byID:     make(map[protocol.ID]*Statement, len(statements)),
		replaced: make(map[protocol.ID]bool, len(statements)),
	}
	for i := range statements {
		if s := &statements[i]; g.byID[s.ID] == nil {
			g.byID[s.ID] = s
			g.sorted = append(g.sorted, s)
		}
	}
	slices.SortFunc(g.sorted, newestFirst)
	g.undo()
	g.followWithdrawals()
	for _, s := range g.sorted {
		// chart.RecordPregnancy already limits what a report of pregnancy replaces.
		if mayReplace := !s.Reported() || s.Fact == Pregnancy; mayReplace && !s.Void && !s.Separated {
			g.replace(s)
		}
	}
	g.inheritProtection()
	return g
}

func newestFirst(a, b *Statement) int {
	if order := b.At.Compare(a.At); order != 0 {
		return order
	}
	return cmp.Or(cmp.Compare(b.Source.ID, a.Source.ID), a.Position-b.Position, cmp.Compare(b.ID, a.ID))
}

func (g *graph) undo() {
	for _, s := range g.sorted {
		if s.Undoes == "" {
			continue
		}
		mistake := g.byID[s.Undoes]
		if counts := !s.Void && !s.Reported(); counts && mistake != nil {
			mistake.Void = true
		}
		s.Void = true
	}
}

// followWithdrawals voids the doses that were decided for a medicine whose only source was withdrawn.
func (g *graph) followWithdrawals() {
	inUse := func(id protocol.ID) bool {
		s := g.byID[id]
		return s == nil || s.Holds() && !s.Void
	}
	hasSource := func(id protocol.ID) bool {
		s := g.byID[id]
		return s == nil || !s.Withdrawn || slices.ContainsFunc(s.Replaces, inUse)
	}
	for changed := true; changed; {
		changed = false
		for _, s := range g.sorted {
			adjustment := s.Fact == Medicine && s.Stored && s.Holds() && len(s.Replaces) > 0
			if adjustment && !s.Withdrawn && !slices.ContainsFunc(s.Replaces, hasSource) {
				s.Void, s.Withdrawn, changed = true, true, true
			}
		}
	}
}

// replace reaches through void statements: returning the pack that a stop names does not bring back the one before it.
func (g *graph) replace(by *Statement) {
	for _, id := range by.Replaces {
		if g.replaced[id] {
			continue
		}
		g.replaced[id] = true
		if s := g.byID[id]; s != nil && s.Void {
			g.replace(s)
		}
	}
}

// inheritProtection protects a decision that concerns only protected statements, since it repeats their name.
func (g *graph) inheritProtection() {
	open := func(id protocol.ID) bool { return g.byID[id] == nil || !g.byID[id].Protected }
	for changed := true; changed; {
		changed = false
		for _, s := range g.sorted {
			inherits := s.Stored && len(s.Replaces) > 0 && !slices.ContainsFunc(s.Replaces, open)
			if inherits && !s.Protected {
				s.Protected, changed = true, true
			}
		}
	}
}

func filter(all []*Statement, keep func(*Statement) bool) (out []*Statement) {
	for _, s := range all {
		if keep(s) {
			out = append(out, s)
		}
	}
	return out
}

// prefer keeps the statements that pass, or all if none does.
func prefer(all []*Statement, keep func(*Statement) bool) []*Statement {
	if kept := filter(all, keep); len(kept) > 0 {
		return kept
	}
	return all
}

func confirmed(s *Statement) bool   { return !s.Reported() }
func unprotected(s *Statement) bool { return !s.Protected }
