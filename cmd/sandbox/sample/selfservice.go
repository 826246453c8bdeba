package sample

import "xiangyi/protocol/care/triage"

// minorComplaint is triaged at the kiosk, with every danger sign denied.
func (h *history) minorComplaint(p *resident) {
	text := pick(h, []string{"有点流鼻涕，打喷嚏", "膝盖痛了半年", "牙痛三天", "干完活腰有点酸"})
	id := h.do(p.home.site, p.Actor, "triage.describe", form{"text": text})
	for h.err == nil {
		question := read[triage.Assessment](h, p.home.site, triage.KindAssessment, id).Pending.Question
		if question == "" {
			return
		}
		h.do(p.home.site, p.Actor, "triage.answer", form{"id": id, "question": question, "value": "no"})
	}
}

func (h *history) askAdvice(p *resident) {
	text := pick(h, []string{"高血压吃什么好", "怎么预防登革热", "怎么戒烟"})
	h.do(p.home.site, p.Actor, "advice.ask", form{"person": p.ID, "text": text})
}
