package e2e

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/phone"
	"xiangyi/protocol/host/web/webtest"
)

const phoneWidth, phoneHeight = 360, 740

// phones uses the phone channel as a new user, as somebody who comes from the kiosk, and as a relative.
func phones(t *testing.T, w *world) {
	p := w.newPhone(t)
	k := newWalk(w, p, care.Phone)
	for _, s := range phone.Select(services()).Roster {
		for _, page := range s.Pages {
			if page.Template != "" && !slices.Contains(k.pages, page.Path) {
				k.add(page.Path)
			}
		}
	}
	t.Run("sign in, book and cancel", func(t *testing.T) { phoneBooking(t, w) })
	t.Run("a relative", func(t *testing.T) {
		w.signIn(t, mother)
		w.kiosk.open(t, "/identity/me/mobile")
		w.kiosk.say(t, "转到手机上办")
		w.scan(t, p, mother)
		p.open(t, "/identity/wards")
		p.say(t, w.cards[granny].Name)
		p.press(t, leading("/report"))
		p.says(t, "血常规（复查）")
	})
	t.Run("a report from the kiosk", func(t *testing.T) { phoneReport(t, w, p) })
	t.Run("medicines", func(t *testing.T) { phoneMedicines(t, w, p) })
	t.Run("every page", func(t *testing.T) { phonePages(t, k) })
}

// newPhone opens a window of phone size in which nobody is signed in.
func (w *world) newPhone(t testing.TB) *tab {
	t.Helper()
	p := &tab{ctx: webtest.Window(t, w.kiosk.ctx, phoneWidth, phoneHeight), base: w.county.Plan.PhoneOrigin(), mm: office.PxPerMM()}
	p.open(t, "/")
	webtest.Eval[bool](t, p.ctx, `fetch('/leave', {method: 'POST'}).then((r) => r.ok)`)
	return p
}

// sms returns the messages that a number got, oldest first.
func (w *world) sms(t testing.TB, number string) (texts []string) {
	t.Helper()
	all, err := w.county.Messages()
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range all {
		if m.IsTo(number) {
			texts = append(texts, m.Text)
		}
	}
	return texts
}

// phoneIn signs in by SMS code from the open sign-in page. A number gets one code a minute.
func (w *world) phoneIn(t testing.TB, p *tab, number, idNumber string) {
	t.Helper()
	before := len(w.sms(t, number))
	fitsPhone(t, p, "signin")
	p.fill(t, "phone", number)
	p.say(t, "发送验证码")
	p.at(t, "/identity/signin/code")
	var code []string
	eventually(t, "the code arrives", func() bool {
		code = regexp.MustCompile(`验证码\D*(\d{6})`).FindStringSubmatch(strings.Join(w.sms(t, number)[before:], "\n"))
		return code != nil
	})
	fitsPhone(t, p, "code")
	p.fill(t, "secret", code[1])
	p.fill(t, "proof", idNumber[len(idNumber)-4:])
	p.say(t, "登录")
}

// scan opens the kiosk's QR code on the phone, and confirms as the holder of a card.
func (w *world) scan(t testing.TB, p *tab, who int) {
	t.Helper()
	link := see[string](t, w.kiosk, `document.querySelector('img[data-link]').dataset.link`)
	w.kiosk.picture(t, "kiosk-handover")
	eventually(t, "the county has the hand-over", func() bool {
		webtest.Open(t, p.ctx, link)
		fitsPhone(t, p, "handover")
		return strings.Contains(p.text(t), "确认是您本人")
	})
	p.fill(t, "proof", w.lastFour(who))
	p.say(t, "继续")
	w.kiosk.until(t, "已经在手机上打开了")
}

// fitsPhone checks the open page with axe, and that it does not scroll sideways.
func fitsPhone(t testing.TB, p *tab, name string) {
	t.Helper()
	for _, v := range webtest.Axe(t, p.ctx) {
		t.Errorf("%s: axe %s: %s", p.path(t), v, v.Places)
	}
	if width := see[int](t, p, "document.documentElement.scrollWidth"); width > phoneWidth {
		t.Errorf("%s is %d px wide", p.path(t), width)
	}
	p.checkLayout(t, p.path(t))
	for _, figure := range see[[]string](t, p, `[...document.querySelectorAll('.ticket-number')]
		.filter((e) => e.offsetHeight > 2 * parseFloat(getComputedStyle(e).fontSize)).map((e) => e.innerText)`) {
		t.Errorf("%s breaks the figure %s across lines", p.path(t), figure)
	}
	p.picture(t, "phone-"+name)
}

