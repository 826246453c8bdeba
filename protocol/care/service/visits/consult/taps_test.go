package consult_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// tapper counts taps from the home page. It never types or scrolls.
type tapper struct {
	*pagetest.Browser
	taps int
}

const visibleControl = `[...document.querySelectorAll('main :is(a,button,label)')]
	.find((e) => e.checkVisibility() && e.innerText.includes(%q))`

// tap presses a control, and checks the page that follows by a text of its own.
func (b *tapper) tap(control, page, text string) {
	b.T.Helper()
	b.press(control)
	b.at(page, text)
}

func (b *tapper) at(page, text string) {
	b.T.Helper()
	b.see(page, text)
	b.Filled(page)
}

func (b *tapper) took(task string, most int) {
	b.T.Helper()
	if b.T.Logf("%s: %d taps", task, b.taps); b.taps > most {
		b.T.Errorf("%s takes %d taps, want at most %d", task, b.taps, most)
	}
}

func (b *tapper) home() {
	b.taps = 0
	b.Open("/")
}

func TestMainTasksInFewTapsInBrowser(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	landscape, phone := pagetest.ElderKiosk(), pagetest.On(care.Phone, screen.Chinese)
	landscape.Width, landscape.Height, landscape.Metric = 1920, 1080, screen.Metric{WidthPx: 1920, WidthMM: 476}
	phone.Elder = true
	for name, display := range map[string]pagetest.Display{
		"portrait":  pagetest.ElderKiosk(),
		"standard":  pagetest.On(care.Kiosk, screen.Chinese),
		"landscape": landscape,
		"phone":     phone,
	} {
		t.Run(name, func(t *testing.T) {
			r := newRegular(t)
			r.reading("o1", patient.ID)
			r.visited("other", appointment.Booked, "c2", colleague.ID, r.day(3).Add(8*time.Hour))
			for i := range 12 {
				r.visited(care.ID(fmt.Sprint("past", i)), appointment.Seen, "c1", colleague.ID, r.day(-50-i))
			}
			display.Equipped = true
			sites := pagetest.Sites{Services: serviceregistry.Services(), Station: r.station, County: r.county, Now: r.Now, Blobs: &testBlobs}
			b := &tapper{Browser: sites.Serve(t, browser, display, patient)}
			r.station.Cut()

			b.at("home", "请缴药费，再取药")
			if code := r.waiting(patient)[0].Code; !strings.Contains(b.Text(), code) {
				t.Errorf("the home page lacks the pick-up code %s: %s", code, b.Text())
			}

			b.tap("续药", "medicines", "要续哪些药")
			b.tap("就续这些", "confirm", "带上 1 份病历")
			b.tap("同意须知", "payment", "请选择支付方式")
			b.took("a renewal of what was not just renewed", 3)
			b.Open("/consult/renewal")
			b.at("in-progress", "您的续方正在办")

			b.home()
			b.tap("预约挂号", "booking", "再约 曾内科")
			b.tap("再约 曾内科", "offer", "就诊时间")
			b.tap("确认预约", "booked", "预约成功")
			b.took("booking the last doctor", 4)
			webtest.Eval[bool](t, b.Tab, "!!setTimeout(() => history.back())")
			b.Await("document.readyState === 'complete' && document.querySelector('h1').innerText === '已经办好了'")
			b.Check("back", "已经办好了", "")
			b.Fits("back") // a one-line message, not a step

			b.Open("/appointment/mine")
			b.at("list", "我的预约")
			b.home()
			b.at("home-full", "看全部")
			if display.Channel == care.Kiosk {
				webtest.Eval[bool](t, b.Tab, "document.querySelector('.settings').open = true")
				b.Check("settings", "请缴药费，再取药", "")
			}
			b.Open("/consult/ask/d2")
			b.at("ask", "想问医生什么")
			b.tap("下一步", "ask-confirm", "这样问医生")
			webtest.Eval[bool](t, b.Tab, "!document.querySelector('[data-step=details]').click()")
			b.at("ask-details", "还有要告诉医生的吗")
			b.Open("/consult/renew/d2")
			b.tap("还有别的药", "describe", "把情况写给医生")
			// This path skips the step about how the patient feels, which has the same warning and notice.
			b.Await("document.querySelector('main').innerText.includes('大出血')")
			b.Await("[...document.querySelectorAll('.why')].some((e) => e.parentElement.checkVisibility())")
			webtest.Eval[bool](t, b.Tab, "!!setTimeout(() => history.back())")
			b.Await("document.querySelector('h1').innerText === '要续哪些药？'")
			for page, path := range map[string]string{
				"prescriptions": "/prescription", "prescription": "/prescription/read/" + string(r.rx),
				"notices": "/appointment/notices", "doctors": "/consult/doctors/consult", "todo": "/triage/todo",
			} {
				b.Open(path)
				b.Check(page, "", "")
			}
		})
	}
}

func TestTheRepeatWarningFitsTheFirstStepInBrowser(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	landscape := pagetest.ElderKiosk()
	landscape.Width, landscape.Height, landscape.Metric = 1920, 1080, screen.Metric{WidthPx: 1920, WidthMM: 476}
	for step, r := range map[string]*renewal{"medicines": newRegular(t).renewal, "describe": newRenewal(t, renewalDocumented)} {
		r.do(r.station, patient, "consult.renew", r.basedOn("consult-document/"+r.document))
		sites := pagetest.Sites{Services: serviceregistry.Services(), Station: r.station, County: r.county, Now: r.Now, Blobs: &testBlobs}
		for name, display := range map[string]pagetest.Display{
			"portrait":  pagetest.ElderKiosk(),
			"standard":  pagetest.On(care.Kiosk, screen.Chinese),
			"landscape": landscape,
		} {
			t.Run(step+"-"+name, func(t *testing.T) {
				display.Equipped = true
				b := &tapper{Browser: sites.Serve(t, browser, display, patient)}
				b.Open("/consult/renew/d2")
				b.at(step, "可能重复了")
			})
		}
	}
}
