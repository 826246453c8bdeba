package kiosk_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/host/web/webtest"
)

// Both residents are old enough for elder mode, which has the least room. The uplink is cut.
func TestFirstVisit(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	f := newSpeechFixture(t)
	f.seedConsultation()
	for _, c := range []struct {
		name, number string
		panel        screen.Metric
		height       int
	}{
		{"portrait", "990101195003071028", speechPanel, 1920},
		{"landscape", "990101196211201012", screen.Metric{WidthPx: 1920, WidthMM: 476}, 1080},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newTouchScreen(t, f.kiosk.Config, webtest.Window(t, browser, c.panel.WidthPx, c.height), c.panel)
			s.open("/")
			s.sees(".welcome")
			s.inspect("welcome")
			s.cards <- identity.Card{Name: "王样例", Number: c.number}
			firstBloodPressure(s, f)
			typesAComplaint(s)
			if c.name == "portrait" {
				findsEveryEntry(s, f.kiosk.Web.Roster)
				convertsPinyin(s)
				typesACode(s)
			}
		})
	}
}

func firstBloodPressure(s *touchScreen, f *speechFixture) {
	s.until(`$('.elder .consent') && !$(':checked')`)
	s.inspect("consent")
	for _, purpose := range []string{"basic", "health", "notice"} {
		s.tap("[name=chosen][value^=" + purpose + "]")
	}
	s.sign()
	s.tap(".consent .primary")
	s.sees(`[href="/?group=more"]`)
	s.until(`!$('.pager') && !$('.welcome')`)
	s.inspect("home")
	s.tap(`[href="/exam/measure/pressure"]`)
	s.sees(".measuring > svg")
	s.inspect("measure")
	s.tap(`[action="/do/exam.start"] .primary`)
	s.until(`$('.ticket')`)
	f.Advance(time.Minute)
	f.site.Do(care.Machine("intake"), vitalsigns.Record, vitalsigns.Message{
		Device: "bp-01", Terminal: terminal, Boot: 1, Seq: uint64(s.panel.WidthPx), Received: f.Now(),
		Readings: []vitalsigns.Reading{{Code: "8480-6", Value: "126", Unit: "mm[Hg]"}, {Code: "8462-4", Value: "78", Unit: "mm[Hg]"}},
	})
	s.until(`$('main').innerText.includes('您的血压是 126/78')`)
	if s.taps > 6 {
		s.Errorf("%d taps, want at most 6", s.taps)
	}
	s.open("/identity/consent/health")
	s.until(`$('.hand polyline')`)
	s.open("/identity/consent/face")
	s.sees(".consent .primary")
}

func typesAComplaint(s *touchScreen) {
	s.open("/triage/describe")
	s.tap("textarea")
	s.keys("k e s o u 咳嗽 digits 3 4 erase digits t i a n")
	s.inspect("keyboard")
	s.keys("next previous space language ⇧ C T")
	s.until(`$('textarea').value === '咳嗽3天CT'`)
	s.sees("textarea")
	s.tap("main form .primary")
	s.until(`location.pathname.startsWith('/triage/confirm/') && !location.search`)
}

func typesACode(s *touchScreen) {
	s.open("/verify")
	s.until(`$('[name=code]').maxLength = 3`)
	s.tap("[name=code]")
	s.keys("digits 2 3 4 5 close")
	s.tap("main form .primary")
	s.until(`[...new URLSearchParams(location.search).keys()].join() === 'sealed' && $('[name=code]').value === '234'`)
}

func convertsPinyin(s *touchScreen) {
	s.until(`Promise.all([import($('#keyboard').dataset.engine), fetch($('#keyboard').dataset.words).then((r) => r.text())])
		.then(([m, list]) => { window.dictionary = new m.Dictionary(list); })`)
	s.until(`window.dictionary`)
	for letters, want := range map[string]string{
		"d": "的", "xuey": "血压", "gxy": "高血压", "erjiashuanggua": "二甲双胍", "anlvdiping": "氨氯地平", "fasao": "发烧",
		"wotouyunsantian": "我头晕三天", "zeng": "曾", "lixiuying": "秀英", "nv": "女", "xiongmen": "胸闷",
	} {
		s.until(fmt.Sprintf(`dictionary.candidates(%q).slice(0, 3).some((c) => c.text.endsWith(%q))`, letters, want))
	}
}

// findsEveryEntry follows the home page's groups and pagers.
func findsEveryEntry(s *touchScreen, services []care.Service) {
	reached := webtest.Eval[[]string](s, s.tab, `(async () => {
	const links = new Set(['/?page=1']);
	for (const href of links) {
		if (!href.startsWith('/?')) continue;
		const page = new DOMParser().parseFromString(await (await fetch(href)).text(), 'text/html');
		if (page.querySelectorAll('.home .tile').length > 12) throw new Error('too many choices at ' + href);
		page.querySelectorAll('.home a').forEach((a) => links.add(a.getAttribute('href')));
	}
	return [...links]; })()`)
	for _, service := range services {
		for _, p := range service.Pages {
			if p.Entry != nil && p.Channels.Has(care.Kiosk) && !slices.Contains(reached, p.Path) {
				s.Errorf("no tile leads to %s", p.Path)
			}
		}
	}
}
