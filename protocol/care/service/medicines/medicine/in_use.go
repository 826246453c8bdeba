package medicine

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	patient "xiangyi/protocol/care/internal/summary"
)

// JudgeInUse gives the serious findings against medicines that a patient already takes, also those from outside the
// catalogue. Finding.Lines index the orders. Unlike Judge, it leaves out the rules on prescribing and preparing a supply.
func JudgeInUse(r protocol.Reader, c chart.Course, orders []*patient.Statement) ([]chart.Finding, error) {
	a, err := active(r)
	if err != nil {
		return nil, err
	}
	c.Facts.Narratives = nil // they are slow to read, and count only when a doctor prescribes
	// A critical reading has its own alarm.
	c.Facts.Vitals, c.Facts.HeldVitals = nil, nil
	h := hearing{aid: a.compiled, Course: c, now: r.Now().In(care.Zone), established: c.Facts.Established}
	h.months, h.days = ageAt(c.Birth, h.now)
	for i, o := range orders {
		m, listed, err := chart.FindMedicine(r, o.Order.Medicine)
		if err != nil {
			return nil, err
		}
		if !listed {
			m = chart.Medicine{Generic: o.Name, Ingredients: strings.Fields(o.Code), Unit: o.Order.Unit}
		}
		d := h.drug(&m, o.Order.Medicine, i)
		d.dosage = chart.DosageOf(o.Order)
		d.dosage.Days = 1 // a course's length was checked when it was prescribed
		if d.route() == "" && h.sets["@topical-name"].hasProduct(&d) {
			d.dosage.Route = "699"
		}
		h.drugs = append(h.drugs, d)
	}
	if err := h.allergies(r); err != nil {
		return nil, err
	}
	h.readProblems()
	h.readCriticalValues()
	h.applyRules()
	ruled := len(h.found)
	for i := range h.drugs {
		if infused := h.drugs[i].dosage.Route == "404"; !infused {
			h.dose(&h.drugs[i])
		}
	}
	overdoses := slices.DeleteFunc(h.found[ruled:], func(f chart.Finding) bool { return f.Code != "dose-high" })
	h.found = append(h.found[:ruled], overdoses...)
	return slices.DeleteFunc(h.found, func(f chart.Finding) bool { return f.Grade < chart.GradeNeedsReason }), nil
}
