package visit_test

import (
	"testing"

	"xiangyi/protocol/care/chart"
)

func (c *clinic) noteOutside(fields string) {
	c.t.Helper()
	_, err := c.submit("taking.note", "person=p1&often=qd&"+fields)
	c.must(err)
	c.Settle()
}

func TestAnOutsideMedicineEndsWithItsStatedDays(t *testing.T) {
	week := "name=" + enalapril + "&dose=10&days=7"
	for name, record := range map[string]func(*clinic){
		"alone":                    func(c *clinic) { c.noteOutside(week) },
		"after a long-term supply": func(c *clinic) { c.dispense(line(1, enalapril, 10, 28)); c.noteOutside(week) },
		"and supplied":             func(c *clinic) { c.noteOutside(week); c.dispense(line(1, enalapril, 10, 7)) },
	} {
		t.Run(name, func(t *testing.T) {
			c := heartClinic(t)
			c.note("past=无")
			record(c)
			c.noteOutside("name=华法林&dose=3&days=30")
			c.noteOutside("name=地高辛&dose=0.125")
			last := c.entry(enalapril).CourseEnd()
			if last != c.inDays(6) {
				t.Errorf("the course ends on %q", last)
			}
			shows(t, c.shown("/taking/sheet/p1"), "最后一天是", last)
			if name != "after a long-term supply" { // that prescription is still offered with its own days
				shows(t, c.shown(newVisit), "!28 天")
			}
			c.Advance(30 * day)
			if c.entry(enalapril).Holds() || c.entry("华法林").Holds() || !c.entry("地高辛").Holds() {
				t.Error("after a month, want only digoxin in use")
			}
		})
	}
}

func TestAnOlderOutsideEntryWithDaysCountsUntilADoctorDecides(t *testing.T) {
	for _, use := range []string{"long-term", ""} {
		c := heartClinic(t)
		c.note("past=无")
		c.takes(chart.MedicationStatement{Use: use, Dosage: chart.Dosage{Medicine: "enalapril", Dose: "10", Route: "1", Days: 7}})
		shows(t, c.shown(medicationList), c.inDays(6))
		shows(t, c.shown("/taking/sheet/p1"), "这个用量开到")
		shows(t, c.shown(newVisit), "!28 天")
		c.Advance(30 * day)
		if !c.entry(enalapril).Holds() {
			t.Errorf("%q: it has left the checks", use)
		}
		shows(t, c.shown(medicationList), "是否继续待核实")
		c.note(c.about(enalapril, "rx.keep=@"))
		shows(t, c.shown(medicationList), "!是否继续待核实")
	}
}
