package triage_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/education/advice"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func answer(choice string) string { return fmt.Sprintf("[data-answer=%q] button", choice) }

// fits is Check for a page that a kiosk fills without scrolling.
func (b *browser) fits(name, zh, en string) {
	b.T.Helper()
	b.Check(name, zh, en)
	b.Filled(name)
}

func (v *village) openAdvice() {
	v.world.County().Seed(care.ItemRef(advice.Item), "", care.Item{State: care.ItemOnline})
	v.sync()
}

func TestConfirmationInABrowser(t *testing.T) {
	first := webtest.Browser(t, 800, 600)
	wideEnglish := pagetest.WideElderKiosk()
	wideEnglish.Elder, wideEnglish.Limits, wideEnglish.Lang = false, webtest.Standard, screen.English
	for name, d := range map[string]pagetest.Display{
		"elder":         pagetest.ElderKiosk(),
		"english":       pagetest.On(care.Kiosk, screen.English),
		"wide":          pagetest.WideElderKiosk(),
		"wide-english":  wideEnglish,
		"phone":         pagetest.On(care.Phone, screen.Chinese),
		"phone-english": pagetest.On(care.Phone, screen.English),
	} {
		t.Run(name, func(t *testing.T) {
			v := newVillage(t)
			d.Equipped = true
			b := v.serve(t, first, d, anna)
			b.Open("/triage/describe")
			b.submit("text", "有点低烧，肚子胀，身上痒") // the fullest screen
			b.fits("named-signs", "不是这位", "None of these")
			b.Press(".patient-line a")
			b.fits("who", "是谁不舒服", "Who is ill")
			b.Press(answer("no"))
			b.fits("signs", "都没有", "None of these")
			if b.Has(".prompt button:not(:has(svg))") || b.Has("audio[autoplay]") != (b.Channel == care.Kiosk) {
				t.Error("a sign has no picture, or the kiosk does not read them aloud")
			}
			b.Press(answer("chest"))
			b.fits("now", "胸口", "120")
			b.Press(answer("yes"))
			b.fits("emergency", "马上打 120", "Call 120 now")
			if b.Has("main [href='tel:120']") != (b.Channel == care.Phone) {
				t.Error("the wrong way to call 120")
			}
		})
	}
}

func TestFirstQuestionShowsFirstAidInABrowser(t *testing.T) {
	first := webtest.Browser(t, 800, 600)
	for name, d := range map[string]pagetest.Display{
		"elder":   pagetest.ElderKiosk(),
		"english": pagetest.On(care.Kiosk, screen.English),
		"wide":    pagetest.WideElderKiosk(),
		"phone":   pagetest.On(care.Phone, screen.Chinese),
	} {
		t.Run(name, func(t *testing.T) {
			d.Equipped = true
			b := newVillage(t).serve(t, first, d, anna)
			b.Open("/triage/describe")
			b.submit("text", "我怀疑他昏过去了，叫不醒")
			b.fits("first-question", "马上打 120", "120")
			if !b.Has("#first-aid") || b.Has("main [href='tel:120']") != (b.Channel == care.Phone) {
				t.Errorf("no first aid, or the wrong way to call 120: %s", b.Text())
			}
		})
	}
}

func TestLeavingInABrowser(t *testing.T) {
	v := newVillage(t)
	v.openAdvice()
	b := v.serve(t, webtest.Browser(t, 800, 600), pagetest.ElderKiosk(), anna)
	b.Open("/advice")
	b.submit("text", swollenCalf)
	if b.answerNo(); !b.Has("#places") {
		t.Error("the answer names no place")
	}
	b.Open("/appointment/departments/c2-02")
	b.Check("days-today", "请今天就看医生", "")
	for alarms, taps := range [][]string{{"no"}, {"no", "breath"}} { // who is ill, then the signs
		b.Open("/triage/describe")
		b.submit("text", cough)
		for _, choice := range taps {
			b.Press(answer(choice))
		}
		if b.Open("/triage/mine"); len(v.alarms(t)) != alarms {
			t.Errorf("leaving after %v: %d alarms", taps, len(v.alarms(t)))
		}
	}
	b.Open("/consult")
	b.Check("locked", "现在不能发起网上问诊", "")
}

