package visit_test

import (
	"net/http"
	"net/http/httptest"
	"path"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/host/web/webtest"
)

// revisit opens a visit and types its note, without a click.
func (d *desk) revisit(plan string) {
	d.open(newVisit)
	for name, text := range map[string]string{"complaint": "干咳", "illness": "两周", "findings": "肺清", "diagnosis": "高血压"} {
		d.typeIn("#f-"+name, text)
	}
	d.typeIn("#f-plan", plan)
}

func (d *desk) saveAndSign() {
	d.follow(saveButton)
	d.keys(password)
	d.follow(signButton)
	shows(d.T, d.text("main"), "本次接诊已签名")
}

func TestSwitchingAMedicineOfflineInBrowser(t *testing.T) {
	d := &desk{user: &user{T: t, tab: webtest.Browser(t, 1366, 768)}, clinic: heartClinic(t)}
	d.dispense(line(1, enalapril, 10, 28) + line(2, amlodipine, 5, 28))
	d.Advance(22 * day)
	d.Settle()
	d.station.Cut()
	d.down.Store(true)
	d.sitAt(d.clinic, care.Desk, doctor)

	d.revisit("化痰")
	d.pick("rx.1.medicine", "axs")
	d.saveAndSign()
	adding := d.clicks

	d.clicks = 0
	d.revisit("停依那普利，改代文")
	d.untilText(d.about(enalapril, `[data-use="@"]`), "医嘱提到了它")
	d.pick("rx.1.medicine", "缬沙坦")
	d.untilText("[data-alerts]", "改为停用"+enalapril)
	d.inspect("switch-alert")
	d.click(`[name="rx.instead"]`)
	d.until(`!document.querySelector('[data-alerts]').innerText.includes('严重')`)
	d.inspectBoth("switch-stopped") // the draft carries the decision over both loads
	d.saveAndSign()
	if t.Logf("adding takes %d clicks, and switching %d", adding, d.clicks); d.clicks > adding+2 {
		t.Error("switching takes over two clicks more")
	}
	shows(t, d.text("main"), "【用药】停用"+enalapril+" 10mg（换药）")
	d.wantInUse("amlodipine 5")

	d.follow(`[name=undo]`)
	d.inspectBoth("switch-undone")
	d.follow(`#live [name="rx.instead"]`)
	d.inspect("switch-saved")

	d.revisit("络活喜减半")
	d.untilText("[data-use]", "医嘱提到了它")
	d.click(`[name="rx.stop"]`)
	d.click(`[name="rx.adjust"]`)
	d.until(`document.activeElement.name.endsWith('.dose') && !document.querySelector('[name="rx.stop"]').checked`)
	d.keys("25")
	d.untilText("[data-alerts]", "严重")
	d.follow(saveButton)
	shows(t, d.text(".errors"), "请核对剂量")
	d.inspectNarrowToo("adjust-refused")
	d.typeIn(d.about(amlodipine, `[name="rx.use.@.dose"]`), "2.5")
	d.saveAndSign()
	d.wantInUse("amlodipine 2.5")
}

func TestDisputedAndReportedMedicinesInBrowser(t *testing.T) {
	d := &desk{user: &user{T: t, tab: webtest.Browser(t, 1366, 768)}, clinic: heartClinic(t)}
	d.dispense(line(1, enalapril, 10, 28))
	d.hospitalReportsWarfarin()
	doubled := d.entry(enalapril).Decide(summary.Active, "")
	doubled.Order.Dose, doubled.Order.Amount = "20", "2 片"
	d.note(d.about(enalapril, "rx.adjust=@&rx.use.@.often=qd&rx.use.@.dose=5"))
	d.stateInCounty(doubled)

	d.sitAt(d.clinic, care.Portal, doctor)
	d.revisit("照旧")
	d.typeIn("#f-allergies", "华法林过敏")
	d.untilText(d.about(warfarin, `[data-use="@"]`), "与过敏史冲突")
	shows(t, d.text(".visit-current"), "医嘱不一致", "20 mg", "5 mg", "采纳")
	d.click(d.about(warfarin, `[name="rx.stop"][value="@"]`))
	d.click(d.about(enalapril, `[name="rx.keep"][value^="@."]`))
	d.inspectBoth("disputed")
	d.follow(`[name=elder]`)
	d.inspect("disputed-elder")
	d.follow(saveButton)
	d.Settle()
	d.wantInUse("enalapril 5")
}

