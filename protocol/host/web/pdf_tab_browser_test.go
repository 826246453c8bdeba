package web_test

import (
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/host/pdf"
	"xiangyi/protocol/host/web/webtest"
)

// The PDF's tab has no opener here, as after that tab has crashed or was closed.
func TestEndOfSessionEmptiesThePDFTab(t *testing.T) {
	browser := lanBrowser(t)
	paper, err := pdf.New(pdf.Meta{Title: "处方笺", Created: start, Paper: pdf.A4}).Bytes()
	if err != nil {
		t.Fatal(err)
	}
	for name, end := range map[string]func(t *testing.T, d *desk, other, tab webtest.Tab){
		"sign-out": func(t *testing.T, _ *desk, other, _ webtest.Tab) {
			webtest.Follow(t, other, `document.querySelector('form.leave button').click()`)
		},
		"idle timer": func(t *testing.T, _ *desk, _, tab webtest.Tab) {
			webtest.Follow(t, tab, `document.querySelector('idle-timer').since = 0`)
		},
		"expiry at the host": func(_ *testing.T, d *desk, _, _ webtest.Tab) { d.advance(2 * time.Minute) },
		"another user": func(t *testing.T, d *desk, other, _ webtest.Tab) {
			d.mountSecondUser()
			webtest.Follow(t, other, `fetch('/enter-second', {method: 'POST'}).then(() => location.reload())`)
		},
	} {
		t.Run(name, func(t *testing.T) {
			other, tab := webtest.Window(t, browser, 1080, 900), webtest.Window(t, browser, 1366, 768)
			d, l := notebookOn(t, other, care.Desk)
			var framed atomic.Bool
			d.host.Handle("GET /paper", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				d.host.ShowPDF(w, r, care.File{Name: "paper.pdf", Type: "application/pdf", Data: paper})
				framed.Store(w.Header().Get("Content-Type") == "application/pdf")
			}))
			load(t, l.url+"/notebook", other)
			webtest.Eval[bool](t, other, stopIdleTimer)
			load(t, l.url+"/paper", tab)
			if name != "idle timer" { // it would empty the tab within the test's patience
				webtest.Eval[bool](t, tab, `document.querySelector('idle-timer').uncover(), `+stopIdleTimer)
			}
			eventually(t, "the frame gets the PDF", framed.Load)
			awaitParsed(t, tab, `document.getElementById('pdf-frame').contentDocument.contentType === 'application/pdf'`)
			const pressPrint = `new Promise((printed) => {
				document.getElementById('pdf-frame').contentWindow.print = () => printed(true);
				document.getElementById('pdf-print').click();
			})`
			webtest.Eval[bool](t, tab, pressPrint)
			if name == "sign-out" {
				webtest.Clean(t, tab)
			}
			end(t, d, other, tab)
			awaitParsed(t, tab, `location.pathname !== '/paper' && !document.querySelector('iframe')`)
		})
	}
}
