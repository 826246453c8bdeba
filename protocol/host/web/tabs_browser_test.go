package web_test

import (
	"crypto/rand"
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"

	"xiangyi/protocol/host/web/webtest"
)

// backgroundTab opens an empty tab behind another, so that its page is born hidden, as after a middle click. It needs
// the full Chromium. The tab shares its opener's process: a hidden tab's own would get no CPU on a busy machine.
func backgroundTab(t *testing.T, of webtest.Tab) webtest.Tab {
	t.Helper()
	address := "about:blank#" + rand.Text()
	webtest.Eval[bool](t, of, fmt.Sprintf("!!window.open(%q)", address))
	var id target.ID
	eventually(t, "the tab opens", func() bool {
		all, err := chromedp.Targets(of)
		if err != nil {
			t.Fatal(err)
		}
		for _, info := range all {
			if info.URL == address {
				id = info.TargetID
			}
		}
		return id != ""
	})
	tab, end := chromedp.NewContext(of, chromedp.WithTargetID(id))
	t.Cleanup(end)
	if err := chromedp.Do(tab); err != nil {
		t.Fatal(err)
	}
	bringToFront(t, of)
	webtest.Await(t, tab, "document.hidden")
	return tab
}

// load opens an address from within the tabs, which keeps them in their process. Hidden pages load slowly.
func load(t *testing.T, url string, tabs ...webtest.Tab) {
	t.Helper()
	for _, tab := range tabs {
		webtest.Eval[bool](t, tab, fmt.Sprintf("(window.left = true, location.assign(%q), true)", url))
	}
	for i, tab := range tabs {
		eventually(t, fmt.Sprintf("tab %d loads", i+1), func() bool {
			time.Sleep(100 * time.Millisecond)
			loaded, err := chromedp.Run(tab, chromedp.Evaluate[bool](`!window.left && document.readyState === 'complete'`))
			return err == nil && loaded // evaluation fails during a navigation
		})
	}
}

func bringToFront(t *testing.T, tab webtest.Tab) {
	t.Helper()
	c := chromedp.FromContext(tab)
	params := target.ActivateTargetParams{TargetID: c.Target.TargetID}
	if _, err := cdp.Call(tab, c.Browser, target.ActivateTarget, params); err != nil {
		t.Fatal(err)
	}
}

// beforeLoad runs a script before each of the tab's later pages.
func beforeLoad(t *testing.T, tab webtest.Tab, script string) {
	t.Helper()
	params := page.AddScriptToEvaluateOnNewDocumentParams{Source: script}
	if _, err := cdp.Call(tab, chromedp.FromContext(tab).Target, page.AddScriptToEvaluateOnNewDocument, params); err != nil {
		t.Fatal(err)
	}
}
