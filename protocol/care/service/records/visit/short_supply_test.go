package visit_test

import "testing"

func TestAnEndedShortSupplyOfALongTermMedicineIsAskedAbout(t *testing.T) {
	const question = "上次只开了短程"
	for answer, inUse := range map[string]bool{"rx.keep=@": true, "rx.stop=@": false, "": true} {
		c := heartClinic(t)
		c.dispense(line(1, amlodipine, 5, 28))
		c.Advance(40 * day)
		shows(t, c.shown(newVisit), "可能已用完", "!"+question)
		c.dispense(line(1, amlodipine, 5, 3))
		shows(t, c.shown(newVisit), "!"+question)
		shows(t, c.shown("/taking/sheet/p1"), "这个用量开到")

		c.Advance(5 * day)
		shows(t, c.shown(newVisit), question, "仍在用", "续方 "+amlodipine)
		shows(t, c.shown("/taking/person/p1"), "是否继续待核实")
		shows(t, c.shown("/taking/sheet/p1"), "要不要接着用请问村医", "!每次用")
		if !c.entry(amlodipine).Holds() {
			t.Fatal("the checks no longer count it")
		}

		if answer == "" {
			c.dispense(line(1, amlodipine, 5, 28))
		} else {
			c.note(c.about(amlodipine, answer))
		}
		shows(t, c.shown(newVisit), "!"+question)
		if c.entry(amlodipine).Holds() != inUse {
			t.Errorf("after %q: in use is %t", answer, !inUse)
		}
	}
}
