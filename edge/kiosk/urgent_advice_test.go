package kiosk_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/host/web/webtest"
)

func TestCriticalReadingsAdviceOutlastsTheTurnWithoutPersonalData(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	f := newSpeechFixture(t)
	f.seedStation()
	f.seedConsultation()
	card := identity.Card{Name: "王样例", Number: "990101195003071028"}
	signIn, err := identity.ByCard(t.Context(), f.site.Engine, terminal, card)
	if err != nil {
		t.Fatal(err)
	}
	f.site.Register(signIn.Actor.ID, care.Person{Name: card.Name, Birth: "1950-03-07"}, care.ConsentBasic, care.ConsentHealth)
	var seq uint64
	for name, c := range map[string]struct {
		panel  screen.Metric
		height int
	}{"portrait": {speechPanel, 1920}, "landscape": {screen.Metric{WidthPx: 1920, WidthMM: 476}, 1080}} {
		t.Run(name, func(t *testing.T) {
			s := newTouchScreen(t, f.kiosk.Config, webtest.Window(t, browser, c.panel.WidthPx, c.height), c.panel)
			insertCard := func() {
				s.cards <- card
				s.until(`$('.bar-who span') && $('.home')`)
			}
			measure := func(systolic, diastolic protocol.Decimal) {
				insertCard()
				s.open("/exam/measure/pressure")
				s.tap(`[action="/do/exam.start"] .primary`)
				s.until(`$('.ticket')`)
				f.Advance(time.Minute)
				seq++
				f.site.Do(care.Machine("intake"), vitalsigns.Record, vitalsigns.Message{
					Device: "bp-01", Terminal: terminal, Boot: 1, Seq: seq, Received: f.Now(),
					Readings: []vitalsigns.Reading{
						{Code: "8480-6", Value: systolic, Unit: "mm[Hg]"},
						{Code: "8462-4", Value: diastolic, Unit: "mm[Hg]"},
					},
				})
				s.until(`$('.ticket-number')`)
			}
			liftCardAndSee := func(step string) {
				s.cards <- identity.Card{}
				s.until(`location.pathname === '/first-aid' && !$('idle-timer')`)
				html := webtest.Eval[string](s, s.tab, `document.documentElement.outerHTML`)
				for _, want := range []string{"请马上找医生，找不到就打 120", step, "还没有人应答", stationPhone} {
					if !strings.Contains(html, want) {
						s.Errorf("the page lacks %q", want)
					}
				}
				for _, private := range []string{"王", "185/115", "血压", "RF13", "/exam/"} {
					if strings.Contains(html, private) {
						s.Errorf("the page still holds %q", private)
					}
				}
			}

			s.open("/")
			measure("126", "78")
			s.cards <- identity.Card{}
			s.until(`$('.welcome')`)

			measure("185", "115")
			liftCardAndSee("请坐下，不要走动，不要自己加药。")
			s.inspect("critical-advice")
			s.sees(".emergency li:last-child")
			s.sees(`main [href="/"]`)

			insertCard()
			s.open("/identity/calling")
			liftCardAndSee("身边要有人陪着")
		})
	}
}

const stationPhone = "0000-5550301"

func (f *speechFixture) seedStation() {
	f.County().Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站", Type: "village", Site: "v01", Phone: stationPhone})
}

func TestSeeADoctorTodayOutlastsTheTurn(t *testing.T) {
	f := newSpeechFixture(t)
	f.seedStation()
	f.seedConsultation()
	s := newTouchScreen(t, f.kiosk.Config, webtest.Browser(t, speechPanel.WidthPx, 1920), speechPanel)
	s.open("/triage/describe")
	webtest.Follow(s, s.tab, `document.querySelector('textarea').value = '我被狗咬了'; document.querySelector('main .primary').click()`)
	const answer = `(document.querySelector('[data-answer=no] button') ?? document.querySelector('main form button'))`
	for i := 0; i < 10 && !webtest.Eval[bool](s, s.tab, `!!document.querySelector('#places')`); i++ {
		webtest.Follow(s, s.tab, answer+".click()")
	}
	s.until(`$('#places')`)
	webtest.Follow(s, s.tab, `document.querySelector('idle-timer').leave()`)
	s.until(`location.pathname === '/first-aid' && $('h1').innerText === '请今天就看医生'`)
	s.until(`$('main').innerText.includes('` + stationPhone + `') && !$('html').outerHTML.includes('咬')`)
	s.inspect("today")
}
