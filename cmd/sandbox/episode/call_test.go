package episode

import (
	"bytes"
	"context"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/county/countytest"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web/webtest"
)

func TestMain(m *testing.M) { countytest.Main(m) }

func TestCallSurvivesAKilledLeader(t *testing.T) {
	if _, err := exec.LookPath("ffprobe"); err != nil || testing.Short() {
		t.Skip("needs a county of processes, browsers and ffprobe")
	}
	c := countytest.Launch(t, county.Options{})
	ctx, cancel := context.WithTimeout(t.Context(), 6*time.Minute)
	defer cancel()
	e := newEpisode(ctx, c)
	defer e.Close()
	if err := scripted.Try(func() { e.callThroughFailover(t) }); err != nil {
		t.Fatal(err)
	}
}

func (e *episode) callThroughFailover(t *testing.T) {
	e.register()
	id := e.request(kiosk, e.offerOfInterpretation(kiosk, "曾内科"), "consult.interpret", fields{"mode": "video", "text": "要紧吗"})
	e.pay(kiosk, feePath(id))
	e.accept(internist, id)

	var tabs []webtest.Tab
	for _, who := range []string{internist, phone, kiosk} { // the kiosk takes over from the phone
		tab := webtest.Browser(t, 1080, 900, webtest.Seeing, chromedp.Flag("disable-background-networking", true),
			chromedp.Flag("disable-features", "WebRtcHideLocalIpsWithMdns,MediaRouter"))
		u := e.As(who)
		notice := u.Follow(casePath(id), "进入通话")
		mode := "video"
		if who == phone {
			mode = "voice"
		}
		room := u.Do(notice, "consult.call-join", fields{"mode": mode})
		webtest.Open(t, tab, "http://"+room.URL.Host+screen.AssetPrefix+screen.AssetName("call.css"))
		for _, cookie := range u.Browser.Cookies() {
			webtest.Eval[string](t, tab, `document.cookie = '`+cookie.String()+`; path=/'`)
		}
		webtest.Open(t, tab, room.URL.String())
		if tabs = append(tabs, tab); who != internist {
			e.awaitCallState(t, tab, "talking")
		}
	}
	e.awaitCallState(t, tabs[1], "replaced")
	doctor := e.As(internist)
	recordings := func(n int) []formclient.Link {
		return doctor.Await(casePath(id)+"?all=true", func(p scripted.Page) {
			if len(p.LinksTo("/consult/recording/")) < n {
				scripted.Failf("a recording is not in the timeline")
			}
		}).LinksTo("/consult/recording/")
	}
	doctor.Do(recordings(1)[0].Href, "consult.call-review", fields{"text": "核对病情"})
	doctor.Sees(recordings(1)[0].Href, "曾内科 ·", "患者或家属 ·")
	killed := time.Now()
	e.killLeader()
	for _, link := range recordings(2) {
		e.Eventually(func() {
			probe := exec.Command("ffprobe", "-v", "warning", "-count_frames", "-of", "csv=p=0", "-show_entries", "stream=codec_name", "-")
			probe.Stdin = bytes.NewReader(doctor.Open(strings.Replace(link.Href, "/consult/", "/rtc/", 1) + "/1").Body)
			if out, _ := probe.CombinedOutput(); string(out) != "opus\nvp8\n" && string(out) != "opus\n" {
				scripted.Failf("ffprobe: %s", out)
			}
		})
	}
	e.awaitCallState(t, tabs[2], "talking")
	t.Logf("a new recording was playable %v after the kill", time.Since(killed).Round(time.Second))
}

func (e *episode) awaitCallState(t *testing.T, tab webtest.Tab, want string) {
	e.Eventually(func() {
		scripted.Expect("the call", webtest.Eval[string](t, tab, `document.getElementById('call-room').dataset.state || 'not started'`), want)
	})
}
