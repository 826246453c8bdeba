package round_test

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/records/homevisit"
	"xiangyi/protocol/host/round"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/seal"
)

const width, height = 360, 740

// thirtyDue registers patients whose last follow-up was four months ago. The first also has diabetes.
func (c *county) thirtyDue() {
	for n := range 30 {
		id := c.register(n, []string{followup.Hypertension, followup.Diabetes}[:2-min(n, 1)]...)
		c.station.Do(doctor, "followup.visit", form{
			"person": id, "date": "2029-09-03", "mode": "clinic", "systolic": 110 + n%20, "diastolic": 70 + n%15, "height": 150 + n,
			"habits": form{"salt": "light"}, "drug": []string{"苯磺酸氨氯地平片"}, "dose": []string{"5mg"}, "frequency": []string{"每日1次"},
		})
	}
	c.Settle()
}

func (p *phone) followUp(n int, systolic, diastolic string) {
	p.tap(tile(n))
	p.enter("[name=systolic]", systolic, "[name=diastolic]", diastolic)
	p.tap("[data-all-normal]", "[data-previous]")
}

func (p *phone) quit() {
	if err := chromedp.Cancel(p.tab); err != nil {
		p.t.Fatal(err)
	}
}

func TestTenHomesWithoutASignal(t *testing.T) {
	profile := t.TempDir()
	browser := webtest.Browser(t, width, height, chromedp.UserDataDir(profile))
	c := newCounty(t)
	c.thirtyDue()
	p := c.phone(browser, fakeClock)
	p.open("/test-sign-in")
	p.check("pick")
	p.pack()
	const bytesPerSecond, headerBytes = 256_000 / 8, 600
	seconds := float64(c.sent.Load()+headerBytes*c.asked.Load()) / bytesPerSecond
	t.Logf("an empty browser loads %d bytes in %d requests: %.1f s at 256 kbit/s", c.sent.Load(), c.asked.Load(), seconds)
	if seconds > 15 {
		t.Error("a round of 30 takes over 15 s")
	}

	c.setLink(down)
	p.open("/round/")
	p.await("#unlock")
	p.check("locked")
	p.enter("#f-password", "wrong")
	p.tap("#unlock button")
	p.says("密码有误")
	p.unlock()
	visited := map[int]time.Time{}
	for n := range 5 {
		p.pass(20*time.Minute, true)
		p.taps, visited[n] = 0, c.Now()
		p.followUp(n, fmt.Sprint(120+n), "78")
		if n == 0 {
			p.enter("[name=glucose]", "6.4173")
			p.check("follow-up")
		}
		if p.save(); p.taps > 4 {
			t.Errorf("a routine follow-up took %d taps", p.taps)
		}
	}
	p.tap(tile(5), tab("note"))
	p.enter("[name=text]", "儿媳代管药盒")
	p.pass(11*time.Minute, false)
	p.await("#unlock")
	if strings.Contains(webtest.Eval[string](t, p.tab, "document.documentElement.outerHTML"), "欧阳") {
		t.Error("the locked page holds a name")
	}
	p.quit()

	p = c.phone(webtest.Browser(t, width, height, chromedp.UserDataDir(profile)), fakeClock)
	p.open("/round/")
	p.unlock()
	p.says("有未保存的输入")
	p.check("list")
	p.tap(tile(5), tab("note"))
	p.save()
	p.tap(tile(6), tab("absent"))
	p.save()
	p.tap(tile(7), tab("allergy"))
	p.enter("[name=allergen]", "磺胺嘧啶")
	p.save()
	p.tap(tile(8), tab("medicine"))
	p.enter("[name=name]", "华法林钠", "[name=dose]", "2.5")
	p.tap(".saving > button")
	p.says("请填写这一项")
	p.run("document.querySelector('[name=unit]').value = 'mg'; document.querySelector('[name=often]').value = 'qd'")
	p.save()
	p.pass(20*time.Minute, true)
	visited[9] = c.Now()
	p.followUp(9, "210", "120")
	p.says("不要自己加药")
	p.await("[data-danger] [href='tel:0999-5550120']")
	p.check("danger")
	p.save()
	p.await("#view > .notice [href='tel:120']")
	p.until(p.receipts("phone") + " === 10")
	p.pass(3*time.Hour, false)
	p.quit()
	if found := inClear(t, profile, "欧阳示", "榕树巷", "138001390", "氨氯地平", "6.4173", "儿媳代管", "磺胺嘧啶", "华法林钠", password); len(found) > 0 {
		t.Errorf("in clear: %v", found)
	}
	if len(inClear(t, profile, "下载名单时的登录密码")) == 0 {
		t.Error("the search does not even find the cached shell")
	}

	p = c.phone(webtest.Browser(t, width, height, chromedp.UserDataDir(profile)), fakeClock)
	p.open("/round/")
	p.reconnectWithTwoCuts()
	p.unlock()
	p.run("document.querySelector('#receipts').scrollIntoView()")
	p.check("receipts")
	c.Settle()
	c.expectTenHomes(visited)
	p.quit()
}

