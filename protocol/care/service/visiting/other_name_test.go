package visiting_test

import "testing"

func TestAPatientRegisteredUnderAStrangersNumberStaysOutOfHerChart(t *testing.T) {
	w := newVillages(t)
	w.host.Do(hostDoctor, "identity.register", form{"name": "麦样例", "number": card.Number})
	w.sync()
	note := form{
		"person": w.person, "complaint": "头晕", "illness": "两天", "allergies": "磺胺", "findings": "神清", "plan": "休息",
		"diagnosis": "原发性高血压",
	}
	refusal := w.host.Refused("other-name", hostDoctor, "record.write", note)
	if len(refusal.Args) != 2 || refusal.Args[0] != "麦样例" || refusal.Args[1] != card.Name {
		t.Errorf("the refusal names %v", refusal.Args)
	}
	w.write(w.home, ownDoctor, "")

	w.host.Do(hostDoctor, "identity.lookup", form{"number": card.Number, "why": "复诊", "agreed": true})
	w.sync()
	w.host.Do(hostDoctor, "record.write", note)
	w.host.Do(hostDoctor, "record.state-allergy", form{"person": w.person, "allergen": "磺胺"})
}
