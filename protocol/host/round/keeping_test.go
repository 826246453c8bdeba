package round_test

import (
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/records/homevisit"
	"xiangyi/protocol/host/round"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/seal"
)

// countyInUse is no trial, and has one resident who is due.
func countyInUse(t *testing.T) *county {
	c := newCounty(t)
	c.inUse = true
	c.start(round.Config{Lasting: seal.Key{1}, Current: seal.Key{2}})
	c.register(0, followup.Hypertension)
	c.Settle()
	return c
}

func (p *phone) packIsRefused(reason string) {
	p.t.Helper()
	p.enter("#f-password", password)
	p.tap("#pack")
	p.until(fmt.Sprintf("document.querySelector('#problem').textContent.includes(%q)", reason))
	for _, change := range p.County().Changes() {
		if change.Action == homevisit.ResidentView {
			p.t.Error("a refused browser was given a resident")
		}
	}
}

// The full Chromium decides here by its own rules.
func TestChromiumPacksOnlyOnceTheShellIsBookmarked(t *testing.T) {
	profile := t.TempDir()
	browser := webtest.Browser(t, width, height, chromedp.UserDataDir(profile))
	c := countyInUse(t)
	p := c.phone(browser, "")
	p.open("/test-sign-in")
	p.await("#keep-first")
	p.check("keep-first")
	p.packIsRefused("加入书签")
	webtest.Follow(t, p.tab, "document.querySelector('#keep-first a').click()")
	p.await("#evictable")
	p.check("step")
	p.quit()

	const bookmarks = `{"version": 1, "roots": {
		"bookmark_bar": {"type": "folder", "id": "1", "name": "", "children": [{"type": "url", "id": "4", "name": "", "url": %q}]},
		"other": {"type": "folder", "id": "2", "name": "", "children": []},
		"synced": {"type": "folder", "id": "3", "name": "", "children": []}}}`
	file := filepath.Join(profile, "Default", "Bookmarks")
	if err := os.WriteFile(file, fmt.Appendf(nil, bookmarks, c.server.URL+round.Path), 0o600); err != nil {
		t.Fatal(err)
	}
	p = c.phone(webtest.Browser(t, width, height, chromedp.UserDataDir(profile)), "")
	p.open("/test-sign-in")
	p.pack()
	if !webtest.Eval[bool](t, p.tab, "navigator.storage.persisted().then((kept) => kept && evictable.hidden)") {
		t.Error("the round is not in persistent storage, or the shell warns all the same")
	}
	p.quit()
}

// storageThatAnswers stands in for the browser's decision, which is localStorage.answer. It never answers "pending".
const storageThatAnswers = `StorageManager.prototype.persisted = async () => false;
StorageManager.prototype.persist = () => localStorage.answer === 'pending' ? new Promise(() => {}) : Promise.resolve(!!localStorage.answer);`

func TestEachBrowserIsShownItsOwnStepFirst(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	c := countyInUse(t)
	const (
		android = "Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) "
		iPhone  = "Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Mobile/15E148"
		others  = "请改用 Chrome、Edge、Firefox"
	)
	for _, b := range []struct{ agent, more, step string }{
		{android + "Chrome/126.0.0.0 Mobile Safari/537.36", "", "加入书签"},
		{android + "Chrome/126.0.0.0 Mobile Safari/537.36 EdgA/126.0.0.0", "", "加入书签"},
		{"Mozilla/5.0 (Android 14; Mobile; rv:128.0) Gecko/128.0 Firefox/128.0", "", "请选「允许」"},
		{iPhone, "navigator.standalone = false", "按「分享」"},
		{iPhone, "navigator.standalone = true", others},
		{android + "Chrome/114.0.5735.196 HuaweiBrowser/15.0.4.312 Mobile Safari/537.36", "", others},
		{android + "Version/4.0 Chrome/116.0.0.0 Mobile Safari/537.36", "", others},
		{android + "Chrome/126.0.0.0 Mobile Safari/537.36", "delete StorageManager.prototype.persist", others},
	} {
		prelude := fmt.Sprintf("%s Object.defineProperty(navigator, 'userAgent', {value: %q}); %s", storageThatAnswers, b.agent, b.more)
		p := c.phone(webtest.Window(t, browser, width, height), prelude)
		p.open("/test-sign-in")
		p.until(fmt.Sprintf("document.querySelector('#keep-first').innerText.includes(%q)", b.step))
		p.packIsRefused(b.step)
		p.quit()
	}
}

func TestLostPersistenceIsAskedForAtEachUnlockAndBlocksNothing(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	p := countyInUse(t).phone(browser, storageThatAnswers)
	p.open("/test-sign-in")
	p.run("localStorage.answer = 'yes'")
	p.pack()
	p.run("localStorage.answer = ''")
	p.open("/round/")
	p.await("#evictable")
	p.run("localStorage.answer = 'pending'")
	p.unlock()
	p.tap(tile(0), tab("absent"))
	p.save()
	p.sendUntil("filed", 1)
	p.tap("#lock")
	p.run("localStorage.answer = 'yes'")
	p.unlock()
	p.until("evictable.hidden")
}

