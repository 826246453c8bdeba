package kiosk_test

import (
	"context"
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"xiangyi/edge/kiosk"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
)

// cardSlot takes cards. The zero Card lifts the last one.
type cardSlot chan identity.Card

func (cardSlot) Senses() bool { return true }

func (s cardSlot) Poll(ctx context.Context) (identity.Card, bool, error) {
	select {
	case card := <-s:
		return card, card.Number != "", nil
	case <-ctx.Done():
		return identity.Card{}, false, ctx.Err()
	}
}

// touchScreen is a kiosk in a browser, used by a finger that never scrolls.
type touchScreen struct {
	*testing.T
	tab    webtest.Tab
	origin string
	panel  screen.Metric
	cards  cardSlot
	taps   int
}

func newTouchScreen(t *testing.T, c kiosk.Config, tab webtest.Tab, panel screen.Metric) *touchScreen {
	s := &touchScreen{T: t, tab: tab, panel: panel, cards: make(cardSlot, 1)}
	look, err := web.LoadLook(serviceregistry.Screens(c.Web.Roster), screen.Themes(), []screen.Metric{panel})
	if err != nil {
		t.Fatal(err)
	}
	c.Reader, c.Metric, c.Place, c.Web.Static = s.cards, panel, "青石村卫生站", look.Static
	c.Fresh = func(context.Context) screen.Freshness { return screen.Freshness{AsOf: time.Now()} } // a line of the dock
	c.Web.Now = time.Now
	c.Web.Sessions = &web.Sessions{Cookie: fmt.Sprint("kiosk", panel.WidthPx), Rand: c.Web.Rand, Now: time.Now}
	k, err := kiosk.New(c)
	if err != nil {
		t.Fatal(err)
	}
	server, ended := httptest.NewServer(k), make(chan error)
	go func() { ended <- k.Run(t.Context()) }()
	t.Cleanup(func() { <-ended; k.Close(); server.Close() })
	s.origin = server.URL
	return s
}

func (s *touchScreen) open(path string) { webtest.Open(s, s.tab, s.origin+path) }

// until waits, across page loads, for an expression in which $ is querySelector.
func (s *touchScreen) until(condition string) {
	s.Helper()
	script := `(($) => document.readyState === 'complete' && !!(` + condition + `))((s) => document.querySelector(s))`
	for start := time.Now(); time.Since(start) < 30*time.Second; time.Sleep(20 * time.Millisecond) {
		if ok, _ := chromedp.Run(s.tab, chromedp.Evaluate[bool](script)); ok {
			return
		}
	}
	s.Fatalf("never true: %s\n%s", condition, webtest.Eval[string](s, s.tab, `document.body.innerText`))
}

// sees returns the centre of an element, which must be uncovered from top to bottom.
func (s *touchScreen) sees(selector string) (x, y float64) {
	s.Helper()
	s.until(fmt.Sprintf("$(%q)", selector))
	at := webtest.Eval[[]float64](s, s.tab, fmt.Sprintf(`(() => {
	const el = document.querySelector(%q), r = el.getBoundingClientRect(), x = r.x + r.width / 2;
	return [x, r.y + r.height / 2, +[r.top + 2, r.bottom - 2].every((y) => el.contains(document.elementFromPoint(x, y)))];
	})()`, selector))
	if at[2] == 0 {
		s.Errorf("%s is covered or off the screen", selector)
	}
	return at[0], at[1]
}

func (s *touchScreen) tap(selector string) {
	s.Helper()
	s.taps++
	if err := chromedp.Do(s.tab, chromedp.MouseClickXY(s.sees(selector))); err != nil {
		s.Fatal(err)
	}
}

// keys taps the keyboard's keys and candidates, named with spaces between them.
func (s *touchScreen) keys(names string) {
	s.Helper()
	for name := range strings.FieldsSeq(names) {
		s.tap(`#keyboard [value="` + name + `"]`)
	}
}

func (s *touchScreen) sign() {
	x, y := s.sees("sign-pad canvas")
	for i, event := range []input.DispatchMouseEventType{"mousePressed", "mouseMoved", "mouseReleased"} {
		if err := chromedp.Do(s.tab, chromedp.MouseEvent(event, x+40*float64(i), y, chromedp.ButtonLeft)); err != nil {
			s.Fatal(err)
		}
	}
}

// inspect applies axe and the size limits of the page's mode. E2E_SHOTS names a folder for screenshots.
func (s *touchScreen) inspect(name string) {
	s.Helper()
	limits := webtest.Standard
	if webtest.Eval[bool](s, s.tab, `document.documentElement.matches('.elder')`) {
		limits = webtest.Elder
	}
	if dir := os.Getenv("E2E_SHOTS"); dir != "" {
		webtest.Shot(s, s.tab, filepath.Join(dir, fmt.Sprint(s.panel.WidthPx, "-", name, ".png")))
	}
	webtest.Clean(s, s.tab)
	for _, fault := range webtest.Measure(s, s.tab, s.panel.PxPerMM()).Against(limits) {
		s.Errorf("%s: %s", name, fault)
	}
}
