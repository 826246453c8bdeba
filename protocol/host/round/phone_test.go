package round_test

import (
	"context"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"xiangyi/protocol/host/web/webtest"
)

// phone is a window of phone size, whose clock moves with the county's.
type phone struct {
	*county
	tab  webtest.Tab
	taps int

	asked atomic.Int32 // how often leaving the page had to be confirmed
}

// fakeClock stands still, and survives a restart. The worker keeps the real clock, so it must not send.
const fakeClock = `Date.now = () => Number(localStorage.clock ?? 1e12); delete ServiceWorkerRegistration.prototype.sync;`

func (c *county) phone(tab webtest.Tab, prelude string) *phone {
	p := &phone{county: c, tab: tab}
	p.do(func(ctx context.Context, target *chromedp.Target) (chromedp.Void, error) {
		script := page.AddScriptToEvaluateOnNewDocumentParams{Source: prelude}
		_, err := cdp.Call(ctx, target, page.AddScriptToEvaluateOnNewDocument, script)
		return chromedp.Void{}, err
	})
	go p.confirmLeaving(chromedp.Events(tab, page.JavascriptDialogOpening))
	return p
}

func (p *phone) confirmLeaving(dialogs iter.Seq2[page.EventJavascriptDialogOpening, error]) {
	for _, err := range dialogs {
		if err != nil {
			return // the window has closed
		}
		p.asked.Add(1)
		// If this fails, so does the navigation that waits for it.
		_, _ = chromedp.Call(p.tab, page.HandleJavaScriptDialog, page.HandleJavaScriptDialogParams{Accept: true})
	}
}

func (p *phone) do(a chromedp.Action[chromedp.Void]) {
	p.t.Helper()
	if err := chromedp.Do(p.tab, a); err != nil {
		p.t.Fatal(err)
	}
}

func (p *phone) run(script string, args ...any) {
	p.t.Helper()
	webtest.Eval[bool](p.t, p.tab, "{"+fmt.Sprintf(script, args...)+"}; true")
}

func (p *phone) open(path string) { webtest.Open(p.t, p.tab, p.server.URL+path) }

func (p *phone) text() string { return webtest.Eval[string](p.t, p.tab, "document.body.innerText") }

// await waits for an element that is shown.
func (p *phone) await(selector string) {
	p.t.Helper()
	p.until(fmt.Sprintf("document.querySelector(%q)?.checkVisibility()", selector))
}

func (p *phone) until(condition string) {
	p.t.Helper()
	for deadline := time.Now().Add(30 * time.Second); time.Now().Before(deadline); time.Sleep(10 * time.Millisecond) {
		// A script fails while the page is being replaced.
		if met, err := chromedp.Run(p.tab, chromedp.Evaluate[bool]("!!("+condition+")")); err == nil && met {
			return
		}
	}
	p.t.Fatalf("never %s; blocked %v; the page says: %s", condition, webtest.Blocked(p.t, p.tab), p.text())
}

func (p *phone) says(text string) {
	p.t.Helper()
	p.until(fmt.Sprintf("document.body.innerText.includes(%q)", text))
}

func (p *phone) tap(selectors ...string) {
	p.t.Helper()
	for _, selector := range selectors {
		p.await(selector)
		p.run("document.querySelector(%q).click()", selector)
		p.taps++
	}
}

// enter types as a keyboard does, so that the browser may remember it. Its arguments are pairs of selector and text.
func (p *phone) enter(pairs ...string) {
	p.t.Helper()
	for i := 0; i < len(pairs); i += 2 {
		p.await(pairs[i])
		p.run("const field = document.querySelector(%q); field.focus(); field.select()", pairs[i])
		p.do(func(ctx context.Context, target *chromedp.Target) (chromedp.Void, error) {
			_, err := cdp.Call(ctx, target, input.InsertText, input.InsertTextParams{Text: pairs[i+1]})
			return chromedp.Void{}, err
		})
	}
}

func (p *phone) pack() {
	p.t.Helper()
	p.until("self.roundWords && document.querySelector('#chosen')?.textContent")
	p.enter("#f-password", password)
	p.tap("#pack")
	p.await("#lock") // without a third password
}

func (p *phone) unlock() {
	p.t.Helper()
	p.enter("#f-password", password)
	p.tap("#unlock button")
	p.await("#lock")
}

func tile(n int) string { return fmt.Sprintf("[data-person=%s]", personID(n)) }

func tab(form string) string { return "[data-tab=" + form + "]" }

func option(name, value string) string { return fmt.Sprintf("[name=%s][value=%s]", name, value) }

func (p *phone) save() {
	p.t.Helper()
	p.tap(".saving > button")
	p.await("[data-person]")
}

// pass moves both clocks, with a touch now and then if the doctor is busy.
func (p *phone) pass(d time.Duration, busy bool) {
	const touchEvery = 5 * time.Minute
	p.Advance(d)
	for ; d > 0 && busy; d -= touchEvery {
		p.run("localStorage.clock = Date.now() + %d; dispatchEvent(new Event('keydown'))", min(d, touchEvery).Milliseconds())
	}
	if !busy {
		p.run("localStorage.clock = Date.now() + %d; document.dispatchEvent(new Event('visibilitychange'))", d.Milliseconds())
	}
}

func (p *phone) receipts(state string) string {
	return fmt.Sprintf("document.querySelectorAll('[data-receipt=%s]').length", state)
}

// check runs axe, and saves a screenshot if PICTURES names a folder.
func (p *phone) check(name string) {
	p.t.Helper()
	if dir := os.Getenv("PICTURES"); dir != "" {
		webtest.Shot(p.t, p.tab, filepath.Join(dir, "round-"+name+".png"))
	}
	webtest.Clean(p.t, p.tab)
	if over := webtest.Eval[int](p.t, p.tab, "document.documentElement.scrollWidth - innerWidth"); over > 0 {
		p.t.Errorf("%s is %d px too wide", name, over)
	}
}

// inClear lists the files of a profile that hold a text, in UTF-8 or UTF-16.
func inClear(t *testing.T, profile string, texts ...string) (found []string) {
	err := filepath.WalkDir(profile, func(path string, entry os.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		content, err := os.ReadFile(path)
		for _, text := range texts {
			var little, big []byte
			for _, r := range text {
				little, big = append(little, byte(r), byte(r>>8)), append(big, byte(r>>8), byte(r))
			}
			for _, encoded := range []string{text, string(little), string(big)} {
				if strings.Contains(string(content), encoded) {
					found = append(found, text+" in "+strings.TrimPrefix(path, profile))
				}
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}
