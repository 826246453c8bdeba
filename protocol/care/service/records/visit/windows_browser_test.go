package visit_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/host/web/webtest"
)

func TestAWindowHasOneRowForAPatient(t *testing.T) {
	c := newStaffedClinic(t)
	c.addLaboratory()
	note := c.review(noAllergy + penicillinBag + bloodCount).Note
	c.signVisit(note)
	home := c.get(care.Desk, c.nurse, "/")
	if n := strings.Count(home, "去处理</span></a>"); n != 1 {
		t.Errorf("the nurse has %d rows", n)
	}
	shows(t, home, "待皮试", "另有", "待治疗（未缴费）</a>")
}

func TestTheCashiersRowHasTheAmount(t *testing.T) {
	c := newStaffedClinic(t)
	note, _ := c.approvedBag("", chart.SkinNegative)
	c.sees(c.cashier, "/", "待收费", "38.80")
	c.sees(c.cashier, "/prescription/charge/"+string(note), "本次合计 38.80", "以后另收 26.80", "!65.60")
}

// The prescription waits for the result, so this patient pays twice.
func TestWindowsOfATestASkinTestAndAnInfusionInBrowser(t *testing.T) {
	c := newStaffedClinic(t)
	c.addLaboratory()
	d := &desk{user: &user{T: t, tab: webtest.Browser(t, 1366, 768)}, clinic: c.clinic}
	c.certifyAt(c.station, c.dispenser)
	c.station.Cut()
	c.down.Store(true)
	step := func(who care.Actor, row, picture string, finish func()) {
		c.Advance(time.Minute)
		d.sitAt(c.clinic, care.Desk, who)
		d.open("/")
		d.untilText("#tasks", row)
		d.inspect(picture + "-home")
		d.follow(d.labelled("去处理"))
		d.inspect(picture)
		finish()
		d.until(`location.pathname == '/'`)
	}
	press := func(button string) func() { return func() { d.follow(button) } }

	note := c.review(noAllergy + bloodCount).Note
	c.signVisit(note)
	step(c.cashier, "25.00", "window-test-fee", press(payButton))
	c.enterResult(c.nurse, "item.wbc.value=13.2&note="+string(note), "")
	c.amend(note, "rx.where=here&rx.asked=true&rx.valid=1"+penicillinBag)
	c.signVisit(note)
	c.station.Do(c.nurse, "prescription.skin-test", prescription.SkinReading{
		Prescription: orderForm(c.visitPage(note)).Saved[0].ID, Medicine: "penicillin", Result: chart.SkinNegative,
	})
	step(c.dispenser, "待审核", "window-review", func() {
		d.set("[type=password]", password)
		d.follow(signButton)
	})
	step(c.cashier, "28.80", "window-charge", press(payButton))
	step(c.dispenser, "待发药（已缴费）", "window-hand-out", func() {
		shows(t, d.text(".checkout"), "已收费 28.80", "!合计", "!25.00", "!53.80")
		d.follow(payButton)
	})
	if d.clicks != 8 {
		t.Errorf("cashier and pharmacist take %d clicks", d.clicks)
	}
	c.station.Restore()
	c.wantAccount(note, billing.Balance{Cash: 5380})
}

func TestTheRefillFormFoldsItsEmptyOptionalFieldsInBrowser(t *testing.T) {
	const boxes = `[...document.querySelectorAll('.visit-note .field')].filter((f) => f.offsetParent).length`
	d := openOrderDesk(t)
	d.open("/visit/renew/p1")
	d.until(`document.activeElement.name == 'vitals.systolic'`)
	d.inspectBoth("refill-brief")
	brief := webtest.Eval[int](t, d.tab, boxes)
	d.click("[data-unfold]")
	if all := webtest.Eval[int](t, d.tab, boxes); brief != 13 || all != 21 {
		t.Errorf("the note shows %d of %d fields", brief, all)
	}
}
