// Package pagetest drives the pages of caretest sites in a browser, on any channel.
package pagetest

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
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/phone"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
)

// Display is a channel on one kind of screen.
type Display struct {
	Channel       care.Channel
	Width, Height int
	Metric        screen.Metric
	Limits        webtest.Limits
	Elder         bool
	Lang          screen.Lang

	Equipped bool // a kiosk with all that takes room: a voice, a microphone, a cuff and the hand-over to a phone
	Switched bool // elder mode follows the page's switch, not Elder
}

func (d Display) frame(_ *http.Request, _ web.Session, c *screen.Chrome) {
	if c.Metric = d.Metric; !d.Switched {
		c.Mode.Elder = d.Elder
	}
	if !d.Equipped {
		return
	}
	c.Who, c.Place = "王*例", "青石村卫生站"
	if d.Channel == care.Kiosk {
		c.Handover, c.Freshness.Sync.State = true, screen.SyncDelivered
		c.Speech = screen.Speech{Source: "/aloud/silent.wav", Talk: true}
	}
}

func (d Display) welcome(_ *http.Request, who web.Session, home *web.Home) {
	if !d.Equipped || d.Channel != care.Kiosk {
		return
	}
	if home.AskForCard = who.IsVisitor(); !home.AskForCard {
		home.Shortcut = &screen.Button{Label: "马上量血压", Icon: "heart-pulse", Look: screen.Primary, Href: "/exam"}
	}
}

// On returns a channel's usual screen.
func On(channel care.Channel, lang screen.Lang) Display {
	d := Display{Channel: channel, Width: 1366, Height: 768, Lang: lang}
	d.Limits = webtest.Limits{TargetPx: 44, FontMM: 14 * 25.4 / 96}
	switch channel {
	case care.Kiosk:
		d.Width, d.Height, d.Metric, d.Limits = 1080, 1920, screen.Metric{WidthPx: 1080, WidthMM: 398}, webtest.Standard
	case care.Phone:
		d.Width, d.Height = 360, 740
	}
	return d
}

// WideElderKiosk returns ElderKiosk in landscape, where it has the least room.
func WideElderKiosk() Display {
	d := ElderKiosk()
	d.Width, d.Height, d.Metric = 1920, 1080, screen.Metric{WidthPx: 1920, WidthMM: 476}
	return d
}

// ElderKiosk returns the kiosk in Chinese and in elder mode.
func ElderKiosk() Display {
	d := On(care.Kiosk, screen.Chinese)
	d.Elder, d.Limits = true, webtest.Elder
	return d
}

// Sites are what the pages come from: the county for phone and portal, otherwise the station.
type Sites struct {
	Services        []care.Service
	Station, County *caretest.Site
	Now             func() time.Time
	Blobs           web.Blobs       // for uploads; may be nil
	Voice           web.Voice       // reads pages aloud; may be nil
	Names           []string        // that stay Chinese on English pages
	Mount           func(*web.Host) // adds a host's own handlers; may be nil
}

// Browser is a signed-in window.
type Browser struct {
	Display
	T     *testing.T
	Tab   webtest.Tab
	base  string
	names *strings.Replacer
}

// Serve opens the home page as who, in a new window of first's browser.
func (w Sites) Serve(t *testing.T, first webtest.Tab, d Display, who care.Actor) *Browser {
	services, site := w.Services, w.Station
	look, err := web.LoadLook(serviceregistry.Screens(services), []screen.Theme{screen.Page{}.Skin()}, []screen.Metric{d.Metric})
	if err != nil {
		t.Fatal(err)
	}
	if d.Channel == care.Phone || d.Channel == care.Portal {
		site = w.County
	}
	if d.Channel == care.Phone {
		services = phone.Select(services).Roster
	}
	sessions := &web.Sessions{Cookie: string(d.Channel), Rand: rand.Reader, Now: w.Now}
	host, err := web.New(web.Config{
		Channel: d.Channel, Engine: site.Engine, Store: site.Model, Roster: services, Sessions: sessions,
		Screens: look.Screens, Words: look.Words, Static: look.Static, SignIn: "/identity/signin",
		Now: w.Now, Rand: rand.Reader, Log: slog.Default(), Blobs: w.Blobs, Voice: w.Voice,
		Frame: d.frame, Welcome: d.welcome,
	})
	if err != nil {
		t.Fatal(err)
	}
	if w.Mount != nil {
		w.Mount(host)
	}
	host.Handle("GET /test-sign-in", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if err := sessions.Begin(w, web.Session{Actor: who, Name: "A", Idle: time.Hour, Most: time.Hour}); err != nil {
			t.Error(err)
		}
		http.Redirect(w, r, "/", http.StatusSeeOther)
	}))
	server := httptest.NewServer(host)
	t.Cleanup(func() { host.Close(); server.Close() })
	var pairs []string
	for _, name := range w.Names {
		pairs = append(pairs, name, "")
	}
	b := &Browser{d, t, webtest.Window(t, first, d.Width, d.Height), server.URL, strings.NewReplacer(pairs...)}
	b.Open("/test-sign-in")
	if webtest.Eval[screen.Lang](t, b.Tab, "document.documentElement.lang") != d.Lang {
		b.Press("[name=lang]")
	}
	return b
}