func phoneBooking(t *testing.T, w *world) {
	p := w.newPhone(t)
	webtest.AsWeChat(t, p.ctx, "")
	p.open(t, "/identity/signin/phone")
	fitsPhone(t, p, "password")
	p.say(t, "微信登录")
	p.says(t, "还没有绑定")
	w.phoneIn(t, p, demo.PhoneUser().Phone, demo.PhoneUser().Number)
	p.at(t, "/identity/consent")
	p.open(t, "/identity/consent/basic")
	p.write(t)
	p.press(t, doing("identity.consent"))
	p.say(t, "退出")
	p.open(t, "/appointment/mine")
	p.say(t, "微信登录")
	p.at(t, "/appointment/mine")

	p.open(t, "/appointment/session/"+w.sessions[0].ID)
	p.press(t, localSlot)
	p.press(t, doing("appointment.book"))
	p.at(t, "/appointment/done/")
	fitsPhone(t, p, "booked")
	p.open(t, strings.Replace(p.path(t), "/done/", "/cancel/", 1))
	p.press(t, doing("appointment.cancel"))
	p.says(t, "已取消")
}

func phoneReport(t *testing.T, w *world, p *tab) {
	w.signIn(t, granny)
	kiosk := newWalk(w, w.kiosk, care.Kiosk)
	for _, path := range []string{"/identity/me/mobile", "/", "/report"} {
		w.kiosk.open(t, path)
		kiosk.judge(t, path, webtest.Elder)
	}
	w.kiosk.say(t, "血常规（复查）")
	report := w.kiosk.path(t)
	w.kiosk.press(t, doing("report.save"))
	w.kiosk.at(t, "/identity/handover/")
	kiosk.judge(t, "the hand-over", webtest.Elder)
	w.landed[care.Kiosk] = append(w.landed[care.Kiosk], w.kiosk.path(t))
	w.scan(t, p, granny)
	fitsPhone(t, p, "file")
	isPDF := func(fetch string) {
		t.Helper()
		if got := webtest.Eval[string](t, p.ctx, fetch+`.then((r) => r.text()).then((s) => s.slice(0, 5))`); got != "%PDF-" {
			t.Errorf("%s gives %q", fetch, got)
		}
	}
	isPDF(`fetch(document.querySelector('main a').href)`)
	p.open(t, report)
	if see[bool](t, p, `!!document.querySelector('[action="/do/report.print"]')`) {
		t.Error("the phone offers the station's printer")
	}
	isPDF(`fetch('/do/report.save', {method: 'POST',
		body: new URLSearchParams(new FormData(document.querySelector('[action="/do/report.save"]')))})`)
}

// phoneMedicines chooses granny's own station to collect from, which her kiosk then shows.
func phoneMedicines(t *testing.T, w *world, p *tab) {
	i := slices.IndexFunc(w.landed[care.Kiosk], func(path string) bool { return strings.HasSuffix(path, "/true") })
	if i < 0 {
		t.Fatal("no prescription waits to be collected")
	}
	p.open(t, strings.TrimSuffix(w.landed[care.Kiosk][i], "/true"))
	p.say(t, w.a.Title)
	p.says(t, "取药码")
	w.kiosk.open(t, p.path(t))
	w.kiosk.until(t, "取药码")
	p.open(t, "/taking")
	p.press(t, leading("/taking/one/"))
	p.press(t, doing("taking.remind"))
	if status := p.status(t); status != 200 {
		t.Errorf("setting a reminder: %d %s", status, p.short(t))
	}
}

// phonePages walks as granny, whose large type is the harder case at this width, and then again in English.
func phonePages(t *testing.T, k *walk) {
	k.through(t, officeLimits, "zh", slices.Concat(k.w.landed[care.Kiosk], []string{"/appointment/emergency/RF00"})...)
	for _, pattern := range k.pages {
		if k.opened[pattern] == "" && !strings.Contains(pattern, "{") {
			k.visit(t, pattern, pattern, officeLimits, "zh")
		}
		if k.opened[pattern] == "" {
			t.Logf("not seen: %s", pattern)
		}
	}
	for _, pattern := range []string{"/appointment/mine/{appointment}", "/report/{report}", "/exam/mine/{what}",
		"/prescription/read/{prescription}", "/taking/one/{taking}", "/appointment/notices", "/identity/consent/{purpose}"} {
		if k.opened[pattern] == "" {
			t.Errorf("nobody came to %s", pattern)
		}
	}
	t.Logf("%d pages seen", len(k.opened))
	if !selected("english") {
		return
	}
	k.speak(t, "en")
	for _, pattern := range slices.Sorted(maps.Keys(k.opened)) {
		k.tab.openPaced(t, k.opened[pattern])
		fitsPhone(t, k.tab, "en-"+strings.Trim(pattern, "/{}$"))
	}
	k.english(t)
}
