package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
)

func TestTreatmentOrdersInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	d.addBedsideTests()
	d.open("/visit/new/p1")
	d.set("#f-allergies", "无")
	d.set(`[name="vitals.sugar"]`, "6.2")
	d.untilText(".visit-bar", "14.00")
	d.click("#order-bags-tab")
	d.pick("rx.bag1.1.medicine", "氯化钠")
	d.pick("rx.bag1.2.medicine", "头孢呋辛")
	d.untilText(".visit-bar", "62.00") // and three days at 3.50 + 5.00 + 6.00 + 1.50
	d.click(`[name="rx.bag1.2.skinTest"]`)
	d.untilText(".visit-bar", "64.00")
	d.inspectNarrowToo("orders-tick")

	nurse := d.addColleague()
	d.station.Cut()
	d.down.Store(true)
	note := d.saved(dressings + glucoseTest + ecg)
	d.payCash(note, "&extra=HY&count=2")
	d.sitAt(d.clinic, care.Desk, nurse)
	d.open(worklist)
	d.inspectBoth("orders-list")
	d.follow("tbody a")
	d.inspectBoth("orders-waiting")
	const submit = " button:not([type=button])"
	d.follow("[data-order=HY]" + submit)
	d.click("[data-order=HY] summary")
	d.follow("[data-order=HY] details" + submit)
	d.untilText(".errors", "请写明未做的原因")
	d.until(`document.querySelector("[data-order=HY] details").open`)
	d.set("[data-order=HY] details [name=remark]", "患者拒绝")
	d.follow("[data-order=HY] details" + submit)
	for _, step := range [][2]string{{"9000", "这个数不可能"}, {"2.1", "2.1 mmol/L"}} {
		d.set("[name=sugar]", step[0])
		d.follow("[data-order=XT]" + submit)
		d.untilText("main", step[1])
	}
	d.open("/visit/note/" + string(note))
	shows(t, d.text("main"), "患者拒绝", "应退 8.00 元")
	d.inspectNarrowToo("orders-performed")

	d.follow("[data-order=HY] [href^='/prescription/sale/']")
	d.until(`[...document.querySelectorAll("[name=packs]")].map((e) => e.value).join("") === "1"`)
	d.inspectBoth("orders-refund")
	d.set("[name=why]", "患者拒绝")
	d.follow("[data-scan=return] button.danger")
	shows(t, d.text("main"), "费用减少 8.00 元", "!尚未退")
}

func TestUnchargedVisitAndRefusedFurtherChargeInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	note := d.saved("allergies=无")
	d.signVisit(note)
	d.payCash(note, "")
	d.saved("allergies=无" + dressings)
	d.open("/payment/till")
	d.untilText("[data-uncharged]", "还有 1 次就诊未收费")
	d.inspectBoth("till-uncharged")

	d.open("/visit/note/" + string(note))
	shows(t, d.text(".checkout summary"), "补收治疗费和材料费")
	d.click(".checkout summary")
	d.set(".checkout [name=extra]", "HY")
	d.set(".checkout [name=count]", "2")
	d.untilText("[data-total]", "16.00")
	d.set(".checkout [name=amount]", "99")
	d.follow(".checkout [name=paid][value=cash]")
	d.untilText(".errors", "请更正")
	d.until(`document.querySelector(".checkout details").open`)
	d.repaint(func() { d.payCash(d.saved("allergies=无"), "&extra=HY&count=1") })
	d.until(`document.querySelector(".checkout details").open`)
	d.inspectNarrowToo("further-refused")
}
