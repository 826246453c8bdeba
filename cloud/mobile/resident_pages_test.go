package mobile_test

import (
	"context"
	"strings"
	"testing"

	"xiangyi/cloud/mobile"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/appointment"
)

func TestHomeTilesFollowChangedErrands(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	c.County().MayActFor(c.son.ID, c.mother.ID, care.ErrandBooking, care.ErrandResults)
	p := c.phone().signIn(c.son)
	p.post(identity.ActForPath, "ward", string(c.mother.ID)).at("/")
	for errand, reports := range map[care.Errand]bool{care.ErrandBooking: false, care.ErrandResults: true} {
		c.County().MayActFor(c.son.ID, c.mother.ID, errand)
		home := p.get("/").html
		if strings.Contains(home, `href="/report"`) != reports || strings.Contains(home, `href="/appointment"`) == reports {
			t.Errorf("with only %s, the tiles are not that errand's", errand)
		}
	}
}

func TestOwnDetailsShowNoReplicationLevels(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	if page := c.phone().signIn(c.son).get("/identity/me").at("/identity/me"); strings.Contains(page.html, `class="receipt`) {
		t.Errorf("我的资料 shows a receipt: %s", page.main())
	}
}

func TestBookingIsOfferedOnlyWhileAClinicIsScheduled(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	c.closed = func(context.Context) map[string]bool { return nil }
	c.serve(mobile.Options{})
	p := c.phone().signIn(c.son)
	offered := func() bool { return strings.Contains(p.get("/").html, `href="/appointment"`) }
	if offered() {
		t.Error("booking is offered without a clinic")
	}
	clinic := appointment.Session{State: appointment.SessionOpen, From: c.Now().AddDate(0, 0, 1)}
	c.County().Seed(protocol.Ref{Kind: appointment.KindSession, ID: "s1"}, "", &clinic)
	if !offered() {
		t.Error("booking is not offered with a clinic tomorrow")
	}
}
