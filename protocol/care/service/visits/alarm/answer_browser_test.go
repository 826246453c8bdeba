package alarm_test

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// inBothLanguages runs a test at a station whose uplink is cut. pick chooses the text of the run's language.
func inBothLanguages(t *testing.T, test func(*fixture, webtest.Tab, screen.Lang, func(zh, en string) string)) {
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		t.Run(string(lang), func(t *testing.T) {
			first, f := webtest.Browser(t, 800, 600), newFixture(t)
			f.station.Cut()
			test(f, first, lang, func(zh, en string) string {
				if lang == screen.English {
					return en
				}
				return zh
			})
		})
	}
}

func TestTheBannerStaysUntilADoctorAnswers(t *testing.T) {
	const sounds, silent = `!!document.querySelector('.alarm[data-rings]')`, `!!document.querySelector('.alarm:not([data-rings])')`
	inBothLanguages(t, func(f *fixture, first webtest.Tab, lang screen.Lang, pick func(zh, en string) string) {
		kiosk := f.serve(first, pagetest.On(care.Kiosk, lang), anna)
		f.say(f.station, anna, fit)
		kiosk.Open("/identity/calling")
		hers := f.serve(first, pagetest.On(care.Desk, lang), nurse)
		hers.Press(".alarm button")
		hers.Await(silent + ` && !document.querySelector('.alarm button')`)
		hers.Check("nurse", "仍在呼叫医生", "Still calling a doctor")
		kiosk.Await(says(".alarm-status", "Nurse Hu"))
		kiosk.Check("attended", "还在呼叫医生", "A doctor is still being called")

		desk := f.serve(first, pagetest.On(care.Desk, lang), doctor)
		desk.Await(silent + " && " + says(".alarm", pick("仍需医生接手", "A doctor must still take it")))
		desk.Check("doctor", "", "")
		f.Advance(care.QuietFor)
		desk.Await(sounds)
		desk.Press(".alarm button")
		desk.Await(`!document.querySelector('.alarm')`)

		desk.Open("/identity/find")
		f.Advance(care.RingAgainAfter)
		desk.Await(sounds + " && " + says(".alarm button", pick("仍在处理患者", "Still with the patient")))
		desk.Await(says(".alarm", pick("尚未记录处理结果", "has recorded no result")))
		desk.Check("again", "", "")
		desk.Press(".alarm button")
		desk.Await(`!document.querySelector('.alarm') && location.pathname == '/identity/find'`)
	})
}

func TestTheKioskSoundsWhileNoDeskDoes(t *testing.T) {
	const sounds = `!!document.querySelector('.kiosk-bell [data-rings]')`
	inBothLanguages(t, func(f *fixture, first webtest.Tab, lang screen.Lang, pick func(zh, en string) string) {
		kiosk := f.serve(first, pagetest.On(care.Kiosk, lang), care.Actor{})
		webtest.Eval[int](f.t, kiosk.Tab, countBells)
		kiosk.Await(`(document.body.click(), true)`)
		desk := f.serve(first, pagetest.On(care.Desk, lang), care.Actor{})
		webtest.Eval[int](f.t, desk.Tab, countBells) // its browser blocks the sound
		f.criticalReading()
		if webtest.Eval[bool](f.t, kiosk.Tab, `fetch('/alarm-feed').then((r) => r.text()).then((s) => s.includes('data-rings'))`) {
			f.t.Error("the kiosk sounds before the desk has had time to")
		}
		f.Advance(15 * time.Second)
		kiosk.Await(sounds + ` && window.bells > 0 && !/anna|225/.test(document.querySelector('.kiosk-bell').innerHTML)`)
		kiosk.Await(says(".kiosk-bell", pick("请马上叫医生来", "Please fetch a doctor now")))
		kiosk.Check("bell", "", "")

		desk.Await(`(document.body.click(), window.bells > 0)`)
		kiosk.Await("!(" + sounds + ")")
		webtest.Open(f.t, desk.Tab, "about:blank")
		f.Advance(15 * time.Second)
		kiosk.Await(sounds)
		f.station.Do(nurse, "today.take", in{"task": f.ringing(f.station, 1).ID})
		kiosk.Await("!(" + sounds + ")")
	})
}

func TestTheListToReviewInABrowser(t *testing.T) {
	inBothLanguages(t, func(f *fixture, first webtest.Tab, lang screen.Lang, _ func(zh, en string) string) {
		f.storeTakenLongAgo("old", nurse)
		desk := f.serve(first, pagetest.On(care.Desk, lang), doctor)
		desk.Press(`main a[href="/alarm/review"]`)
		desk.Check("review", "不会再响铃", "do not ring again")
		desk.Press("main tbody button")
		desk.Press(`a[href$="/outcome"]`)
		desk.ChooseFirst("outcome")
		desk.Press(`[action="/do/today.decide"] button`)
		desk.Open("/alarm/review")
		desk.Check("reviewed", "没有待复核的警报", "No alarm awaits review")
	})
}