// reconnectWithTwoCuts sends from the locked page, long after the session has ended. Each cut loses an answer.
func (p *phone) reconnectWithTwoCuts() {
	for _, cut := range []struct{ answered, filed int }{{1, 1}, {4, 5}, {100, 10}} {
		left := cut.answered
		p.setFate(func(r *http.Request) link {
			if r.URL.Path == "/round/entry" {
				left--
			}
			return map[bool]link{true: up, false: answerLost}[left >= 0]
		})
		p.until(fmt.Sprintf("dispatchEvent(new Event('online')) && %s === %d", p.receipts("filed"), cut.filed))
		if len(alarmsOf(p.County(), personID(9))) != 1 {
			p.t.Error("the dangerous entry did not leave first, or alarmed twice")
		}
	}
}

func (c *county) expectTenHomes(visited map[int]time.Time) {
	for n, at := range visited {
		visits := recordsOf[followup.Visit](c.station, followup.KindVisit, personID(n))
		readings := recordsOf[observation.Observation](c.station, observation.KindObservation, personID(n))
		if len(visits) != 2 || len(readings) != 2 {
			c.t.Fatalf("resident %d has %d visits and %d readings", n, len(visits), len(readings))
		}
		v, systolic := visits[1].Value, protocol.Decimal(fmt.Sprint(map[bool]int{true: 210, false: 120 + n}[n == 9]))
		if v.Systolic != systolic || v.Mode != "home" || len(v.Drugs) != 1 || v.Adherence != "regular" ||
			!readings[1].Value.ObservedAt.Equal(at) {
			c.t.Errorf("resident %d, visited at %v: %+v at %v", n, at, v, readings[1].Value.ObservedAt)
		}
	}
	for n, want := range map[int]homevisit.Note{5: {Text: "儿媳代管药盒"}, 6: {Absent: true}} {
		notes := recordsOf[homevisit.Note](c.station, homevisit.KindNote, personID(n))
		if len(notes) != 1 || notes[0].Value.Text != want.Text || notes[0].Value.Absent != want.Absent {
			c.t.Errorf("resident %d has the notes %+v", n, notes)
		}
	}
	for n, want := range map[int]string{7: "磺胺嘧啶", 8: "华法林钠"} {
		page := caretest.Show[any](c.station, doctor, "record.summary", form{"person": personID(n)})
		if !strings.Contains(fmt.Sprintf("%+v", page), want) {
			c.t.Errorf("the station's summary of resident %d lacks %s", n, want)
		}
	}
	if alarms := alarmsOf(c.station, personID(9)); len(alarms) != 1 || !alarms[0].LastRaised().Equal(visited[9]) {
		c.t.Errorf("the station's alarms: %+v", alarms)
	}
}

func TestSeededCutsAndTwoTabsLoseAndDoubleNothing(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	c := newCounty(t)
	c.register(0, followup.Hypertension)
	c.Settle()
	first := c.phone(browser, "")
	first.open("/test-sign-in")
	first.pack()
	tabs := []*phone{first, c.phone(webtest.Window(t, browser, width, height), "")}
	network, user := rand.New(rand.NewPCG(123, 1)), rand.New(rand.NewPCG(123, 2))
	c.setFate(func(*http.Request) link { return []link{up, down, answerLost, answerLost}[network.IntN(4)] })
	for _, p := range tabs {
		p.open("/round/")
		p.unlock()
	}
	const entries = 24
	for n := range entries {
		p := tabs[user.IntN(2)]
		p.tap(tile(0), tab("note"))
		p.enter("[name=text]", fmt.Sprint("note ", n))
		p.run("const save = document.querySelector('.saving > button'); save.click(); save.click()")
		p.await("[data-person]")
		for _, p := range tabs {
			p.run("dispatchEvent(new Event('online'))")
		}
	}
	for _, p := range tabs {
		p.until(fmt.Sprintf("dispatchEvent(new Event('online')) && %s === %d", p.receipts("filed"), entries))
	}
	notes, distinct := recordsOf[homevisit.Note](c.County(), homevisit.KindNote, personID(0)), map[string]bool{}
	for _, note := range notes {
		distinct[note.Value.Text] = true
	}
	if len(notes) != entries || len(distinct) != entries {
		t.Errorf("%d notes, of which %d differ; want %d", len(notes), len(distinct), entries)
	}
}

