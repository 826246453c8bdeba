package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestTheBannerFollowsAnAllergyRecordedElsewhereInBrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	const shown = `document.querySelector('.patient-bar').innerText`
	tab := webtest.Browser(t, 1366, 768)
	open := func(t *testing.T, c *clinic, path string) *pagetest.Browser {
		sites := pagetest.Sites{Services: serviceregistry.Services(), Station: c.station, County: c.County(), Now: c.Now}
		b := sites.Serve(t, tab, pagetest.On(care.Desk, screen.Chinese), doctor)
		b.Open(path)
		b.Await(shown + `.includes('无已知过敏') && document.getElementById('stream').dataset.current === 'true'`)
		return b
	}
	record := func(c *clinic) {
		c.station.Do(doctor, "record.state-allergy", map[string]any{"person": "p1", "allergen": "头孢氨苄"})
	}
	const updated = shown + `.includes('头孢氨苄') && !` + shown + `.includes('无已知过敏')`
	const order = `for (const [name, value] of Object.entries({ medicine: '头孢氨苄胶囊', dose: 250, often: 'tid', days: 3, route: 1 })) {
		const field = document.querySelector('[name="rx.1.' + name + '"]');
		field.value = value;
		field.dispatchEvent(new Event('input', { bubbles: true }));
	}; true`

	t.Run("a form that is being typed in", func(t *testing.T) {
		c := pharmacyClinic(t)
		c.note("allergies=无")
		b := open(t, c, "/visit/new/p1")
		webtest.Eval[bool](t, b.Tab, order)
		b.Await(`document.querySelector('[data-alerts]').ariaBusy === 'false'`)
		webtest.Eval[bool](t, b.Tab, `window.typed = document.querySelector('#f-illness'); typed.value = '咳嗽三天'; typed.focus(); true`)
		record(c)
		b.Await(updated)
		b.Await(`document.querySelector('[data-alerts]').innerText.includes('过敏')`)
		b.Await(`document.activeElement === typed && typed.value === '咳嗽三天'`)
	})
	t.Run("the order's checks without a stream", func(t *testing.T) {
		c := pharmacyClinic(t)
		c.note("allergies=无")
		b := open(t, c, "/visit/new/p1")
		webtest.Eval[bool](t, b.Tab, `document.getElementById('stream').remove(); true`)
		record(c)
		webtest.Eval[bool](t, b.Tab, order)
		b.Await(updated)
	})
	for name, path := range map[string]func(note care.ID) string{
		"a saved visit": func(note care.ID) string { return "/visit/note/" + string(note) },
		"the chart":     func(care.ID) string { return "/identity/person/p1" },
		"vital signs":   func(care.ID) string { return "/exam/enter/p1" },
	} {
		t.Run(name, func(t *testing.T) {
			c := pharmacyClinic(t)
			b := open(t, c, path(c.note("allergies=无")))
			record(c)
			b.Await(updated)
		})
	}
	t.Run("a form that follows its room", func(t *testing.T) {
		c := newQueueTeam(t).clinic
		c.note("allergies=无")
		b := open(t, c, "/visit/new/p1")
		b.Await(`document.getElementById('stream').getAttribute('hx-sse:connect').includes('/visit/room/')`)
		record(c)
		b.Await(updated)
	})
}
