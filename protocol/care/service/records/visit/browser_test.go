package visit_test

import (
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/host/web/webtest"
)

const (
	saveButton = `[action="/do/record.write"] .primary`
	signButton = `[action="/do/signature.sign"] .primary`
)

// user has a real mouse and keyboard, so that focusing a field counts as a click.
type user struct {
	*testing.T
	tab    webtest.Tab
	origin string
	clicks int
	pages  map[string]bool // the addresses that clicks led to, if they are counted
	quick  bool            // another run inspects the same pages
}

func (u *user) sitAt(c *clinic, channel care.Channel, who care.Actor) {
	server := httptest.NewServer(c.serve(channel, who))
	u.Cleanup(func() { server.CloseClientConnections(); server.Close() })
	u.origin = server.URL
}

func (u *user) open(path string) { webtest.Open(u, u.tab, u.origin+path) }

func (u *user) text(selector string) string {
	return webtest.Eval[string](u, u.tab, fmt.Sprintf(`((e) => e?.value || e?.innerText || '')(document.querySelector(%q))`, selector))
}

func (u *user) until(condition string) {
	u.Helper()
	for late := time.Now().Add(30 * time.Second); !webtest.Eval[bool](u, u.tab, "!!("+condition+")"); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(late) {
			u.Fatalf("never %s in %q", condition, u.text("main"))
		}
	}
}

func (u *user) click(selector string) {
	u.Helper()
	u.until(fmt.Sprintf("document.querySelector(%q)", selector))
	u.until(`!document.querySelector('[data-alerts][aria-busy=true]')`) // an alert moves what is below it
	at := webtest.Eval[[]float64](u, u.tab, fmt.Sprintf(`{ const e = document.querySelector(%q); window.old = true;
		e.closest('.account')?.setAttribute('open', ''); // the display switches are in the user's menu
		e.scrollIntoView({block: 'center'}); const r = e.getBoundingClientRect(); [r.x + r.width/2, r.y + r.height/2] }`, selector))
	if err := chromedp.Do(u.tab, chromedp.MouseClickXY(at[0], at[1])); err != nil {
		u.Fatal(err)
	}
	u.clicks++
}

func (u *user) follow(selector string) {
	u.Helper()
	u.click(selector)
	webtest.Await(u, u.tab, `!window.old`)
	if u.pages != nil {
		u.pages[webtest.Eval[string](u, u.tab, "location.pathname")] = true
	}
}

func (u *user) keys(text string) {
	if err := chromedp.Do(u.tab, chromedp.KeyEvent(text)); err != nil {
		u.Fatal(err)
	}
}

func (u *user) search(text string) {
	u.Helper()
	u.keys(text)
	u.until(`document.querySelector('[role=option]')`)
}

func (u *user) inspect(name string) {
	u.Helper()
	if u.quick {
		return
	}
	u.until(`scrollTo(0, 0), true`)
	if dir := os.Getenv("PICTURES"); dir != "" {
		webtest.Shot(u, u.tab, filepath.Join(dir, name+".png"))
	}
	webtest.Clean(u, u.tab)
	for _, broken := range webtest.Measure(u, u.tab, 96/25.4).Against(webtest.Limits{TargetPx: 44, FontMM: 14 * 25.4 / 96}) {
		u.Error(name, broken)
	}
}

func TestChartAndVisitInBrowser(t *testing.T) {
	u := &user{T: t, tab: webtest.Browser(t, 1366, 768)}
	c := newClinic(t)
	c.busy()
	c.certify()
	c.station.Cut()
	u.sitAt(c, care.Desk, doctor)
	u.open(chartPath)
	u.checkFold("chart")
	u.renew(c.station)

	u.sitAt(c, care.Portal, doctor)
	u.open(chartPath)
	u.follow(`[name=lang]`)
	u.checkFold("chart-en")
	u.follow(`#timeline [value=report]`)
	shows(t, u.text("#timeline ol"), "6.8", "!158/84")
	u.click("#f-before")
	u.keys("2030-01-08")
	u.follow("#timeline .buttons > button")
	shows(t, u.text("#timeline"), "No matching records")
	u.follow(`#timeline [value=all]`)
	u.follow(`[name=elder]`)
	u.inspect("chart-elder")
	u.follow(`[name=elder]`)
	u.open("/visit/new/p1")
	u.inspect("visit-en")
	u.sitAt(c, care.Portal, supervisor)
	u.open(visit.ListPath)
	u.inspect("icd10-en")
	u.follow(`[name=lang]`)

	u.sitAt(c, care.Desk, doctor)
	u.newVisit()

	c = newClinic(t)
	c.longTerm()
	c.station.Do(doctor, "exam.enter", vitalsigns.Entry{Person: "p1", Technique: "counted", Systolic: "158", Diastolic: "84"})
	c.certify()
	u.sitAt(c, care.Portal, doctor)
	u.open(chartPath)
	u.renew(c.County())
}

