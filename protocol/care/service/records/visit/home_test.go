package visit_test

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/care/service/visits/staffhome"
)

func TestClinicalAnswersStandBeforeMoneyAndRegistration(t *testing.T) {
	c := newClinic(t)
	for _, task := range []care.Task{
		{Reason: "cash-refund", About: protocol.Ref{Kind: billing.KindOrder, ID: "o1"}},
		{Reason: "same-person", About: care.ResidentKind.Ref("p1")},
		{Reason: "teleconsult", About: consultation.CaseKind.Ref("c1")},
		{Reason: "referral", About: protocol.Ref{Kind: referral.KindProgress, ID: "r1"}},
	} {
		task.For, task.Site, task.Person, task.State, task.Opened = care.Doctor, "v01", "p1", "open", c.Now()
		task.Words = task.Reason
		c.station.Seed(protocol.Ref{Kind: care.KindTask, ID: care.ID(task.Reason)}, "p1", &task)
		c.Advance(day / 24)
	}
	var got []string
	for _, row := range caretest.Show[*staffhome.Page](c.station, doctor, "today.waiting", nil).Tasks.Rows {
		got = append(got, row.Cells[0].Text)
	}
	if want := "teleconsult referral cash-refund same-person"; strings.Join(got, " ") != want {
		t.Errorf("the tasks are %q, want %s", got, want)
	}
}

func TestTheHomePageCountsTheSecondDayOfACourse(t *testing.T) {
	c := orderClinic(t)
	note, rx := c.approvedBag("", chart.SkinNegative)
	shows(t, c.shown("/"), "!今日待注射输液")
	c.payCash(note, dayOfBags)
	c.giveFirstDay(rx)
	shows(t, c.shown("/"), "今日待注射输液 1")
	c.Advance(10 * day)
	shows(t, c.shown("/"), "!今日待注射输液")
}

func TestAChargedVisitIsNotOfferedForCharging(t *testing.T) {
	c := newStaffedClinic(t)
	note := c.reviewed(twoPacks)
	shows(t, c.home(), "|收费发药")
	c.charge(note, "paid=cash")
	shows(t, c.home(), "|发药（已收费）")
}

func TestTheBannerListsNoUnknownBesideAnAllergy(t *testing.T) {
	c := newClinic(t)
	banner := func() string {
		_, text, _ := strings.Cut(c.get(care.Desk, doctor, chartPath), `<section class="person"`)
		text, _, _ = strings.Cut(text, "</section>")
		return text
	}
	c.note("allergies=不详")
	shows(t, banner(), "过敏史待核实", "不详")
	c.note("allergies=磺胺过敏，起皮疹")
	c.note("allergies=不详")
	shows(t, banner(), "磺胺", "!不详")
}
