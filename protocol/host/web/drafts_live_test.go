package web_test

import (
	"fmt"
	"testing"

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
