package alarm_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func (f *fixture) serve(first webtest.Tab, d pagetest.Display, who care.Actor) *pagetest.Browser {
	sites := pagetest.Sites{
		Services: serviceregistry.Services(),
		Station:  f.station,
		County:   f.county,
		Now:      f.Now,
		// The findings quote the resident's own words in either language.
		Names: []string{"示范县人民医院", "青石村卫生站", "竹溪村卫生站", fit, "“眼睛往上翻”", "“抽筋”"},
	}
	sites.Mount = func(h *web.Host) {
		h.Bell = &f.bell
		if d.Channel == care.Kiosk {
			h.Terminal = "kiosk"
		}
	}
	return sites.Serve(f.t, first, d, who)
}

// line is a proxy in front of a page's host. It answers 502 while it is down.
type line struct {
	server *httptest.Server
	down   atomic.Bool
}

func openThroughLine(t *testing.T, b *pagetest.Browser) *line {
	host, err := url.Parse(webtest.Eval[string](t, b.Tab, "location.origin"))
	if err != nil {
		t.Fatal(err)
	}
	l, proxy := &line{}, httputil.NewSingleHostReverseProxy(host)
	l.server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if l.down.Load() {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(func() { l.cut(); l.server.Close() })
	webtest.Open(t, b.Tab, l.server.URL+webtest.Eval[string](t, b.Tab, "location.pathname"))
	return l
}

func (l *line) cut() {
	l.down.Store(true)
	l.server.CloseClientConnections()
}

func says(selector, text string) string {
	return fmt.Sprintf("!!document.querySelector(%q)?.innerText.includes(%q)", selector, text)
}

// countBells stands in for the loudspeaker. Until the page is clicked it refuses, as a browser's autoplay policy does.
const countBells = `(() => {
	let allow, state = 'suspended';
	const allowed = new Promise((resolve) => { allow = resolve; });
	document.addEventListener('click', () => { state = 'running'; allow(); });
	Object.defineProperty(BaseAudioContext.prototype, 'state', {get: () => state});
	AudioContext.prototype.resume = () => allowed;
	AudioBufferSourceNode.prototype.start = function () { if (this.buffer.duration > 0) window.bells++; };
	return window.bells = 0;
})()`

func TestADangerSignRingsAtAnOfflineDesk(t *testing.T) {
	first, f := webtest.Browser(t, 800, 600), newFixture(t)
	f.station.Cut()
	for i := range 5 {
		f.say(f.station, f.register(care.ID(fmt.Sprint("p", i))), swollenCalf)
	}
	f.Advance(time.Minute)
	desk := f.serve(first, pagetest.On(care.Desk, screen.Chinese), doctor)
	desk.Open("/identity/find")
	if desk.Has(".alarm") {
		t.Fatal("a call-back rings")
	}
	webtest.Eval[int](t, desk.Tab, countBells)
	desk.Await(`(document.body.click(), true)`)
	kiosk := f.serve(first, pagetest.ElderKiosk(), anna)
	kiosk.Open("/triage/describe")
	kiosk.Fill("text", fit)
	kiosk.Press("main button.primary")
	if !webtest.Eval[bool](t, desk.Tab, `fetch('/alarm-feed').then((r) => r.text()).then((s) => s.includes('抽搐'))`) {
		t.Error("the desk's next request does not bring the alarm")
	}
	desk.Await(says(".alarm", "抽搐") + " && window.bells > 0")
	desk.Await(says(".alarm", "县中心尚未收到"))
	desk.Check("ringing", "", "")
	kiosk.Check("offline", "县里还没收到，没有通知到医生的手机", "")

	desk.Open("/")
	desk.Await(says("main tbody tr", "抽搐") + ` && document.querySelectorAll('a[href$="/outcome"]').length == 5`)
	desk.Check("home", "记录结果", "")
	desk.Press(".alarm button")
	if desk.Has(".alarm") {
		t.Error("it rings after it was taken")
	}
	kiosk.Await(says(".alarm-status", "Dr n01已经接手了"))
	desk.Fill("finding", "热性惊厥，已送医")
	desk.Press(`[action="/do/triage.review"] button`)
	f.Settle()
	desk.Open("/triage/person/anna")
	desk.Await(`document.querySelector('form.alarm-note')?.offsetHeight === 0`)
	desk.Open("/")
	desk.Await(says(".alarm-banner", "是否属实") + " && " + says(".alarm-banner", "青石村卫生站"))
	desk.Check("verdict", "", "")
	desk.Press("[value=real]")
	if desk.Has(".alarm-note") {
		t.Error("the verdict is asked for twice")
	}
}

func TestASignedOutDeskRingsAndSaysWhatHindersIt(t *testing.T) {
	first, f := webtest.Browser(t, 800, 600), newFixture(t)
	desk := f.serve(first, pagetest.On(care.Desk, screen.Chinese), care.Actor{})
	line := openThroughLine(t, desk)
	webtest.Eval[int](t, desk.Tab, countBells)
	f.say(f.station, anna, fit)
	desk.Await(says(".alarm", "请医生登录") + "&&" + says(".alarm-muted", "点一下"))
	desk.Await(`!/抽搐|anna/.test(document.body.innerHTML)`)
	desk.Check("muted", "", "")
	desk.Await(`(document.body.click(), window.bells > 0 && !document.querySelector('.alarm-muted'))`)

	line.cut()
	desk.Await(says(".alarm-lost", "连接已中断") + " && window.bells > 1")
	f.station.Do(doctor, "today.take", in{"task": f.ringing(f.station, 1).ID})
	line.down.Store(false)
	desk.Await(`(!document.querySelector('.alarm, .alarm-lost'))`)
}

func TestTheLinkOpensOnAPhone(t *testing.T) {
	first, f := webtest.Browser(t, 800, 600), newFixture(t)
	assessment := f.say(f.county, anna, fit)
	f.wait(2)
	f.wait(5)
	resident := f.serve(first, pagetest.On(care.Phone, screen.English), anna)
	resident.Open("/triage/case/" + string(assessment))
	resident.Check("waiting", "", "Nobody has answered yet. No phone has been reached yet.")
	phone := pagetest.On(care.Portal, screen.English)
	phone.Width, phone.Height = 360, 740
	b := f.serve(first, phone, onDuty)
	b.Open("/alarm")
	b.Await(says(".alarm", "Seizure") + "&&" + says(".alarm", "7 min"))
	b.Check("link", "", "top of the page")
	b.Press(".alarm button")
	b.Check("handling", "", "")
	b.Open("/alarm")
	b.Check("taken", "", "Taken by Dr d01")
	resident.Await(says(".alarm-status", "Dr d01 has answered"))
}

func TestSettingsInABrowser(t *testing.T) {
	first, f := webtest.Browser(t, 800, 600), newFixture(t)
	b := f.serve(first, pagetest.On(care.Portal, screen.English), supervisor)
	b.Open("/alarm/settings")
	b.Check("settings", "", "have no number")
	b.Press(`[href$="staff=d02"]`)
	b.Fill("onDuty", "true")
	b.Press("main button.primary")
	b.Check("no-number", "", "must have a mobile number for alarms")
	b.Fill("phone", "1380000")
	b.Press("main button.primary")
	b.Check("short-number", "", "Enter one mobile number")
	b.Fill("phone", "13800000902")
	b.Press("main button.primary")
	b.Fill("doctor", "1", "duty", "1", "address", "https://county.example/")
	b.Press("main button.primary")
	f.say(f.station, anna, fit)
	f.wait(1)
	f.wait(1)
	f.messaged(doctorCell, doctorCell, dutyCell, "13800000902")
}
