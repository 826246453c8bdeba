package web_test

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// lanBrowser resolves every name under .test to the loopback address. Like a LAN address, and unlike 127.0.0.1, such a
// name is not a secure context.
func lanBrowser(t *testing.T) webtest.Tab {
	return webtest.Browser(t, 1080, 900,
		chromedp.Flag("host-resolver-rules", "MAP *.test 127.0.0.1"),
		chromedp.Flag("no-proxy-server", true),
		chromedp.Flag("disable-background-networking", true),
		chromedp.Flag("disable-extensions", true),
		chromedp.Flag("autoplay-policy", "no-user-gesture-required"),
		// Hidden tabs keep their CPU priority and share processes. Their timers are still throttled.
		chromedp.Flag("disable-renderer-backgrounding", true),
		chromedp.Flag("renderer-process-limit", "2"))
}

// Scripts that run before a page's own.
const (
	likeIOS14  = `delete window.SharedWorker; delete window.BroadcastChannel;`
	countBells = `window.bells = 0; AudioContext.prototype.resume = () => Promise.resolve();
		AudioBufferSourceNode.prototype.start = () => { window.bells++; };`
	stopHiddenTimers = `if (document.hidden) window.setTimeout = window.setInterval = () => 0;`
	// A tab that was hidden for five minutes runs an interval five times, and then once a minute. Here it stops.
	throttleIntervals = `const every = setInterval;
		window.setInterval = (run, ms, runs = 0) => every(() => { if (++runs <= 5) run(); }, ms);`
)

// stopIdleTimer keeps a page from signing out after the notebook's minute, which it counts on the real clock.
const stopIdleTimer = `(document.querySelector('idle-timer')?.remove(), true)`

const notCurrent = `document.querySelector('#not-current')`

// line lies between a browser and its host, and breaks the live streams on demand.
type line struct {
	url    string
	open   atomic.Int64 // streams
	failed atomic.Int64 // requests that the fault answered
	mute   atomic.Bool  // a broken stream falls silent instead of being reset

	mu     sync.Mutex
	fault  http.HandlerFunc // nil: new streams pass
	broken chan struct{}    // closed to break the open streams
}

func newLine(t *testing.T, host *web.Host) *line {
	l := &line{broken: make(chan struct{})}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/live/") {
			l.stream(host, w, r)
			return
		}
		host.ServeHTTP(w, r)
	}))
	t.Cleanup(func() { host.Close(); server.CloseClientConnections(); server.Close() })
	port := server.Listener.Addr().(*net.TCPAddr).Port
	l.url = fmt.Sprintf("http://station-%d.test:%d", port, port) // ports of one name would share their cookies
	return l
}

func (l *line) stream(host http.Handler, w http.ResponseWriter, r *http.Request) {
	fault, broken := l.state()
	if fault != nil {
		l.failed.Add(1)
		fault(w, r)
		return
	}
	l.open.Add(1)
	defer l.open.Add(-1)
	host.ServeHTTP(breakable{w, func() bool {
		select {
		case <-broken:
			if l.mute.Load() {
				<-r.Context().Done()
			}
			reset(w, r)
			return true
		default:
			return false
		}
	}}, r)
}

func (l *line) state() (http.HandlerFunc, chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.fault, l.broken
}

// set replaces the fault. Open streams break at their next write.
func (l *line) set(fault http.HandlerFunc) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.fault = fault; fault != nil {
		close(l.broken)
		l.broken = make(chan struct{})
	}
}

type breakable struct {
	http.ResponseWriter
	broken func() bool
}

func (b breakable) Write(p []byte) (int, error) {
	if b.broken() {
		return 0, http.ErrHijacked
	}
	return b.ResponseWriter.Write(p)
}

func (b breakable) Unwrap() http.ResponseWriter { return b.ResponseWriter }

func reset(w http.ResponseWriter, _ *http.Request) {
	if conn, _, err := http.NewResponseController(w).Hijack(); err == nil {
		conn.Close()
	}
}

func silent(_ http.ResponseWriter, r *http.Request) {
	_ = r.ParseForm() // a server notices a closed connection only once the body is read
	<-r.Context().Done()
}

func answering(status int) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Retry-After", "1")
		http.Error(w, "no stream", status)
	}
}

// patience is how long one step may take on a busy machine.
const patience = time.Minute

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for deadline := time.Now().Add(patience); !holds(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("never: %s", what)
		}
	}
}

func shows(text string) string { return fmt.Sprintf("document.body.textContent.includes(%q)", text) }

