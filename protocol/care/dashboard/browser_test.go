package dashboard_test

import (
	"crypto/rand"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/roster"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/phone"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
)

// display is a channel on one kind of screen.
type display struct {
	channel       care.Channel
	width, height int
	metric        screen.Metric
	limits        webtest.Limits
	elder         bool
	lang          screen.Lang
}

type browser struct {
	display
	t    *testing.T
	tab  webtest.Tab
	base string
}

// serve shows a site's pages to somebody who is signed in.
func (f *fixture) serve(first webtest.Tab, d display, who care.Actor) *browser {
	t, services, site := f.t, services, f.station
	look, err := web.LoadLook(roster.Screens(services), []screen.Theme{screen.Page{}.Skin()}, []screen.Metric{d.metric})
	if err != nil {
		t.Fatal(err)
	}
	if d.channel != care.Kiosk {
		site = f.county
	}
	if d.channel == care.Phone {
		services = phone.Select(services).Roster
	}
	sessions := &web.Sessions{Cookie: string(d.channel), Rand: rand.Reader, Now: f.Now}
	host, err := web.New(web.Config{
		Channel: d.channel, Engine: site.Engine, Store: site.Model, Roster: services, Sessions: sessions,
		Screens: look.Screens, Words: look.Words, Static: look.Static, SignIn: "/identity/signin",
		Now: f.Now, Rand: rand.Reader, Log: slog.Default(), Blobs: &photos,
		Frame: func(_ *http.Request, _ web.Session, c *screen.Chrome) { c.Metric, c.Mode.Elder = d.metric, d.elder },
	})
	if err != nil {
		t.Fatal(err)
	}
	host.Handle("GET /test-sign-in", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if err := sessions.Begin(w, web.Session{Actor: who, Name: "A", Idle: time.Hour, Most: time.Hour}); err != nil {
			t.Error(err)
		}
		http.Redirect(w, r, "/", http.StatusSeeOther)
	}))
	server := httptest.NewServer(host)
	t.Cleanup(func() { host.Close(); server.Close() })
	b := &browser{d, t, webtest.Window(t, first, d.width, d.height), server.URL}
	b.open("/test-sign-in")
	if webtest.Eval[screen.Lang](t, b.tab, "document.documentElement.lang") != d.lang {
		b.press("[name=lang]")
	}
	return b
}

func (b *browser) open(path string) { webtest.Open(b.t, b.tab, b.base+path) }

func (b *browser) text() string {
	return webtest.Eval[string](b.t, b.tab, "document.querySelector('main').innerText")
}

func (b *browser) has(selector string) bool {
	return webtest.Eval[bool](b.t, b.tab, fmt.Sprintf("!!document.querySelector(%q)", selector))
}

func (b *browser) await(condition string) {
	b.t.Helper()
	for deadline := time.Now().Add(30 * time.Second); ; {
		// A script fails while the page is being replaced.
		if holds, err := chromedp.Run(b.tab, chromedp.Evaluate[bool](condition)); holds && err == nil {
			return
		}
		if time.Sleep(20 * time.Millisecond); time.Now().After(deadline) {
			b.t.Fatalf("never %s: %s", condition, b.text())
		}
	}
}

func (b *browser) press(selector string) {
	b.t.Helper()
	if !b.has(selector) {
		b.t.Fatalf("no %s in: %s", selector, b.text())
	}
	click := fmt.Sprintf("setTimeout(() => document.querySelector(%q).click()); window.old = true", selector)
	webtest.Eval[bool](b.t, b.tab, click)
	b.await("!window.old && document.readyState === 'complete'")
}

// check holds a page to its channel's limits, and looks for its Chinese or English words.
func (b *browser) check(name, zh, en string) {
	b.t.Helper()
	if dir := os.Getenv("PICTURES"); dir != "" {
		webtest.Shot(b.t, b.tab, filepath.Join(dir, fmt.Sprintf("%s-%s-%s.png", b.channel, b.lang, name)))
	}
	text, want := b.text(), zh
	if b.lang == screen.English {
		if want = en; regexp.MustCompile(`\p{Han}`).MatchString(text) {
			b.t.Errorf("%s is not all English: %s", name, text)
		}
	}
	if !strings.Contains(text, want) {
		b.t.Errorf("%s lacks %q: %s", name, want, text)
	}
	webtest.Clean(b.t, b.tab)
	for _, broken := range webtest.Measure(b.t, b.tab, b.metric.PxPerMM()).Against(b.limits) {
		b.t.Errorf("%s: %s", name, broken)
	}
}

var pointerLimits = webtest.Limits{TargetPx: 44, FontMM: 14 * 25.4 / 96}

func (b *browser) fill(fields ...string) {
	for i := 0; i < len(fields); i += 2 {
		webtest.Eval[string](b.t, b.tab, fmt.Sprintf("document.querySelector('main [name=%s]').value = %q", fields[i], fields[i+1]))
	}
}

func (b *browser) do(action string) {
	b.t.Helper()
	b.press("[action='/do/" + action + "'] .primary")
}

func TestDashboardInABrowser(t *testing.T) {
	first, f := webtest.Browser(t, 800, 600), setUp(t)
	f.useEverything()
	f.overview("", "")
	b := f.serve(first, display{care.Portal, 1366, 768, screen.Metric{}, pointerLimits, false, screen.Chinese}, supervisor)
	b.open("/dashboard")
	b.check("dashboard", "1 个站点当月无数据", "")
	b.press("[name=lang]")
	b.lang = screen.English
	b.fill("site", "v01")
	b.press(".dashboard-filters button")
	b.check("dashboard", "", "64.3%")
	b.press("main [href^='/dashboard/findings']")
	b.fill("title", "<b>Long waits")
	b.do("dashboard.assign")
	b.check("findings", "", "Choose who")
	b.fill("owner", "v11")
	b.do("dashboard.assign")
	b.check("finding", "", "<b>Long waits")
	b.fill("result", "We open earlier")
	b.do("dashboard.resolve")
	if text := b.text(); !strings.Contains(text, "Resolved") || !strings.Contains(text, "East") {
		t.Error(text)
	}
}
