package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
)

func TestTheHerbsOfARunningFormulaAreCheckedAgain(t *testing.T) {
	c := orderClinic(t)
	c.payCash(c.reviewed(formula), "")
	c.note("complaint=膝痛")
	c.Settle()
	shows(t, c.doctorsTasks(), "!medicine-alert")
	c.station.Do(doctor, "record.state-allergy", values{"person": "p1", "allergen": "甘草"})
	c.Settle()
	shows(t, c.doctorsTasks(), "medicine-alert")
	shows(t, c.get(care.Desk, doctor, "/taking/person/p1"), "甘草", "继续使用")
}
