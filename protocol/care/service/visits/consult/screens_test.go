package consult_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/phone"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/seal"
)

var kioskPanel = screen.Metric{WidthPx: 1080, WidthMM: 398}

// memoryBlobs stands for the blob stores of all sites.
type memoryBlobs struct{ sync.Map }

func (m *memoryBlobs) Put(mediaType string, data []byte) (string, error) {
	ref := seal.Sum(data).String()
	m.Store(ref, care.File{Type: mediaType, Data: data})
	return ref, nil
}

func (m *memoryBlobs) Read(ref string) (string, []byte, error) {
	if file, ok := m.Load(ref); ok {
		return file.(care.File).Type, file.(care.File).Data, nil
	}
	return "", nil, protocol.ErrNotFound
}

var testBlobs memoryBlobs

// userScreen is a browser window in which somebody is signed in to one channel of a site.
type userScreen struct {
	f       *fixture
	tab     webtest.Tab
	base    string
	channel care.Channel
}

const wrongCode = "000000"

// serve hosts a channel and opens a window on it. Its real-name check passes everything but wrongCode.
func (f *fixture) serve(browser webtest.Tab, at *caretest.Site, channel care.Channel, who care.Actor) *userScreen {
	if who == doctor {
		who.Assurance = 3 // signed in with a second factor
	}
	services, theme := serviceregistry.Services(), screen.ThemeNamed("xiangyi")
	look, err := web.LoadLook(serviceregistry.Screens(services), []screen.Theme{theme}, []screen.Metric{kioskPanel})
	if err != nil {
		f.t.Fatal(err)
	}
	width, height, metric := 1366, 900, screen.Metric{}
	switch channel {
	case care.Kiosk:
		width, height, metric = 1080, 1920, kioskPanel
	case care.Phone:
		width, height, services = 360, 740, phone.Select(services).Roster
	}
	sessions := &web.Sessions{Cookie: string(channel) + string(who.ID), Key: seal.Key{1}, Rand: rand.Reader, Now: f.Now}
	host, err := web.New(web.Config{
		Channel: channel, Engine: at.Engine, Store: at.Model, Roster: services, Sessions: sessions, Blobs: &testBlobs,
		Screens: look.Screens, Words: look.Words, Static: look.Static, DraftDir: f.t.TempDir(),
		Wait: time.Minute, Now: f.Now, Rand: rand.Reader, Log: slog.Default(),
		Frame: func(_ *http.Request, _ web.Session, c *screen.Chrome) { c.Theme, c.Metric = theme, metric },
		Again: func(_ context.Context, who care.Actor, sent url.Values, _ protocol.ActionName, _ string) (care.Actor, error) {
			if sent.Get("again.code") == wrongCode {
				return who, protocol.Refuse("pin-wrong", "本机口令有误，请再输入一次").OnField("again.code")
			}
			return verified(who), nil
		},
	})
	if err != nil {
		f.t.Fatal(err)
	}
	host.Handle("GET /test/enter", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if err := sessions.Begin(w, web.Session{Actor: who, Name: string(who.ID), Idle: time.Hour, Most: time.Hour}); err != nil {
			f.t.Error(err)
		}
		fmt.Fprint(w, "signed in")
	}))
	server := httptest.NewServer(host)
	f.t.Cleanup(func() { host.Close(); server.CloseClientConnections(); server.Close() })
	s := &userScreen{f, webtest.Window(f.t, browser, width, height), server.URL, channel}
	s.open("/test/enter")
	return s
}

func (s *userScreen) open(path string) { webtest.Open(s.f.t, s.tab, s.base+path) }

func (s *userScreen) run(script string, args ...any) string {
	s.f.t.Helper()
	return webtest.Eval[string](s.f.t, s.tab, "String((() => {"+fmt.Sprintf(script, args...)+"})())")
}

// until replicates between the sites until a condition holds in the page.
func (s *userScreen) until(condition string, args ...any) {
	s.f.t.Helper()
	script := fmt.Sprintf("document.readyState === 'complete' && !!("+condition+")", args...)
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(50 * time.Millisecond) {
		s.f.Settle()
		if ok, _ := chromedp.Run(s.tab, chromedp.Evaluate[bool](script)); ok { // it fails during a navigation
			return
		}
	}
	s.f.t.Fatalf("%s: never true: %s\n%s", s.channel, script, s.run("return document.body.innerText"))
}

func (s *userScreen) says(text string) {
	s.f.t.Helper()
	s.until("document.querySelector('main').innerText.includes(%q)", text)
}

// press clicks the visible control with a text.
func (s *userScreen) press(text string) {
	s.f.t.Helper()
	const control = "[...document.querySelectorAll('main :is(a,button,label,summary)')]" +
		".findLast((e) => e.checkVisibility() && e.innerText.includes(%q))"
	s.until(control, text)
	s.run(control+".click()", text)
}

// openDetails goes from a question's confirmation to its optional fields.
func (s *userScreen) openDetails() {
	s.f.t.Helper()
	s.says("这样问医生")
	s.run("document.querySelector('[data-step=details]').click()")
	s.says("对什么过敏")
}

// follow presses a control that loads a page.
func (s *userScreen) follow(text string) {
	s.f.t.Helper()
	s.run("window.stale = true")
	s.press(text)
	s.until("!window.stale")
}

func (s *userScreen) fill(name, value string) {
	s.f.t.Helper()
	s.run("const e = document.getElementById('f-%s'); e.value = %q; e.dispatchEvent(new Event('input', {bubbles: true}))", name, value)
}

var hanText = regexp.MustCompile(`\p{Han}+`)

// recordedText is what the fixtures' doctors wrote or left prefilled. English pages show it as recorded.
var recordedText = strings.NewReplacer("多喝水", "", "未记录", "", "不详，请当面核实", "")

// judge checks the open page in English with large print, then in Chinese. SHOTS names a folder for screenshots.
func (s *userScreen) judge(name string) {
	t := s.f.t
	t.Helper()
	path := s.run("return location.pathname + location.search")
	for _, look := range []string{"en&elder=on", "zh-CN&elder=off"} {
		webtest.Eval[bool](t, s.tab,
			"fetch('/look', {method: 'POST', redirect: 'manual', body: new URLSearchParams('lang="+look+"')}).then(() => true)")
		s.open(path)
		if dir := os.Getenv("SHOTS"); dir != "" {
			webtest.Shot(t, s.tab, filepath.Join(dir, fmt.Sprintf("%s-%s-%.2s.png", s.channel, name, look)))
		}
		s.run("document.querySelectorAll('main details').forEach((d) => { d.open = true }); scrollTo(0, 0)")
		limits, text := webtest.Elder, s.run("return document.querySelector('main').innerText")
		if strings.HasPrefix(look, "zh") {
			limits = webtest.Standard
			webtest.Clean(t, s.tab)
		} else if left := hanText.FindAllString(recordedText.Replace(text), -1); left != nil {
			t.Errorf("%s %s: untranslated: %v", s.channel, name, left)
		}
		if s.channel != care.Kiosk {
			limits = webtest.Limits{TargetPx: 44}
		}
		for _, broken := range webtest.Measure(t, s.tab, kioskPanel.PxPerMM()).Against(limits) {
			t.Errorf("%s %s %s: %s", s.channel, name, look, broken)
		}
	}
}