func (u *user) checkFold(name string) {
	u.inspect(name)
	for selector, want := range map[string][]string{
		".person": {"青霉素", "磺胺"}, "#chart-alerts": {"192/118", "钾 6.8"}, "#chart-problems": {"E11.9", "J44.9"},
		"#chart-medicines": {"二甲双胍", "茶碱"}, "#chart-vitals": {"158/84"}, "#chart-vitals .spark": nil, "#chart-due": {"氨氯地平"},
	} {
		shows(u.T, u.text(selector), want...)
		if below := webtest.Eval[float64](u, u.tab, fmt.Sprintf(`document.querySelector(%q).getBoundingClientRect().bottom - 768`, selector)); below > 0 {
			u.Errorf("%s: %s ends %.0f px below the fold", name, selector, below)
		}
	}
}

// renew is three medicines for four weeks.
func (u *user) renew(site *caretest.Site) {
	u.clicks = 0
	u.follow(`[href="/visit/renew/p1"]`)
	for range 3 {
		u.click(`[name="rx.renew"]:not(:checked)`)
	}
	u.inspect("visit-renew")
	u.follow(`:is([data-attest], .visit-bar .primary)`)
	u.inspect("visit-review")
	shows(u.T, u.text(signButton), "开方签名 + 病历签名", "!超量")
	u.keys(password)
	u.follow(signButton)
	shows(u.T, u.text("main"), "本次接诊已签名", "待药师审核", "血压 158/84", "E11.9", "阿托伐他汀")
	if u.clicks > 6 { // leaves the seventh for a fourth medicine
		u.Errorf("a renewal takes %d clicks", u.clicks)
	}
	note := map[string]string{"kind": "visit-note", "id": u.text(`[name=note]`)}
	if rows := caretest.Show[signature.RecordPage](site, doctor, "signature.record", note).Rows; len(rows) != 1 || rows[0].Old {
		u.Errorf("signatures of the note: %+v", rows)
	}
}

// newVisit uses a template and both searches, survives a reload and a refusal, and meets the allergy check.
func (u *user) newVisit() {
	u.open("/visit/new/p1")
	u.click(`[data-template]:nth-child(5)`)
	u.keys("3\t38\t-\t-\t-")
	u.click("#f-diagnosis")
	u.search("jxzqgy")
	u.inspect("visit-search")
	u.keys("\r")
	u.pick("rx.1.medicine", "amxl")
	u.follow(`[name=elder]`) // waits for the draft, and loads the page again
	u.inspect("visit-elder")
	u.follow(`[name=elder]`)
	u.follow(saveButton)
	shows(u.T, u.text(".errors"), "待填")
	u.click(".errors a")
	u.keys("-\t-")
	u.follow(saveButton)
	shows(u.T, u.text("main"), "咳嗽3天", "急性支气管炎", "J20.9", "血压 158/84", "还不能签名", "同类药过敏", "!签名密码")
	u.inspect("visit-blocked")
	u.follow(u.labelled("修改处方"))
	u.click("[data-remove]")
	u.search("atft")
	u.keys("\r")
	u.follow(`[action="/do/prescription.compose"] .primary`)
	shows(u.T, u.text("main"), "!阿莫西林", "另一张尚未取药")
	u.keys("wrong")
	u.follow(signButton)
	shows(u.T, u.text("main"), "签名密码有误", "开方签名 + 病历签名")
}
