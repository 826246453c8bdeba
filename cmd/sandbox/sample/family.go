package sample

import (
	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/people/identity"
)

// entrustDaughter lets the phone user act for the first card holder, and ask a doctor for her.
func (h *history) entrustDaughter() {
	mother, daughter := h.residents[0], h.residents[featured-1].Actor
	kiosk := care.Machine("door")
	kiosk.Terminal = mother.Terminal
	h.do(mother.home.site, kiosk, "identity.signin", identity.Entered{Holder: mother.ID, Method: mother.Method})
	h.do(mother.home.site, mother.Actor, "identity.entrust", identity.Entrusting{
		Person: mother.ID, Number: demo.PhoneUser().Number, Relation: "30", Lasts: "year",
		Errands: []string{string(care.ErrandBooking), string(care.ErrandConsult)},
	})
	h.sync(h.stations...)
	daughter.For, daughter.Method, daughter.Terminal = mother.ID, care.BySMS, care.PhoneTerminal
	ref := consultation.CaseKind.Ref(h.do(h.county.site, daughter, "consult.ask", form{
		"person": mother.ID, "doctor": staff("county2").ID, "agreed": true, "allergies": mother.allergies,
		"text": "我是她女儿，在外地。想给妈妈买个血压计，上臂式和手腕式哪种好？",
	}))
	h.denyDanger(h.county.site, daughter)
	h.sync(mother.home)
	h.pay(mother, ref, read(h, h.county.site, consultation.CaseKind, ref.ID).Fen)
}
