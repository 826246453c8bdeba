package web_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"

	"xiangyi/protocol/host/web/webtest"
)

// backgroundTab opens an empty tab behind the others, so that its page is born hidden, as after a middle click. It needs
// the full Chromium.
func backgroundTab(t *testing.T, of webtest.Tab) webtest.Tab {
	t.Helper()
	params := target.CreateTargetParams{URL: "about:blank", Background: new(true)}
	created, err := cdp.Call(of, chromedp.FromContext(of).Browser, target.CreateTarget, params)
	if err != nil {
		t.Fatal(err)
	}
	tab, end := chromedp.NewContext(of, chromedp.WithTargetID(created.TargetID))
	t.Cleanup(end)
	if err := chromedp.Do(tab); err != nil {
		t.Fatal(err)
	}
	webtest.Await(t, tab, "document.hidden")
	return tab
}

// load opens an address in the tabs at once, and waits until their scripts have run.
func load(t *testing.T, url string, tabs ...webtest.Tab) {
	t.Helper()
	for _, tab := range tabs {
		webtest.Eval[bool](t, tab, fmt.Sprintf("(document.left = true, location.assign(%q), true)", url))
	}
	for _, tab := range tabs {
		awaitParsed(t, tab, `!document.left && performance.getEntriesByType('navigation')[0].domContentLoadedEventEnd`)
	}
}

// awaitParsed is webtest.Await for a tab that nobody has viewed, whose load event may not come before it is shown.
func awaitParsed(t *testing.T, tab webtest.Tab, condition string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(tab, patience)
	defer cancel()
	eventually(t, condition, func() bool {
		holds, err := chromedp.Run(ctx, chromedp.Evaluate[bool]("!!("+condition+")"))
		return err == nil && holds // evaluation fails during a navigation
	})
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
