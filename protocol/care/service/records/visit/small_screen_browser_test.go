package visit_test

import (
	"testing"

	"xiangyi/protocol/host/web/webtest"
)

// The window is a 1366 px screen at 125 %.
func TestAnEmergencyVisitOnASmallScreenInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1093, 614), false, false)
	d.open("/identity/register?visit=1")
	d.inView(`[name=chosen][value^=basic]`, `[name=chosen][value^=health]`, `[name=chosen][value^=notice]`, "#f-phone")
	d.until(`!document.querySelector('[name=chosen]:checked')`)
	d.inspectBoth("small-register")

	d.open("/")
	d.register("陈测一", d.born(41), func() {})
	d.inView(`[name="rx.1.medicine"]`)
	d.inspect("small-visit")
	d.keys("37.6\t185\t110")
	d.coldNote()
	d.follow(saveButton)
	visit := "/visit/note/" + d.text(`[name=note]`)
	const refer = `a[href^="/referral/new/"]`
	d.inView(refer)
	d.inspect("small-saved")
	d.follow(refer)
	shows(t, d.text("#f-urgent"), "true")
	d.open("/")
	d.follow(`#tasks a[href^="/exam/reading/"]`)
	d.inspect("small-reading")
	d.follow(refer)
	shows(t, d.text("#f-urgent"), "true")

	d.open(visit)
	d.keys(password)
	d.follow(signButton)
	const terminal = `[name=paid][value=terminal]`
	d.click(".tender-more summary")
	d.typeIn("[name=settlement]", "YB0001")
	d.follow(terminal)
	shows(t, d.text(".errors"), "自付金额", "没有填 0")
	d.typeIn("[name=copay]", "30")
	d.set("[name=copayQR]", "true")
	d.follow(terminal)
	shows(t, d.text(".errors"), "自付金额", "最多 10.00")
	d.typeIn("[name=copay]", "3")
	d.follow(`[name=paid][value=account]`)
	shows(t, d.text(".errors"), "或先清空自付金额")
	d.typeIn("[name=amount]", "3")
	d.follow(terminal)
	shows(t, d.text(".errors"), "请清空这一项")
	d.set("[name=amount]", "")
	d.inspect("small-terminal")
	d.follow(terminal)
	shows(t, d.text("main"), "收款码（元） 3.00", "医保终端（元） 7.00", "!现金（元）")

	d.open("/")
	shows(t, d.text("main"), "!未日结")
	shows(t, d.text(".side"), "!体检")
	d.typeIn("[name=entry]", "体检")
	webtest.Eval[bool](t, d.tab, `document.querySelector("[name=entry]").form.requestSubmit(), true`)
	d.untilText("main", "在居民档案的“检查申请”里开单")
	d.inspect("small-menu")
}

func TestAMedicineTakesOneRowAndALongCourseOneClickInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1093, 614), false, true)
	const reason = `[name="rx.why"]`
	d.open("/visit/new/p1")
	d.click(d.labelled("复诊配药"))
	d.set("#f-findings", "神清")
	d.set("#f-diagnosis", "急性支气管炎")
	d.pick("rx.1.medicine", "axs")
	d.tabTo(`[name="rx.1.days"]`, "14")
	d.until(`new Set(['medicine', 'dose', 'days', 'quantity']
		.map((name) => document.querySelector('[name="rx.1.' + name + '"]').getBoundingClientRect().top)).size === 1`)
	d.untilText("[data-alerts]", "病情需要较长疗程")
	d.click(`[data-reason="病情需要较长疗程"]`)
	shows(t, d.text(reason), "病情需要较长疗程")
	d.inspect("small-order")

	shows(t, d.text(".rail-status"), "连不上县中心", "!no uplink")
	d.click(".rail-status summary")
	shows(t, d.text(".rail-status"), "no uplink")

	d.set("#f-allergies", "氨溴索")
	d.untilText("[data-alerts]", "严重")
	d.until(`!document.querySelector('[data-reason]') && !document.querySelector('` + reason + `').value`)
}
