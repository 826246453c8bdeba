package kiosk_test

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"xiangyi/edge/kiosk"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web/webtest"
)

var neighbourCard = identity.Card{Name: "李样本", Number: "990101196211201012", Sex: "1"}

func TestPaperWaitsOnlyForTheResidentWhoseTurnItIs(t *testing.T) {
	leave := func(p *panel) { p.request(screen.LeavePath, url.Values{}) }
	for _, c := range []struct {
		name             string
		then             func(*panel)
		working, stalled bool
	}{
		{"she stays", func(*panel) {}, true, true},
		{"she has just left", leave, true, false},
		{"she left a minute ago", func(p *panel) { leave(p); time.Sleep(time.Minute) }, false, false},
		{"she comes back", func(p *panel) { leave(p); p.tap(validCard); p.request("/arrived", nil) }, true, true},
		{"the next card is read", func(p *panel) { p.tap(neighbourCard) }, false, false},
		{"the next resident has been", func(p *panel) { p.tap(neighbourCard); p.request("/arrived", nil); leave(p) }, false, false},
		{"the station restarts", func(p *panel) { p.serve()() }, false, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			atPanel(t, func(p *panel) {
				her := p.resident(validCard.Name, validCard.Number)
				p.tap(validCard)
				p.request("/arrived", nil)
				c.then(p)
				k := p.kiosk.(*kiosk.Kiosk)
				if got := k.Present(her, false); got != c.working {
					p.Errorf("a working printer prints: %v, want %v", got, c.working)
				}
				if got := k.Present(her, true); got != c.stalled {
					p.Errorf("a stalled job is kept: %v, want %v", got, c.stalled)
				}
			})
		})
	}
}

func TestFirstAidOutlastsTheTurnWithoutPersonalData(t *testing.T) {
	const complaint = "老王头胸口压着疼，出冷汗，喘不上气"
	browser := webtest.Browser(t, 800, 600)
	f := newSpeechFixture(t)
	f.seedConsultation()
	card := identity.Card{Name: "王样例", Number: "990101195003071028"}
	signIn, err := identity.ByCard(t.Context(), f.site.Engine, terminal, card)
	if err != nil {
		t.Fatal(err)
	}
	f.site.Register(signIn.Actor.ID, care.Person{Name: card.Name, Birth: "1950-03-07"}, care.ConsentBasic, care.ConsentHealth)
	for name, c := range map[string]struct {
		panel  screen.Metric
		height int
	}{"portrait": {speechPanel, 1920}, "landscape": {screen.Metric{WidthPx: 1920, WidthMM: 476}, 1080}} {
		t.Run(name, func(t *testing.T) {
			s := newTouchScreen(t, f.kiosk.Config, webtest.Window(t, browser, c.panel.WidthPx, c.height), c.panel)
			steps := func() string {
				return webtest.Eval[string](s, s.tab, `document.querySelector('.emergency ol').textContent`)
			}
			describe := func() string {
				s.open("/triage/describe")
				webtest.Follow(s, s.tab, `document.querySelector('textarea').value = '`+complaint+`'; document.querySelector('main .primary').click()`)
				s.until(`$('.emergency')`)
				return steps()
			}
			stays := func(want string) {
				s.until(`location.pathname === '/first-aid' && !$('idle-timer')`)
				if got := steps(); got != want {
					s.Errorf("the steps are %q, want %q", got, want)
				}
				html := webtest.Eval[string](s, s.tab, `document.documentElement.outerHTML`)
				for _, private := range []string{"王", "压着疼", "需要考虑", "/triage/"} {
					if strings.Contains(html, private) {
						s.Errorf("the page still holds %q", private)
					}
				}
			}
			backShowsNothing := func() {
				webtest.Follow(s, s.tab, `history.back()`)
				s.until(`!$('.emergency') && !$('.bar-who span') && !$('textarea')?.value && !$('main').innerText.includes('王')`)
			}

			s.open("/")
			s.cards <- card
			s.until(`$('.bar-who span')`)
			given := describe()
			s.cards <- identity.Card{}
			stays(given)
			s.inspect("first-aid")
			s.sees(".emergency li:last-child")
			backShowsNothing()

			given = describe() // by a visitor, who times out
			webtest.Follow(s, s.tab, `document.querySelector('idle-timer').leave()`)
			stays(given)
			backShowsNothing()

			describe()
			webtest.Follow(s, s.tab, `document.querySelector('idle-timer').leave()`)
			s.tap(`main [href="/"]`)
			s.until(`$('.welcome')`)
			s.open("/first-aid")
			s.until(`$('.welcome')`)

			describe()
			webtest.Follow(s, s.tab, `document.querySelector('idle-timer').leave()`)
			s.cards <- card
			s.until(`$('.bar-who span') && $('.home')`)
			s.cards <- identity.Card{}
			s.until(`$('.welcome')`)
		})
	}
}
