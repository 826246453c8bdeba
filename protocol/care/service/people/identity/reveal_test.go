package identity

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestWholeNumbersAreShownForAReasonAndAMoment(t *testing.T) {
	w, v01, _ := countyWith(t)
	who := byCard(t, v01, SampleCards()[2])
	v01.Do(doctor, "identity.contact", Contact{Person: who.Actor.ID, Phone: "13800138000", Keep: true})
	phone := func(by care.Actor) string {
		t.Helper()
		for _, r := range caretest.Show[RegistrationPage](v01, by, "identity.person-registration", care.AboutPerson{Person: who.Actor.ID}).Facts.Rows {
			if r.Key == "手机号" {
				return r.Value
			}
		}
		return ""
	}
	if got := phone(doctor); got != "138****8000" {
		t.Fatalf("before anybody asked: %s", got)
	}
	v01.Refused("why-missing", doctor, "identity.reveal", Glance{Person: who.Actor.ID})
	v01.Refused("role", chief, "identity.reveal", Glance{who.Actor.ID, "call"})
	v01.Do(doctor, "identity.reveal", Glance{who.Actor.ID, "call"})
	colleague := doctor
	colleague.ID = "vd09"
	if got := phone(doctor); got != "13800138000" {
		t.Errorf("who gave a reason sees %s", got)
	}
	if got := phone(colleague); got != "138****8000" {
		t.Errorf("a colleague who did not ask sees %s", got)
	}
	w.Advance(revealFor)
	if got := phone(doctor); got != "138****8000" {
		t.Errorf("later it is still %s", got)
	}
	v01.Do(doctor, "identity.reveal", Glance{who.Actor.ID, "check"})
	var why []string
	v01.Look(func(r protocol.Reader) error {
		all, err := r.History(RevealKind.Ref(revealID(who.Actor.ID, doctor.ID)))
		for _, h := range all {
			var v Reveal
			if err := protocol.Decode(h.Value, &v); err != nil {
				return err
			}
			why = append(why, v.Why)
		}
		return err
	})
	rows := caretest.Show[Looks](v01, who.Actor, "identity.my-looks", nil).Table.Rows
	if len(rows) != 2 || rows[0].Cells[1].Text != "黄春梅" || rows[0].Cells[2].Text != "核对本人带来的证件" || rows[1].Cells[2].Text != "要打电话联系本人或家属" {
		t.Errorf("the person is told %+v", rows)
	}
	if !slices.Equal(why, []string{"call", "check"}) {
		t.Errorf("on record: %q", why)
	}
}