// boundaries lie on both sides of each limit in the tables. A pressure is systolic/diastolic.
var boundaries = map[string][]string{
	"systolic": strings.Fields("87/50 88/50 89/50 90/50 139/50 140/50 179/50 180/50 135/89 135/90 135/109 135/110"),
	"pulse":    strings.Fields("49 50 59 60 100 101 120 121 140 141"),

	"sugar":         strings.Fields("3.9 4 16.6 16.7"),
	"sugarOffScale": {"HI", "LO"},

	"glucose":       strings.Fields("3.9 4 6.9 7 16.6 16.7"),
	"randomGlucose": strings.Fields("3.9 4 11 11.1 16.6 16.7"),
	"temperature":   strings.Fields("34.9 35 39 39.1 39.4 39.5"),
	"offScale":      {"HI", "LO"},
	"symptoms":      {"headache", "nausea", "blurred"},
	"dangerSigns":   {"vomiting"},
}

// phoneVerdicts tries each boundary that the open form has a control for.
const phoneVerdicts = `(() => {
	const form = document.querySelector('#view form'), verdicts = {};
	for (const [name, texts] of Object.entries(%s)) for (const text of texts) {
		form.reset();
		roundForms.fill(form, {[name]: [text]});
		if (!roundForms.read(form)[name]) continue;
		form.dispatchEvent(new Event('change'));
		verdicts[name + '=' + text] = !!form.querySelector('[data-danger] [data-rule]');
	}
	return verdicts;
})()`

func TestPhoneAndServerAgreeAtEachBoundary(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	c := newCounty(t)
	c.register(0, followup.Hypertension)
	c.registerAs(1, "2", "1992-01-01", followup.Hypertension, followup.Diabetes)
	c.station.Do(doctor, "exam.enter", form{"person": "p01", "pulse": 80, "technique": "counted", "pregnancy": "pregnant"})
	c.register(2, followup.Diabetes)
	c.registerAs(3, "1", "2021-01-01")
	c.Settle()
	p := c.phone(browser, "")
	p.open("/test-sign-in")
	p.tap("[value=p03]")
	p.pack()
	tried := 0
	for n := range 4 {
		p.tap(tile(n))
		for name, action := range map[string]protocol.ActionName{"readings": "exam.enter", "followup": "followup.visit"} {
			if unregistered := n == 3 && name == "followup"; unregistered {
				continue
			}
			p.tap(tab(name))
			for value, urgent := range webtest.Eval[map[string]bool](t, p.tab, fmt.Sprintf(phoneVerdicts, must(json.Marshal(boundaries)))) {
				c.Advance(24 * time.Hour) // a day has only one follow-up with the same values
				if tried++; c.alarms(action, personID(n), value) != urgent {
					t.Errorf("resident %d, %s %s: the phone says %t", n, name, value, urgent)
				}
			}
		}
		p.tap("[data-back]")
	}
	if tried < 200 {
		t.Errorf("only %d values were tried", tried)
	}
}

func (c *county) alarms(name protocol.ActionName, person care.ID, value string) bool {
	values := must(url.ParseQuery(value + "&technique=own-device&mode=home&date=" + c.Now().Format(time.DateOnly)))
	values.Set("person", string(person))
	action, _ := c.County().Engine.Action(name)
	before := len(alarmsOf(c.County(), person))
	c.County().Do(doctor, name, must(action.FromForm(values)))
	return len(alarmsOf(c.County(), person)) > before
}

var chinese = regexp.MustCompile(`\p{Han}+`)

func (p *phone) checkEnglish(name string) {
	p.t.Helper()
	p.check(name + "-en")
	recorded := regexp.MustCompile(`欧阳示.|青石\p{Han}*|榕树巷 \d+ 号| 号|一组|高血压|李示例|中文`)
	if left := chinese.FindAllString(recorded.ReplaceAllString(p.text(), ""), -1); len(left) > 0 {
		p.t.Errorf("%s is not all English: %v", name, left)
	}
}