func TestPackingEndsTheSession(t *testing.T) {
	c := countyInUse(t)
	client := &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	signIn := must(client.Get(c.server.URL + "/test-sign-in"))
	signIn.Body.Close()
	status := func(method, path string) int { // with a copy of the first cookie
		request := must(http.NewRequest(method, c.server.URL+path, nil))
		request.AddCookie(signIn.Cookies()[0])
		answer := must(client.Do(request))
		defer answer.Body.Close()
		return answer.StatusCode
	}
	client.Jar = must(cookiejar.New(nil))
	client.Jar.SetCookies(must(url.Parse(c.server.URL)), signIn.Cookies())
	for _, step := range []struct {
		typed string
		open  bool
	}{{"wrong", true}, {password, false}} {
		must(client.PostForm(c.server.URL+"/round/pack", url.Values{"password": {step.typed}, "chosen": {"p00"}})).Body.Close()
		if got := status("GET", "/record/summary/p00"); got == http.StatusOK != step.open {
			t.Errorf("after packing with %q, a chart answers %d", step.typed, got)
		}
	}
}

func TestASlowPhoneStoresTheRoundAfterItsSessionHasEnded(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	c := newCounty(t)
	c.register(0, followup.Hypertension)
	c.Settle()
	p := c.phone(browser, "")
	p.open("/test-sign-in")
	p.run(`const replace = roundStore.replaceRound;
		roundStore.replaceRound = (...round) => new Promise((resolve) => {
			document.dispatchEvent(new CustomEvent('live:session', {detail: {viewer: 'visitor', exit: '/'}}));
			setTimeout(() => resolve(replace(...round)), 2500);
		})`)
	p.pack()
}

func TestTheWorkerSendsWhatAClosedPageCouldNot(t *testing.T) {
	browser := webtest.Browser(t, width, height, chromedp.UserDataDir(t.TempDir())) // the headless shell has no Background Sync
	c := newCounty(t)
	c.register(0, followup.Hypertension)
	c.Settle()
	p := c.phone(browser, "")
	p.open("/test-sign-in")
	p.pack()
	c.setFate(func(r *http.Request) link { // only the page's own attempt hangs
		return map[bool]link{true: hanging}[r.URL.Path == "/round/entry" && !strings.Contains(r.Referer(), "worker.js")]
	})
	p.tap(tile(0), tab("readings"))
	p.enter("[name=systolic]", "210/120")
	p.save()
	p.open("/round/assets/manifest.json")
	for deadline := time.Now().Add(20 * time.Second); len(alarmsOf(c.County(), personID(0))) == 0; time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("no alarm within 20 s, which is before the page's attempt would have failed")
		}
	}
	p.quit()
}

func TestBackgroundSendingIsRegisteredBeforeTheFirstAttemptAndOnLeaving(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	c := newCounty(t)
	c.register(0, followup.Hypertension)
	c.Settle()
	p := c.phone(browser, `self.registered = 0;
		Object.defineProperty(ServiceWorkerRegistration.prototype, 'sync', {value: {register: async () => { registered++; }}})`)
	p.open("/test-sign-in")
	p.pack()
	c.setEntryLink(hanging)
	p.tap(tile(0), tab("absent"))
	p.save()
	const count = "new Promise((resolve) => setTimeout(() => resolve(registered), 500))"
	before := webtest.Eval[int](t, p.tab, count)
	p.run("dispatchEvent(new Event('pagehide'))")
	if after := webtest.Eval[int](t, p.tab, count); before == 0 || after == before {
		t.Errorf("%d registrations while the attempt hangs, and %d after leaving", before, after)
	}
}

func TestLeavingIsConfirmedOnlyWhileSomethingIsUnsent(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	c := newCounty(t)
	c.register(0, followup.Hypertension)
	c.Settle()
	c.setEntryLink(down)
	p := c.phone(browser, fakeClock)
	p.open("/test-sign-in")
	p.pack()
	leave := func(with string, want int32) {
		t.Helper()
		p.do(chromedp.MouseClickXY(1, 1)) // a browser asks only on a page that was touched
		p.open("/round/")
		if got := p.asked.Swap(0); got != want {
			t.Errorf("with %s, it asks %d times, want %d", with, got, want)
		}
		p.unlock()
	}
	leave("nothing", 0)
	p.tap(tile(0), tab("readings"))
	p.enter("[name=systolic]", "128/78")
	p.says("未保存")
	leave("a draft", 1)
	p.tap(tile(0), tab("readings"))
	p.save()
	leave("an entry", 1)
	p.sendUntil("filed", 1)
	leave("a receipt", 0)
}
