package relay_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/cloud/relay"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/call"
	"xiangyi/protocol/host/phone"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
)

var panel = screen.Metric{WidthPx: 1080, WidthMM: 398}

// spy lets the test read the page's connection, and move its clock forward. inbound sums a counter over all of the
// page's connections, since a busy machine can make it reconnect.
const spy = `window.RTCPeerConnection = class extends RTCPeerConnection { constructor(c) { super(c); window.pc = this; } };
	window.skew = 0; const realNow = performance.now.bind(performance); performance.now = () => realNow() + skew;
	window.stats = async (type) => [...(await pc.getStats()).values()].filter((s) => s.type.endsWith(type));
	const latest = new Map();
	window.inbound = async (kind, key) => {
		for (const s of await stats('inbound-rtp')) if (s.type === 'inbound-rtp') latest.set(s.ssrc, s);
		return [...latest.values()].reduce((n, s) => n + (s.kind === kind && s[key] || 0), 0);
	};`

// serve starts one channel with a user signed in.
func (f *fixture) serve(channel care.Channel, who care.Actor, transport call.Transport, adjust func(*screen.Chrome)) string {
	services, site, theme := serviceregistry.Services(), f.county, screen.ThemeNamed("")
	look, err := web.LoadLook(serviceregistry.Screens(services), []screen.Theme{theme}, []screen.Metric{panel})
	must(f.t, err)
	switch channel {
	case care.Phone:
		services = phone.Select(services).Roster
	case care.Kiosk, care.Desk:
		site = f.station
	}
	host, err := web.New(web.Config{
		Channel: channel, Engine: site.Engine, Store: site.Model, Roster: services, Blobs: f.blobs,
		Screens: look.Screens, Words: look.Words, Static: look.Static,
		Sessions: &web.Sessions{Cookie: "session", Rand: rand.Reader, Now: time.Now},
		Closed:   func(context.Context) map[string]bool { return nil },
		Wait:     time.Minute, Now: f.Now, Rand: rand.Reader, Log: slog.Default(),
		Frame: func(_ *http.Request, _ web.Session, c *screen.Chrome) {
			if c.Theme, c.Place = theme, "Qingshi"; channel == care.Kiosk {
				c.Metric = panel
			}
			if adjust != nil {
				adjust(c)
			}
		},
	})
	must(f.t, err)
	call.Mount(host, transport)
	signIn := httptest.NewRecorder()
	must(f.t, host.Sessions.Begin(signIn, web.Session{Actor: who, Name: "A", Idle: time.Hour, Most: time.Hour}))
	cookie := signIn.Result().Cookies()[0]
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Header.Set("Cookie", cookie.Name+"="+cookie.Value)
		if strings.HasSuffix(r.URL.Path, screen.AssetName("call.js")) {
			r.Header.Del("Accept-Encoding")
			script := httptest.NewRecorder()
			host.ServeHTTP(script, r)
			w.Header().Set("Content-Type", "text/javascript")
			io.WriteString(w, spy+script.Body.String())
			return
		}
		host.ServeHTTP(w, r)
	}))
	f.t.Cleanup(func() { host.Close(); server.CloseClientConnections(); server.Close() })
	return server.URL
}

type browser struct {
	t   *testing.T
	tab webtest.Tab
}

func newBrowser(t *testing.T, width, height int) browser {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	return browser{t, webtest.Browser(t, width, height, webtest.Seeing,
		chromedp.Flag("disable-features", "WebRtcHideLocalIpsWithMdns,MediaRouter"),
		chromedp.Flag("disable-background-networking", true), chromedp.Flag("autoplay-policy", "no-user-gesture-required"))}
}

func (b browser) number(expression string) float64 {
	b.t.Helper()
	return webtest.Eval[float64](b.t, b.tab, `(async () => Number(`+expression+`) || 0)()`)
}

func (b browser) await(condition string) {
	b.t.Helper()
	defer func() {
		if b.t.Failed() {
			b.t.Log(webtest.Eval[string](b.t, b.tab, `[location, window.pc?.iceConnectionState, __blocked, document.body.innerText].join('\n')`))
		}
	}()
	eventually(b.t, condition, func() bool { return b.number(condition) != 0 })
}

func (b browser) shows(state string) {
	b.t.Helper()
	b.await(`document.querySelector('[data-when="` + state + `"]').checkVisibility()`)
}

