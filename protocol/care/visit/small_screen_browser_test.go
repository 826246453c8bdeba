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
	shows(t, d.text("main"), "!本人未日结笔数")
	shows(t, d.text(".side"), "!体检")
	d.typeIn("[name=entry]", "体检")
	d.untilText(".side", "在居民档案的“检查申请”里开单")
	d.inspect("small-menu")
}
