package visit_test

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/host/web/webtest"
)

// journey is one patient's three months, with the village doctor and the expert taking turns in one browser.
type journey struct{ *desk }

func (j journey) atDesk(later time.Duration, path string) {
	j.Advance(later)
	j.Settle()
	j.sitAt(j.clinic, care.Desk, doctor)
	j.open(path)
}

func (j journey) inCounty(path string) {
	j.station.Restore()
	j.Settle()
	j.sitAt(j.clinic, care.Portal, expert)
	j.open(path)
}

func (j journey) press(label string) { j.follow(j.labelled(label)) }

func (j journey) pageID() care.ID {
	return care.ID(path.Base(webtest.Eval[string](j, j.tab, "location.pathname")))
}

func (j journey) sign() {
	j.typeIn("[type=password]", password)
	j.follow(signButton)
}

func (j journey) handOut() {
	note := j.pageID()
	_, err := j.submit("prescription.checkout", "paid=cash&note="+string(note))
	j.must(err)
}

// listed compares the medicines in use at the desk, in the portal and on the phone.
func (j journey) listed(want ...string) {
	j.Helper()
	j.station.Restore()
	j.Settle()
	patient := care.Actor{ID: "p1", Role: care.Resident, Assurance: care.Anew}
	for channel, page := range map[care.Channel]string{
		care.Desk:   j.get(care.Desk, doctor, "/taking/person/p1"),
		care.Portal: j.get(care.Portal, doctor, "/taking/person/p1"),
		care.Phone:  j.get(care.Phone, patient, "/taking/list"),
	} {
		_, page, _ = strings.Cut(page, "<main")
		page = endedMedicines.ReplaceAllString(strings.Join(strings.Fields(markup.ReplaceAllString(page, " ")), " "), "")
		for _, name := range []string{enalapril, valsartan, aspirin, clopidogrel} {
			if strings.Contains(page, name) != slices.Contains(want, name) {
				j.Errorf("%s: want %q, and is wrong about %s: %.200s", channel, want, name, page)
			}
		}
	}
}

// endedMedicines also matches the question whether the patient was told of a stop.
var endedMedicines = regexp.MustCompile(`(?s)既往用药.*|× \S+|停用\S+ \S+的事`)

func TestThreeMonthsOfHandoversInBrowser(t *testing.T) {
	j := journey{&desk{user: &user{T: t, tab: webtest.Browser(t, 1366, 768)}, clinic: handoverClinic(t)}}
	j.dispense("past=无" + line(1, enalapril, 10, 28))
	j.listed(enalapril)
	id := j.askAboutTheCough()
	j.adviseASwitch(id)
	j.listed(enalapril)
	j.adoptTheOpinion()
	j.listed(valsartan)
	j.referAndDischarge()
	j.listed(valsartan, aspirin, clopidogrel)
	j.adoptTheDischarge()
	j.listed(valsartan, aspirin, clopidogrel)
	j.refillLate()
	j.listed(valsartan, aspirin, clopidogrel)

	j.Advance(20 * day)
	j.Chores()
	j.atDesk(0, "/")
	shows(t, j.text("main"), "复查")
	j.revisit("照旧")
	shows(t, j.text("[data-due]"), "血脂", "已到期")
	j.saveAndSign()
	j.listed(valsartan, aspirin, clopidogrel)
}

func (j journey) askAboutTheCough() care.ID {
	j.atDesk(14*day, "/")
	j.station.Cut()
	j.revisit("观察")
	j.saveAndSign()
	j.clicks = 0
	j.press("申请会诊")
	j.inspectBoth("handover-request")
	j.keys("是否换药")
	at := webtest.Eval[[]float64](j, j.tab, `{ const e = document.querySelector('sign-pad canvas');
		e.scrollIntoView({block: 'center', behavior: 'instant'}); const r = e.getBoundingClientRect(); [r.x + 30, r.y + 30] }`)
	for i, event := range []input.DispatchMouseEventType{
		input.DispatchMouseEventTypeMousePressed, input.DispatchMouseEventTypeMouseMoved, input.DispatchMouseEventTypeMouseReleased,
	} {
		j.must(chromedp.Do(j.tab, chromedp.MouseEvent(event, at[0]+80*float64(i), at[1]+20*float64(i), chromedp.ButtonLeft)))
	}
	j.clicks++ // the patient's signature
	j.press("提交会诊申请")
	shows(j.T, j.text("main"), "等待送到县里", "是否换药", "干咳", enalapril, "青霉素")
	if j.clicks > 3 {
		j.Errorf("the request takes %d clicks", j.clicks)
	}
	return j.pageID()
}

