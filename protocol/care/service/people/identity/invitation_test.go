package identity

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

func invitationOf(mother Session, digit string) (inviteInput, invitationToken) {
	token := strings.Repeat(digit, tokenLength)
	return inviteInput{mother.Actor.ID, "30", []string{consulting.Code}, "day", token}, invitationToken{token}
}

func noticeCount(at *caretest.Site, person care.ID) (n int) {
	at.Look(func(r protocol.Reader) (err error) {
		n, err = care.Tally(r, care.NoticesByPerson.For(person))
		return err
	})
	return n
}

func TestInvitationGrantsOnlyAfterConfirmation(t *testing.T) {
	w, v01, v02 := countyWith(t)
	county := w.County()
	daughter, other := byCard(t, v02, SampleCards()[3]).Actor, byCard(t, v02, SampleCards()[4]).Actor
	mother := byCard(t, v01, SampleCards()[0])
	w.Settle()
	v01.Cut()
	in, token := invitationOf(mother, "a")
	id := v01.Do(mother.Actor, "identity.invite", in).About.ID
	if p := caretest.Show[InvitedPage](county, daughter, "identity.invited", token); p.Status == nil || p.Called != "" {
		t.Errorf("before the station has synchronised: %+v", p)
	}
	v01.Refused("invitation-over", mother.Actor, "identity.decide-invitation", invitationInput{id, true})
	v01.Restore()
	w.Settle()

	county.Refused("helper-self", mother.Actor, "identity.answer-invitation", token)
	if p := caretest.Show[InvitedPage](county, daughter, "identity.invited", token); p.Called != "张*兰" {
		t.Errorf("the relative reads %+v", p)
	}
	county.Do(daughter, "identity.answer-invitation", token)
	county.Refused("invitation-over", other, "identity.answer-invitation", token)
	county.ShowRefused("invitation-over", other, "identity.invited", token)
	county.Refused("not-guardian", daughter, "identity.act-for", OnBehalf{mother.Actor.ID})
	county.Refused("not-yours", daughter, "identity.decide-invitation", invitationInput{id, true})
	w.Settle()

	w.Advance(freshSignIn + time.Second)
	if p := caretest.Show[InvitationPage](v01, mother.Actor, "identity.invitation", invitationInput{Invitation: id}); p.Name != SampleCards()[3].Name {
		t.Errorf("she is asked about %+v", p)
	}
	v01.Refused("sign-in-again", mother.Actor, "identity.decide-invitation", invitationInput{id, true})
	v01.Do(byCard(t, v01, SampleCards()[0]).Actor, "identity.decide-invitation", invitationInput{id, true})
	w.Settle()
	acting, err := ActFor(t.Context(), county.Engine, daughter, mother.Actor.ID)
	if err != nil || len(acting.Errands) != 2 {
		t.Fatalf("consultations come with results: %+v, %v", acting, err)
	}
	if got := caretest.Show[Helpers](v01, mother.Actor, "identity.helpers", nil).Rows[0].Facts.Rows[0]; got.Value != mask.Call(SampleCards()[3].Name) {
		t.Errorf("a helper from another village is named %+v", got)
	}
	if hers, theirs := noticeCount(county, mother.Actor.ID), noticeCount(county, daughter.ID); hers != 1 || theirs != 1 {
		t.Errorf("the mother has %d notices and the daughter %d, want one each", hers, theirs)
	}
	county.Refused("not-asked", acting.Actor, "identity.invite", in)

	// Once it has expired, the way back to herself stays open.
	w.Advance(24 * time.Hour)
	county.ShowRefused("not-guardian", acting.Actor, "identity.mine", nil)
	if tiles := caretest.Show[screen.Pick](county, acting.Actor, "identity.wards", nil).All; len(tiles) != 1 || tiles[0].Label != "回到我自己" {
		t.Errorf("she is offered %+v", tiles)
	}
}

func TestCancelledOrExpiredInvitationGrantsNothing(t *testing.T) {
	w, v01, v02 := countyWith(t)
	daughter, mother := byCard(t, v02, SampleCards()[3]).Actor, byCard(t, v01, SampleCards()[0])
	in, token := invitationOf(mother, "a")
	id := v01.Do(mother.Actor, "identity.invite", in).About.ID
	in, unused := invitationOf(mother, "b")
	v01.Do(mother.Actor, "identity.invite", in)
	w.Settle()
	v01.Cut()
	v01.Do(mother.Actor, "identity.decide-invitation", invitationInput{Invitation: id})
	w.County().Do(daughter, "identity.answer-invitation", token)
	v01.Restore()
	w.Settle()
	v01.Refused("invitation-over", mother.Actor, "identity.decide-invitation", invitationInput{id, true})
	w.Advance(invitationValidity)
	w.County().Refused("invitation-over", daughter, "identity.answer-invitation", unused)
}

func TestEntrustingConsultationsNeedsFreshSureSignIn(t *testing.T) {
	w, v01, _ := countyWith(t)
	mother := byCard(t, v01, SampleCards()[0])
	typed := asked(mother, SampleCards()[3])
	typed.Errands = []string{consulting.Code}
	scanned, _ := invitationOf(mother, "a")
	refuse := func(code protocol.Code, who care.Actor) {
		t.Helper()
		v01.Refused(code, who, "identity.entrust", typed)
		v01.Refused(code, who, "identity.invite", scanned)
	}
	weak, elsewhere := mother.Actor, mother.Actor
	weak.Assurance, elsewhere.Terminal = 1, "another-kiosk"
	refuse("assurance", weak)
	refuse("sign-in-again", elsewhere)
	v01.Do(mother.Actor, "identity.entrust", typed)
	w.Advance(freshSignIn + time.Second)
	refuse("sign-in-again", mother.Actor)
}
