package counter

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

// proposedClasses are ATC groups for hypertension, lipids, type 2 diabetes, and common complaints. They leave out
// anticoagulants, insulin, antimicrobials, steroids and NSAIDs. Model-written from the WHO ATC index; not
// clinician-reviewed.
var proposedClasses = clinical.DrugSet{
	"C03A", "C03B", "C07A", "C08C", "C09A", "C09C", "C10AA", "A10B",
	"A02A", "A02B", "A07BC", "A07CA", "N02BE01", "R05CB", "R06AE", "R06AX",
}

// proposedLiquids are taken as oral liquids only, so that a feverish child can be treated: ibuprofen.
var proposedLiquids = clinical.DrugSet{"M01AE01"}

const formSolution = "23" // see chart.Forms

// proposedMedicines is the list that the county is offered for dispensing before review.
func proposedMedicines(r protocol.Reader) (out []care.ID, _ error) {
	all, err := care.All(r, chart.MedicineKind, chart.AllMedicines)
	for i := range all {
		if m := &all[i].Value; m.Usable(r.Now()) && Proposed(m) && len(out) < maxOfflineMedicines {
			out = append(out, all[i].Ref.ID)
		}
	}
	return out, err
}

// Proposed takes an oral medicine with a usual dose to check against, if all its substances are proposed.
func Proposed(m *chart.Medicine) bool {
	if !listable(m) || m.Usual == "" || !slices.Equal(m.Routes, []string{"1"}) {
		return false
	}
	substances := clinical.Drugs().Resolve(m.Generic, m.Ingredients, m.Group)
	other := func(s clinical.Substance) bool {
		forChildren := m.Form == formSolution && proposedLiquids.Contains(s)
		return !forChildren && !proposedClasses.Contains(s)
	}
	return len(substances) > 0 && !slices.ContainsFunc(substances, other)
}