// notebookOn serves the notebook on a channel, and signs a browser in.
func notebookOn(t *testing.T, tab webtest.Tab, channel care.Channel) (*desk, *line) {
	d := build(t, func(c *web.Config) {
		c.Channel = channel
		for i := range c.Roster[0].Pages {
			c.Roster[0].Pages[i].Channels = care.Channels(channel)
		}
	})
	d.host.SetHeartbeat(time.Second)
	l := newLine(t, d.host)
	webtest.Open(t, tab, l.url+"/signin")
	webtest.Eval[bool](t, tab, `fetch('/enter', {method: 'POST'}).then((r) => r.ok)`)
	return d, l
}

func (d *desk) write(text string) {
	d.site.Do(caretest.Resident("p1"), "notebook.write", write{text})
}

func TestTwelveTabsShareOneStreamAndRing(t *testing.T) {
	for name, browser := range map[string]string{"shared worker": "", "no shared worker": likeIOS14} {
		t.Run(name, func(t *testing.T) {
			first, world := lanBrowser(t), caretest.New(t, serviceregistry.Services()...)
			var l *line
			sites := pagetest.Sites{Services: serviceregistry.Services(), Station: world.Station("v01"), Now: world.Now}
			sites.Mount = func(h *web.Host) { l = newLine(t, h) }
			front := sites.Serve(t, first, pagetest.On(care.Desk, screen.Chinese), caretest.Staff("n01", care.Doctor)).Tab
			beforeLoad(t, front, browser+countBells)
			webtest.Open(t, front, l.url+"/test-sign-in")
			if webtest.Eval[bool](t, front, "isSecureContext") {
				t.Fatal("the desk is a secure context")
			}
			var tabs []webtest.Tab
			for range 11 {
				tab := backgroundTab(t, front)
				beforeLoad(t, tab, browser+countBells+stopHiddenTimers)
				tabs = append(tabs, tab)
			}
			load(t, l.url+"/", tabs...)
			eventually(t, "one stream", func() bool { return l.open.Load() == 1 })

			load(t, l.url+screen.Page{}.Asset("pinyin-LICENSE.txt"), front) // only tabs that nobody has viewed remain
			sites.Station.Do(care.Actor{Role: care.Visitor, Terminal: "kiosk-1"}, "identity.call", map[string]string{"path": "/"})
			for _, tab := range tabs {
				awaitParsed(t, tab, `document.querySelector('.alarm')?.textContent.includes('有人呼叫村医') && bells > 0`)
			}
			awaitParsed(t, tabs[0], "bells > 1")
			if n := l.open.Load(); n > 1 {
				t.Errorf("%d streams are open", n)
			}
		})
	}
}

func TestBrokenStreamRecovers(t *testing.T) {
	browser := lanBrowser(t)
	var running sync.WaitGroup // the channels mostly wait for retries, so more of them run at once than -parallel allows
	defer running.Wait()
	for _, channel := range []care.Channel{care.Desk, care.Portal, care.Kiosk, care.Phone} {
		running.Go(func() { t.Run(string(channel), func(t *testing.T) { recoverFromFaults(t, browser, channel) }) })
	}
}

func recoverFromFaults(t *testing.T, browser webtest.Tab, channel care.Channel) {
	tab := webtest.Window(t, browser, 1080, 900)
	if channel == care.Phone {
		beforeLoad(t, tab, likeIOS14)
	}
	d, l := notebookOn(t, tab, channel)
	l.set(reset) // the page's first request fails
	webtest.Open(t, tab, l.url+"/notebook")
	webtest.Eval[bool](t, tab, stopIdleTimer)
	for i, fault := range []http.HandlerFunc{
		reset,
		silent,
		answering(http.StatusTooManyRequests),
		answering(http.StatusBadGateway),
		answering(http.StatusOK), // a captive portal
	} {
		before, note := l.failed.Load(), fmt.Sprint("note ", i)
		l.mute.Store(i == 1)
		l.set(fault)
		webtest.Await(t, tab, notCurrent)
		eventually(t, "a retry", func() bool { return l.failed.Load() > before })
		d.write(note)
		if i == 0 {
			picture(t, tab, string(channel))
			webtest.Eval[bool](t, tab, `window.axe || __axe(), true`)
			const violations = `axe.run('#not-current', {preload: false}).then((r) => r.violations.map((v) => v.id))`
			if found := webtest.Eval[[]string](t, tab, violations); len(found) > 0 {
				t.Errorf("axe: %q", found)
			}
		}
		l.set(nil)
		webtest.Await(t, tab, shows(note)+" && !"+notCurrent)
	}
	if blocked := webtest.Blocked(t, tab); len(blocked) > 0 {
		t.Errorf("blocked: %q", blocked)
	}
}

