package summary

import (
	"slices"
	"strings"
)

// addAllergy lets an allergy stand while any current statement asserts it, also beside a refutation that had not seen it.
func (s *Summary) addAllergy(e Entry) {
	if e.Key == "" {
		s.addAllergyAnswers(e)
		return
	}
	holding := e.Holding()
	if len(holding) == 0 {
		s.Ended = append(s.Ended, e)
		return
	}
	e.Statement = *prefer(prefer(prefer(holding, filed), confirmed), unprotected)[0]
	e.Severe = slices.ContainsFunc(holding, func(h *Statement) bool { return h.Severe })
	s.Allergies = append(s.Allergies, e)
}

func (s *Summary) addAllergyAnswers(e Entry) {
	for _, answer := range filter(e.Current, confirmed) {
		if !slices.ContainsFunc(s.AllergyAnswers, func(a Statement) bool { return a.Status == answer.Status }) {
			s.AllergyAnswers = append(s.AllergyAnswers, *answer)
		}
	}
}

// AllergyWords names an allergy once, with every reaction that its statements give: 青霉素（皮疹）. A wording that was not
// fully understood is kept, since it may name a further allergen.
func (e *Entry) AllergyWords() string {
	words := e.Name
	holding := e.Holding()
	for _, s := range holding {
		if s.Unread && strings.Contains(s.Name, words) {
			words = s.Name
		}
	}
	for _, s := range holding {
		if s.Unread && !strings.Contains(words, strings.TrimSuffix(s.Name, "过敏")) {
			words += "，" + s.Name
		}
	}
	reactions := e.Reactions()
	if reactions == "" {
		return words
	}
	if asTyped := words == e.Name && reactions == e.Detail; asTyped && e.Wording != "" {
		return e.Wording
	}
	return words + "（" + reactions + "）"
}

// Reactions lists an allergy's reactions, each once.
func (e *Entry) Reactions() string {
	var all []string
	for _, s := range e.Holding() {
		for reaction := range strings.SplitSeq(s.Detail, "，") {
			if reaction != "" && !slices.Contains(all, reaction) {
				all = append(all, reaction)
			}
		}
	}
	return strings.Join(all, "，")
}