func (j journey) adviseASwitch(id care.ID) {
	j.station.Restore()
	j.expertAccepts(id)
	j.inCounty("/consult/case/" + string(id))
	j.press("写会诊意见")
	j.typeIn("#f-diagnosis", "ACEI相关干咳")
	j.typeIn("#f-plan", "限盐")
	j.pick("rx.1.medicine", "缬沙坦")
	j.click(j.labelled("改为停用" + enalapril))
	j.until(`!document.querySelector('[data-alerts]').innerText.includes('严重')`)
	j.inspectBoth("handover-opinion")
	j.press("保存，去签名")
	j.sign()
}

func (j journey) adoptTheOpinion() {
	j.atDesk(day, "/")
	j.station.Cut()
	j.clicks = 0
	j.press("去处理")
	j.press("核对并采纳")
	j.inspectBoth("handover-adopt")
	j.press("保存并核对")
	j.keys(password)
	j.follow(signButton)
	shows(j.T, j.text("main"), "本次接诊已签名", valsartan)
	if j.clicks > 4 {
		j.Errorf("adopting takes %d clicks", j.clicks)
	}
	j.station.Restore()
	j.pharmacistApproves(j.pageID())
	j.handOut()
}

func (j journey) referAndDischarge() {
	j.atDesk(15*day, "/")
	j.revisit("转诊")
	j.saveAndSign()
	j.press("开转诊单")
	j.set("#f-department", "c1-03")
	j.set("#f-urgent", "true")
	j.typeIn("#f-reason", "请查冠脉")
	j.click("#f-agreed")
	j.press("保存，去签名")
	j.sign()
	id := j.pageID()
	j.listed(valsartan)
	j.County().Do(centre, "referral.book", values{"referral": id})
	j.Advance(5 * day)
	j.inCounty("/referral/sheet/" + string(id))
	j.set(`[name="recheck.after"]`, "day")
	for name, text := range map[string]string{
		"day": j.Now().In(care.Zone).Format(time.DateOnly), "diagnosis": "冠心病", "results": "前降支狭窄", "treatment": "PCI", "plan": "戒烟",
		"recheck.what": "血脂", "recheck.day": j.Now().Add(55 * day).Format(time.DateOnly),
	} {
		j.typeIn(fmt.Sprintf("#summary [name=%q]", name), text)
	}
	j.pick("rx.1.medicine", "阿司匹林")
	j.pick("rx.2.medicine", "氯吡格雷")
	j.inspectBoth("handover-summary")
	j.press("保存，去签名")
	j.sign()
}

func (j journey) adoptTheDischarge() {
	j.atDesk(day, "/")
	shows(j.T, j.text("main"), "收到回转小结")
	j.follow(`main a[href^="/referral/sheet/"]`)
	j.inspectBoth("handover-returned")
	j.press("核对并采纳")
	j.inspectBoth("handover-discharge")
	j.saveAndSign()
	j.open("/")
	shows(j.T, j.text("main"), "!收到回转小结")
}

func (j journey) refillLate() {
	j.County().Do(supervisor, "prescription.offline-policy", prescription.LaterReview{
		OfflineRules: prescription.OfflineRules{Enabled: true, Days: 7, Medicines: []care.ID{"valsartan", "aspirin", "clopidogrel"}},
	})
	j.atDesk(35*day, "/visit/renew/p1")
	j.station.Cut()
	shows(j.T, j.text(".visit-current"), "可能已用完", "!"+enalapril)
	for _, name := range []string{valsartan, aspirin, clopidogrel} {
		j.click(j.about(name, `[data-use="@"] [name="rx.renew"]`))
	}
	j.typeIn("#f-illness", "平稳")
	j.typeIn("#f-findings", "肺清")
	j.inspect("handover-refill")
	shows(j.T, j.text("#f-diagnosis"), "高血压", "冠心病")
	j.typeIn(`[name="rx.days"]`, "7")
	j.saveAndSign()
	j.Advance(time.Hour) // no pharmacist can be reached
	j.handOut()
}
