package web_test

import (
	"slices"
	"strings"
	"testing"
	"time"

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
			// A text file stands in for the PDF, which Chromium's headless shell cannot show.
			paper := webtest.Eval[string](t, tab, `document.querySelector('script[src*=pdf-tab]').src`)
			webtest.Eval[bool](t, tab, `document.body.append(Object.assign(document.createElement('a'),
				{href: '`+paper+`', target: 'pdf', style: 'position: fixed; inset: 0; z-index: 999'})), true`)
			if err := chromedp.Do(tab, chromedp.MouseClickXY(500, 400)); err != nil {
				t.Fatal(err)
			}
			awaitTab(t, tab, paper, true)
			load(t, l.url+"/notebook", tab)
			awaitTab(t, tab, paper, true)
			end(t, d, tab)
			awaitTab(t, tab, paper, false)
		})
	}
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
