package consult_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
)

func TestAnOldOpenCaseStaysOnAMembersWorkbench(t *testing.T) {
	f := setUp(t)
	for n := range 1001 {
		c := consultation.Case{
			ID:      care.ID(fmt.Sprint("c", n)),
			Type:    consultation.Teleconsult,
			Person:  care.ID(fmt.Sprint("p", n)),
			At:      f.Now().Add(time.Duration(n-2000) * time.Hour),
			Members: []care.ID{doctor.ID},
			State:   consultation.Closed,
		}
		if n == 0 {
			c.State, c.Person = consultation.Active, patient.ID
		}
		f.county.Seed(consultation.CaseKind.Ref(c.ID), c.Person, &c)
	}
	if w := f.workbench(doctor); len(w.Active) != 1 || w.Active[0].ID != "c0" {
		t.Errorf("the workbench has %d active cases, want the oldest alone", len(w.Active))
	}
}
