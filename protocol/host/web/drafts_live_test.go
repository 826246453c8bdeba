package web_test

import (
	"fmt"
	"io/fs"
	"net/url"
	"testing"
	"testing/fstest"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
)

func TestADraftOutlastsARepaintAndStaysWithItsPatient(t *testing.T) {
	const controls = `<input type="hidden" name="person" value="%s"><textarea name="text"></textarea>`
	tab, d := webtest.Browser(t, 1080, 900), editor(t, t.TempDir(), writePath, fmt.Sprintf(controls, "p1"))
	webtest.Open(t, tab, d.server.URL+"/signin")
	webtest.Eval[bool](t, tab, `fetch('/enter', {method: 'POST'}).then((r) => r.ok)`)
	const form = `document.querySelector('#live form')`
	load := func() {
		webtest.Open(t, tab, d.server.URL+"/edit")
		webtest.Eval[bool](t, tab, `{ const form = document.querySelector('main textarea').form;
			form.parentElement.appendChild(Object.assign(document.createElement('div'), {id: 'live'})).append(form) } true`)
	}
	// repaint gives the form's text, and whether it has a ticket. A form inside another element is a new one.
	repaint := func(within, person string) string {
		html := `<hx-partial hx-target="#live">` + within + `<form method="post" action="` + writePath + `">` +
			`<input type="hidden" name="key" value="new">` + fmt.Sprintf(controls, person) + `<p>new</p></form></hx-partial>`
		return webtest.Eval[string](t, tab, fmt.Sprintf(`document.dispatchEvent(new CustomEvent('live:html', {detail: %q})),
			((f) => f.elements.text.value + ' ' + !!f.elements._draft)(%s)`, html, form))
	}
	write := func(text string) {
		webtest.Eval[bool](t, tab, fmt.Sprintf(`((f) => { f.value = %q; return f.dispatchEvent(new Event('input', {bubbles: true})); })(%s.elements.text)`,
			text, form))
	}
	expect := func(step, got, want string) {
		t.Helper()
		if got != want {
			t.Errorf("%s: %q, want %q", step, got, want)
		}
	}
	saved := func(text string) {
		eventually(t, "the draft is "+text, func() bool { return d.edit().Get("text") == text })
	}
	load()
	expect("the same form", repaint("", "p1"), " true")
	write("first")
	saved("first")
	webtest.Await(t, tab, form+`.innerText.includes('草稿已保存')`)
	expect("a new element", repaint("<section>", "p1"), "first true")
	write("second")
	saved("second")

	load()
	expect("a restored draft", repaint("", "p1"), "second true")
	write("third")
	expect("another patient", repaint("", "p2"), " false")
	write("of p2")
	saved("third")
	expect("the first patient again", repaint("<section>", "p1"), " true")
	expect("the draft", d.edit().Get("text"), "third")
}

func TestAFormThatARepaintBringsKeepsADraft(t *testing.T) {
	// The form is there while the number of notes is 1 or 2, and again at 4.
	const page = `{{define "notebook/edit"}}<div id="live">{{template "notebook/edit-live" .}}</div>{{end}}
{{define "notebook/edit-live"}}<p>notes: {{len .Body.Notes}}</p>{{if eq (len .Body.Notes) 1 2 4}}
<form method="post" action="/do/notebook.write"><input type="hidden" name="person" value="p1">
<textarea name="text" aria-label="text"></textarea></form>{{end}}{{end}}`
	tab := webtest.Browser(t, 1080, 900)
	look := must(web.LoadLook([]fs.FS{fstest.MapFS{"screens/edit.html": {Data: []byte(page)}}}, nil, nil))
	d := open(t, func(c *web.Config) {
		c.Channel, c.DraftDir, c.Screens = care.Desk, t.TempDir(), look.Screens
		c.Roster[0].Pages = []care.Page{{
			Path: "/edit", Channels: "desk", View: "notebook.all", Template: "notebook/edit", Title: "本子",
			Live: []protocol.Kind{"note"},
		}}
	})
	d.post("/enter", nil)
	webtest.Open(t, tab, d.server.URL+"/signin")
	webtest.Eval[bool](t, tab, `fetch('/enter', {method: 'POST'}).then((r) => r.ok)`)
	webtest.Open(t, tab, d.server.URL+"/edit")
	const region, field = `document.querySelector('#live')`, `document.querySelector('#live textarea')`
	shows := func(text string) { webtest.Await(t, tab, fmt.Sprintf("%s.innerText.includes(%q)", region, text)) }
	addNote := func(n int) {
		d.post(writePath, url.Values{"key": {fmt.Sprint("key", n)}, "text": {"note"}})
		shows(fmt.Sprint("notes: ", n))
	}
	write := func(text string) {
		const script = `((f) => { f.value = %q; return f.dispatchEvent(new Event('input', {bubbles: true})); })(%s)`
		webtest.Eval[bool](t, tab, fmt.Sprintf(script, text, field))
		eventually(t, "a new load restores "+text, func() bool { return d.edit().Get("text") == text })
	}

	addNote(1)
	write("first")
	shows("草稿已保存")
	addNote(2)
	state := `[` + field + `.value, document.querySelectorAll('[name=_draft]').length,
		document.querySelectorAll('#live template, [data-draft]').length].join()`
	if got := webtest.Eval[string](t, tab, state); got != "first,1,0" {
		t.Errorf("text, tickets and offers after a repaint: %s", got)
	}
	write("second")
	addNote(3)
	addNote(4)
	shows("本子：有")
	webtest.Follow(t, tab, `document.querySelector('[data-draft] a').click()`)
	if got := webtest.Eval[string](t, tab, field+".value"); got != "second" {
		t.Errorf("the offer restores %q", got)
	}
}
