package consult

import (
	"cmp"
	"slices"

	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// voidContradictedOrders keeps a medicine's directions as text if a coded order and another part of the document
// differ on it. A part that was not read may differ. sent is the facts before they were matched, coded ones first.
func (d *HospitalDocument) voidContradictedOrders(sent []HospitalFact, coded int) {
	matched := slices.Clone(d.Facts)
	void := func(i int) {
		if matched[i].Dosage.Dose != "" {
			d.Facts[i] = HospitalFact{Fact: summary.Medicine, Name: matched[i].Name, Sentence: sent[i].passage()}
		}
	}
	for i, order := range matched[:coded] {
		for j, other := range matched {
			bothMedicines := order.Fact == summary.Medicine && other.Fact == summary.Medicine && !other.Allergen
			if !bothMedicines || order.hasDirectionsOf(&other) {
				continue
			}
			// Codes tell two insulins apart, and an ended order from the one that replaces it. Prose does not.
			secondOrder := j < coded && order.Name == other.Name && !order.Stop && !other.Stop
			inProse := j >= coded && order.sharesIngredient(&other)
			if secondOrder || inProse {
				void(i)
				void(j)
			}
		}
	}
}

func (f *HospitalFact) sharesIngredient(other *HospitalFact) bool {
	ingredients := clinical.Drugs().Lookup(f.Name)
	shared := func(code string) bool { return slices.Contains(ingredients, code) }
	return f.Name == other.Name || slices.ContainsFunc(clinical.Drugs().Lookup(other.Name), shared)
}

// hasDirectionsOf lets one of the two leave out the route.
func (f *HospitalFact) hasDirectionsOf(other *HospitalFact) bool {
	ours, theirs := f.Dosage, other.Dosage
	ours.Route, theirs.Route = cmp.Or(ours.Route, theirs.Route), cmp.Or(theirs.Route, ours.Route)
	return ours == theirs && f.Detail == other.Detail
}
