package clinical

import (
	"fmt"
	"testing"
)

// A form gives a result only its code, label and standard unit.
func TestEveryCriticalLimitAppliesToAnEnteredResult(t *testing.T) {
	fields := map[string]bool{}
	for _, a := range Analytes() {
		if fields[a.Field] {
			t.Errorf("two analytes have the field %s", a.Field)
		}
		fields[a.Field] = true
		if a.IsNumber() && a.InBlood() && len(a.Names) == 0 {
			t.Errorf("%s is not recognised in prose", a.Field)
		}
		if _, limited := labLimit(a.critical, Patient{}); !limited {
			continue
		}
		critical := false
		for _, value := range []float64{a.least, a.most} {
			r := LabResult{Code: a.LOINC, Name: a.Label, Value: fmt.Sprint(value), Unit: a.Units[0]}
			critical = critical || r.Assess(Patient{}).IsCritical()
			if got := r.CheckedAnalyte(); got == nil || got.Key != a.Key {
				t.Errorf("%s is identified as %+v", a.Field, got)
			}
		}
		if !critical {
			t.Errorf("no possible value of %s is critical", a.Field)
		}
	}
}
