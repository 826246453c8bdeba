package webtest_test

import (
	"testing"

	"xiangyi/protocol/care/screen/gallery"
	"xiangyi/protocol/host/web/webtest"
)

// The patient bar and the menu stick below one row of header, so a second row would cover them.
func TestTheStickyHeaderKeepsToOneRow(t *testing.T) {
	pages := map[string]page{}
	for _, s := range gallery.Samples() {
		if !s.Page.Channel.Staff() {
			continue
		}
		for _, p := range looks(s) {
			p.page.Who, p.page.Search, p.page.Tasks = "欧阳示例", true, "17"
			pages[p.name+"/header"] = p
		}
	}
	if len(pages) == 0 {
		t.Fatal("the gallery has no staff page")
	}
	server := serve(t, pages)
	for _, width := range []int{850, 1024, 1210, 1366} {
		tab := webtest.Browser(t, width, 768)
		for name := range pages {
			webtest.Open(t, tab, server.URL+"/gallery/"+name)
			if !webtest.Eval[bool](t, tab, `((bar, menu) => bar.scrollWidth <= innerWidth &&
				bar.offsetHeight <= parseFloat(getComputedStyle(menu).top) + 1)(...document.querySelectorAll('header.bar, .rail>.side'))`) {
				t.Errorf("%s does not fit one row at %d px", name, width)
			}
		}
	}
}
