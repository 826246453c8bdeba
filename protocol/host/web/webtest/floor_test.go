package webtest_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web/webtest"
)

// runBeforePages gives a window a script that makes it look like an older browser.
var runBeforePages = webtest.AsWeChat

func TestABrowserBelowTheFloorIsToldWhatToInstall(t *testing.T) {
	pages := gatherPages()
	byChannel := map[screen.Channel]page{}
	for _, name := range slices.Sorted(maps.Keys(pages)) {
		if p := pages[name]; p.name == "standard" {
			byChannel[p.page.Channel] = p
		}
	}
	for channel, like := range map[screen.Channel]screen.Channel{screen.Phone: screen.Kiosk, screen.Portal: screen.Desk} {
		p := byChannel[like]
		p.page.Channel = channel
		byChannel[channel] = p
	}
	for channel, p := range byChannel {
		pages["zh/"+string(channel)] = p
		p.page.Lang = screen.English
		pages["en/"+string(channel)] = p
	}
	server, tab := serve(t, pages), webtest.Browser(t, 1080, 1920)
	const notice = `document.getElementById('old-browser')?.innerText ?? ''`
	webtest.Open(t, tab, server.URL+"/gallery/zh/desk")
	if got := webtest.Eval[string](t, tab, notice); got != "" {
		t.Errorf("a current browser is told %q", got)
	}

	runBeforePages(t, tab, "delete Document.prototype.replaceChildren")
	for address, words := range map[string][]string{
		"zh/desk":   {"警报不会响铃", "Chromium 86", "极速模式"},
		"zh/portal": {"警报不会响铃"},
		"zh/kiosk":  {"请告诉村医", "120"},
		"zh/phone":  {"iOS 14.5", "120"},
		"en/desk":   {"alarms do not ring"},
		"en/kiosk":  {"village doctor", "120"},
		"en/phone":  {"WeChat", "120"},
	} {
		webtest.Open(t, tab, server.URL+"/gallery/"+address)
		got := webtest.Eval[string](t, tab, notice)
		for _, want := range words {
			if !strings.Contains(got, want) {
				t.Errorf("%s says %q, without %q", address, got, want)
			}
		}
		if webtest.Eval[bool](t, tab, `!!customElements.get('idle-timer')`) {
			t.Errorf("%s ran its other scripts", address)
		}
		for _, v := range webtest.Axe(t, tab) {
			t.Errorf("%s: axe %s", address, v)
		}
	}
}

// boxes describes the place and colours of every element. Container queries are off, since the fallback cannot have them.
const boxes = `[...document.querySelectorAll('body *')].map((e) => {
	const r = e.getBoundingClientRect(), s = getComputedStyle(e);
	return [e.tagName, e.getAttribute('class'), ...[r.x, r.y, r.width, r.height].map(Math.round), s.color, s.backgroundColor, s.borderTopColor].join(' ');
})`

const rewritten = `[...document.styleSheets].every((s) => s.cssRules.length === 1 && s.cssRules[0].conditionText === 'all')`

const nextFrames = `new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => done(true))))`

func TestTheCSSFallbackLaysPagesOutLikeACurrentBrowser(t *testing.T) {
	pages := gatherPages()
	server, current := serve(t, pages), webtest.Browser(t, 1366, 1080)
	older := webtest.Window(t, current, 1366, 1080)
	runBeforePages(t, older, `((supports) => { CSS.supports = (test) => !test.includes(':has') && supports(test); })(CSS.supports)`)
	for name, p := range pages {
		if p.name != "standard" {
			continue
		}
		var seen [2][]string
		for i, tab := range []webtest.Tab{current, older} {
			webtest.Open(t, tab, server.URL+"/gallery/"+name)
			if tab == older {
				webtest.Await(t, tab, rewritten)
			}
			webtest.Eval[bool](t, tab, `document.querySelector('.choice input')?.click(),
				document.querySelectorAll('.table, .form, .form-grid').forEach((e) => { e.style.containerType = 'normal'; }),
				`+nextFrames+`.then(() => (dispatchEvent(new Event('resize')), document.getAnimations().forEach((a) => a.cancel()), true))`)
			seen[i] = webtest.Eval[[]string](t, tab, boxes)
		}
		for i, want := range seen[0] {
			if got := seen[1][i]; got != want {
				t.Errorf("%s: %s, want %s", name, got, want)
				break
			}
		}
		if webtest.Eval[bool](t, older, `[...document.styleSheets].some((s) => /:(is|where)\(|:has\((?!a\))/.test(s.cssRules[0].cssText))`) {
			t.Errorf("%s keeps a selector that the floor lacks", name)
		}
		for _, blocked := range webtest.Blocked(t, older) {
			t.Errorf("%s: %s", name, blocked)
		}
	}
}

func TestFormsAreSubmittedWithTheirButtonOnIOS14(t *testing.T) {
	server, tab := serve(t, gatherPages()), webtest.Browser(t, 1080, 1920)
	runBeforePages(t, tab, `delete HTMLFormElement.prototype.requestSubmit; delete SubmitEvent.prototype.submitter;
		delete window.SubmitEvent; delete AbortSignal.timeout`)
	webtest.Open(t, tab, server.URL+"/gallery/standard/empty")
	got := webtest.Eval[string](t, tab, `new Promise((done) => {
		const form = document.body.appendChild(document.createElement('form')), named = [];
		form.innerHTML = '<button value="cash"></button><button value="insured"></button>';
		form.addEventListener('submit', (event) => { event.preventDefault(); named.push(event.submitter.value); });
		form.lastChild.click();
		form.requestSubmit(form.firstChild);
		AbortSignal.timeout(1).onabort = () => done(named.join());
	})`)
	if got != "insured,cash" {
		t.Errorf("the submitters were %q", got)
	}
}
