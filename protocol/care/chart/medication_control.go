package chart

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/clinical"
)

// specialRank orders SpecialMedicines by how much they restrict a prescription.
var specialRank = map[string]int{
	"precursor": 1, "psychotropic-2": 2, "psychotropic-1": 3, "narcotic": 3, "toxic": 3, "radioactive": 3,
}

// Injectable reports whether the product is made for injection, by its form or any of its routes.
func (m *Medicine) Injectable() bool {
	injection := func(route string) bool { return strings.HasPrefix(route, "4") }
	return slices.Contains([]string{"15", "16", "18"}, m.Form) || slices.ContainsFunc(m.Routes, injection)
}

// Control is what the medicine's substance demands, whatever the entry says.
func (m *Medicine) Control() clinical.DrugControl {
	return clinical.DrugProduct{
		Name:        m.Generic,
		Ingredients: m.Ingredients,
		ATC:         m.Group,
		Herb:        m.Herb(),
		Injected:    m.Injectable(),
		OralLiquid:  slices.Contains([]string{"23", "24", "30"}, m.Form),
		Systemic:    m.Injectable() || slices.Contains(m.Routes, "1"),
	}.Control()
}

// Controlled is the entry as prescribing applies it: no less strict than its substance, unless Loosened gives a
// reason. An empty maximum or handling is always the substance's.
func (m *Medicine) Controlled() Medicine {
	out, control, binding := *m, m.Control(), m.Loosened == ""
	if binding && control.SkinTest {
		out.SkinTest = true
	}
	if binding && specialRank[control.Class] > specialRank[m.Special] {
		out.Special = control.Class
	}
	own, hasOwn := m.Most.Float()
	limit, limited := protocol.Decimal(control.MaxGrams).Float()
	if limited && (!hasOwn || binding && own > limit) {
		out.Most = protocol.Decimal(control.MaxGrams)
	}
	if m.Handling == "" || binding && !strings.Contains(m.Handling, control.Handling) {
		out.Handling = control.Handling
	}
	return out
}