// exchangeVideo waits until each browser has decoded ten more frames. A busy machine looks like a slow line, so it turns
// video on again wherever the page has stopped it.
func exchangeVideo(t *testing.T, browsers ...browser) {
	t.Helper()
	const frames = `await inbound('video', 'framesDecoded')`
	for _, viewer := range browsers {
		before := viewer.number(frames)
		eventually(t, "video", func() bool {
			for _, b := range browsers {
				b.number(`document.querySelector('[data-when="video-off"]').hidden || document.getElementById('call-video').click()`)
			}
			return viewer.number(frames) > before+10
		})
	}
}

// submit posts the page's form as its first button would, and opens the page that follows.
func (b browser) submit() {
	webtest.Open(b.t, b.tab, webtest.Eval[string](b.t, b.tab, `(async () => {
		const form = document.querySelector('main form[action^="/do/consult.call"]');
		const body = new URLSearchParams(new FormData(form, form.querySelector('button')));
		return (await fetch(form.action, {method: 'POST', body})).url; })()`))
}

func (b browser) check(name string, limits webtest.Limits) {
	b.t.Helper()
	webtest.Clean(b.t, b.tab)
	for _, broken := range webtest.Measure(b.t, b.tab, 1080.0/398).Against(limits) {
		b.t.Errorf("%s: %s", name, broken)
	}
	if limits.FontMM > 0 && b.number(`document.documentElement.scrollHeight > innerHeight`) != 0 {
		b.t.Errorf("%s scrolls", name)
	}
	if b.number(`document.documentElement.lang === 'en' && /\p{Script=Han}/u.test(document.querySelector('main').textContent)`) != 0 {
		b.t.Errorf("%s has untranslated text", name)
	}
	if dir := os.Getenv("SHOTS"); dir != "" {
		webtest.Shot(b.t, b.tab, filepath.Join(dir, name+".png"))
	}
}

func (f *fixture) enter(b browser, origin, name string, limits webtest.Limits) {
	webtest.Open(f.t, b.tab, origin+"/consult/call/"+string(caseID))
	b.check(name+"-notice", limits)
	b.submit()
	f.Settle()
}

func TestBrowsersHoldARecordedCall(t *testing.T) {
	t.Parallel()
	kiosk, portal := newBrowser(t, 1080, 1920), newBrowser(t, 1280, 900)
	f := setUp(t, relay.Config{Segment: 3 * time.Second})
	link := &slowLink{t: t}
	link.rate.Store(10e6)
	elder := func(c *screen.Chrome) { c.Mode.Elder = true }
	f.enter(kiosk, f.serve(care.Kiosk, patient, link.carry(f.from("v01")), elder), "kiosk", webtest.Elder)
	kiosk.shows("waiting")
	f.enter(portal, f.serve(care.Portal, doctor, f.from(protocol.County), nil), "portal", webtest.Limits{})
	for _, b := range []browser{kiosk, portal} {
		b.shows("talking")
		b.await(`await inbound('audio', 'totalAudioEnergy') > 0`)
		b.await(`(await stats('-candidate')).every((c) => c.address === '127.0.0.1')`)
	}
	kiosk.check("kiosk-call", webtest.Elder)
	portal.check("portal-call", webtest.Limits{})

	exchangeVideo(t, kiosk, portal)
	link.rate.Store(100_000)
	slowed := time.Now()
	kiosk.shows("slow")
	kiosk.await(`![...document.querySelectorAll('video')].some((v) => v.checkVisibility())`)
	t.Logf("video stopped both ways after %v", time.Since(slowed).Round(time.Second))
	kiosk.check("kiosk-slow", webtest.Elder)
	for _, b := range []browser{kiosk, portal} {
		counter := func(key string) float64 { return b.number(`await inbound('audio', '` + key + `')`) }
		// Losses from the video's last moments are counted once the link's queue has drained.
		b.await(fmt.Sprint(`await inbound('audio', 'packetsReceived') > `, counter("packetsReceived")+10))
		received, lost, energy := counter("packetsReceived"), counter("packetsLost"), counter("totalAudioEnergy")
		eventually(t, "audio at 100 kbit/s", func() bool { return counter("packetsReceived") >= received+40 })
		if lost = counter("packetsLost") - lost; lost > 4 || counter("totalAudioEnergy") <= energy {
			t.Errorf("at 100 kbit/s: silence, or %v of 40 audio packets lost", lost)
		}
		t.Logf("at 100 kbit/s: %v of 40 audio packets lost", lost)
	}

	link.rate.Store(10e6)
	exchangeVideo(t, kiosk, portal)

	link.rate.Store(0)
	kiosk.shows("reconnecting")
	kiosk.number(`skew = 30000`)
	kiosk.shows("failed")
	kiosk.await(`document.getElementById('call-fallback').checkVisibility() && pc.signalingState === 'closed'`)
	kiosk.check("kiosk-failed", webtest.Elder)
	f.review(portal)
}

