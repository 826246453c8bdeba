package medicine

import (
	"slices"
	"strings"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

// applyRules runs every rule over the prescription's lines and the current medicines.
func (h *hearing) applyRules() {
	for _, i := range h.rulesAboutAny() {
		switch r := &h.aid.rules[i]; {
		case r.grade == 0:
		case r.when.has("twice"):
			h.duplicates(r)
		default:
			h.combine(r, nil)
		}
	}
}

// reaches reports whether a rule applies to a drug on its route. A local route gives little systemic exposure, so it
// counts only for a rule that names a route or the product, and for a drug that is absorbed on any route. Dose limits
// are for systemic use unless they name a route.
func (h *hearing) reaches(r *rule, set *drugSet, d *drug) bool {
	return !d.local() || r.when.has("route", "any-route") || slices.Contains(set.products, d.id) ||
		!r.when.has("dose", "day", "course", "times", "times-ratio", "usual-times") && h.sets["@any-route"].fits(d)
}

// pick is a drug, and what one of a rule's sets found in it.
type pick struct {
	*drug
	substance string
}

// combine tries each way to fill a rule's sets. A compound may fill two of three, but one substance never fills two:
// that is a duplicate.
func (h *hearing) combine(r *rule, picked []pick) {
	if len(picked) == len(r.sets) {
		h.apply(r, picked)
		return
	}
	set := r.sets[len(picked)]
	for i := range h.drugs {
		d := &h.drugs[i]
		for _, substance := range set.selects(d) {
			used := func(p pick) bool { return p.substance == substance && (substance != "" || p.drug == d) }
			if !slices.ContainsFunc(picked, used) && h.reaches(r, set, d) {
				h.combine(r, append(slices.Clip(picked), pick{d, substance}))
			}
		}
	}
}

// apply evaluates the condition for the first drug.
func (h *hearing) apply(r *rule, picked []pick) {
	var about []*drug
	for i := range h.drugs {
		if d := &h.drugs[i]; slices.ContainsFunc(picked, func(p pick) bool { return p.drug == d }) {
			about = append(about, d)
		}
	}
	first := picked[0]
	if about[0].line < 0 || len(picked) > 1 && len(about) == 1 || !first.measurable(r) {
		return
	}
	apart := func(p pick) bool { return p.bag != first.bag }
	if r.when.has("shares-bag") && slices.ContainsFunc(picked, apart) {
		return
	}
	wholeBag := len(picked) == 1 && r.sets[0].all && r.when.has(bagTerms...)
	if wholeBag && first.bag != nil {
		about = first.bag.members
	}
	v := h.evaluate(r.when, first.drug)
	for _, g := range v.gaps {
		// Advice alone is no reason to ask every woman.
		if r.grade == chart.GradeNeedsReason || g.code != "pregnancy-unchecked" {
			h.report(chart.Finding{
				Code: g.code, Grade: chart.GradeInfo, Unchecked: true, Words: g.words, Basis: g.basis, Rule: r.ID,
			}, about...)
		}
	}
	if v.holds != clinical.Yes {
		return
	}
	f := r.finding()
	f.Statements = v.results
	if f.Basis = v.basis; r.Message == "" && v.exceeded != nil {
		f.Words, f.Args = r.limitWords(&v)
	}
	first.pregnancyRuled = first.pregnancyRuled || r.when.has("pregnant", "nursing")
	h.reportRule(r, f, picked, about...)
}

// reportRule reports a rule's finding as its exceptions leave it.
func (h *hearing) reportRule(r *rule, f chart.Finding, picked []pick, about ...*drug) {
	if e := h.exception(r, picked); e != nil {
		f.Grade, f.Words, f.Args, f.Citation = e.grade, e.words, nil, e.Source
	}
	if f.Grade != 0 {
		h.report(f, about...)
	}
}

func (r *rule) finding() chart.Finding {
	return chart.Finding{Code: r.code, Grade: r.grade, Words: r.words, Rule: r.ID, Citation: r.Source}
}

// measurable reports whether a rule's amounts can be compared: the dose of a compound is not that of one ingredient.
func (p pick) measurable(r *rule) bool {
	ofSubstance := r.when.has("dose", "day", "course") || r.when.has("concentration", "speed") && !r.sets[0].all
	if p.substance == "" || !ofSubstance {
		return true
	}
	other := func(s clinical.Substance) bool { return s.Code != p.substance && !isStandIn(s) && !p.diluent[s.Code] }
	return !slices.ContainsFunc(p.substances, other)
}

// duplicates reports two drugs that share a substance of the rule. It names all that they share, the rule's first.
func (h *hearing) duplicates(r *rule) {
	set := r.sets[0]
	for i := range h.drugs {
		for j := range h.drugs[:i] {
			a, b := &h.drugs[j], &h.drugs[i]
			if a.line < 0 || !h.reaches(r, set, a) || !h.reaches(r, set, b) {
				continue
			}
			var first, ruled, others []string
			for _, s := range a.substances {
				switch {
				case s.IsGroup() || a.diluent[s.Code] || !(clinical.DrugSet{s.Code}).Contains(b.substances...):
				case !set.has(a, s) || !set.has(b, s):
					others = append(others, h.Name(s.Code))
				case slices.Contains(set.terms, s.Code):
					first = append(first, h.Name(s.Code))
				default:
					ruled = append(ruled, h.Name(s.Code))
				}
			}
			if len(first)+len(ruled) == 0 {
				continue
			}
			f := r.finding()
			if r.Message == "" {
				f.Words, f.Args = "两种药里都有%s，合在一起会过量", []any{strings.Join(slices.Concat(first, ruled, others), "、")}
				if r.grade != chart.GradeNeedsReason {
					f.Words = "两种药里都有%s，请确认需要同用"
				}
			}
			h.reportRule(r, f, []pick{{drug: a}, {drug: b}}, a, b)
		}
	}
}
