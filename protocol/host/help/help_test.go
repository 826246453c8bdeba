package help_test

import (
	"testing"

	"xiangyi/docs"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/help"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestHelpOpensTheSectionOfThePageOffline(t *testing.T) {
	first := webtest.Browser(t, 800, 600)
	world := caretest.New(t, serviceregistry.Services()...)
	station := world.Station("v01")
	station.Cut()
	sites := pagetest.Sites{
		Services: serviceregistry.Services(),
		Station:  station,
		Now:      world.Now,
		Mount:    func(host *web.Host) { help.Mount(host, docs.Chinese) },
	}
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		b := sites.Serve(t, first, pagetest.On(care.Desk, lang), caretest.Staff("d1", care.Doctor))
		want := func(script, value string) {
			t.Helper()
			if got := webtest.Eval[string](t, b.Tab, "String("+script+")"); got != value {
				t.Errorf("%v: %s is %q, want %q", lang, script, got, value)
			}
		}
		b.Open("/prescription/stock")
		webtest.Follow(t, b.Tab, `{ const a = document.querySelector("a[href='/help']"); a.target = ""; a.click() }`)
		want(`location.pathname`, "/help/guides/stock.md")
		want(`document.querySelector(":target").textContent`, "药品库存")
		want(`document.querySelector("article").lang`, "zh-CN")
		webtest.Clean(t, b.Tab)

		b.Open("/help/guides/visits.md")
		webtest.Await(t, b.Tab, `document.querySelector("article img").naturalWidth > 0`)
		webtest.Clean(t, b.Tab)

		b.Open("/help/runbook/installation.md")
		webtest.Clean(t, b.Tab)

		for _, name := range []string{"architecture.md", "guides", "docs.go"} {
			want(`(() => { const r = new XMLHttpRequest(); r.open("GET", "/help/`+name+`", false); r.send(); return r.status })()`,
				"404")
		}
	}
}
