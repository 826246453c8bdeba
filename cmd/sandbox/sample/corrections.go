package sample

import (
	"slices"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/correction"
)

// wrongPatient is a visit that was signed on a neighbour, and moved to the right patient with its medicine and money.
// It waits for the doctor's signature.
func (h *history) wrongPatient(among []*resident) {
	wrong := among[0]
	at := slices.IndexFunc(among[1:], func(p *resident) bool { return p.home == wrong.home })
	earlier := wrong.lastNote
	h.visit(wrong, acuteCases[1])
	in := form{"kind": chart.KindVisitNote, "id": wrong.lastNote, "to": among[1+at].ID, "holder": "patient"}
	if wrong.lastNote = earlier; wrong.allergies != "" {
		in["answers"] = form{"0": "keep:" + wrong.allergies}
	}
	h.do(wrong.home.site, wrong.home.doctor, correction.Withdraw, in)
	h.sync(wrong.home)
}
