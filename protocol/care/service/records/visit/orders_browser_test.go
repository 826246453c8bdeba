package visit_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/host/web/webtest"
)

func openOrderDesk(t *testing.T) *desk {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	d.addTreatmentRoom()
	return d
}

// inspectNarrowToo adds a phone's width.
func (d *desk) inspectNarrowToo(name string) {
	d.Helper()
	d.inspect(name)
	d.must(chromedp.Do(d.tab, chromedp.EmulateViewport(390, 1800)))
	d.inspect(name + "-390")
	d.until(`document.documentElement.scrollWidth <= 390`)
	d.must(chromedp.Do(d.tab, chromedp.EmulateViewport(1366, 768)))
}

func (d *desk) signAndAwaitReview() {
	d.keys(password)
	d.follow(signButton)
	d.pharmacistApproves(care.ID(d.text(`[name=note]`)))
}

func TestInfusionBudgetInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	d.budget("new adult, infusion with skin test and fees", 16, func() {
		d.register("陈测一", d.born(41), func() {})
		d.keys("38.6")
		d.coldNote()
		d.click("#order-bags-tab")
		d.pick("rx.bag1.1.medicine", "氯化钠")
		d.pick("rx.bag1.2.medicine", "青霉素")
		d.tabTo(`[name="rx.bag1.rate"]`, "50")
		// Three days, twice a day: 10.00 + 6 × 3.50 + 12 × 1.20 + 6 × (6.00 + 1.50) + 2.00.
		d.untilText(".visit-bar", "92.40")
		d.set("#f-allergies", "青霉素")
		d.untilText("[data-alerts]", "同类药过敏：青霉素类")
		d.untilText(".visit-bar", "90.40")
		shows(t, d.text(".visit-order"), "!需皮试")
		d.set("#f-allergies", "无")
		d.untilText(".visit-bar", "92.40")
		shows(t, d.text(".visit-order"), "袋", "支", "需皮试", "静脉输液 × 6 = 36.00", "!盒")
		shows(t, d.text("#order-bags-tab"), "2")
		d.inspectNarrowToo("orders-infusion")
		d.follow(saveButton)
		d.signAndAwaitReview()
		d.untilText(".visit-orders", "审核通过")
		page := d.text("main")
		shows(t, d.text(".visit-orders"), "6 袋", "12 支", "!盒")
		if n := strings.Count(page, "等皮试") + strings.Count(page, "待皮试"); n != 1 {
			t.Errorf("the wait for the skin test is stated %d times", n)
		}
		const recordTest = `[action="/do/prescription.skin-test"] button:not([type=button])`
		d.inView(recordTest)
		d.inspect("orders-skin-test")
		d.click(`[name=result][value=negative]`)
		d.follow(recordTest)
		d.inView(payButton)
		d.inspectNarrowToo("orders-checkout")
		d.follow(payButton)
		shows(t, d.text("main"), "已收费 38.80", "已发药") // the first day: 10.00 + 7.00 + 4.80 + 15.00 + 2.00
	})

	rx := care.ID(d.text(`[action="/do/prescription.administer"] [name=prescription]`))
	for n := 1; n <= 2; n++ {
		dose := map[string]any{"prescription": rx, "medicine": "saline", "number": n, "outcome": "given", "remark": "左手"}
		d.station.Do(doctor, "prescription.administer", dose)
	}
	d.untilText(".checkout", "下次给药约在")
	if d.visible("[name=paid][value=cash]") {
		t.Error("the next day is offered before its dose is due")
	}
	d.inspectBoth("orders-next-dose")
}

func TestSavedFormulaBudgetInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	d.station.Register("p2", care.Person{Name: "陈测一", Sex: "1", Birth: "1980-03-07"}, care.ConsentBasic, care.ConsentHealth)
	d.station.Do(doctor, "visit.save-set", map[string]any{"note": d.review("person=p2" + formula).Note, "name": "健脾方"})
	d.budget("known patient, saved formula", 8, func() {
		d.pages = map[string]bool{}
		d.search("wyl")
		d.follow("[role=option]")
		d.tabTo("#f-complaint", "饭后腹胀1个月\r食少乏力")
		d.tabTo("#f-findings", "舌淡苔白")
		d.pick("diagnosis", "消化不良")
		d.tabTo("#f-plan", "少吃生冷")
		d.click("[data-set]")
		d.click("[data-line]")
		d.keys("胃痞，脾胃气虚证")
		d.untilText(".visit-bar", "34.00")
		shows(t, d.text("#order-herbs"), "库存 500", "12.00", "10.50")
		d.inspectNarrowToo("orders-formula")
		d.follow(saveButton)
		d.signAndAwaitReview()
		d.untilText(".checkout-pay", "患者选择本站取药，收费发药")
		d.inspect("orders-formula-checkout")
		d.follow(payButton)
		shows(t, d.text("main"), "已收费 34.00", "已发药")
		if len(d.pages) > 2 { // the visit, before and after it is saved
			t.Errorf("pages: %v", d.pages)
		}
	})
}

