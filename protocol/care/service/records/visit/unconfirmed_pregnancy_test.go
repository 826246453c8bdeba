package visit_test

import (
	"testing"

	"xiangyi/protocol"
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

func TestAPregnancyInProseIsAnsweredBeforeSigning(t *testing.T) {
	for answer, want := range map[string]protocol.Code{"no": "", "pregnant": "reason-missing"} {
		c := pharmacyClinic(t)
		c.certify()
		c.note("person=p2&illness=弟媳妇那边现孕12周")
		shows(t, c.get(care.Desk, doctor, "/visit/new/p2"), `!value="pregnant" checked`)
		note := c.review("person=p2" + line(1, "马来酸依那普利片", 10, 7)).Note
		if got := c.blockedBy(note); got != "pregnancy-unanswered" {
			t.Fatalf("signing is blocked by %q", got)
		}
		shows(t, c.visitText(note), "弟媳妇那边现孕12周")
		c.answerBeforeSigning(note, "status="+answer)
		if got := c.blockedBy(note); got != want {
			t.Errorf("after the answer %s, signing is blocked by %q", answer, got)
		}
	}
}

func TestARelativesPregnancyInThePastHistoryIsNotProposed(t *testing.T) {
	c := pharmacyClinic(t)
	c.note("person=p2&past=体健，女儿现孕12周")
	shows(t, c.get(care.Desk, doctor, "/visit/new/p2"), "!妊娠期")
}
