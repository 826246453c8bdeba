package administration

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// allergicPlans takes a medicine off the patient's list after a positive skin test, which ends its reminders. It stays
// off when the test is withdrawn: only a doctor starts a medicine again.
var allergicPlans = care.Derivation{
	Kind:      chart.KindMedicationStatement,
	Source:    care.KindResident,
	Inputs:    []protocol.Kind{chart.KindSkinTest},
	Immediate: true,
	Action:    forms.ClinicalAction("prescription.end-allergic", "皮试阳性后停用"),
	Reconcile: endAllergicPlans,
}

func endAllergicPlans(d *care.Deed, person care.ID) error {
	tests, err := chart.SkinTestsOf(d, person)
	if err != nil {
		return err
	}
	for i := range tests {
		if tests[i].Value.Result != chart.SkinPositive {
			continue
		}
		takes, err := chart.Takes(d, person)
		if err != nil {
			return err
		}
		for j := range takes {
			stopped, err := stopsPlan(d, &tests[i], &takes[j])
			if err != nil {
				return err
			}
			if !stopped {
				continue
			}
			if err := chart.NotTaken(d, takes[j].Ref.ID, rx.PlanAllergic); err != nil {
				return err
			}
		}
	}
	return nil
}

// stopsPlan reports whether an entry of the tested medicine was listed or prescribed before a positive test. One site
// can dispense while another reads the test.
func stopsPlan(r protocol.Reader, test *care.Found[chart.SkinTest], plan *care.Found[chart.MedicationStatement]) (bool, error) {
	if plan.Value.Medicine != test.Value.Medicine {
		return false, nil
	}
	history, err := r.History(plan.Ref)
	if err != nil {
		return false, fmt.Errorf("read a medication entry: %w", err)
	}
	// Whoever reads the test now has every entry of this site before them, whatever clock dated it.
	readNow := test.Value.Site == r.Site() && test.Value.At.Equal(r.Now())
	if readNow || slices.ContainsFunc(history, func(h protocol.Head) bool { return h.HLC < test.Head().HLC }) {
		return true, nil
	}
	if plan.Value.Because.Kind != chart.KindPrescription {
		return false, nil
	}
	c, err := rx.Read(r, plan.Value.Because.ID)
	if _, absent := protocol.AsRefusal(err); absent {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	return rx.StoppedBy(&c, &test.Value), nil
}