func TestVisitorInABrowser(t *testing.T) {
	v := newVillage(t)
	v.openAdvice()
	b := v.serve(t, webtest.Browser(t, 800, 600), pagetest.ElderKiosk(), anna)
	b.Open("/triage/voice")
	b.fits("voice", "按一下，说话", "")
	b.Press("form.leave button")
	ringing := func(want int) {
		t.Helper()
		if got := caretest.Show[[]care.AlarmItem](v.Site, care.Machine("alarm"), "alarm.board", nil); len(got) != want {
			t.Fatalf("%d alarms, want %d", len(got), want)
		}
	}
	b.Open("/triage/body")
	b.Check("body", "胸部", "")
	b.Press(".body-chest a")
	b.Check("symptoms", "咳嗽", "")
	b.Press("form:has([value=cough]) button")
	b.Press(answer("child"))
	b.Press(answer("breath"))
	for b.Has(answer("no")) {
		b.Press(answer("no"))
	}
	b.Check("result", "建议看", "")
	b.Open("/advice")
	ringing(0)
	b.submit("q", cough)
	b.Press(answer("adult"))
	b.Press(answer("stroke"))
	ringing(0)
	b.Open("/triage/describe")
	ringing(1)
	b.submit("q", "喝了农药")
	b.fits("emergency", "示范县石坝镇青石村", "")
}

// The browser counts clicks across pages, so the second half of a double tap reaches the next question with detail 2.
func TestADoubleTapAnswersOneQuestion(t *testing.T) {
	v := newVillage(t)
	b := v.serve(t, webtest.Browser(t, 800, 600), pagetest.ElderKiosk(), anna)
	b.Open("/triage/describe")
	b.submit("text", cough)
	b.Press(answer("bleed"))
	for clicks, want := range map[int]bool{1: true, 2: false} {
		got := webtest.Eval[bool](t, b.Tab, fmt.Sprintf(`(() => {
			let sent = false;
			const button = document.querySelector(%q);
			button.form.onsubmit = (e) => { sent = true; e.preventDefault(); };
			button.dispatchEvent(new MouseEvent('click', {detail: %d, bubbles: true, cancelable: true}));
			return sent;
		})()`, answer("no"), clicks))
		if got != want {
			t.Errorf("click %d answers: %v", clicks, got)
		}
	}
}

// A lifted card ends the session on the host, and the page then goes home as a visitor.
func TestLiftingTheCardAfterATickAlarms(t *testing.T) {
	v := newVillage(t)
	var host *web.Host
	sites := pagetest.Sites{
		Services: serviceregistry.Services(),
		Station:  v.Site,
		County:   v.world.County(),
		Now:      v.world.Now,
		Mount:    func(h *web.Host) { host = h },
	}
	b := &browser{sites.Serve(t, webtest.Browser(t, 800, 600), pagetest.ElderKiosk(), anna)}
	b.Open("/triage/describe")
	b.submit("text", cough)
	b.Press(answer("chest"))
	v.world.Advance(time.Second)
	host.Sessions.EndBefore(v.world.Now())
	b.Open("/triage")
	if b.Has("form.leave") {
		t.Fatal("the session has not ended")
	}
	if got := len(v.alarms(t)); got != 1 {
		t.Errorf("%d alarms", got)
	}
}

func TestTodayLeadsToTheVillageDoctorInABrowser(t *testing.T) {
	first := webtest.Browser(t, 800, 600)
	for _, channel := range []care.Channel{care.Kiosk, care.Phone} {
		b := newVillage(t).serve(t, first, pagetest.On(channel, screen.Chinese), anna)
		b.Open("/triage/describe")
		b.submit("text", swollenCalf)
		b.answerNo()
		b.Check("today", "请今天就看医生", "")
		calls := webtest.Eval[bool](t, b.Tab, `document.querySelector('main .primary')?.form?.getAttribute('action') === '/call'`)
		if calls != (channel == care.Kiosk) || b.Has("main .tile.main") {
			t.Errorf("%s: the main button calls the village doctor: %t; it books: %t", channel, calls, b.Has("main .tile.main"))
		}
		if n := strings.Count(b.Text(), "需要考虑"); n != webtest.Eval[int](t, b.Tab, `document.querySelectorAll('main .card:not(#places)').length`) {
			t.Errorf("%s: a condition is named twice, or bare: %s", channel, b.Text())
		}
	}
}

func TestARoutineResultOffersTheVillageDoctor(t *testing.T) {
	v := newVillage(t)
	b := v.serve(t, webtest.Browser(t, 800, 600), pagetest.On(care.Kiosk, screen.Chinese), anna)
	b.Open("/triage/describe")
	b.submit("text", "咳嗽、嗓子疼三天")
	b.answerNo()
	b.Check("result", "病了三天还不见好", "")
	b.Check("result", "直接到村医桌前", "")
	if b.Has("main [form=call-form]") {
		t.Error("a routine result offers to raise an alarm")
	}
}
