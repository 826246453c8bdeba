package serviceregistry_test

import (
	"reflect"
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
)

// PIPL 30: who is asked for something sensitive is told, there and then, why it is needed and what it can do to them. That
// the pages do so is seen in a browser (cmd/sandbox/e2e); here is what they must do it for.
func TestWhatAResidentIsAskedIsSensitiveOrNot(t *testing.T) {
	var met []protocol.ActionName
	for _, s := range serviceregistry.Services() {
		for _, a := range s.Actions {
			if !slices.Contains(a.Roles, care.Resident) {
				continue
			}
			met = append(met, a.Name)
			if (a.Asks != "") == (policy.NoSensitiveInput[a.Name] != "") {
				t.Errorf("%s: say in Action.Asks what sensitive data its form takes, or in testdata/policy.json (noSensitiveInput) that it takes none", a.Name)
			}
		}
	}
	for name := range policy.NoSensitiveInput {
		if !slices.Contains(met, name) {
			t.Errorf("%s is no deed of residents", name)
		}
	}
}

// wherever people write that they are in danger, they are not put off.
func TestWhereverIllnessIsWrittenDownDangerIsHeard(t *testing.T) {
	for _, s := range serviceregistry.Services() {
		for _, a := range s.Actions {
			writes := slices.ContainsFunc(reflect.VisibleFields(a.Input()), func(f reflect.StructField) bool { return f.Type == reflect.TypeFor[string]() })
			if a.Asks == care.AsksHealth && writes && policy.RedFlagTests[a.Name] == "" {
				t.Errorf("%s takes words about somebody's health: ask care.RedFlag, show what to do, and name the test in testdata/policy.json (redFlagTests)", a.Name)
			}
		}
	}
}

func TestWhatTheLawCallsSensitiveIsMarked(t *testing.T) {
	for _, c := range []struct {
		kind protocol.Kind
		path string
		want bool
	}{{care.KindResident, "document.number", true}, {"observation", "values[].value", true}, {"report", "conclusion", true}, {"credential", "hash", true},
		{care.KindResident, "name", false}, {care.KindResident, "home", false}, {care.KindStaff, "name", false}} {
		f, known := care.FieldOf(c.kind, c.path)
		if !known || f.Sensitive() != c.want {
			t.Errorf("%s.%s: sensitive %v (known %v), want %v", c.kind, c.path, f.Sensitive(), known, c.want)
		}
	}
}
