package serviceregistry_test

import (
	"slices"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/serviceregistry"
)

// A host screens a failed form by its field names, so an action that names its text otherwise would lose emergencies.
func TestFailedFormsCanBeScreened(t *testing.T) {
	for _, s := range serviceregistry.Services() {
		for _, a := range s.Actions {
			noText := a.Name == "order.answer" || a.Name == "exam.report-home" // choices and numbers
			if policy.RedFlagTests[a.Name] == "" || noText {
				continue
			}
			if a.Asks != care.AsksHealth || !slices.ContainsFunc(screening.SymptomFields, a.Takes) {
				t.Errorf("%s: want Asks: care.AsksHealth, and the text in one of the fields %q", a.Name, screening.SymptomFields)
			}
		}
	}
}
