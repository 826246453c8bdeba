package sample

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/referral"
)

type question struct{ doctor, topic, text, answer string }

var questions = []question{
	{"county1", "咨询饮食", "家里做菜口味重，常吃咸菜，平时吃饭要注意什么？", "每天盐不超过5克，咸菜腊肉少吃，多吃新鲜蔬菜。"},
	{"county2", "咨询家庭血压测量", "孩子给买了血压计，一天里什么时候量比较准？", "早晚各量一次，先静坐5分钟，记下来带给村医看。"},
	{"county5", "咨询运动", "农闲了想锻炼身体，每天走多少路合适？", "从每天20分钟开始，慢慢加到半小时以上，微微出汗就好。"},
	{"county1", "咨询体检准备", "下个月想去体检，抽血前一天要注意什么？", "前一天吃清淡些，不喝酒，晚上10点以后不再吃东西。"},
}

func (h *history) ask(p *resident, q question) care.ID {
	return h.openCase(p, "consult.ask", form{"doctor": staff(q.doctor).ID, "text": q.text, "allergies": p.allergies})
}

func (h *history) requestRenewal(p *resident) {
	h.openCase(p, "consult.renew", form{
		"doctor": internist.ID, "text": "降压药快吃完了，想照原来的再开一次。", "documents": []string{chart.VisitNoteKind.Ref(p.lastNote).String()},
		"allergies": p.allergies,
	})
}

// openCase requests online care and pays for it, which puts the case in the doctor's queue.
func (h *history) openCase(p *resident, action protocol.ActionName, in form) care.ID {
	in["person"], in["agreed"] = p.ID, true
	ref := consultation.CaseKind.Ref(h.do(p.home.site, p.Actor, action, in))
	h.denyDanger(p.home.site, p.Actor)
	h.pay(p, ref, read(h, p.home.site, consultation.CaseKind, ref.ID).Fen)
	return ref.ID
}

func (h *history) consultation(p *resident, q question) {
	id, doctor, county := h.ask(p, q), staff(q.doctor), h.county.site
	h.after(5, 70, func() {
		h.do(county, verified(doctor), "consult.accept", form{"case": id})
		h.readMessages(county, doctor, id)
		h.askAllergies(p, doctor, id)
		h.after(2, 5, func() { h.do(county, doctor, "consult.send", form{"case": id, "text": q.answer}) })
		h.after(10, 20, func() { h.closeCase(p, doctor, id, form{"complaint": q.topic, "illness": q.text, "plan": q.answer}) })
	})
}

// requestInterpretation asks about a laboratory report that has just arrived.
func (h *history) requestInterpretation(p *resident) care.ID {
	reports := []care.ID{h.laboratoryReport(p)}
	h.sync(p.home)
	return h.openCase(p, "consult.interpret", form{"doctor": internist.ID, "reports": reports, "text": "肝功能和肾功能有没有问题？"})
}

// interpretation speaks only of results that bloodResults keeps within their ranges.
func (h *history) interpretation(p *resident) {
	const opinion = "转氨酶和肌酐都在参考范围内。血糖和血脂请带报告找村医，结合平时的情况一起看。"
	id, county := h.requestInterpretation(p), h.county.site
	h.after(10, 70, func() {
		h.do(county, verified(internist), "consult.accept", form{"case": id})
		h.readMessages(county, internist, id)
		h.do(county, internist, "consult.explain", form{"case": id, "text": opinion})
		h.sign(county, internist, signed{consult.KindInterpretation, id, "author"})
		h.closeCase(p, internist, id, form{"complaint": "报告解读", "illness": "咨询肝肾功能检验结果。", "plan": opinion})
	})
}

// closeCase signs the note, which the patient reads and rates.
func (h *history) closeCase(p *resident, doctor care.Actor, id care.ID, note form) {
	note["case"], note["allergies"], note["medicines"] = id, p.allergies, "keep"
	h.do(h.county.site, doctor, "consult.close", note)
	h.sign(h.county.site, doctor, signed{chart.KindVisitNote, id, "author"})
	h.sync(p.home)
	h.readMessages(p.home.site, p.Actor, id)
	h.rate(p, id)
}

func (h *history) readMessages(at *site, who care.Actor, id care.ID) {
	var entries []care.ID
	for _, e := range find(h, at, consult.EntryKind, consult.EntriesByCase.Where(string(id))) {
		entries = append(entries, e.Ref.ID)
	}
	h.do(at, who, "consult.read", form{"case": id, "entries": entries})
}

func (h *history) inviteSpecialist(p *resident) {
	h.do(p.home.site, p.home.doctor, "consult.invite", form{
		"person": p.ID, "organisation": "c1", "relation": "self", "hand": "20,20 70,22 40,60;90,15 95,65;120,30 190,50",
		"illness": "近一个月自测晨起血压偏高，白天平稳。", "diagnosis": "原发性高血压", "treatment": "氨氯地平 5mg 每日1次", "purpose": "请指导调整用药",
	})
	h.sync(p.home)
}

// discharge leaves a 回转小结 for the village doctor to adopt.
func (h *history) discharge(p *resident) {
	id := h.do(p.home.site, p.home.doctor, "referral.write", form{
		"person": p.ID, "department": "c1-03.04", "agreed": true, "urgent": true, "diagnosis": "冠心病？",
		"illness": "近一周上坡时胸部不适。", "treatment": "氨氯地平 5mg 每日1次", "reason": "请查冠状动脉",
	})
	h.sign(p.home.site, p.home.doctor, signed{referral.KindLetter, id, "author"})
	h.sync(p.home)
	cardiologist := staff("county2")
	h.do(h.county.site, scheduler, "referral.book", form{"referral": id})
	h.sync(p.home)
	h.do(p.home.site, p.home.doctor, "referral.remark", form{"referral": id, "text": "已由家属送往医院"})
	h.do(h.county.site, cardiologist, "referral.summarise", form{
		"referral": id, "day": h.now.In(care.Zone).Format(time.DateOnly), "diagnosis": "冠心病；原发性高血压",
		"results": "冠状动脉 CT：前降支中度狭窄", "treatment": "药物治疗", "plan": "低盐低脂饮食，戒烟。",
		"recheck": form{"after": "1m", "what": "血脂、肝功能"},
		"rx":      form{"1": form{"medicine": "阿司匹林肠溶片", "dose": 100, "route": "1", "often": "qd"}},
	})
	h.sign(h.county.site, cardiologist, signed{referral.KindSummary, id, "author"})
	h.sync(p.home)
}

func (h *history) refer(p *resident) {
	id := h.do(p.home.site, p.home.doctor, "referral.write", form{
		"person": p.ID, "department": "c1-03.04", "agreed": true, "diagnosis": "原发性高血压",
		"illness": "高血压多年，未做过靶器官评估。", "treatment": "氨氯地平 5mg 每日1次", "reason": "本站不能做心脏超声和动态血压监测",
	})
	h.sign(p.home.site, p.home.doctor, signed{referral.KindLetter, id, "author"})
}
