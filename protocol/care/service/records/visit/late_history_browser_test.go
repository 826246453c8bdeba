package visit_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"xiangyi/protocol/host/web/webtest"
)

// The page is a stand-in with the visit form's IDs, since the clinic of these tests has no visitors.
func TestALateHistoryFillsOnlyEmptyFieldsInBrowser(t *testing.T) {
	const page = `<!doctype html><meta charset="utf-8">
		<span data-awaits-history></span><form class="visit-form"><input name="person" value="p1">
		<input id="f-allergies" value="%s"><textarea id="f-past">%s</textarea></form><script src="/reception.js"></script>`
	tab := webtest.Browser(t, 1366, 768)
	mux := http.NewServeMux()
	mux.Handle("/reception.js", http.FileServer(http.Dir("../../../screen/assets")))
	mux.HandleFunc("/do/record.write", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintf(w, page, "", "") })
	mux.HandleFunc("/visit/new/p1", func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, page, "青霉素（皮疹）", "高血压")
	})
	server := httptest.NewServer(mux)
	defer server.Close()

	for typed, want := range map[string]string{"": "青霉素（皮疹）|高血压", "胃溃疡": "青霉素（皮疹）|胃溃疡"} {
		webtest.Open(t, tab, server.URL+"/do/record.write")
		webtest.Eval[bool](t, tab, fmt.Sprintf(`document.querySelector('#f-past').value = %q;
			document.querySelector('[data-awaits-history]').remove();
			document.dispatchEvent(new Event('live:after-swap'))`, typed))
		webtest.Await(t, tab, `document.querySelector('#f-allergies').value !== ''`)
		got := webtest.Eval[string](t, tab, `[...document.querySelectorAll('#f-allergies, #f-past')].map((f) => f.value).join('|')`)
		if got != want {
			t.Errorf("with %q typed, the histories are %s", typed, got)
		}
	}
}
