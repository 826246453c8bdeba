package web

import (
	"net/http"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestForbiddenLinksAreDropped(t *testing.T) {
	h := &Host{Config: Config{Channel: care.Portal}, mux: http.NewServeMux()}
	h.pages = map[string]servedPage{"/note/{id}": {view: care.View{Roles: care.Clinicians}}}
	h.mux.Handle("GET /note/{id}", http.NotFoundHandler())
	const page = `<a class="button quiet" href="/note/1">Open</a><p><a href="/note/2?x=1#y">Li</a> <a href="/other">On</a>`
	const dropped = `<p>Li <a href="/other">On</a>`
	for _, c := range []struct {
		role   care.Role
		beyond bool
		want   string
	}{{care.Doctor, false, page}, {care.Doctor, true, dropped}, {care.Pharmacist, false, dropped}} {
		scanned := h.scan(page)
		h.dropBeyond(scanned, c.role, func(protocol.ActionName) bool { return c.beyond })
		if got := scanned.Bytes(); string(got) != c.want {
			t.Errorf("%+v sees %s", c, got)
		}
	}
}

func TestFormsBeyondReachAreDropped(t *testing.T) {
	const kept = `<form method="post" action="/do/stock.in">In</form><form action="/find">Find</form>`
	const price = `<form method="post" action="/do/price.set">Price</form>`
	h := &Host{}
	page := h.scan(price + kept + "<details><summary>Price</summary>\n" + price + "</details>")
	h.dropBeyond(page, care.Doctor, func(name protocol.ActionName) bool { return name != "stock.in" })
	if got := page.Bytes(); string(got) != kept {
		t.Errorf("the page is %s", got)
	}
}

func TestAScreenLeavesOutWhatNeedsAMissingDevice(t *testing.T) {
	h := &Host{Config: Config{Lacks: func(path string, field func(string) string) bool {
		return path == "/card" || path == "/do/rx.print" && field("on") == "page"
	}}}
	const (
		card = `<li><a class="tile main" href="/card?back=%2F">card</a></li>`
		page = `<form method="post" action="/do/rx.print"><input name="id" value="1">` +
			`<input type="hidden" name="on" value="page"></form>`
		kept = `<li><a class="tile" href="/pin">pin</a></li><form method="post" action="/do/rx.print"><input name="on" value="slip"></form>`
	)
	scanned := h.scan(card + page + kept)
	h.dropLacking(scanned)
	if got := string(scanned.Bytes()); got != kept {
		t.Errorf("got %s", got)
	}
}

func TestADeskLeavesOutWhatNeedsAMissingPrinter(t *testing.T) {
	const (
		station = `<form method="post" action="/do/rx.print"></form><a class="button" href="/reprint">Again</a>`
		browser = `<form method="post" action="/do/rx.print"><input type="hidden" name="browser" value="true"></form>` +
			`<a class="button" href="/reprint?browser=true">Again</a>`
	)
	h := &Host{mux: http.NewServeMux(), Config: Config{Channel: care.Desk}}
	h.Lacks = func(_ string, field func(string) string) bool { return field("browser") == "" }
	page := h.scan(station + browser)
	doctor := Session{Actor: care.Actor{ID: "d1", Role: care.Doctor}}
	h.dropForbidden(page, doctor, func(protocol.ActionName) bool { return false })
	if got := string(page.Bytes()); got != browser {
		t.Errorf("got %s", got)
	}
}

func TestOmittedLinksAndFormsStayOut(t *testing.T) {
	h := &Host{Config: Config{Omit: func(path string) bool { return path == "/print" || path == "/do/rx.print" }}}
	const kept = `<a href="/printed">Printed</a>`
	page := h.scan(`<a href="/print?q=Li">Print</a><form method="post" action="/do/rx.print?on=page">Print</form>` + kept)
	h.prepare(nil, page, "/")
	if got := string(page.Bytes()); got != kept {
		t.Errorf("got %s", got)
	}
}
