package triage

import (
	"slices"
	"unicode/utf8"
)

// The severity model learns from clear emergencies, but real ones are told flatly, beside a chronic disease or a question
// about a medicine. The concern model is a logistic regression for a weaker label: would a nurse ask danger questions first?
// It is only ever a reason to ask.
const (
	concernAskScore  = -1.5
	vulnerableScore  = -2.5 // for a child, and in pregnancy and after it, where danger shows late
	concernHighScore = 1.5  // in a short text, where the model takes any vague complaint for a doubt, and in a conversation
	todayBonus       = 1.5  // the emergencies that the rules miss are mostly rated "today"
)

// concernFeatures leaves out denials, which in the training cases would mark a message as harmless.
func (a *assessment) concernFeatures() []string {
	out := append(a.names(), "urgency:"+string(a.Urgency))
	for _, gram := range a.grams {
		if gram[0] >= utf8.RuneSelf {
			out = append(out, gram)
		}
	}
	for key := range a.setting {
		out = append(out, "clause:"+key)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// concerns reports whether the message as a whole is a reason to ask.
func (e *Engine) concerns(m message, c Case, a *assessment) bool {
	score := e.concernWeights.logOdds(a.concernFeatures())
	if a.Urgency == Urgent {
		score += todayBonus
	}
	threshold := concernAskScore
	if a.holds["child"] || a.holds["pregnant"] || a.holds["postpartum"] {
		threshold = vulnerableScore
	}
	if c.Reply || m.size() <= shortStatement {
		threshold = concernHighScore
	}
	return score >= threshold && len(a.grams) >= minGrams
}
