package workqueue_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// quiet is longer than the pause after which queue.js accepts a key on a new page.
const quiet = 900 * time.Millisecond

// user works a queue with a real keyboard.
type user struct{ *pagetest.Browser }

func browser(t *testing.T) webtest.Tab {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	return webtest.Browser(t, 1366, 768)
}

func (f *fixture) sit(tab webtest.Tab, d pagetest.Display, who care.Actor) user {
	names := slices.Concat(slices.Collect(maps.Values(staffNames)), slices.Collect(maps.Values(patientNames)))
	for _, m := range medicines {
		names = append(names, m.name)
	}
	names = append(names, "青石村卫生站", "示范县医院", "原发性高血压", "头晕三天")
	sites := pagetest.Sites{Services: serviceregistry.Services(), Station: f.station, County: f.county, Now: f.Now, Names: names}
	return user{sites.Serve(f.t, tab, d, who)}
}

func narrow(channel care.Channel) pagetest.Display {
	d := pagetest.On(channel, screen.English)
	d.Width, d.Height = 390, 844
	return d
}

func (u user) holds(script string, args ...any) bool {
	return webtest.Eval[bool](u.T, u.Tab, "!!("+fmt.Sprintf(script, args...)+")")
}

func (u user) types(text string) {
	if err := chromedp.Do(u.Tab, chromedp.KeyEvent(text)); err != nil {
		u.T.Fatal(err)
	}
}

// key sends one keydown of a function key; repeat marks it as that of a held key.
func (u user) key(name string, repeat bool) {
	u.T.Helper()
	down := input.DispatchKeyEventParams{Type: "rawKeyDown", Key: name, Code: name, AutoRepeat: &repeat}
	err := chromedp.Do(u.Tab, func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, input.DispatchKeyEvent, down)
		return chromedp.Void{}, err
	})
	if err != nil {
		u.T.Fatal(err)
	}
}

// finish presses F2 and waits for the next page.
func (u user) finish() {
	u.T.Helper()
	u.holds("window.stale = true")
	u.key("F2", false)
	u.Await("!window.stale && document.readyState === 'complete'")
}

// ignores checks that some keys neither send a form nor follow a link.
func (u user) ignores(what string, keys func()) {
	u.T.Helper()
	u.holds(`(window.acted = false, navigation.onnavigate = (e) => { window.acted = true; e.preventDefault() })`)
	keys()
	time.Sleep(100 * time.Millisecond) // a form navigates in a later task
	if u.holds("window.acted") {
		u.T.Errorf("%s acted on the item", what)
	}
	u.holds("navigation.onnavigate = null")
}

func (u user) isAt(path string) {
	u.T.Helper()
	if got := webtest.Eval[string](u.T, u.Tab, "location.pathname"); got != path {
		u.T.Fatalf("at %s, want %s: %s", got, path, u.Text())
	}
}

func (u user) shows(phrases ...string) {
	u.T.Helper()
	text := u.Text()
	for _, phrase := range phrases {
		if !strings.Contains(text, phrase) {
			u.T.Errorf("no %q in: %s", phrase, text)
		}
	}
}

func (u user) awaits(phrase string) {
	u.T.Helper()
	u.Await(fmt.Sprintf("document.querySelector('main').innerText.includes(%q)", phrase))
}

func (u user) hasItemAboveList() {
	u.T.Helper()
	const box = "document.querySelector(%q).getBoundingClientRect()"
	if !u.holds(box+".bottom <= "+box+".top", ".queue-item", "#queue-list") {
		u.T.Error("the list comes before the item")
	}
}
