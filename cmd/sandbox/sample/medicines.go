package sample

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/medicationlist"
)

// changeMedicines leaves the first station a woman with a halved dose and two stopped medicines.
func (h *history) changeMedicines() {
	s := h.stations[0]
	p := h.others(func(p *resident) bool { return p.home == s && !p.male && p.age > 50 && p.lastNote == "" })[0]
	note := func(name string, dose protocol.Decimal, often string, days int) care.ID {
		in := medicationlist.Noted{Person: p.ID, Name: name, Dose: dose, Unit: "mg", Often: often, Days: days, Outside: true}
		return h.do(s.site, s.doctor, "taking.note", in)
	}
	note("乐卡地平片", "20", "qd", 0)
	note("乐卡地平片", "10", "qd", 0)
	h.do(s.site, s.doctor, "taking.stop", medicationlist.Over{Taking: note("雷米普利片", "5", "qd", 0), Why: "干咳"})
	antibiotic := note("氨苄西林胶囊", "500", "qid", 5)
	h.do(s.site, s.doctor, "record.state-allergy", map[string]any{"person": p.ID, "allergen": "青霉素", "reaction": "皮疹"})
	h.do(s.site, s.doctor, "taking.stop", medicationlist.Over{Taking: antibiotic, Why: "药疹"})
	for _, task := range find(h, s.site, care.TaskKind, care.TasksByPerson.Where(string(p.ID), "open")) {
		if task.Value.Reason == "stop-untold" {
			h.do(s.site, s.doctor, "today.decide", form{"task": task.Ref.ID, "outcome": "已当面告知本人或家属"})
		}
	}
	h.sync(s)
}
