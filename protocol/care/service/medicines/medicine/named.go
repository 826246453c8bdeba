package medicine

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/clinical"
)

// JudgeNamed applies the allergy check and the rules to medicines that a resident names, which need not be in the
// catalogue. Finding.Lines index them. They have no dose, and count as taken by mouth unless the name says otherwise.
// One that the patient already takes is that medicine, not a second one.
func JudgeNamed(r protocol.Reader, c chart.Course, named []chart.Medicine) ([]chart.Finding, error) {
	a, err := active(r)
	if err != nil {
		return nil, err
	}
	h := hearing{aid: a.compiled, Course: c, now: r.Now().In(care.Zone), unprescribed: true}
	h.Facts.AllergyDoubts = nil // they are questions for a prescriber
	h.months, h.days = ageAt(c.Birth, h.now)
	if err := h.addCurrent(r); err != nil {
		return nil, err
	}
	lines := make([]drug, len(named))
	for i := range named {
		d := &lines[i]
		*d = h.drug(&named[i], "", i)
		d.dosage = chart.Dosage{Route: "1", Days: 1}
		if h.sets["@topical-name"].hasProduct(d) {
			d.dosage.Route = "699"
		}
		h.drugs = slices.DeleteFunc(h.drugs, d.sameSubstances)
	}
	h.drugs = append(lines, h.drugs...)
	if err := h.allergies(r); err != nil {
		return nil, err
	}
	h.readProblems()
	h.applyRules()
	return slices.DeleteFunc(h.found, func(f chart.Finding) bool { return f.Unchecked || len(f.Lines) == 0 }), nil
}

func (d *drug) sameSubstances(other drug) bool {
	codes := func(all []clinical.Substance) (out []string) {
		for _, s := range all {
			if !isStandIn(s) {
				out = append(out, s.Code)
			}
		}
		return sorting.Sorted(slices.Values(out))
	}
	return slices.Equal(codes(d.substances), codes(other.substances))
}
