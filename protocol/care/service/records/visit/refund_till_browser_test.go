package visit_test

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/host/web/webtest"
)

func TestTeamChangesADrugAndTakesItBackInBrowser(t *testing.T) {
	c := newStaffedClinic(t)
	d := &desk{user: &user{T: t, tab: webtest.Browser(t, 1366, 768)}, clinic: c.clinic}
	sit := func(who care.Actor, path string) {
		c.Advance(time.Minute)
		d.sitAt(c.clinic, care.Desk, who)
		d.open(path)
	}
	note, id := c.approvedBag(ambroxol, chart.SkinNegative)
	c.charge(note, "paid=cash")
	sit(c.dispenser, "/prescription/checkout/"+string(id))
	shows(t, d.text("main"), "本次发 4 支", "皮试阴性")
	d.inspectBoth("till-dispense")

	c.testsPositive(id)
	sit(doctor, "/visit/note/"+string(note))
	d.inspectBoth("till-positive")
	d.follow(d.labelled("更换药品"))
	shows(t, d.text(`[name="rx.1.medicine"]`), "氨溴索")
	d.inspect("till-replacement")
	d.follow(`[action="/do/prescription.compose"] .primary`)
	c.signVisit(note)
	c.dispenserApproves(note)

	charge := "/prescription/charge/" + string(note)
	sit(c.cashier, charge)
	shows(t, d.text("main"), "抵扣后应退 26.80 元", "!请退")
	d.inspectBoth("till-difference")
	d.follow(d.labelled("抵扣，再退差额"))
	d.follow(d.labelled("已退现金"))
	c.handOut(note, "")

	sale := c.wantAccount(note, billing.Balance{Cash: 1720})
	sit(c.dispenser, "/prescription/sale/"+string(sale.ID))
	d.set("[name=packs]", "1")
	d.untilText("#refund", "应退居民 5.20 元")
	d.inspect("till-return")
	d.set("[name=packs]", "")
	d.typeIn("#f-why", "no need")
	d.follow(d.labelled("全部退回"))
	shows(t, d.text("main"), "待退 5.20 元", "请居民找原收款人（丁收费）退款", "!已退现金")
	d.inspectBoth("till-returned")

	sit(c.cashier, "/")
	d.follow(d.labelled("去处理"))
	d.follow(d.labelled("已退现金"))
	c.wantAccount(note, billing.Balance{Cash: 1200})
}
