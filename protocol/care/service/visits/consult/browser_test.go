package consult_test

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/host/web/webtest"
)

func setUpBrowser(t *testing.T) (*fixture, webtest.Tab) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	return setUp(t), webtest.Browser(t, 800, 600, webtest.Seeing, chromedp.Flag("autoplay-policy", "no-user-gesture-required"))
}

func (s *userScreen) caseID() care.ID {
	return care.ID(s.run("return location.pathname.split('/').pop()"))
}

// askAtKiosk goes on to the next step while its voice message is still being recorded.
func askAtKiosk(kiosk *userScreen) care.ID {
	kiosk.open("/consult")
	kiosk.judge("start")
	kiosk.follow("图文问诊")
	kiosk.judge("doctors")
	kiosk.follow("Dr d1")
	kiosk.judge("ask")
	kiosk.press("下一步")
	kiosk.openDetails()
	kiosk.fill("allergies", "no allergy")
	kiosk.press("选好了")
	kiosk.says("no allergy")
	kiosk.says("带上 1 次测量")
	kiosk.follow("提交问诊")
	kiosk.says("想问医生什么") // refused, at the step that lacks its text
	kiosk.fill("text", "Cough for <b>three</b> days")
	kiosk.press("打开摄像头")
	kiosk.press("拍照")
	kiosk.says("拍好了")
	kiosk.press("按一下，说话")
	kiosk.says("正在录音")
	time.Sleep(1500 * time.Millisecond) // the length of the recording
	kiosk.press("下一步")
	kiosk.says("Cough for <b>three</b> days")
	kiosk.follow("提交问诊")
	kiosk.follow("都没有")
	kiosk.follow("看这笔费用的详情")
	kiosk.says("Cough for <b>three</b> days")
	return kiosk.caseID()
}

func TestQuestionInBrowser(t *testing.T) {
	f, browser := setUpBrowser(t)
	kiosk, portal := f.serve(browser, f.station, care.Kiosk, patient), f.serve(browser, f.county, care.Portal, doctor)
	f.station.Cut()
	f.reading("o1", patient.ID)
	id := askAtKiosk(kiosk)
	kiosk.judge("offline")
	kiosk.says("已存在本站，还没送到")
	portal.open("/consult/workbench")
	portal.follow("正在接诊")
	f.station.Restore()
	f.pay(id)
	kiosk.says("县里已收到，未读")
	portal.says("anna")
	portal.judge("workbench")
	portal.follow("anna")
	kiosk.says("医生已读")
	portal.judge("queued")
	for _, e := range f.page(f.county, doctor, id).Items {
		if e.Media != "" {
			f.do(f.county, care.Machine("blobs"), "media.hold", form{"media": e.Media})
		}
	}
	portal.until("document.querySelector('.entry img')?.naturalWidth > 0")
	if seconds := webtest.Eval[float64](t, portal.tab, `fetch(document.querySelector('.entry audio').src)
		.then((r) => r.arrayBuffer()).then((b) => new AudioContext().decodeAudioData(b)).then((a) => a.duration)`); seconds < 0.5 {
		t.Errorf("the voice message lasts %.1f s", seconds)
	}
	portal.follow("实名认证并接诊")
	portal.says("请听一遍")
	portal.run("document.querySelector('.entry audio').play()")
	kiosk.until("document.querySelector('.entry:has(audio)').innerText.includes('医生已读')")

	portal.press("请到卫生站量一下")
	portal.says("草稿已保存")
	kiosk.fill("text", "Worse at night")
	kiosk.follow("发送")
	portal.says("Worse at night")
	portal.open("/consult/case/" + string(id))
	portal.until("document.getElementById('f-text').value.includes('量一下血压')")
	portal.fill("text", "Any fever?")
	portal.follow("发送")
	kiosk.says("Any fever?")
	portal.says("对方已读")
	kiosk.judge("active")
	portal.judge("active")

	portal.follow("写病历，结束问诊")
	portal.judge("conclude")
	portal.fill("plan", "Rest and drink water")
	portal.follow("结束问诊")
	kiosk.says("Rest and drink water")
	kiosk.says("评价看病")
	kiosk.until("!document.getElementById('compose').checkVisibility()")
	kiosk.open("/consult/mine")
	kiosk.judge("mine")
}