// review plays the call while the patient's stream is still unfinished, as a crash of the node would leave it.
func (f *fixture) review(b browser) {
	t, id := f.t, string(f.segments()[0].Call)
	origin := f.serve(care.Portal, supervisor, nil, nil)
	stream := origin + "/rtc/recording/" + id + "/"
	webtest.Open(t, b.tab, origin+"/consult/recording/"+id)
	b.check("review-reason", webtest.Limits{})
	b.await(`(await fetch('` + stream + `1')).status === 403`)
	b.number(`document.querySelector('[name=text]').value = 'complaint'`)
	b.submit()
	probe(t, stream+"1")
	b.number(`document.querySelector('[data-play]').click()`)
	const all = `[...document.querySelectorAll('video')].every((v) => v.videoWidth && !v.seeking && v.currentTime > `
	b.await(all + `1)`)
	b.number(`(s = document.querySelector('[type=range]'), s.value = 11, s.dispatchEvent(new Event('input')))`)
	b.await(all + `12)`)
	b.check("review-player", webtest.Limits{})
	f.relay.Close()
	probe(t, stream+"1")
	probe(t, stream+"2")
}

// probe has ffprobe decode every frame.
func probe(t *testing.T, url string) {
	t.Run("ffprobe", func(t *testing.T) {
		if _, err := exec.LookPath("ffprobe"); err != nil {
			t.Skip(err)
		}
		response, err := http.Get(url)
		must(t, err)
		defer response.Body.Close()
		cmd := exec.Command("ffprobe", "-v", "warning", "-count_frames", "-of", "csv=p=0",
			"-show_entries", "stream=codec_name,nb_read_frames:format=duration", "-")
		cmd.Stdin = response.Body
		out, err := cmd.CombinedOutput()
		t.Logf("%q", out)
		must(t, err)
		m := regexp.MustCompile(`^opus,\d{3,}\nvp8,\d{2,}\n(\d+)\.\d+\n$`).FindSubmatch(out)
		if m == nil {
			t.Fatal("want sound and picture, and no warning")
		}
		if seconds, _ := strconv.Atoi(string(m[1])); seconds < 10 {
			t.Errorf("only %d s were recorded", seconds)
		}
	})
}

func TestPhoneAndDeskJoinAThirdPartyAndReconnect(t *testing.T) {
	t.Parallel()
	mobile := newBrowser(t, 360, 740)
	desk := browser{t, webtest.Window(t, mobile.tab, 1280, 900)}
	f := setUp(t, relay.Config{})
	english := func(c *screen.Chrome) { c.Lang = "en" }
	f.dial(f.consent(doctor, caseID, consultation.ByVoice))
	f.enter(mobile, f.serve(care.Phone, patient, f.from(protocol.County), english), "phone", webtest.Limits{})
	f.enter(desk, f.serve(care.Desk, villageDoctor, f.from("v01"), nil), "desk", webtest.Limits{})
	const hearsBoth = `(await stats('inbound-rtp')).filter((s) => s.totalAudioEnergy > 0).length === 2`
	for name, b := range map[string]browser{"phone": mobile, "desk": desk} {
		b.shows("talking")
		b.await(hearsBoth + ` && document.querySelectorAll('figure:not([hidden]) audio').length === 2`)
		b.check(name+"-call", webtest.Limits{})
	}
	mobile.number(`(window.old = pc, skew = 15000, pc.close())`)
	mobile.await(`pc !== old && ` + hearsBoth)
	f.seedCase(caseID, consultation.Closed)
	mobile.shows("ended")
	desk.shows("ended")
	eventually(t, "a stream for the new connection", func() bool {
		return slices.ContainsFunc(f.segments(), func(s consult.CallSegment) bool { return s.Stream >= 4 && s.Last })
	})
}
