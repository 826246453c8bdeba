package serviceregistry_test

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
)

// A deed by which somebody takes a patient in is called so, in whatever service it comes to stand, and asks who is there
// anew.
func TestWhoTakesAPatientInIsRecognisedAnew(t *testing.T) {
	accepts := []string{"call", "accept", "take", "admit", "begin-visit"}
	found := 0
	for _, s := range serviceregistry.Services() {
		for _, a := range s.Actions {
			_, deed, _ := strings.Cut(string(a.Name), ".")
			clinical := a.Purpose == care.ForCare && slices.ContainsFunc(a.Roles, func(r care.Role) bool { return slices.Contains(care.Clinicians, r) })
			if !clinical || !slices.Contains(accepts, deed) {
				continue
			}
			found++
			if a.Assured < care.Anew || slices.Contains(a.Roles, care.System) {
				t.Errorf("%s takes a patient in with assurance %d by %v", a.Name, a.Assured, a.Roles)
			}
		}
	}
	if found == 0 {
		t.Error("no deed takes anybody in: are they called otherwise now?")
	}
}

func TestNoMachineActsForADoctor(t *testing.T) {
	for _, s := range serviceregistry.Services() {
		for _, a := range s.Actions {
			doctors := slices.ContainsFunc(a.Roles, func(r care.Role) bool { return slices.Contains(care.Clinicians, r) })
			both := a.Purpose == care.ForCare && doctors && slices.Contains(a.Roles, care.System)
			if both != (policy.SharedWithSystem[a.Name] != "") {
				t.Errorf("%s is done by doctors and by the system: %v; say in testdata/policy.json (sharedWithSystem) why that poses as nobody, or take it out", a.Name, both)
			}
		}
		for _, k := range s.Kinds {
			for _, sense := range k.Signs {
				if slices.Contains(sense.Roles, care.System) {
					t.Errorf("a machine signs %s as %s", k.Kind, sense.As)
				}
			}
		}
	}
}

// What somebody may be held to later has a place for an electronic signature: what a doctor confirmed, advised or witnessed.
// Kinds that are called so are found when their service comes.
func TestWhatADoctorAnswersForCanBeSigned(t *testing.T) {
	answers := []protocol.Kind{care.KindConsent, "observation", "report-handled"}
	for _, k := range care.AllKinds(serviceregistry.Services()) {
		named := slices.ContainsFunc([]string{"prescription", "opinion", "diagnosis", "referral", "interpretation"}, func(w string) bool { return strings.Contains(string(k.Kind), w) })
		if (named || slices.Contains(answers, k.Kind)) && len(k.Signs) == 0 {
			t.Errorf("nobody can sign a %s", k.Kind)
		}
	}
}
