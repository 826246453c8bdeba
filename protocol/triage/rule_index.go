package triage

import "slices"

// ruleIndex finds the rules of a table that can hold, so that a case costs by what it states and not by the table's size.
// A term needs its first factor without a !, so it is listed under that factor's facts.
type ruleIndex struct {
	byFact map[string][]int // positions in the table
	always []bool           // by position: a term has only negated factors
}

// add indexes the table's next rule. It is also a candidate where one of the further facts is known.
func (x *ruleIndex) add(r rule, further ...string) {
	if x.byFact == nil {
		x.byFact = map[string][]int{}
	}
	always := false
	for _, term := range r {
		needed := slices.IndexFunc(term, func(f factor) bool { return !f.negated })
		if needed < 0 {
			always = true
			continue
		}
		for _, a := range term[needed].atoms {
			further = append(further, a.name)
		}
	}
	slices.Sort(further)
	for _, name := range slices.Compact(further) {
		x.byFact[name] = append(x.byFact[name], len(x.always))
	}
	x.always = append(x.always, always)
}

// candidates says for each position whether its rule can hold.
func (x *ruleIndex) candidates(f facts) []bool {
	out := slices.Clone(x.always)
	for name := range f.holds {
		x.admit(out, name)
	}
	for name := range f.numbers {
		x.admit(out, name)
	}
	return out
}

// admit adds the candidates of a fact.
func (x *ruleIndex) admit(candidates []bool, fact string) {
	for _, at := range x.byFact[fact] {
		candidates[at] = true
	}
}
