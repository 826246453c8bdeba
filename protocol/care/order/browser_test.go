package order_test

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
	"xiangyi/protocol/care/order"
	"xiangyi/protocol/care/report"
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
	if d.channel == care.Phone || d.channel == care.Portal {
		site = f.county
	}
	if d.channel == care.Phone {
		services = phone.Select(services).Roster
	}
	sessions := &web.Sessions{Cookie: string(d.channel), Rand: rand.Reader, Now: f.Now}
	host, err := web.New(web.Config{
		Channel: d.channel, Engine: site.Engine, Store: site.Model, Roster: services, Sessions: sessions,
		Screens: look.Screens, Words: look.Words, Static: look.Static, SignIn: "/identity/signin",
		Now: f.Now, Rand: rand.Reader, Log: slog.Default(),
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
		webtest.Shot(b.t, b.tab, filepath.Join(dir, filepath.Base(b.t.Name())+"-"+name+".png"))
	}
	text, want := b.text(), zh
	if b.lang == screen.English {
		if want = en; regexp.MustCompile(`\p{Han}`).MatchString(placeNames.Replace(text)) {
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

var placeNames = strings.NewReplacer("示范县人民医院", "", "石坝镇卫生院", "", "示范县城关镇健康路1号", "")

var pointerLimits = webtest.Limits{TargetPx: 44, FontMM: 14 * 25.4 / 96}

func (b *browser) fill(fields ...string) {
	for i := 0; i < len(fields); i += 2 {
		webtest.Eval[string](b.t, b.tab, fmt.Sprintf("document.querySelector('main [name=%s]').value = %q", fields[i], fields[i+1]))
	}
}

func (b *browser) do(action string) {
	b.t.Helper()
	b.press("[action='/do/order." + action + "'] button")
}

// book goes from the start button to the submitted order.
func (b *browser) book(check func(name, zh, en string)) care.ID {
	b.do("start")
	check("question", "胸痛", "chest pain")
	for b.has("[name=reply]") {
		b.do("answer")
	}
	check("days", "哪天去", "Which day")
	b.press("main a.tile")
	b.press("main a.tile")
	check("confirm", "2030-01-15 08:00", "2030-01-15 08:00")
	b.do("submit")
	return webtest.Eval[care.ID](b.t, b.tab, "location.pathname.split('/').pop()")
}

func unchecked(_, _, _ string) {}

func TestInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	first, panel := webtest.Browser(t, 800, 600), screen.Metric{WidthPx: 1080, WidthMM: 398}
	for name, d := range map[string]display{
		"elder": {care.Kiosk, 1080, 1920, panel, webtest.Elder, true, screen.Chinese},
		"phone": {care.Phone, 360, 740, screen.Metric{}, pointerLimits, false, screen.English},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			f.residentJourney(f.serve(first, d, anna))
		})
	}
	t.Run("staff", func(t *testing.T) { setUp(t).staffJourney(first) })
}

func (f *fixture) residentJourney(b *browser) {
	f.report(anna, "old", "", "5.2", report.Final, f.Now().AddDate(-1, 0, 0))
	b.open("/order")
	b.check("tests", "尿液分析", "Urinalysis")
	b.press("main a.tile")
	id := b.book(unchecked)
	b.press("[href*='cancel=']")
	b.do("cancel")
	f.expect(id, order.Cancelled)
	b.open("/checkup")
	b.press("[href*='choose=population']")
	b.press("[href*='=adult']")
	b.check("packages", "基础体检套餐", "Basic check-up")
	b.press("[href$='" + basic + "']")
	b.check("package", "腹部超声", "Abdominal ultrasound")
	id = b.book(b.check)
	f.Settle()
	b.await(`!!document.querySelector("[href^='/payment/order/']")`)
	b.check("unpaid", "280.00", "280.00")
	f.must(f.pay(id))
	f.report(anna, "new", f.get(id).Number, "6.5", report.Final, f.Now())
	b.open("/order/mine")
	b.check("mine", "医院已出报告", "Report issued")
	b.press("[href$='" + string(id) + "']")
	b.press("main [href^='/report/']")
	if b.check("report", "比去年高", "Higher than last year"); !b.has("main [href^='/consult/'][href*='c1.new']") {
		b.t.Error("the report does not lead to its interpretation")
	}
}

func (f *fixture) staffJourney(first webtest.Tab) {
	d := display{care.Desk, 1366, 768, screen.Metric{}, pointerLimits, false, screen.English}
	b := f.serve(first, d, village)
	b.open("/order/person/bo")
	b.check("person", "", "Chest X-ray")
	id := b.book(unchecked)
	f.must(f.pay(id))
	d.channel = care.Portal
	b = f.serve(first, d, doctor)
	b.open("/order/match/" + string(f.report(bo, "r", "404", "5.0", report.Final, f.Now())))
	b.check("match", "", "404")
	b.press("main td button")
	f.expect(id, order.Completed)
	f.order(f.station, anna, xray, "pregnancy=unknown")
	b.open("/order/work")
	b.check("work", "", "Chest X-ray")
	b.press("main td a")
	b.check("review", "", "unsure")
	b.fill("text", "hCG <b>negative</b>")
	b.do("assess")
	b.check("sign", "", "Chest X-ray")
	b.open("/order/edit/c1?category=checkup")
	b.fill("code", "S1", "name", "School", "price", "１２.5", "doctor", "d01", "description", "x", "preparation", "x",
		"type", "school", "items", "Height\nHBsAg")
	webtest.Eval[bool](b.t, b.tab, "document.querySelector('[value=fasting]').checked = true")
	b.do("set-offering")
	b.check("edit", "", "hepatitis B")
	b.fill("items", "Height")
	b.do("set-offering")
	b.check("catalogue", "", "12.50")
	if o := read[order.Offering](f.county, order.KindOffering, "c1.s1"); o.Type != "school" || len(o.Questions) != 1 {
		b.t.Errorf("the refused form lost input: %+v", o)
	}
	b.press("[href='/order/schedule/c1/ecg']")
	b.check("schedule", "", "Closed days")
	b.fill("times", "14:30")
	if b.do("set-schedule"); !strings.Contains(b.text(), "14:30") {
		b.t.Error("the schedule was not saved")
	}
}
