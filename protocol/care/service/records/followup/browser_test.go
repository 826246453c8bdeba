package followup_test

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/seal"
)

type browser struct {
	*fixture
	tab  webtest.Tab
	base string
}

func (b *browser) must(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

func (b *browser) signIn(at *caretest.Site, channel care.Channel, who care.Actor) {
	theme := screen.ThemeNamed("xiangyi")
	look, err := web.LoadLook(serviceregistry.Screens(services), []screen.Theme{theme}, nil)
	b.must(err)
	sessions := &web.Sessions{Cookie: string(channel), Key: seal.Key{1}, Rand: rand.Reader, Now: b.Now}
	host, err := web.New(web.Config{
		Channel: channel, Engine: at.Engine, Store: at.Model, Roster: services, Sessions: sessions,
		Screens: look.Screens, Words: look.Words, Static: look.Static, DraftDir: b.t.TempDir(),
		Wait: time.Minute, Now: b.Now, Rand: rand.Reader, Log: slog.Default(),
		Frame: func(_ *http.Request, _ web.Session, c *screen.Chrome) { c.Theme = theme },
	})
	b.must(err)
	host.Handle("GET /test/enter", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, sessions.Begin(w, web.Session{Actor: who, Name: string(who.ID), Idle: time.Hour, Most: time.Hour}))
	}))
	server := httptest.NewServer(host)
	b.t.Cleanup(func() { host.Close(); server.CloseClientConnections(); server.Close() })
	b.base = server.URL
	b.open("/test/enter")
}

func (b *browser) open(path string) { webtest.Open(b.t, b.tab, b.base+path) }

func (b *browser) run(script string, args ...any) string {
	b.t.Helper()
	return webtest.Eval[string](b.t, b.tab, "(async () => {"+fmt.Sprintf(script, args...)+"})().then(String)")
}

func (b *browser) text() string { return b.run("return document.querySelector('main').innerText") }

// press fills in pairs of name and value, clicks the first control with a text, and returns the next page's text.
func (b *browser) press(text string, fields ...string) string {
	b.t.Helper()
	for i := 0; i < len(fields); i += 2 {
		b.run("document.getElementsByName(%q)[0].value = %q", fields[i], fields[i+1])
	}
	b.run(`window.stale = true;
		[...document.querySelectorAll('main :is(a,button)')].find((e) => e.textContent.includes(%q)).click()`, text)
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(30 * time.Millisecond) {
		// Evaluating fails during a navigation.
		if ok, _ := chromedp.Run(b.tab, chromedp.Evaluate[bool]("!window.stale && document.readyState === 'complete'")); ok {
			return b.text()
		}
	}
	b.t.Fatalf("%s led nowhere", text)
	return ""
}

// judge checks the page in both languages, and its links. SHOTS names a folder for screenshots.
func (b *browser) judge(name string) {
	b.t.Helper()
	path := b.run("return location.pathname + location.search")
	for _, lang := range []string{"en", "zh-CN"} {
		b.run("await fetch('/look', {method: 'POST', redirect: 'manual', body: new URLSearchParams('lang=%s')})", lang)
		b.open(path)
		if dir := os.Getenv("SHOTS"); dir != "" {
			webtest.Shot(b.t, b.tab, filepath.Join(dir, name+"-"+lang+".png"))
		}
		b.run("document.querySelectorAll('main details').forEach((d) => { d.open = true })")
		if left := regexp.MustCompile(`\p{Han}+`).FindAllString(b.text(), -1); lang == "en" && left != nil {
			b.t.Errorf("%s: untranslated: %v", name, left)
		}
		if faults := webtest.Measure(b.t, b.tab, 96/25.4).Against(webtest.Limits{TargetPx: 44}); len(faults) > 0 {
			b.t.Errorf("%s %s: %v", name, lang, faults)
		}
	}
	webtest.Clean(b.t, b.tab)
	b.run(`for (const a of document.querySelectorAll('main a[href]')) if (!(await fetch(a.href)).ok) throw Error(a.href)`)
}

func (b *browser) printedPages() int {
	pdf, err := cdp.Call(b.tab, chromedp.FromContext(b.tab).Target, page.PrintToPDF, page.PrintToPDFParams{PreferCSSPageSize: new(true)})
	b.must(err)
	if dir := os.Getenv("SHOTS"); dir != "" {
		b.must(os.WriteFile(filepath.Join(dir, "forms.pdf"), pdf.Data, 0o600))
	}
	return bytes.Count(pdf.Data, []byte("/MediaBox"))
}

func TestFollowUpInBrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	b := &browser{fixture: setUp(t), tab: webtest.Browser(t, 1366, 768)}
	b.visit(b.enrol("Chen", 58, htn), -50, "systolic=158/96")
	b.visit(b.enrol("Zhao", 66, dm), -110, "glucose=6.2")
	id := b.enrol("Wang", 71, dm)
	b.signIn(b.station, care.Desk, doctor)
	b.open("/followup/person/Wang")
	b.press("纳入慢病管理", "since", "2028年3月1日", "diagnosed", "2019")
	b.press("补录既往随访")
	b.wantText(b.press("保存随访", "date", "2029/2/1", "systolic", "１３２/８２", "weight", "640", "drug", "Metformin"), "20 至 300")
	b.wantText(b.press("保存随访", "weight", "64", "height", "160"), "BMI 25.0", "2029-05-01", "请补测空腹血糖")
	for i, readings := range []string{"systolic=136/84 glucose=6.4", "systolic=152/92 glucose=7.8", "systolic=166/98 glucose=12"} {
		b.visit(id, -250+90*i, readings+" pulse=76 weight=64 goalWeight=62 height=160 symptoms=headache symptoms=thirst "+
			"habits.cigarettes=10 goals.cigarettes=0 habits.salt=heavy goals.salt=light mood=fair adherence=regular "+
			"sideEffect=no drug=Amlodipine dose=5mg frequency=qd drug=Metformin dose=0.5g frequency=bid")
	}
	b.press("慢病管理")
	b.judge("person")
	b.wantText(b.press("打印或导出记录表"), "132 / 82")
	b.judge("sheet")
	if n := b.printedPages(); n != 2 {
		t.Errorf("two forms print on %d pages", n)
	}
	b.open("/")
	b.wantText(b.press("逾期未随访"), "高风险")
	b.judge("list")
	b.wantText(b.press("138"), "13800138000")
	b.wantText(b.press("同意来访"), "已催访 1")
	b.press("已催访")
	b.station.Do(doctor, "exam.enter", form{"person": id, "systolic": 186, "diastolic": 104, "technique": "own-device"})
	b.press("录入随访")
	b.judge("form")
	b.wantText(b.press("保存随访"), "186/104", "请立即转诊", "2030-01-21")
	b.judge("result")
	b.press("开转诊单")
	b.wantText(b.run("return document.getElementById('f-treatment').value"), "Metformin")

	b.station.Restore()
	b.Settle()
	b.signIn(b.County(), care.Portal, supervisor)
	b.open("/followup/rates")
	b.wantText(b.text(), "Qingshan", "50.0%")
	b.judge("rates")
}
