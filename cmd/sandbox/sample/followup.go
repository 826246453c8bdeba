package sample

import (
	"slices"

	"xiangyi/protocol/care/followup"
)

// planFollowUp registers a patient, who is then seen about quarterly. One who lapses misses the latest visit.
func (h *history) planFollowUp(p *resident, lapses bool) {
	last := h.between(1, 88)
	if lapses {
		last = h.between(97, 140)
	}
	h.on(historyDays+2, func() {
		in := form{"person": p.ID}
		if p.age > 70 && h.chance(20) && lapses {
			in["risks"] = []string{"stroke"}
		}
		for i, condition := range []string{followup.Hypertension, followup.Diabetes} {
			if in["condition"] = condition; []bool{p.hypertension, p.diabetes}[i] {
				h.do(p.home.site, p.home.doctor, "followup.enrol", in)
			}
		}
	})
	for ago := last; ago <= historyDays; ago += h.between(82, 89) {
		h.on(ago, func() { h.followUp(p, false) })
	}
	if lapses && h.chance(30) {
		h.on(2, func() { h.do(p.home.site, p.home.doctor, "followup.contact", form{"person": p.ID, "result": "agreed"}) })
	}
}

// followUp records a visit. Values above target are checked again within two weeks, and have then come down.
func (h *history) followUp(p *resident, recheck bool) {
	state := *p
	if recheck {
		state.systolic, state.glucose = 122, 6.1
	}
	in := h.vitals(&state)
	in["date"], in["mode"] = h.today(), pick(h, []string{"clinic", "clinic", "home"})
	in["height"], in["weight"] = h.around(p.height, 0, 0), h.around(p.weight, 1.5, 1)
	in["symptoms"], in["adherence"], in["sideEffect"], in["complication"] = []string{"none"}, "regular", "no", "no"
	in["mood"], in["compliance"] = "good", "good"
	in["habits"] = form{"cigarettes": 0, "alcohol": 0, "exercise": h.around(4, 3, 0), "minutes": 30, "salt": "medium"}
	if p.diabetes {
		in["glucose"], in["hypoglycaemia"] = h.around(state.glucose, 0.7, 1), "none"
	}
	if h.chance(40) {
		in["examined"] = h.today()
	}
	var names, doses, frequencies []string
	for _, d := range chronicCase(p).drugs {
		names, doses = append(names, d.name), append(doses, d.dose+d.unit)
		frequencies = append(frequencies, map[string]string{"qd": "每日1次", "bid": "每日2次"}[d.frequency])
	}
	in["drug"], in["dose"], in["frequency"] = names, doses, frequencies
	id := h.do(p.home.site, p.home.doctor, "followup.visit", in)
	visit := read[followup.Visit](h, p.home.site, followup.KindVisit, id)
	aboveTarget := func(o followup.Outcome) bool { return o.Control == followup.Uncontrolled }
	if !recheck && slices.ContainsFunc(visit.Outcomes, aboveTarget) {
		h.at(h.now.Add(13*day), func() { h.followUp(p, true) })
	}
}