func TestNavigationKeepsOneStream(t *testing.T) {
	browser := lanBrowser(t)
	for name, script := range map[string]string{"shared worker": "", "no shared worker": likeIOS14} {
		t.Run(name, func(t *testing.T) {
			tab := webtest.Window(t, browser, 800, 600)
			beforeLoad(t, tab, script)
			_, l := notebookOn(t, tab, care.Desk)
			const current = `document.getElementById('stream').dataset.current === 'true'`
			for i := range 3 {
				load(t, fmt.Sprint(l.url, "/notebook?n=", i), tab)
				webtest.Await(t, tab, current)
				eventually(t, "one stream", func() bool { return l.open.Load() == 1 })
			}
			webtest.Eval[bool](t, tab, `history.back(), true`)
			webtest.Await(t, tab, `location.search === '?n=1' && `+current)
			webtest.Open(t, tab, "about:blank")
			// Chromium may freeze a shared worker, with its stream, while its last page is in the back-forward cache.
			webtest.Open(t, tab, l.url+"/notebook")
			webtest.Await(t, tab, current)
			eventually(t, "one stream", func() bool { return l.open.Load() == 1 })
		})
	}
}

func picture(t *testing.T, tab webtest.Tab, name string) {
	if dir := os.Getenv("PICTURES"); dir != "" {
		webtest.Shot(t, tab, filepath.Join(dir, "not-current-"+name+".png"))
	}
}

func TestThrottledTabReplacesDeadWorker(t *testing.T) {
	first := lanBrowser(t)
	_, l := notebookOn(t, first, care.Desk)
	hidden := backgroundTab(t, first)
	beforeLoad(t, hidden, throttleIntervals+`window.workers = [];
		window.SharedWorker = class extends SharedWorker { constructor(url) { super(url); workers.push(this); } };`)
	load(t, l.url+"/notebook", hidden)
	webtest.Eval[bool](t, hidden, stopIdleTimer)
	webtest.Eval[bool](t, hidden, `new Promise((resolve) => workers[0].port.addEventListener('message', () => {
		workers[0].port.close();
		resolve(true);
	}))`)
	awaitParsed(t, hidden, "workers.length === 2")
}

func TestVisiblePagesUpdateAndHiddenOnesCatchUp(t *testing.T) {
	first := lanBrowser(t)
	d, l := notebookOn(t, first, care.Desk)
	second, hidden := webtest.Window(t, first, 800, 600), backgroundTab(t, first)
	load(t, l.url+"/notebook", first, second, hidden)
	for _, tab := range []webtest.Tab{first, second, hidden} {
		webtest.Eval[bool](t, tab, stopIdleTimer)
	}
	d.write("headache")
	webtest.Await(t, first, shows("headache"))
	webtest.Await(t, second, shows("headache"))
	eventually(t, "one stream", func() bool { return l.open.Load() == 1 })
	awaitParsed(t, hidden, notCurrent+" && !"+shows("headache"))
	bringToFront(t, hidden)
	awaitParsed(t, hidden, shows("headache")+" && !"+notCurrent)
}

func TestPatchesKeepTheOtherRowsAndRenewKeys(t *testing.T) {
	tab := lanBrowser(t)
	d, l := notebookOn(t, tab, care.Desk)
	d.write("note 0")
	webtest.Open(t, tab, l.url+"/notebook")
	webtest.Eval[bool](t, tab, stopIdleTimer)
	webtest.Eval[bool](t, tab, `window.first = live.querySelector('li'), true`)
	const key = `live.querySelector('[name=key]').value`
	notes := []string{"note 0"}
	for i := range 3 {
		before := webtest.Eval[string](t, tab, key)
		notes = append(notes, fmt.Sprint("note ", i+1))
		d.write(notes[i+1])
		webtest.Await(t, tab, shows(notes[i+1]))
		got := webtest.Eval[string](t, tab, `[...live.querySelectorAll('li')].map((li) => li.textContent).sort().join()`)
		if got != strings.Join(notes, ",") {
			t.Errorf("the rows are %s", got)
		}
		if !webtest.Eval[bool](t, tab, fmt.Sprintf(`first.isConnected && %s !== %q`, key, before)) {
			t.Error("an unchanged row was replaced, or the form kept its key")
		}
	}
}

