package visit_test

import (
	"testing"

	"xiangyi/protocol/host/web/webtest"
)

func TestQuantityDaysAndReasonFollowTheOrderInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	const quantity, days, reason = `[name="rx.1.quantity"]`, `[name="rx.1.days"]`, `[name="rx.why"]`
	expectValue := func(field, want string) {
		t.Helper()
		d.until(`document.querySelector('` + field + `').value === '` + want + `'`)
	}
	d.open("/visit/new/p1")
	d.pick("rx.1.medicine", "axs")
	d.untilText(`[data-field="rx.1.quantity"] .unit`, "盒")
	d.set(quantity, "6")
	d.untilText("[data-alerts]", "1 盒就够了。拆零请带上单位")
	d.set(quantity, "6片")
	d.untilText(".visit-amounts", "6 片")
	d.until(`document.querySelector('[data-field="rx.1.quantity"] .unit').textContent === ''`)
	d.inspect("order-quantity")

	d.set(days, "14")
	d.untilText("[data-alerts]", "用药 14 天，超过 7 天")
	d.tabTo(reason, "行动不便")
	d.pick("rx.2.medicine", "乙酰")
	d.set(`[name="rx.2.often"]`, "st")
	expectValue(`[name="rx.2.days"]`, "1")
	expectValue(reason, "行动不便")
	d.click(".visit-line [data-remove]")
	expectValue(reason, "")
}

func TestADripWithoutItsRateIsNoPushInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	d.open("/visit/new/p1")
	d.click("#order-bags-tab")
	d.pick("rx.bag1.1.medicine", "氯化钠")
	d.until(`document.querySelector('[data-alerts]').ariaBusy === 'false'`)
	shows(t, d.text("[data-alerts]"), "!严重")
	d.set(`[name="rx.bag1.route"]`, "push")
	d.untilText("[data-alerts]", "严重")
}

func TestAnOrderIsTypedInWordsInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	value := func(name, want string) {
		t.Helper()
		d.until(`document.querySelector('[name="` + name + `"]').value === '` + want + `'`)
	}
	d.open("/visit/new/p1")
	d.tabTo(`[name="rx.1.medicine"]`, "")
	d.search("溴索")
	d.keys("\r") // the name only contains the text
	value("rx.1.medicine", "溴索")
	d.set(`[name="rx.1.medicine"]`, "")
	d.search("沐舒坦")
	d.keys("\r一片半\rq5h\r")
	value("rx.1.medicine", "盐酸氨溴索片 30mg")
	d.untilText(".visit-amounts", "= 45 mg（1.5 片）")
	d.untilText(`[data-field="rx.1.often"] .error`, "没有这种频次")
	value("rx.1.often", "")
	d.inspect("order-typed-wrong")
	d.tabTo(`[data-field="rx.1.often"] input`, "b.i.d\r")
	value("rx.1.often", "bid")
	d.until(`document.querySelector('[data-field="rx.1.often"] input').value === '每天 2 次'`)
	d.inspect("order-typed")

	d.tabTo(`[data-field="rx.1.route"] input`, "ivgtt\r")
	value("rx.bag1.1.dose", "一片半")
	value("rx.bag1.route", "drip")
	value("rx.bag1.often", "bid")
	value("rx.1.medicine", "")
	d.inspect("order-typed-drip")
}

func TestADoseRangeThreeTimesAWeekInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	d.open("/")
	d.register("陈测一", d.born(41), func() {})
	d.coldNote()
	d.tabTo(`[name="rx.1.medicine"]`, "")
	d.search("沐舒坦")
	d.keys("\r1-2片\r每周三次\r")
	d.untilText(".visit-amounts", "= 30～60 mg（1～2 片）")
	d.untilText(".visit-order", "库存 50 盒")
	d.until(`document.querySelector('[name="rx.1.often"]').value === 'tiw'`)
	d.until(`document.querySelector('[name="rx.1.quantity"]').placeholder === '1'`)
	d.until(`!document.querySelector('.visit-bar').innerText.includes('未计价')`)
	d.inspect("order-range")
	d.follow(saveButton)
	d.signAndAwaitReview()
	d.untilText(".checkout-pay", "收费发药")
	shows(t, d.text(".visit-orders"), "30～60 mg", "每周 3 次", "!上限")
	d.inspectBoth("order-range-signed")
	d.follow(payButton)
	d.open("/prescription/stock")
	d.inspectBoth("stock-units")
}
