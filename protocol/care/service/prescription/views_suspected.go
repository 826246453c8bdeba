package prescription

import (
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/prescription/internal/rx"
	"xiangyi/protocol/care/service/prescription/internal/safety"
	"xiangyi/protocol/clinical"
)

// reactionQuestions asks the prescriber about each medicine of the passages that the checks quote. Either answer goes
// into the patient summary, and ends the quotation.
func reactionQuestions(c *rx.Case, found []chart.Finding) (out []screen.Prompt) {
	for _, f := range found {
		if !safety.QuotesReaction(f) {
			continue
		}
		passage, _ := f.Args[0].(string)
		for _, s := range prose.SuspectedReactions(passage) {
			var names []string
			for _, code := range s.Allergens {
				names = append(names, clinical.Drugs().Name(code))
			}
			allergen := strings.Join(names, "、")
			if !slices.ContainsFunc(out, func(p screen.Prompt) bool { return p.Subject == allergen }) {
				out = append(out, reactionQuestion(c, allergen, passage))
			}
		}
	}
	return out
}

func reactionQuestion(c *rx.Case, allergen, passage string) screen.Prompt {
	answer := func(label, refuted string) screen.Button {
		return screen.Button{Label: label, Action: "/do/record.state-allergy", Fields: []screen.Hidden{
			{Name: "person", Value: string(c.Person)},
			{Name: "allergen", Value: allergen},
			{Name: "refuted", Value: refuted},
			{Name: "next", Value: "/visit/note/" + string(c.Note)},
		}}
	}
	return screen.Prompt{
		Question: "患者对%s过敏吗",
		Subject:  allergen,
		Source:   "病历里的原话",
		Quote:    care.Abridge(passage),
		Answers:  []screen.Button{answer("过敏，记入过敏史", "false"), answer("已问过，不过敏", "true")},
	}
}
