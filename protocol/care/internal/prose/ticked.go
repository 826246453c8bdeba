package prose

import (
	"slices"
	"strings"

	"xiangyi/protocol/care/internal/summary"
)

// StandingTicks keeps, once each, the ticked allergens whose clause an allergy history still has. A correction that
// removes or rewords the clause ends the tick.
func StandingTicks(history string, ticked []summary.TickedAllergen) (out []summary.TickedAllergen) {
	clauses := strings.Split(history, "；")
	for _, t := range ticked {
		if slices.Contains(clauses, t.Wording()) && !slices.Contains(out, t) {
			out = append(out, t)
		}
	}
	return out
}

// WithTicks gives the statements of an allergy history, from those that Allergies read in it and from its ticks. A tick
// takes the place of what was read in its clause. Typed words beside it can make it severe, and change nothing else.
func WithTicks(read []summary.Statement, history string, ticked []summary.TickedAllergen) []summary.Statement {
	if len(ticked) == 0 {
		return read
	}
	out := slices.Clone(read)
	for _, t := range StandingTicks(history, ticked) {
		s := t.Statement()
		i := slices.IndexFunc(out, func(r summary.Statement) bool { return r.Wording == s.Wording })
		if i < 0 {
			out = append(out, s)
			continue
		}
		s.Severe = s.Severe || out[i].Severe
		out[i] = s
	}
	return out
}
