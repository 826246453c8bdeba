package visit_test

import (
	"fmt"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/host/web/webtest"
)

// These tests count clicks and leave out typing. Enter ends a typed search, and belongs to the typing.

// enter searches in a field, and takes the first result.
func (u *user) enter(field, text string) {
	u.Helper()
	u.tabTo(fmt.Sprintf("[name=%q]", field), "")
	u.search(text)
	u.keys("\r")
}

func (d *desk) atMost(clicks int) {
	d.Helper()
	if d.Logf("%d clicks", d.clicks); d.clicks > clicks {
		d.Errorf("want at most %d clicks", clicks)
	}
}

// takeUp follows the one row of a home page.
func (d *townshipDay) takeUp(who care.Actor) {
	d.Helper()
	d.home(who)
	d.follow(`#tasks tbody td:last-child a`)
}

func (d *townshipDay) finish(button string) {
	d.Helper()
	d.follow(button)
	d.until(`location.pathname == '/'`)
}

func TestATownshipsTestSkinTestAndInfusionInBrowser(t *testing.T) {
	v := &villager{name: "赵示例", vials: 2}
	d := openTownshipDay(t, []*villager{v})
	c := d.team
	c.addLaboratory()
	c.station.Cut()
	c.down.Store(true)
	d.home(c.nurse)
	d.typeIn("#f-check-in", "")
	d.search(v.name)
	// The driver's Enter would also submit the search, since it sends the character although the page prevents it.
	d.until(`document.activeElement.dispatchEvent(new KeyboardEvent('keydown', {key: 'Enter'})), true`)
	d.untilText(".ticket-number", "1")

	d.home(doctor)
	d.until(`document.querySelector('#f-room').focus(), true`)
	d.keys("1") // once for each computer
	d.follow(`[data-key=F8]`)
	d.tabTo("#f-complaint", "咽痛2天\t伴发热")
	d.tabTo("#f-past", "无\t无")
	d.tabTo("#f-findings", "扁桃体化脓\t急性扁桃体炎")
	d.click("#order-treatments-tab")
	d.set(`[name="rx.treatment.1.code"]`, "blood-count")
	d.clicks++ // the choice from that list
	d.finish(saveButton)
	shows(t, d.text("#patients"), "等结果", "!签名", "!未收费")

	d.takeUp(c.nurse)
	d.typeIn(`[name="item.wbc.value"]`, "13.2")
	d.finish(`[action="/do/report.enter"] .primary`)

	d.home(doctor)
	d.follow(d.labelled("查看结果"))
	shows(t, d.text("[data-result]"), "血常规", "13.2", "偏高")
	shows(t, d.text("#f-plan"), "完善检查：血常规。")
	d.enter("rx.1.medicine", "氯化钠")
	d.enter("rx.bag1.2.medicine", "青霉素")
	d.set(`[name="rx.bag1.often"]`, "qd")
	d.set(`[name="rx.bag1.days"]`, "1")
	d.set(`[name="rx.bag1.rate"]`, "50")
	d.inView("[data-result]", `[name="rx.bag1.2.medicine"]`, "#edit .primary")
	d.inspect("errand-result")
	d.follow("#edit .primary")
	note := care.ID(d.text(`[name=note]`))
	shows(t, d.text("main"), "请患者先去做皮试")
	d.inspect("errand-sign")
	d.keys(password)
	d.finish(signButton)

	d.takeUp(c.nurse)
	d.click(`[name=result][value=negative]`)
	d.finish(`[action="/do/prescription.skin-test"] button`)
	d.takeUp(c.dispenser)
	shows(t, d.text("main"), "皮试阴性", "!要做皮试", "!用药前做皮试")
	d.inspect("errand-review")
	d.sign(v)
	d.takeUp(c.cashier)
	d.untilText("[data-total]", (v.price() + 1500).Yuan())
	d.finish("[name=paid][value=cash]")
	d.takeUp(c.dispenser)
	shows(t, d.text("main"), "!要做皮试", "!用药前做皮试")
	d.inspect("errand-handout")
	d.finish(payButton)
	d.takeUp(c.nurse)
	d.inspect("errand-dose")
	d.finish(`[action="/do/prescription.administer"] button`)
	d.atMost(20)

	c.sees(doctor, "/visit/note/"+string(note), "本次接诊已签名", "皮试阴性", "!已看结果", "!要做皮试")
	c.station.Restore()
	c.wantAccount(note, billing.Balance{Cash: v.price() + 1500})
}

func TestANewChildsVisitInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	d.open("/")
	typed := 0
	fill := func(field, text string) {
		d.tabTo(fmt.Sprintf("[name=%q]", field), text)
		typed++
	}
	d.follow(`.home-start .primary`)
	fill("name", "陈小测")
	d.click(`[name=sex][value="1"]`)
	fill("birth", "8个月")
	fill("guardian.name", "林测二")
	fill("guardian.birth", "1995")
	d.click(`[name="guardian.relation"][value="52"]`)
	d.click(`[name="guardian.basis"][value=household]`)
	d.click(`[name=chosen][value^=health]`)
	d.inspect("errand-register")
	d.follow(`[action="/do/identity.register"] .primary`)

	shows(t, d.text("main"), "小儿咳嗽", "!高血压复诊", "!未经临床审定", "!草稿")
	fill("vitals.temperature", "38.9")
	fill("vitals.weight", "9")
	d.click(d.labelled("小儿发热"))
	for _, f := range [][2]string{{"complaint", "1"}, {"illness", "精神好，进食正常"}, {"past", "无"}, {"allergies", "无"}, {"findings", "咽红"}} {
		fill(f[0], f[1])
	}
	d.enter("diagnosis", "jxshxdgr")
	d.enter("rx.1.medicine", "布洛芬")
	typed += 2
	d.untilText("[data-alerts]", "1 岁以下请先问儿科医生") // before it has a dose
	shows(t, d.text("[data-alerts]"), "!请写清")
	d.inspect("errand-child")
	fill("rx.1.dose", "60")
	d.follow(saveButton)
	shows(t, d.text("main"), "!审定")
	d.signAndPay("errand", "28.00", d.follow)
	d.atMost(10)
	if typed > 14 {
		t.Errorf("%d fields besides the password, want at most 14", typed)
	}
}

func TestAPaperResultAndAReferralTakeOnePasswordInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	d.station.Seed(protocol.Ref{Kind: care.KindDepartment, ID: "c1-03"}, "", &care.Department{Org: "c1", Name: "内科"})
	_, err := d.fromPaper("egfr.value=77&egfr.unit=mL/min/1.73m²")
	d.must(err)
	d.Advance(day)
	d.sitAt(d.clinic, care.Desk, doctor)
	d.open("/")
	d.search("wyl")
	d.follow("[role=option]")
	d.follow(d.labelled("录入纸质结果"))
	d.tabTo("#f-day", d.inDays(0))
	d.tabTo(`[name="egfr.value"]`, "24")
	d.follow(`[action="/do/report.transcribe"] .primary`)
	shows(t, d.text("main"), "低于 30 禁用")
	d.tabTo("#f-complaint", "乏力1周\t外院查肾功能下降")
	d.tabTo("#f-findings", "双下肢不肿\t慢性肾脏病")
	d.tabTo("#f-plan", "转肾内科")
	d.click(`[aria-label*=二甲双胍] [name="rx.adjust"]`)
	d.set(`[aria-label*=二甲双胍] [name$=".dose"]`, "半片")
	shows(t, d.text(`[aria-label*=二甲双胍] .visit-use-dose`), "!mg")
	d.clicks-- // that was no part of the errand, and the stop replaces it
	d.inspect("errand-paper")
	d.click(`[aria-label*=二甲双胍] [name="rx.stop"]`)
	d.follow(saveButton)
	d.follow(d.labelled("开转诊单"))
	d.set("#f-department", "c1-03")
	d.clicks++ // the choice from that list
	d.set("#f-treatment", "")
	d.set("#f-reason", "肾功能下降")
	d.click("#f-agreed")
	d.follow(`[action="/do/referral.write"] .primary`)
	shows(t, d.text(signButton), "转诊单 + 病历签名")
	shows(t, d.text(".visit-saved"), "肾功能下降", "内科")
	d.inspect("errand-referral")
	d.keys(password)
	d.follow(signButton)
	shows(t, d.text("main"), "转诊单号", "已做的治疗\n不详")
	d.atMost(10)
	d.follow(d.labelled("回到本次接诊"))
	d.until(`location.pathname.startsWith('/visit/note/')`)

	d.Settle()
	d.open("/")
	shows(t, d.text("main"), "!病历未签名", "!查看", "!告知")
}
