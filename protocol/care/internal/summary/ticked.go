package summary

// TickedAllergen is an allergen that somebody chose from a form's list. Its record also words it in the allergy history,
// for signatures, papers and hospitals, but its statement is made from these fields.
type TickedAllergen struct {
	Code     string `json:"code"`               // a substance or class of package clinical
	Name     string `json:"name"`               // as the form had it
	Reaction string `json:"reaction,omitempty"` // as Statement.Detail
	Severe   bool   `json:"severe,omitzero"`
}

// Wording is its clause in an allergy history.
func (t TickedAllergen) Wording() string {
	if t.Reaction == "" {
		return t.Name
	}
	return t.Name + "（" + t.Reaction + "）"
}

// Statement lacks only who said it, of whom, and when.
func (t TickedAllergen) Statement() Statement {
	return Statement{
		Fact:    Allergy,
		Key:     t.Code,
		Status:  Active,
		Name:    t.Name,
		Code:    t.Code,
		Detail:  t.Reaction,
		Severe:  t.Severe,
		Wording: t.Wording(),
	}
}
