package sample

import (
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/followup"
)

// course is how a patient's year of follow-up ends.
type course int

const (
	steady   course = iota
	lapsed          // missed the latest visit
	worsened        // was above target at the latest visit, and is not yet rechecked
)

// planFollowUp registers a patient, who is then seen about quarterly.
func (h *history) planFollowUp(p *resident, c course) {
	last := h.between(1, 88)
	switch c {
	case lapsed:
		last = h.between(97, 140)
	case worsened:
		last = h.between(1, 20)
		high := *p
		high.glucose += 2.2
		if p.hypertension {
			high.systolic = 158
		}
		h.on(last, func() { h.followUp(&high) })
		last += 85
	}
	h.on(historyDays+2, func() {
		in := form{"person": p.ID}
		if p.age > 70 && c != steady && h.chance(40) {
			in["risks"] = []string{"stroke"}
		}
		for i, condition := range []string{followup.Hypertension, followup.Diabetes} {
			if in["condition"] = condition; []bool{p.hypertension, p.diabetes}[i] {
				h.do(p.home.site, p.home.doctor, "followup.enrol", in)
			}
		}
	})
	for ago := last; ago <= historyDays; ago += h.between(82, 89) {
		h.on(ago, func() {
			if h.followUp(p) {
				better := *p
				better.systolic, better.glucose = 122, 6.1
				h.at(h.now.Add(13*day), func() { h.followUp(&better) })
			}
		})
	}
	if c == lapsed && h.chance(40) {
		h.on(2, func() { h.do(p.home.site, p.home.doctor, "followup.contact", form{"person": p.ID, "result": "agreed"}) })
	}
}

// followUp records a visit, and reports whether a value is above target.
func (h *history) followUp(p *resident) bool {
	in := h.vitals(p)
	in["date"], in["mode"] = h.today(), pick(h, []string{"clinic", "clinic", "home"})
	in["height"], in["weight"] = h.around(p.height, 0, 0), h.around(p.weight, 1.5, 1)
	in["symptoms"], in["adherence"], in["sideEffect"], in["complication"] = []string{"none"}, "regular", "no", "no"
	in["mood"], in["compliance"] = "good", "good"
	in["habits"] = form{"cigarettes": 0, "alcohol": 0, "exercise": h.around(4, 3, 0), "minutes": 30, "salt": "medium"}
	if p.diabetes {
		in["glucose"], in["hypoglycaemia"] = h.around(p.glucose, 0.7, 1), "none"
	}
	if h.chance(40) {
		in["examined"] = h.today()
	}
	var names, doses, frequencies []string
	supplied := find(h, p.home.site, chart.MedicationStatementKind, chart.MedicationStatementsByPerson.Where(string(p.ID)))
	for _, d := range chronicCase(p).drugs {
		if !slices.ContainsFunc(supplied, func(f care.Found[chart.MedicationStatement]) bool { return f.Value.Medicine == d.id }) {
			continue // it would be an unconfirmed report
		}
		names, doses = append(names, d.name), append(doses, d.dose+d.unit)
		frequencies = append(frequencies, map[string]string{"qd": "每日1次", "bid": "每日2次"}[d.frequency])
	}
	in["drug"], in["dose"], in["frequency"] = names, doses, frequencies
	id := h.do(p.home.site, p.home.doctor, "followup.visit", in)
	visit := read(h, p.home.site, followup.VisitKind, id)
	aboveTarget := func(o followup.Outcome) bool { return o.Control == followup.Uncontrolled }
	return slices.ContainsFunc(visit.Outcomes, aboveTarget)
}
