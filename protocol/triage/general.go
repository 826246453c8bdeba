package triage

import (
	"slices"
	"strings"
)

// The symptoms that a general question may name. The lists are model-written, not clinician-reviewed.
var (
	// Alone, none of these is the beginning of a sign on the danger screen.
	harmlessSymptoms = strings.Fields(`runny-nose blocked-nose sneezing snoring insomnia constipation mouth-ulcer earwax
		dry-eye tinea acne chilblains odour hair-loss mole cramp varicose heel-pain flushes teething slow-growth
		nappy-rash heat-rash travel-sickness anaemia stones lung-nodule pressure-high glucose-high`)
	// These count as a subject, as in 发烧能捂汗吗, but not once the text says that somebody has them.
	commonSymptoms = strings.Fields(`fever cough phlegm sore-throat toothache diarrhoea knee-pain low-back-pain
		period-pain sweating no-appetite`)
)

// mayBeGeneral reports a text that seems to tell of a complaint, but in which nothing that was recognised needs the
// danger screen. It says nothing about the words that were not understood.
func (e *Engine) mayBeGeneral(a *assessment, m message, c Case) bool {
	if a.Urgency.Rank() >= Urgent.Rank() || a.Suspected != "" || a.WrongDose {
		return false
	}
	p := m.texts[0]
	text := string(p.text)
	reports := p.setting["now"] > 0 || strings.ContainsAny(text, "了咗") || withoutQuestion(text) != "" ||
		!slices.ContainsFunc(e.splitClauses(p), p.isQuestion)
	p = e.withoutDiseases(p)
	said := e.complaints(message{texts: []passage{p}, values: m.values, listed: m.listed}, c)
	for _, s := range said {
		isSubject := !reports && slices.Contains(commonSymptoms, s.ID)
		if !isSubject && !slices.Contains(harmlessSymptoms, s.ID) {
			return false
		}
	}
	return len(said) > 0 || !e.feelsUnwell(p)
}

// withoutDiseases drops the symptoms that only the name of a disease stands for, as 痛风 does for a painful toe.
func (e *Engine) withoutDiseases(p passage) passage {
	subjects := e.Subjects(string(p.text))
	p.mentions = slices.DeleteFunc(slices.Clone(p.mentions), func(m mention) bool {
		return slices.ContainsFunc(subjects, func(s Subject) bool {
			return s.Kind == "disease" && s.Start <= m.Start && m.End <= s.End
		})
	})
	return p
}
