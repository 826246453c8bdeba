package medicine

import (
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// Prose cannot be read reliably, so what it says of a prescribed medicine is left to the prescriber to ask about.

// suspicion is a passage that may tell of an allergy. One without Allergens names none, and one without a Passage is
// from a consultation.
type suspicion struct {
	clinical.SuspectedReaction
	source  care.FactSource
	symptom bool // a symptom or a prohibition follows the medicine
}

// suspicions are the unanswered ones, oldest first. Forms carry the allergy history over, so a clause of it answers
// only the passages that were there when it was written.
func (h *hearing) suspicions() (open []suspicion) {
	var answered []suspicion
	var previous string
	for _, n := range slices.Backward(h.Facts.Narratives) {
		mentions := prose.PossibleAllergies(n.Text)
		for i, s := range append(mentions, prose.SuspectedReactions(n.Text)...) {
			same := func(a suspicion) bool { return a.Passage == s.Passage && slices.Equal(a.Allergens, s.Allergens) }
			if !slices.ContainsFunc(answered, same) {
				open = append(slices.DeleteFunc(open, same), suspicion{s, n.Source, i >= len(mentions)})
			}
		}
		added := addedClauses(previous, n.Allergies)
		var left []suspicion
		for _, s := range open {
			if h.answered(&s, added) {
				answered = append(answered, s)
			} else {
				left = append(left, s)
			}
		}
		open, previous = left, n.Allergies
	}
	for _, doubt := range h.Facts.AllergyDoubts {
		s := suspicion{clinical.SuspectedReaction{Allergens: doubt.Codes}, doubt.Source, true}
		if !h.refuted(&s) {
			open = append(open, s)
		}
	}
	return open
}

func addedClauses(before, after string) string {
	clauses := strings.FieldsFunc(after, func(r rune) bool { return strings.ContainsRune("；;，,。", r) })
	return strings.Join(slices.DeleteFunc(clauses, func(c string) bool { return strings.Contains(before, c) }), "；")
}

// answered takes the clauses that a note added to the allergy history.
func (h *hearing) answered(s *suspicion, added string) bool {
	if len(s.Allergens) > 0 {
		return prose.Answers(added, s.Allergens) || h.refuted(s)
	}
	if len(prose.StatedAllergies(added)) > 0 {
		return true
	}
	decides := func(a *summary.Statement) bool {
		return a.Stored && !a.Reported() && s.precedes(a) && (a.Holds() || a.Code == "")
	}
	return slices.ContainsFunc(slices.Concat(h.Facts.Summary.Allergies, h.Facts.Summary.Ended), func(e summary.Entry) bool {
		return e.Fact == summary.Allergy && slices.ContainsFunc(e.Current, decides)
	})
}

// precedes is false for a note that is being typed.
func (s *suspicion) precedes(answer *summary.Statement) bool {
	return !s.source.At.IsZero() && !answer.At.Before(s.source.At)
}

// refuted reports whether a clinician has ruled out all of a passage's allergens since it was written.
func (h *hearing) refuted(s *suspicion) bool {
	var codes []string
	for _, e := range h.Facts.Summary.Ended {
		if e.Fact == summary.Allergy && e.Status == summary.Refuted && s.precedes(&e.Statement) {
			codes = append(codes, strings.Fields(e.Code)...)
		}
	}
	return !slices.ContainsFunc(s.Allergens, func(code string) bool {
		covered := h.MatchAllergy(codes, []clinical.Substance{h.Substance(code)}) == clinical.AllergyDirect
		return !covered && !slices.Contains(codes, code)
	})
}

// askAboutLine asks about the newest passage that names a line's medicine or its class, and prefers one with a symptom.
func (h *hearing) askAboutLine(all []suspicion, d *drug) {
	var chosen *suspicion
	for i := range all {
		s := &all[i]
		if h.MatchAllergy(s.Allergens, d.substances) == clinical.AllergyDirect && (chosen == nil || s.symptom || !chosen.symptom) {
			chosen = s
		}
	}
	if chosen == nil {
		return
	}
	if !chosen.symptom && (h.unprescribed || h.isPlainFluid(d) || h.takesLongTerm(d)) {
		return
	}
	allergen := prose.AllergenNames(chosen.Allergens)
	if chosen.Passage == "" {
		h.ask(chosen, allergen, d, "居民在网上问诊中提到%s，请先问清是否对这种药过敏", allergen)
		return
	}
	h.ask(chosen, allergen, d, "病历里写着“%s”，请先问清是否对这种药过敏。属实的请写进过敏史", chosen.Passage)
}

// askAboutUnnamed asks about the newest allergy without an allergen, since that could be any medicine.
func (h *hearing) askAboutUnnamed(all []suspicion) {
	for _, s := range slices.Backward(all) {
		if len(s.Allergens) == 0 && len(h.Lines) > 0 {
			h.ask(&s, "", nil, "病历里写着“%s”，请先问清是否对药物过敏", s.Passage)
			return
		}
	}
}

func (h *hearing) ask(s *suspicion, allergen string, d *drug, words, about string) {
	f := chart.Finding{
		Code:  "allergy-suspected",
		Grade: chart.GradeInfo,
		Words: words,
		Args:  []any{about},
		Basis: []care.FactSource{s.source},
	}
	if !chart.FutureDated(s.source.At, h.now) { // no answer could be later than that
		f.Question = &chart.AllergyQuestion{Allergen: allergen}
	}
	h.report(f, d)
}

// takesLongTerm reports whether the medication list explains why a note names a medicine.
func (h *hearing) takesLongTerm(d *drug) bool {
	return slices.ContainsFunc(h.Facts.Summary.Medicines, func(e summary.Entry) bool {
		return e.Order.LongTerm && !e.Held && clinical.DrugSet(strings.Fields(e.Code)).Contains(d.substances...)
	})
}
