package triage

import (
	"unicode/utf8"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	rules "xiangyi/protocol/triage"
)

// visitorAssessment is the next question, or the result, for somebody who is not signed in. Nothing is stored.
func visitorAssessment(l *care.Look, said screening.AnonymousComplaint) (*AssessmentPage, error) {
	c, r, err := said.Assess()
	p := &AssessmentPage{}
	if keepVerdict(&p.Assessment, c, r); r.Urgency == rules.Emergency { // no refusal may hide it
		return p, nil
	}
	if err != nil {
		return nil, err
	}
	if err := (Description{Text: said.Text, Symptom: said.Symptom}).Check(); err != nil {
		return nil, err
	}
	if utf8.RuneCountInString(said.Text) > maxComplaint {
		return nil, tooLong()
	}
	if err := care.NeedItem(l, Item); err != nil {
		return nil, err
	}
	if p.Prompt = c.AnonymousPrompt(p.Pending.Shared(), r); p.Prompt != nil {
		return p, nil
	}
	if p.Today, err = screening.AnonymousGuidance(l, c, r); err != nil {
		return nil, err
	}
	return p, p.offerServices(l)
}