func TestHeldEntryInABrowser(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	c := newCounty(t)
	c.register(0, followup.Hypertension)
	c.Settle()
	p := c.phone(browser, fakeClock)
	p.open("/test-sign-in")
	webtest.Follow(t, p.tab, "document.querySelector('[name=lang]').click()")
	p.checkEnglish("pick")
	p.pack()
	c.weigh(0, 45) // only the county knows it, and asks about 90
	p.tap(tile(0))
	p.run("document.querySelectorAll('details').forEach((fold) => { fold.open = true; })")
	p.checkEnglish("resident")
	p.tap(option("adherence", "none"), option("adherence", "none"))
	p.until("!document.querySelector('#view :checked:not(option)')")
	for range 2 {
		p.tap(tab("readings"))
		p.enter("[name=systolic]", "２１０/120", "[name=weight]", "90")
		p.says("Critical: act now")
		p.save()
		p.tap(tile(0))
	}
	p.until(p.receipts("held") + " === 2")
	held := recordsOf[homevisit.Held](c.County(), homevisit.KindHeld, personID(0))
	p.open("/test-sign-in")
	p.open("/homevisit/held/" + string(held[0].Ref.ID))
	p.says("90 kg")
	p.check("held")
	webtest.Follow(t, p.tab, "document.querySelector('[action=\"/do/homevisit.file\"] .primary').click()")
	p.tap("[name='values.weight.textsConfirmed']")
	webtest.Follow(t, p.tab, "document.querySelector('[action=\"/do/homevisit.file\"] .primary').click()")
	p.open("/homevisit/held/" + string(held[1].Ref.ID))
	p.enter("[name=why]", "entered twice")
	webtest.Follow(t, p.tab, "document.querySelector('[action=\"/do/homevisit.discard\"] button').click()")
	readings := recordsOf[observation.Observation](c.County(), observation.KindObservation, personID(0))
	if open := recordsOf[care.Task](c.County(), care.KindTask, personID(0), "open"); len(readings) != 2 || len(open) != 2 {
		t.Errorf("%d readings besides the desk's, and %d tasks besides each entry's alarm", len(readings)-1, len(open)-2)
	}
}

func TestOnlyTheRoundExpires(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	c := newCounty(t)
	c.register(0, followup.Hypertension)
	c.Settle()
	p := c.phone(browser, fakeClock)
	p.open("/test-sign-in")
	p.pack()
	c.setFate(func(r *http.Request) link { return map[bool]link{true: down}[r.URL.Path == "/round/entry"] })
	p.tap(tile(0), tab("absent"))
	p.save()

	c.start(round.Config{Lasting: seal.Key{1}, Current: seal.Key{2}})
	p.open("/test-sign-in")
	p.says("本机有 1 条记录等待发送")
	webtest.Follow(t, p.tab, "document.querySelector('[name=lang]').click()") // another shell, so another worker
	p.pack()
	p.says("Entries waiting on this phone: 1")
	p.pass(6*24*time.Hour, false)
	p.unlock()
	p.run("localStorage.clock = Date.now() - 2 * 24 * 3600e3; document.dispatchEvent(new Event('visibilitychange'))")
	p.await("#no-round")
	if webtest.Eval[bool](t, p.tab, "roundStore.round().then(Boolean)") || strings.Contains(p.text(), "欧阳") {
		t.Error("the round outlived a clock that was set back")
	}
	c.setLink(up)
	p.until("dispatchEvent(new Event('online')) && " + p.receipts("held") + " === 1") // the clock leaves its time open
}

func TestPackingIsRefusedWithTheReason(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	c := newCounty(t)
	c.register(0, followup.Hypertension)
	c.Settle()
	refused := func(p *phone, reason string) {
		p.until("self.roundWords && document.querySelector('#chosen')?.textContent")
		p.enter("#f-password", password)
		p.tap("#pack")
		p.says(reason)
	}
	for prelude, reason := range map[string]string{
		"Object.defineProperty(self, 'isSecureContext', {value: false})":                     "不是 HTTPS",
		"delete Navigator.prototype.serviceWorker":                                           "不能离线打开网页",
		"IDBFactory.prototype.open = () => { throw new DOMException('', 'SecurityError'); }": "不能保存数据",
	} {
		p := c.phone(webtest.Window(t, browser, width, height), prelude)
		p.open("/test-sign-in")
		refused(p, reason)
	}
	untrusted := httptest.NewUnstartedServer(c)
	untrusted.Config.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, slog.LevelError) // the browser ends each first handshake
	untrusted.StartTLS()
	defer untrusted.Close()
	p := c.phone(webtest.Browser(t, width, height, chromedp.UserDataDir(t.TempDir())), "")
	_ = chromedp.Do(p.tab, chromedp.Navigate(untrusted.URL+"/test-sign-in")) // it ends at the browser's warning
	p.tap("#details-button", "#proceed-link")
	refused(p, "不信任县平台的证书")
	p.quit()
	for _, change := range c.County().Changes() {
		if change.Action == homevisit.ResidentView {
			t.Error("a refused browser was given a resident")
		}
	}
}
