package web_test

import (
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"

	"xiangyi/protocol/host/web/webtest"
)

// backgroundTab opens a tab that is born hidden, as a middle click does. It needs the full Chromium.
func backgroundTab(t *testing.T, of webtest.Tab) webtest.Tab {
	t.Helper()
	params := target.CreateTargetParams{URL: "about:blank", Background: new(true)}
	created, err := cdp.Call(of, chromedp.FromContext(of).Browser, target.CreateTarget, params)
	if err != nil {
		t.Fatal(err)
	}
	tab, end := chromedp.NewContext(of, chromedp.WithTargetID(created.TargetID))
	t.Cleanup(end)
	if err := chromedp.Do(tab, chromedp.Navigate("about:blank")); err != nil {
		t.Fatal(err)
	}
	return tab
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