func TestKeepingAMedicineThatAnotherDoctorStoppedAsksWhyInBrowser(t *testing.T) {
	d := &desk{user: &user{T: t, tab: webtest.Browser(t, 1366, 768)}, clinic: heartClinic(t)}
	order := line(1, enalapril, 10, 14)
	d.dispense(order)
	waiting := d.reviewed(order)
	d.stateInCounty(d.entry(enalapril).Decide(summary.Stopped, "血钾高"))
	d.payCash(waiting, "&verified=已电话核实")
	note := d.review("").Note
	d.sitAt(d.clinic, care.Desk, doctor)
	const save = "#edit .primary"
	d.open("/visit/note/" + string(note) + "?open=true")
	d.click(`[name="rx.keep"]`)
	if !d.visible(`.visit-use [name$=".why"]`) {
		t.Error("the reason is hidden")
	}
	d.follow(save)
	shows(t, d.text(".errors"), "请写明继续使用的理由")
	d.inspect("keep-against-stop")
	d.typeIn(`.visit-use [name$=".why"]`, "血钾已复查正常")
	d.follow(save)
	shows(t, d.text(".visit-saved"), "（血钾已复查正常）")
	d.wantInUse("enalapril 10")
}

func TestAdjustingWithoutScriptInBrowser(t *testing.T) {
	d := &desk{user: &user{T: t, tab: webtest.Browser(t, 1366, 768)}, clinic: heartClinic(t)}
	d.dispense(line(1, amlodipine, 5, 28))
	note, host := d.review("").Note, d.serve(care.Desk, doctor)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if path.Ext(r.URL.Path) != ".js" {
			host(w, r)
		}
	}))
	defer server.Close()
	d.origin = server.URL
	const save = "#edit .primary"
	d.open("/visit/note/" + string(note) + "?open=true")
	d.click(`[name="rx.adjust"]`)
	d.typeIn(".visit-use-dose input", "10")
	d.typeIn(`.visit-use [name$=".why"]`, "血压未达标")
	d.follow(save)
	shows(t, d.text(".errors"), "说明书上最多 5 mg")
	d.click(`[name$=".accept"]`)
	d.follow(save)
	shows(t, d.text(".visit-saved"), "今后每次 10 mg（2 片），每天 1 次（血压未达标）")
	d.wantInUse("amlodipine 10")
}

func TestRenewingABagLeavesAStopAloneInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	d.addAmbroxolInjection()
	d.dispense(noAllergy + "&rx.bag1.2.medicine=盐酸氨溴索注射液&rx.bag1.2.dose=15" + penicillinBag)
	const ticked = `document.querySelectorAll('[name="rx.renew"]:checked').length`
	medicine := d.about("氨溴索", `[data-use="@"]`)
	fluid := `.visit-use:not(` + medicine + `) [data-renews-bag]`

	d.revisit("继续输液")
	d.click(fluid)
	d.until(ticked + " === 2")
	d.click(medicine + ` [name="rx.stop"]`)
	d.click(fluid)
	d.until(ticked + " === 0")
	d.click(fluid)
	d.until(ticked + " === 1 && document.querySelector('" + medicine + ` [name="rx.stop"]').checked`)
}

func TestARenewalLeadsWithTheDiagnosisThatItTreatsInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	d.dispense(noAllergy + "&diagnosis=原发性高血压；2型糖尿病&code=I10,E11.9" +
		line(1, "盐酸二甲双胍片", 500, 7) + line(2, "苯磺酸氨氯地平片", 5, 7))
	const proposed = `document.querySelector('[name=diagnosis]').value + document.querySelector('[name=code]').value`
	d.open(newVisit)
	d.click(d.about("二甲双胍", `[data-use="@"] [name="rx.renew"]`))
	d.until(proposed + ` === "2型糖尿病；原发性高血压E11.9,I10"`)
	d.click(d.about("氨氯地平", `[data-use="@"] [name="rx.renew"]`))
	d.until(proposed + ` === "原发性高血压；2型糖尿病I10,E11.9"`)
}
