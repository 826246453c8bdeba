package triage_test

import (
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/visits/appointment"
)

func TestABookingPageLeadsToTheComplaintUntilItIsWithdrawn(t *testing.T) {
	v := newVillage(t)
	asked, id := v.doubt(t)
	v.confirm(asked, nil)
	today := func() *screening.Guidance {
		return caretest.Show[appointment.Days](v.Site, anna, "appointment.days", in{"department": "c2-02"}).Today
	}
	if g := today(); g == nil || g.Source != screening.ConfirmPath(asked) {
		t.Fatalf("the page says %+v", g)
	}
	v.Do(doctor, "correction.withdraw", in{"kind": "triage", "id": id, "reason": "wrong-patient"})
	v.Restore()
	v.world.Settle()
	if g := today(); g != nil {
		t.Errorf("after the withdrawal the page says %+v", g)
	}
}

func TestTheAskersListMarksAQuestionAboutSomebodyElse(t *testing.T) {
	v := newVillage(t)
	v.openAdvice()
	v.tap(v.Do(anna, "advice.ask", in{"person": anna.ID, "text": cough}).Asks, "other", "adult")
	if got := caretest.Show[screen.Pick](v.Site, anna, "advice.mine", nil).All[0].Note; got != "替别人问的" {
		t.Errorf("the note is %q", got)
	}
}
