package kiosk_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"xiangyi/edge/kiosk"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web/webtest"
)

// dockFaults lists what is wrong with the dock's cells.
const dockFaults = `(() => {
	const cells = [...document.querySelectorAll('.dock :is(a, button, summary):not(details div *)')].filter((e) => e.checkVisibility());
	const faults = [], icons = new Set();
	if (cells.length > 5) faults.push(cells.length + ' buttons');
	if (!cells.some((e) => e.form?.matches('.call'))) faults.push('no call button');
	if (document.querySelector('.bar-who span') && !cells.some((e) => e.form?.matches('.leave'))) faults.push('no way to leave');
	for (const cell of cells) {
		const box = cell.getBoundingClientRect(), icon = cell.querySelector('.icon'), label = document.createRange();
		label.selectNodeContents(cell.querySelector('span'));
		const text = label.getBoundingClientRect();
		if (Math.min(text.left - box.left, box.right - text.right) < 6) faults.push(cell.innerText + ' touches its side');
		if (Math.min(text.top - box.top, box.bottom - text.bottom) < 0) faults.push(cell.innerText + ' overflows');
		if (Math.abs(box.top - cells[0].getBoundingClientRect().top) > 1) faults.push(cell.innerText + ' is in a second row');
		if (!icon.checkVisibility() || icons.has(icon.innerHTML)) faults.push(cell.innerText + ' has no icon of its own');
		icons.add(icon.innerHTML);
	}
	return faults; })()`

func TestDockHasAtMostFiveClearButtons(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	f := newSpeechFixture(t)
	f.seedConsultation()
	for height, panel := range map[int]screen.Metric{1920: speechPanel, 1080: {WidthPx: 1920, WidthMM: 476}} {
		t.Run(fmt.Sprint(panel.WidthPx), func(t *testing.T) {
			s := newTouchScreen(t, f.kiosk.Config, webtest.Window(t, browser, panel.WidthPx, height), panel)
			post := func(path, form string) {
				webtest.Eval[bool](s, s.tab, fmt.Sprintf(
					`fetch(%q, {method: 'POST', body: new URLSearchParams(%q), redirect: 'manual'}).then(() => true)`, path, form))
			}
			everyLook := func(state string, paths map[string]string) {
				for _, look := range []string{"zh-CN&elder=off", "zh-CN&elder=on", "en&elder=off", "en&elder=on"} {
					post(screen.LookPath, "lang="+look)
					for page, path := range paths {
						s.open(path)
						name := state + "-" + page + "-" + strings.Replace(look, "&elder=", "-", 1)
						for _, fault := range webtest.Eval[[]string](s, s.tab, dockFaults) {
							s.Errorf("%s: %s", name, fault)
						}
						if page == "triage" && strings.HasSuffix(look, "on") {
							s.tap(".settings summary")
							s.sees("[data-talk]")
							s.inspect(name)
						}
					}
				}
			}
			s.open("/")
			everyLook("visitor", map[string]string{"home": "/"})
			s.cards <- identity.Card{Name: "王样例", Number: "990101195003071028"}
			s.until(`$('.bar-who span')`)
			post(screen.CallPath, "back=/")
			everyLook("calling", map[string]string{"home": "/", "triage": "/triage"})
		})
	}
}

func TestTriageInvitesSpeechOnlyWithDictation(t *testing.T) {
	f := newSpeechFixture(t)
	f.seedConsultation()
	config := f.kiosk.Config
	config.Transcriber = nil
	typing, err := kiosk.New(config)
	if err != nil {
		t.Fatal(err)
	}
	get := func(k *kiosk.Kiosk, path string) string {
		w := httptest.NewRecorder()
		k.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
		return w.Body.String()
	}
	for k, dictates := range map[*kiosk.Kiosk]bool{f.kiosk: true, typing: false} {
		page := get(k, "/triage")
		if fieldFirst := strings.Index(page, "<textarea") < strings.Index(page, "在身体图上点"); fieldFirst != dictates {
			t.Errorf("dictation %t: the text field leads: %t", dictates, fieldFirst)
		}
	}
	invitation := regexp.MustCompile(`说说|说一说|自己说|话说就|请说`)
	main := regexp.MustCompile(`(?s)<main.*</main>`)
	for _, service := range config.Web.Roster {
		for _, p := range service.Pages {
			if !p.Channels.Has(care.Kiosk) {
				continue
			}
			page := main.FindString(get(typing, p.Path))
			leadsToKeyboard := strings.Contains(page, "<textarea") || strings.Contains(page, `href="/triage/describe`)
			if words := invitation.FindString(page); leadsToKeyboard && words != "" {
				t.Errorf("%s says %s", p.Path, words)
			}
		}
	}
}
