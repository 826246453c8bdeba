package consult_test

import (
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/host/web/webtest"
)

func (s *userScreen) drawSignature() {
	at := webtest.Eval[struct{ X, Y float64 }](s.f.t, s.tab, `(() => {
		const pad = document.querySelector('sign-pad canvas');
		pad.scrollIntoView({block: 'center', behavior: 'instant'});
		const box = pad.getBoundingClientRect();
		return {X: box.x + 30, Y: box.y + 30};
	})()`)
	for i, event := range []input.DispatchMouseEventType{
		input.DispatchMouseEventTypeMousePressed, input.DispatchMouseEventTypeMouseMoved, input.DispatchMouseEventTypeMouseReleased,
	} {
		if err := chromedp.Do(s.tab, chromedp.MouseEvent(event, at.X+80*float64(i), at.Y+20*float64(i), chromedp.ButtonLeft)); err != nil {
			s.f.t.Fatal(err)
		}
	}
}

// toSign is the record on the open signature page. The sandbox episode signs with real certificates.
func (s *userScreen) toSign() care.ID {
	s.f.t.Helper()
	s.says("签名的内容")
	return s.caseID()
}

func TestTeleconsultAndReferralInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	f, browser := setUpTele(t), webtest.Browser(t, 800, 600)
	f.county.Seed(care.ItemRef(appointment.Item), "", &care.Item{State: care.ItemOnline})
	f.county.Do(centre, "appointment.set-department", appointment.DepartmentInput{Org: "c1", Code: "03", Name: "Medicine"})
	f.county.Do(centre, "appointment.set-pattern", form{
		"doctor": doctor.ID, "department": "c1-03", "minutes": "30", "places": "1",
		"am": form{"weekdays": []string{"3"}, "from": "08:00", "to": "09:00"},
	})
	f.do(f.county, centre, "appointment.plan", nil)
	quality := f.serve(browser, f.county, care.Portal, supervisor)
	quality.open("/consult/agreements")
	quality.submitWith("登记会诊协议", "station", "v01", "organisation", "c1", "number", "A-2", "from", "2020年1月1日", "until", "2099/1/1")
	quality.says("A-2")
	quality.judge("agreements")
	desk, office := f.serve(browser, f.station, care.Desk, villageDoctor), f.serve(browser, f.county, care.Portal, centre)
	expert := f.serve(browser, f.county, care.Portal, doctor)
	f.browseRequest(desk, office)
	f.browseOpinion(desk, expert, f.serve(browser, f.county, care.Portal, colleague))
	f.browseReferral(f.browseFollowOn(desk), browser, desk, office, expert)
}

func (f *tele) browseRequest(desk, office *userScreen) {
	f.station.Cut()
	desk.open("/identity/person/anna")
	desk.run("document.getElementById('chart-more').open = true")
	desk.follow("申请会诊")
	desk.judge("invite")
	desk.drawSignature()
	for name, value := range map[string]string{
		"illness": "BP <b>160/100</b>", "diagnosis": "Hypertension", "treatment": "none", "relation": "self",
	} {
		desk.fill(name, value)
	}
	desk.press("提交会诊申请")
	desk.says("还有必填的内容没有写") // the signature stays
	desk.fill("purpose", "Which drug?")
	desk.fill("relation", "guardian")
	desk.press("提交会诊申请") // the relative's name is missing, and the signature stays again
	desk.submitWith("提交会诊申请", "relation", "self")
	desk.says("等待送到县里")
	desk.says("BP <b>160/100</b>")
	f.id = desk.caseID()
	office.open("/consult/centre")
	f.station.Restore()
	office.says("等待会诊中心安排")
	office.judge("centre")
	office.follow("anna")
	office.judge("schedule")
	office.press("Dr d2")
	office.submitWith("安排并通知双方", "doctor", "d1")
	desk.says("会诊中心已安排")
}

func (f *tele) browseOpinion(desk, expert, guest *userScreen) {
	expert.open("/consult/centre")
	expert.follow("anna")
	expert.says("Which drug?")
	guest.open("/consult/centre")
	guest.follow("anna")
	guest.judge("attend")
	for s, action := range map[*userScreen]string{expert: "accept", guest: "attend"} { // past the PIN script
		s.run(`window.stale = true; document.querySelector('form[action="/do/consult.%s"]').submit()`, action)
		s.until("!window.stale")
	}
	guest.open("/consult/case/" + string(f.id))
	guest.fill("text", "Check the kidneys")
	guest.press("发送")
	desk.says("Check the kidneys")
	expert.judge("teleconsult")
	expert.follow("写会诊意见")
	expert.judge("opinion")
	expert.submitWith("保存，去签名", "diagnosis", "Grade 2", "plan", "Less salt", "medication", "Amlodipine")
	f.must(f.signAt(f.county, doctor, consult.KindOpinion, expert.toSign()))
	desk.says("Amlodipine")
}

func (f *tele) browseFollowOn(desk *userScreen) (letter care.ID) {
	f.station.Cut()
	defer f.station.Restore()
	desk.judge("advised")
	desk.follow("开具新处方")
	desk.judge("follow-on")
	desk.submitWith("保存并核对", "findings", "Regular pulse", "allergies", "none")
	decision := desk.caseID()
	f.must(f.signAt(f.station, villageDoctor, consult.KindDecision, decision))
	desk.open("/consult/decision/" + string(decision))
	desk.judge("decision")
	desk.follow("开处方")
	desk.until("document.querySelector('[name=\"rx.1.medicine\"]').checkVisibility()")
	desk.open("/consult/minutes/" + string(f.id))
	desk.until("document.querySelector('.hand polyline')")
	desk.judge("minutes")
	desk.open("/consult/case/" + string(f.id))
	desk.follow("开转诊单")
	desk.judge("refer")
	desk.press("已同意转诊")
	desk.submitWith("保存，去签名", "department", "c1-03")
	letter = desk.toSign()
	f.must(f.signAt(f.station, villageDoctor, referral.KindLetter, letter))
	desk.open("/referral/person/anna")
	desk.judge("referrals")
	desk.follow("anna")
	desk.says("还没送到")
	return letter
}

func (f *tele) browseReferral(letter care.ID, browser webtest.Tab, desk, office, expert *userScreen) {
	office.open("/referral/list")
	office.says("等待医院接收")
	office.judge("referrals")
	office.follow("anna")
	office.judge("intake")
	office.submitWith("接收并通知居民", "slot", office.run("return document.getElementById('f-slot').options[1].value"))
	desk.says("已预约")
	kiosk := f.serve(browser, f.station, care.Kiosk, patient)
	kiosk.open("/referral")
	kiosk.judge("referrals")
	kiosk.follow("医院已接收")
	kiosk.judge("referral")
	expert.open("/referral/sheet/" + string(letter))
	expert.judge("summary")
	expert.submitWith("保存，去签名", "day", f.Now().In(care.Zone).Format(time.DateOnly),
		"diagnosis", "Essential", "results", "Normal", "treatment", "Two drugs", "plan", "Measure weekly")
	f.must(f.signAt(f.county, doctor, referral.KindSummary, expert.toSign()))
	desk.says("Two drugs")
	desk.submitWith("记录转诊随访", "text-remark", "Visited at home")
	desk.says("Visited at home")
	desk.judge("returned")
	phone := f.serve(browser, f.county, care.Phone, patient)
	phone.open("/referral/read/" + string(letter))
	phone.says("Measure weekly")
	phone.judge("referral")
}