func TestRepaintKeepsTextFocusAndScroll(t *testing.T) {
	tab, d := webtest.Browser(t, 800, 600), open(t)
	webtest.Open(t, tab, d.server.URL+"/")
	got := webtest.Eval[string](t, tab, `(() => {
		const region = document.querySelector('main').appendChild(Object.assign(document.createElement('div'), {id: 'r'}));
		const row = (name, key) => '\n<form><b>' + name + '</b><input type="hidden" name="key" value="' + key + '">' +
			'<input name="text"><div class="box"><p>' + name + '<br><br><br><br></p></div></form>';
		const paint = (html) => document.dispatchEvent(new CustomEvent('live:html',
			{detail: '<hx-partial hx-target="#r" hx-swap="innerMorph">' + html + '</hx-partial>'}));
		paint(row('a', 1) + row('b', 1) + row('c', 1));
		const field = region.children[1].elements.text, box = region.children[1].querySelector('.box');
		document.styleSheets[0].insertRule('#r .box{display:block!important;height:20px!important;overflow:auto!important}');
		field.focus();
		field.value = 'typed';
		box.scrollTop = 10;
		paint('new ' + row('b', 2) + row('c', 2) + row('d', 2));
		const rows = [...region.children].map((f) => f.firstChild.textContent + f.elements.key.value + f.elements.text.value);
		return [region.firstChild.data.trim(), ...rows, document.activeElement === field, box.scrollTop].join();
	})()`)
	if want := "new,b2typed,c2,d2,true,10"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestEndOfSessionClearsEveryTab(t *testing.T) {
	browser := lanBrowser(t)
	const signOut = `document.querySelector('form.leave button').click()`
	for name, c := range map[string]struct {
		browser string
		end     func(*testing.T, *desk, *line, webtest.Tab)
	}{
		"sign-out": {"", func(t *testing.T, _ *desk, _ *line, tab webtest.Tab) { webtest.Follow(t, tab, signOut) }},
		"sign-out without stream or shared worker": {likeIOS14, func(t *testing.T, _ *desk, l *line, tab webtest.Tab) {
			l.set(reset)
			webtest.Follow(t, tab, signOut)
		}},
		"idle timer": {likeIOS14, func(t *testing.T, _ *desk, _ *line, tab webtest.Tab) {
			webtest.Follow(t, tab, `document.querySelector('idle-timer').since = 0`)
		}},
		"expiry at the host": {"", func(t *testing.T, d *desk, _ *line, tab webtest.Tab) {
			d.advance(2 * time.Minute)
			webtest.Await(t, tab, `location.pathname === '/signin'`)
		}},
		"another user": {likeIOS14, func(t *testing.T, d *desk, l *line, tab webtest.Tab) {
			d.mountSecondUser()
			webtest.Eval[bool](t, tab, `fetch('/enter-second', {method: 'POST'}).then((r) => r.ok)`)
			webtest.Open(t, tab, l.url+"/notebook/find")
		}},
	} {
		t.Run(name, func(t *testing.T) {
			first := webtest.Window(t, browser, 1080, 900)
			d, l := notebookOn(t, first, care.Desk)
			d.write("headache")
			second := backgroundTab(t, first)
			for _, tab := range []webtest.Tab{first, second} {
				beforeLoad(t, tab, c.browser)
				load(t, l.url+"/notebook", tab)
				awaitParsed(t, tab, shows("headache"))
			}
			webtest.Eval[bool](t, second, stopIdleTimer)
			c.end(t, d, l, first)
			awaitParsed(t, second, `location.pathname !== '/notebook' && !`+shows("headache"))
		})
	}
}

func TestExpiredSessionKeepsUnsavedText(t *testing.T) {
	tab, d := webtest.Browser(t, 1080, 900), editor(t, t.TempDir(), writePath, noteControls)
	webtest.Open(t, tab, d.server.URL+"/signin")
	webtest.Eval[bool](t, tab, `fetch('/enter', {method: 'POST'}).then((r) => r.ok)`)
	webtest.Open(t, tab, d.server.URL+"/edit")
	const cleared = `(viewer) => {
		document.dispatchEvent(new CustomEvent('live:session', {detail: {viewer, exit: '/'}}));
		return !document.querySelector('textarea');
	}`
	got := webtest.Eval[[]bool](t, tab, `document.querySelector('textarea').dispatchEvent(new Event('input', {bubbles: true})),
		['visitor', 'another user'].map(`+cleared+`)`)
	if got[0] || !got[1] {
		t.Errorf("cleared at expiry: %t, for another user: %t", got[0], got[1])
	}
}

func (d *desk) mountSecondUser() {
	d.host.Handle("POST /enter-second", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		who := web.Session{Actor: caretest.Resident("p2"), Name: "李*", Idle: time.Minute, Most: time.Hour}
		if err := d.host.Sessions.Begin(w, who); err != nil {
			d.t.Error(err)
		}
	}))
}
