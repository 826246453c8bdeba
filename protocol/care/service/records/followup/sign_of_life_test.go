package followup_test

import (
	"slices"
	"testing"
)

func TestADeathBeforeTheLastVisitIsQuestioned(t *testing.T) {
	f := setUp(t)
	id := f.enrol("anna", 60, htn)
	f.visit(id, -30, "systolic=130/80")
	death := form{"person": id, "date": f.day(-400)}
	if no := f.station.Refused("seen-later", doctor, "identity.death", death); !slices.Contains(no.Args, any(f.day(-30))) {
		t.Errorf("the question names %v", no.Args)
	}
	death["checked"] = true
	f.station.Do(doctor, "identity.death", death)
}