// Open loads a path.
func (b *Browser) Open(path string) { webtest.Open(b.T, b.Tab, b.base+path) }

// Text returns the text of the main region.
func (b *Browser) Text() string {
	return webtest.Eval[string](b.T, b.Tab, "document.querySelector('main').innerText")
}

// Has reports whether an element matches.
func (b *Browser) Has(selector string) bool {
	return webtest.Eval[bool](b.T, b.Tab, fmt.Sprintf("!!document.querySelector(%q)", selector))
}

// Await waits until a script is true.
func (b *Browser) Await(condition string) {
	b.T.Helper()
	for deadline := time.Now().Add(30 * time.Second); ; {
		// A script fails while the page is being replaced.
		if holds, err := chromedp.Run(b.Tab, chromedp.Evaluate[bool](condition)); holds && err == nil {
			return
		}
		if time.Sleep(20 * time.Millisecond); time.Now().After(deadline) {
			b.T.Fatalf("never %s: %s", condition, b.Text())
		}
	}
}

// Press clicks an element and waits for the next page.
func (b *Browser) Press(selector string) {
	b.T.Helper()
	if !b.Has(selector) {
		b.T.Fatalf("no %s in: %s", selector, b.Text())
	}
	webtest.Follow(b.T, b.Tab, fmt.Sprintf("document.querySelector(%q).click()", selector))
}

// Check holds a page to its channel's limits, and looks for its Chinese or English words.
// It saves a screenshot if PICTURES names a folder.
func (b *Browser) Check(name, zh, en string) {
	b.T.Helper()
	if dir := os.Getenv("PICTURES"); dir != "" {
		file := fmt.Sprintf("%s-%s-%s-%s.png", filepath.Base(b.T.Name()), b.Channel, b.Lang, name)
		webtest.Shot(b.T, b.Tab, filepath.Join(dir, file))
	}
	text, want := b.Text(), zh
	if b.Lang == screen.English {
		if want = en; regexp.MustCompile(`\p{Han}`).MatchString(b.names.Replace(text)) {
			b.T.Errorf("%s is not all English: %s", name, text)
		}
	}
	if !strings.Contains(text, want) {
		b.T.Errorf("%s lacks %q: %s", name, want, text)
	}
	webtest.Clean(b.T, b.Tab)
	for _, broken := range webtest.Measure(b.T, b.Tab, b.Metric.PxPerMM()).Against(b.Limits) {
		b.T.Errorf("%s: %s", name, broken)
	}
}

// Fits checks that a kiosk's page does not scroll, and that its dock is one row.
func (b *Browser) Fits(name string) {
	b.T.Helper()
	if b.Channel != care.Kiosk {
		return
	}
	if over := webtest.Eval[int](b.T, b.Tab, "document.documentElement.scrollHeight - innerHeight"); over > 1 {
		b.T.Errorf("%s scrolls by %d px", name, over)
	}
	const rows = `new Set([...document.querySelectorAll('.dock :is(a, button, summary):not(details div *)')]
		.filter((e) => e.checkVisibility()).map((e) => Math.round(e.getBoundingClientRect().top))).size`
	if n := webtest.Eval[int](b.T, b.Tab, rows); n != 1 {
		b.T.Errorf("%s: the dock has %d rows", name, n)
	}
}

// Filled checks that a kiosk's step fits, and that it uses a portrait panel.
func (b *Browser) Filled(name string) {
	b.T.Helper()
	b.Fits(name)
	if b.Channel != care.Kiosk || b.Width > b.Height {
		return
	}
	empty := webtest.Empty(b.T, b.Tab, b.Metric.PxPerMM())
	b.T.Logf("%s leaves %.0f%% empty", name, 100*empty)
	if empty > webtest.MostEmpty {
		b.T.Errorf("%s leaves more than %.0f%% of the panel empty", name, 100*webtest.MostEmpty)
	}
}

// Pictured checks that the page draws the named picture, large enough to make out, beside some text.
func (b *Browser) Pictured(name string) {
	b.T.Helper()
	const drawn = `[...document.querySelectorAll('main [data-picture=%q]')].some((e) => e.getBBox().width > 80 &&
		e.getBoundingClientRect().width >= 48 && e.parentElement.innerText.trim() !== '')`
	if !webtest.Eval[bool](b.T, b.Tab, fmt.Sprintf(drawn, name)) {
		b.T.Errorf("no picture %q beside: %s", name, b.Text())
	}
}

// Fill sets fields, given as pairs of name and value.
func (b *Browser) Fill(fields ...string) {
	for i := 0; i < len(fields); i += 2 {
		webtest.Eval[string](b.T, b.Tab, fmt.Sprintf("document.querySelector('main [name=%s]').value = %q", fields[i], fields[i+1]))
	}
}

// ChooseFirst ticks the first option of a question.
func (b *Browser) ChooseFirst(name string) {
	webtest.Eval[bool](b.T, b.Tab, fmt.Sprintf("document.querySelector('main [name=%s]').checked = true", name))
}
