package visit_test

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/host/web/webtest"
)

func TestVisitMovesThroughTheTeamInBrowser(t *testing.T) {
	c := newStaffedClinic(t)
	d := &desk{user: &user{T: t, tab: webtest.Browser(t, 1366, 768)}, clinic: c.clinic}
	c.certifyAt(c.station, c.dispenser)
	c.station.Cut()
	c.down.Store(true)
	sit := func(who care.Actor) {
		c.Advance(time.Minute)
		d.sitAt(c.clinic, care.Desk, who)
		d.open("/")
	}
	next := func(work, picture string) {
		d.untilText("#tasks", work)
		d.inspectBoth(picture + "-home")
		d.follow(d.labelled("去处理"))
		d.inspectBoth(picture)
	}
	finish := func(button string) {
		d.follow(button)
		d.until(`location.pathname == '/'`)
		shows(t, d.text("#tasks"), "!王样例")
	}

	sit(c.nurse)
	note := c.review(noAllergy + penicillinBag).Note
	c.signVisit(note)
	next("待皮试", "team-skin-test")
	d.click(`[name=result][value=negative]`)
	finish(`[action="/do/prescription.skin-test"] button`)

	sit(c.dispenser)
	d.follow(d.labelled("去处理"))
	d.typeIn("[type=password]", password)
	d.follow(signButton)

	sit(c.cashier)
	next("待收费", "team-charge")
	d.untilText("[data-total]", "38.80")
	finish(payButton)
	d.follow(d.labelled("上一笔缴费凭证"))
	shows(t, d.text("main"), "打印缴费凭证")

	sit(c.dispenser)
	next("待发药（已缴费）", "team-dispense")
	shows(t, d.text(payButton), "已缴费，发药")
	shows(t, d.text("[data-proposal]"), "2 袋", "4 支")
	finish(payButton)

	sit(c.nurse)
	d.follow(d.labelled("去处理"))
	d.follow(d.labelled("打印瓶签"))
	finish(`[action="/do/prescription.administer"] button`)
	c.station.Restore()
	c.wantAccount(note, billing.Balance{Cash: 3880})

	for name, who := range map[string]care.Actor{"陈测一": c.nurse, "林试二": c.cashier} {
		sit(who)
		d.open("/identity/register")
		d.keys(name)
		d.click(`[name=sex][value="1"]`)
		d.tabTo("#f-birth", d.born(30+len(who.Role)))
		d.click(`[name=chosen][value^=basic]`)
		d.click(`[name=chosen][value^=health]`)
		d.follow(`[action="/do/identity.register"] .primary`)
		d.follow(`.tabs [href$="/consents"]`)
		shows(t, d.text("main"), name, "已同意")
	}
}
