package sample

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/riskassessment"
	"xiangyi/protocol/care/screening"
)

// denyDanger answers no to the open questions of a resident's danger screens.
func (h *history) denyDanger(at *site, who care.Actor) {
	for _, found := range find(h, at, screening.ScreeningKind, screening.ScreeningsByPerson.Where(string(care.Self(who)))) {
		s, id := found.Value, found.Ref.ID
		for s.Question != "" {
			h.do(at, who, "triage.confirm", form{"id": id, "question": s.Question, "value": "no"})
			s = read(h, at, screening.ScreeningKind, id)
		}
	}
}

// minorComplaint is triaged at the kiosk, with every danger sign denied.
func (h *history) minorComplaint(p *resident) {
	text := pick(h, []string{"有点流鼻涕，打喷嚏", "膝盖痛了半年", "牙痛三天", "干完活腰有点酸"})
	h.triage(p.home.site, p.Actor, text)
}

// triage describes a complaint, answers every question with no, and returns the assessment.
func (h *history) triage(at *site, who care.Actor, text string) care.ID {
	id := h.do(at, who, "triage.describe", form{"text": text})
	for h.err == nil {
		question := read(h, at, riskassessment.AssessmentKind, id).Pending.Question
		if question == "" {
			break
		}
		h.do(at, who, "triage.answer", form{"id": id, "question": question, "value": "no"})
	}
	return id
}

func (h *history) askAdvice(p *resident) {
	text := pick(h, []string{"血压高吃什么好", "吃着降压药能喝两口不", "降压药忘了吃咋办"})
	h.do(p.home.site, p.Actor, "advice.ask", form{"person": p.ID, "text": text})
	h.denyDanger(p.home.site, p.Actor)
}