func TestInterpretationAndAlarmInBrowser(t *testing.T) {
	f, browser := setUpBrowser(t)
	mobile, portal := f.serve(browser, f.county, care.Phone, patient), f.serve(browser, f.county, care.Portal, doctor)
	f.labReport(1, "lab1")
	mobile.open("/consult/ask/d1")
	mobile.judge("ask")
	mobile.open("/report/r1")
	mobile.follow("请医生解读")
	mobile.judge("doctors")
	mobile.follow("Dr d1")
	mobile.says("这样问医生，对吗？") // the report was chosen on its own page
	mobile.judge("interpret")
	mobile.says("给医生看")
	chosen := mobile.run("return document.querySelector('[name=reports]:checked ~ * .tile-label').textContent")
	mobile.says(chosen + " 20") // with its date
	mobile.follow("请医生解读")
	id := f.accept(mobile.caseID())

	portal.open("/consult/case/" + string(id))
	portal.follow("写解读意见")
	portal.judge("explain")
	portal.fill("text", "Slightly low; repeat in a month")
	portal.follow("保存，去签名")
	portal.says("Slightly low")
	f.applySignature(doctor, protocol.Ref{Kind: consult.KindInterpretation, ID: id})
	mobile.says("Slightly low")
	mobile.judge("active")
	mobile.fill("text", "I have chest pain")
	mobile.follow("发送")
	mobile.says("请马上打 120")
	mobile.judge("emergency")

	desk := f.serve(browser, f.station, care.Desk, villageDoctor)
	desk.open("/consult/list")
	desk.judge("list")
	desk.open("/consult/person/anna")
	desk.judge("person")
	desk.follow("anna")
	desk.follow("处理急症提示")
	desk.judge("alarm")
	desk.fill("text", "Sent to hospital")
	desk.follow("已处理")
	mobile.says("Sent to hospital")
}

func TestARequestAsksNothingTwiceInBrowser(t *testing.T) {
	f, browser := setUpBrowser(t)
	writer := f.register("berta", "2000-01-01")
	f.Settle()
	phone := f.serve(browser, f.county, care.Phone, writer)
	for _, c := range []struct {
		text string
		asks bool
	}{
		{"Cough for three days", false}, {"Cough since Monday", false}, {"Cough, 4 years old, syrup twice a day", true},
		{"咳嗽", true}, {"咳嗽，药一天三次", true}, {"咳了半个多月", false}, {"昨晚开始咳嗽", false}, {"这两天咳嗽", false},
	} {
		phone.open("/consult/ask/d1")
		phone.fill("text", c.text)
		phone.press("下一步")
		phone.openDetails()
		if asks := webtest.Eval[bool](t, phone.tab, "document.body.innerText.includes('有多久了')"); asks != c.asks {
			t.Errorf("after %s the form asks how long: %t", c.text, asks)
		}
	}
	phone.press("选好了")
	phone.follow("提交问诊")
	phone.follow("都没有")
	phone.follow("看这笔费用的详情")
	phone.says("这两天咳嗽")
	phone.until("!document.body.innerText.includes('未读')") // it is unpaid
}

func TestAnEmergencyInARequestSkipsTheLaterStepsInBrowser(t *testing.T) {
	for _, channel := range []care.Channel{care.Kiosk, care.Phone} {
		t.Run(string(channel), func(t *testing.T) {
			f, browser := setUpBrowser(t)
			resident := f.serve(browser, f.station, channel, patient)
			resident.open("/consult/ask/d1")
			resident.fill("text", "咳嗽三天")
			resident.press("下一步")
			resident.until("performance.getEntriesByType('resource').some((e) => e.name.endsWith('/seek'))")
			resident.says("这样问医生，对吗")
			resident.run("document.querySelector('[data-step=describe]').click()")
			resident.fill("text", "胸痛，喘不上气")
			resident.run("document.querySelector('[data-step=confirm]').click()")
			resident.until("!!document.querySelector('.emergency')")
			if n := f.openTasks(f.station, resident.caseID()); n != 1 {
				t.Errorf("%d alarms", n)
			}
		})
	}
}
