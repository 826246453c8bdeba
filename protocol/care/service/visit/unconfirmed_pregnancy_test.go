package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
)

func TestAPregnancyInANoteIsUnconfirmedUntilAnswered(t *testing.T) {
	c := pharmacyClinic(t)
	c.note("person=p2&illness=弟媳妇那边现孕12周")
	visit := func() string { return c.get(care.Desk, doctor, "/visit/new/p2") }
	shows(t, visit(), "妊娠期（待核实）")
	shows(t, c.get(care.Desk, doctor, "/record/summary/p2"), "患者目前是否妊娠")
	c.station.Do(doctor, "identity.pregnancy", map[string]any{"person": "p2", "status": "pregnant"})
	shows(t, visit(), "妊娠期", "!妊娠期（待核实）")
}
