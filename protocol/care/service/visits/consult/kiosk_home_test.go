package consult_test

import (
	_ "embed"
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

//go:embed testdata/kiosk_home_faults.js
var homeFaults string

func TestKioskHomeFitsEveryPanelInBrowser(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	r := newRegular(t)
	for i := range 2 { // with the prescription, more than the home page lists
		r.visited(care.ID(fmt.Sprint("visit", i)), appointment.Booked, "c2", colleague.ID, r.day(3+i).Add(8*time.Hour))
	}
	idle := r.son()
	idle.For = ""
	sites := r.sites()
	sites.Names = []string{"冼心管", "示范镇卫生院", "青石村卫生站", "氨氯地平片", "多喝水"}
	installed := pagetest.On(care.Kiosk, screen.Chinese).Metric // station.json's default, whatever the panel
	panels := map[string]struct {
		width, height int
		metric        screen.Metric
	}{
		"1080x1920":         {1080, 1920, installed},
		"768x1366-default":  {768, 1366, installed},
		"1920x1080":         {1920, 1080, screen.Metric{WidthPx: 1920, WidthMM: 476}}, // 21.5 inches
		"1280x1024":         {1280, 1024, screen.Metric{WidthPx: 1280, WidthMM: 376}}, // 19 inches
		"1920x1080-default": {1920, 1080, installed},
		"1280x1024-default": {1280, 1024, installed},
	}
	for name, panel := range panels {
		for state, who := range map[string]care.Actor{"visitor": {Role: care.Visitor}, "idle": idle, "todos": patient} {
			t.Run(name+"-"+state, func(t *testing.T) {
				d := pagetest.On(care.Kiosk, screen.Chinese)
				d.Width, d.Height, d.Metric = panel.width, panel.height, panel.metric
				d.Equipped, d.Switched = true, true
				b := sites.Serve(t, browser, d, who)
				b.Metric.WidthPx = min(b.Metric.WidthPx, panel.width) // the same panel at a lower resolution
				if got := b.Has(".waiting li + li"); got != (state == "todos") {
					t.Fatalf("two to-dos shown: %t", got)
				}
				for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
					for elder, limits := range map[string]webtest.Limits{"off": webtest.Standard, "on": webtest.Elder} {
						b.Lang, b.Limits = lang, limits
						look := fmt.Sprintf("lang=%s&elder=%s", lang, elder)
						webtest.Eval[bool](t, b.Tab, fmt.Sprintf(
							`fetch(%q, {method: 'POST', body: new URLSearchParams(%q)}).then(() => true)`, screen.LookPath, look))
						b.Open("/")
						b.Check("elder-"+elder, "更多服务", "More")
						b.Fits(look)
						for _, fault := range webtest.Eval[[]string](t, b.Tab, homeFaults) {
							t.Errorf("%s: %s", look, fault)
						}
					}
				}
			})
		}
	}
}

func TestALowKioskKeepsItsButtonsInViewInBrowser(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	for name, metric := range map[string]screen.Metric{
		"default":     pagetest.ElderKiosk().Metric,
		"18.5 inches": {WidthPx: 1366, WidthMM: 410},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRegular(t)
			for i := range 2 {
				r.visited(care.ID(fmt.Sprint("visit", i)), appointment.Booked, "c2", colleague.ID, r.day(3+i).Add(8*time.Hour))
			}
			d := pagetest.ElderKiosk()
			d.Width, d.Height, d.Metric, d.Equipped = 1366, 768, metric, true
			b := r.sites().Serve(t, browser, d, patient)
			b.Check("home", "看全部 3 件待办", "")
			b.Fits("home")
			b.Open("/triage")
			b.Check("triage", "它们关系到您的隐私", "")
			b.Fits("triage")
			b.Fill("text", "咳嗽三天")
			b.Press(".triage-form .primary")
			b.Check("danger", "不是这位", "") // also the gap between targets
			b.Fits("danger")
			b.Open("/advice")
			webtest.Eval[string](t, b.Tab, `document.querySelector('textarea').value = '血压多少算正常'`)
			b.Press("#ask")
			b.Check("answer", "140/90", "")
			const inView = `[...document.querySelectorAll('.advice-help .button')]
				.filter((e) => e.getBoundingClientRect().bottom <= document.querySelector('.dock').getBoundingClientRect().top)
				.map((e) => e.innerText.trim()).slice(0, 2).join(' ')`
			if got := webtest.Eval[string](t, b.Tab, inView); got != "请村医回答 看看有没有危险情况" {
				t.Errorf("in view beside the answer: %q", got)
			}
		})
	}
}
