package web_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web/webtest"
)

func TestEndOfSessionClosesThePDFTab(t *testing.T) {
	browser := lanBrowser(t)
	for name, end := range map[string]func(*testing.T, *desk, webtest.Tab){
		"sign-out": func(t *testing.T, _ *desk, tab webtest.Tab) {
			webtest.Follow(t, tab, `document.querySelector('form.leave button').click()`)
		},
		"idle timer": func(t *testing.T, _ *desk, tab webtest.Tab) {
			webtest.Follow(t, tab, `document.querySelector('idle-timer').since = 0`)
		},
		"expiry at the host": func(t *testing.T, d *desk, tab webtest.Tab) {
			bringToFront(t, tab)
			d.advance(2 * time.Minute)
		},
		"another user": func(t *testing.T, d *desk, tab webtest.Tab) {
			d.mountSecondUser()
			webtest.Follow(t, tab, `fetch('/enter-second', {method: 'POST'}).then(() => location.reload())`)
		},
	} {
		t.Run(name, func(t *testing.T) {
			tab := webtest.Window(t, browser, 1080, 900)
			d, l := notebookOn(t, tab, care.Desk)
			load(t, l.url+"/notebook", tab)
			paper := openPDFTab(t, tab)
			load(t, l.url+"/notebook", tab)
			awaitTab(t, tab, paper, true)
			end(t, d, tab)
			awaitTab(t, tab, paper, false)
		})
	}
}

func TestPDFTabClosesWithItsOpener(t *testing.T) {
	browser := lanBrowser(t)
	closeTab := func(t *testing.T, tab webtest.Tab) {
		params := target.CloseTargetParams{TargetID: chromedp.FromContext(tab).Target.TargetID}
		if _, err := cdp.Call(browser, chromedp.FromContext(browser).Browser, target.CloseTarget, params); err != nil {
			t.Fatal(err)
		}
	}
	for name, leave := range map[string]func(t *testing.T, l *line, tab webtest.Tab, paper string){
		"closed": func(t *testing.T, _ *line, tab webtest.Tab, _ string) { closeTab(t, tab) },
		"closed after other pages": func(t *testing.T, l *line, tab webtest.Tab, paper string) {
			load(t, l.url+"/notebook/find", tab)
			webtest.Follow(t, tab, `location.reload()`)
			webtest.Follow(t, tab, `document.querySelector('[action="/look"] button').click()`) // a POST and a redirect
			awaitTab(t, tab, paper, true)
			closeTab(t, tab)
		},
		"gone to another site": func(t *testing.T, l *line, tab webtest.Tab, _ string) {
			load(t, strings.Replace(l.url, "station-", "other-", 1)+"/signin", tab)
		},
	} {
		t.Run(name, func(t *testing.T) {
			tab := webtest.Window(t, browser, 1080, 900)
			_, l := notebookOn(t, tab, care.Desk)
			load(t, l.url+"/notebook", tab)
			webtest.Eval[bool](t, tab, stopIdleTimer)
			paper := openPDFTab(t, tab)
			leave(t, l, tab, paper)
			awaitTab(t, browser, paper, false)
		})
	}
}

// openPDFTab clicks a link to the tab for PDFs, and returns the address that it shows.
func openPDFTab(t *testing.T, tab webtest.Tab) string {
	t.Helper()
	// A text file stands in for the PDF, which Chromium's headless shell cannot show.
	paper := webtest.Eval[string](t, tab, `document.querySelector('script[src*=pdf-tab]').src`)
	// The link is outside the body, which the idle warning may make inert at any moment.
	webtest.Eval[bool](t, tab, `document.documentElement.append(Object.assign(document.createElement('a'),
				{href: '`+paper+`', target: 'pdf', style: 'position: fixed; inset: 0; z-index: 999'})), true`)
	if err := chromedp.Do(tab, chromedp.MouseClickXY(500, 400)); err != nil {
		t.Fatal(err)
	}
	awaitTab(t, tab, paper, true)
	return paper
}

// awaitTab waits until a tab shows the address, or until none does.
func awaitTab(t *testing.T, browser webtest.Tab, address string, open bool) {
	t.Helper()
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); time.Sleep(50 * time.Millisecond) {
		tabs, err := chromedp.Targets(browser)
		if err != nil {
			t.Fatal(err)
		}
		if slices.ContainsFunc(tabs, func(i *target.Info) bool { return strings.HasPrefix(i.URL, address) }) == open {
			return
		}
	}
	t.Fatalf("a tab shows %s: got %v, want %v", address, !open, open)
}