// TestOrderTabsInBrowser quotes a visit, fills every tab, and corrects a refused form.
func TestOrderTabsInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	d.criticalReport("电解质")
	d.open("/visit/new/p1")
	d.tabTo("#f-complaint", "头晕")
	d.click("[data-earlier]")
	shows(t, d.text("#f-complaint")+d.text("#f-diagnosis")+d.text("#f-code"), "头晕", "2型糖尿病", "E11.9", "!复诊")
	d.tabTo("#f-findings", "神清")
	d.pick("rx.1.medicine", "氯化钠") // moves to a bag
	shows(t, d.text(`[name="rx.bag1.1.medicine"]`)+d.text(`[role=tab][aria-selected=true]`), "氯化钠", "输液")
	d.untilText(".visit-fees", "一次性输液器 × 3")
	d.click(`.visit-fees [value=SET]`)

	d.click("#order-herbs-tab")
	for _, herb := range [][2]string{{"ds", "15"}, {"砂仁", "6\t后下"}} {
		d.search(herb[0])
		d.keys("\r" + herb[1] + "\r")
	}
	d.tabTo(`[name="rx.herbal.pattern"]`, "气虚")
	d.tabTo(`[name="rx.herbal.doses"]`, "2")
	d.click("#order-treatments-tab")
	d.set(`[name="rx.treatment.1.code"]`, "HY")
	d.tabTo(`[name="rx.treatment.1.count"]`, "2")
	// 10.00 + 3 × (3.50 + 6.00) + 2 × (2.40 + 2.10) + 2 × 8.00
	d.untilText(".visit-bar", "63.50")
	d.inspect("orders-treatments")

	d.follow(saveButton)
	shows(t, d.text(`[role=tab][aria-selected=true]`)+d.text("#order-bags"), "输液", "滴速请写")
	d.click("#order-herbs-tab")
	d.click(".errors a")
	d.keys("40")
	d.untilText(".visit-bar", "63.50")
	d.inspectBoth("orders-refused")
	d.follow(saveButton)
	shows(t, d.text(".visit-orders"), "每分钟 40 滴", "党参", "后下", "!药费合计")
	shows(t, d.text(".checkout-total"), "63.50")
}

func TestABagKeepsNoUsageOfARemovedMedicineInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	expectUsage := func(want string) {
		t.Helper()
		const values = `[...document.querySelector('.visit-usage').querySelectorAll('[name]')].map((f) => f.value).join()`
		if got := webtest.Eval[string](t, d.tab, values); got != want {
			t.Errorf("route, frequency, days and rate are %q, want %q", got, want)
		}
	}
	d.open("/visit/new/p1")
	d.click("#order-bags-tab")
	d.pick("rx.bag1.1.medicine", "青霉素")
	d.set(`[name="rx.bag1.route"]`, "403")
	d.set(`[name="rx.bag1.days"]`, "5")
	expectUsage("403,bid,5,")
	d.click(".visit-bag [data-remove]")
	d.pick("rx.bag1.1.medicine", "氯化钠")
	expectUsage("drip,qd,3,")

	// The fluid stays, and a second additive brings its own frequency.
	d.pick("rx.bag1.2.medicine", "青霉素")
	d.set(`[name="rx.bag1.often"]`, "tid")
	d.click(`.visit-line:has([name="rx.bag1.2.medicine"]) [data-remove]`)
	d.pick("rx.bag1.2.medicine", "青霉素")
	expectUsage("drip,bid,3,")
}

func TestChangedQuantitiesRecountTheFeesInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	d.station.Register("p2", care.Person{Name: "陈测一", Sex: "1", Birth: "1980-03-07"}, care.ConsentBasic, care.ConsentHealth)
	note, _ := d.approvedBag("&person=p2", chart.SkinNegative)
	d.open("/visit/note/" + string(note))
	shows(t, d.text(".checkout"), "!实发数量已改")
	d.click(".checkout-more summary")
	// The visit and the skin test cost 12.00. A dose is 5.90 in medicines and 7.50 in fees.
	handOut := func(bags, vials, total string) {
		t.Helper()
		d.set("[data-medicine=saline] [name=packs]", bags)
		d.set("[data-medicine=penicillin] [name=packs]", vials)
		d.untilText(".checkout-total", total)
	}
	handOut("4", "8", "65.60")
	d.untilText(".checkout", "实发数量已改")
	handOut("2", "3", "30.10") // one dose
	handOut("", "", "12.00")
	handOut("2", "4", "38.80")
	for _, total := range []string{"12.00", "38.80"} {
		d.click("[name=only]")
		d.untilText(".checkout-total", total)
	}
	d.click("[data-extra]:has([value=SET][selected]) [data-drop]")
	handOut("1", "2", "23.90")
	d.follow(payButton)
	shows(t, d.text("main"), "已收费 23.90", "已发药")
}
