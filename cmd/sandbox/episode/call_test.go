package episode

import (
	"bytes"
	"context"
	"errors"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/county/countytest"
	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/cmd/sandbox/stand"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web/webtest"
)

func TestMain(m *testing.M) { countytest.Main(m) }

func TestCallSurvivesAKilledLeader(t *testing.T) {
	if _, err := exec.LookPath("ffprobe"); err != nil || testing.Short() {
		t.Skip("needs a county of processes, browsers and ffprobe")
	}
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	c := countytest.Launch(t, county.Options{})
	ctx, cancel := context.WithTimeout(t.Context(), 6*time.Minute)
	defer cancel()
	e, err := newEpisode(c)
	check(err)
	defer e.close()
	check(e.openVideoCase(ctx))

	var tabs []webtest.Tab
	for _, who := range []string{internist, phone, kiosk} { // the kiosk takes over from the phone
		tab := webtest.Browser(t, 1080, 900, webtest.Seeing, chromedp.Flag("disable-background-networking", true),
			chromedp.Flag("disable-features", "WebRtcHideLocalIpsWithMdns,MediaRouter"))
		notice, err := e.follow(ctx, who, casePath(e.current()), "进入通话")
		check(err)
		b, form, err := e.form(ctx, who, notice, "consult.call-join")
		check(err)
		mode := "video"
		if who == phone {
			mode = "voice"
		}
		room, err := b.Submit(ctx, form, fields{"mode": mode})
		check(accepted(room, err))
		webtest.Open(t, tab, "http://"+room.URL.Host+screen.AssetPrefix+screen.AssetName("call.css"))
		for _, cookie := range b.Cookies() {
			webtest.Eval[string](t, tab, `document.cookie = '`+cookie.String()+`; path=/'`)
		}
		webtest.Open(t, tab, room.URL.String())
		if tabs = append(tabs, tab); who != internist {
			check(awaitCallState(ctx, t, tab, "talking"))
		}
	}
	check(awaitCallState(ctx, t, tabs[1], "replaced"))
	recordings := func(n int) []outsider.Link {
		p, err := e.browsers[internist].Await(ctx, casePath(e.current())+"?all=true", func(p *outsider.Page) error {
			if len(p.LinksTo("/consult/recording/")) < n {
				return errors.New("a recording is not in the timeline")
			}
			return nil
		})
		check(err)
		return p.LinksTo("/consult/recording/")
	}
	check(e.do(ctx, internist, recordings(1)[0].Href, "consult.call-review", fields{"text": "核对病情"}))
	check(e.sees(ctx, internist, recordings(1)[0].Href, "曾内科 ·", "患者或家属 ·"))
	killed := time.Now()
	_, err = e.killLeader(ctx)
	check(err)
	for _, link := range recordings(2) {
		check(outsider.Until(ctx, func() error {
			_, _, data, err := e.browsers[internist].Bytes(ctx, strings.Replace(link.Href, "/consult/", "/rtc/", 1)+"/1")
			probe := exec.Command("ffprobe", "-v", "warning", "-count_frames", "-of", "csv=p=0", "-show_entries", "stream=codec_name", "-")
			probe.Stdin = bytes.NewReader(data)
			if out, _ := probe.CombinedOutput(); string(out) != "opus\nvp8\n" && string(out) != "opus\n" {
				return errors.Join(errors.New("ffprobe: "+string(out)), err)
			}
			return nil
		}))
	}
	check(awaitCallState(ctx, t, tabs[2], "talking"))
	t.Logf("a new recording was playable %v after the kill", time.Since(killed).Round(time.Second))
}

func awaitCallState(ctx context.Context, t *testing.T, tab webtest.Tab, want string) error {
	return outsider.Until(ctx, func() error {
		if got := webtest.Eval[string](t, tab, `document.getElementById('call-room').dataset.state || 'not started'`); got != want {
			return errors.New("the call is " + got + ", not " + want)
		}
		return nil
	})
}

func (e *episode) openVideoCase(ctx context.Context) error {
	if _, err := register(ctx, e); err != nil {
		return err
	}
	report := stand.BloodCount(e.Card(), "LAB-1", hospital.UTF8)
	if _, err := outsider.Tell[outsider.Told](ctx, string(e.county.Plan.Hospital.Admin), "/report", report); err != nil {
		return err
	}
	b, f, err := e.form(ctx, kiosk, "/report", "report.open")
	if err != nil {
		return err
	}
	p, err := b.Submit(ctx, f, nil)
	if err != nil {
		return err
	}
	address, err := e.follow(ctx, kiosk, p.URL.Path, "请医生解读", "曾内科")
	if err != nil {
		return err
	}
	return inOrder(
		func() error {
			return e.request(ctx, kiosk, address, "consult.interpret", fields{"mode": "video", "text": "要紧吗"})
		},
		func() error { return e.pay(ctx, feePath(e.current())) },
		func() error { return e.accept(ctx, internist, e.current()) },
	)
}
