package e2e

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web/webtest"
)

//go:embed testdata/layout.js
var layoutFaults string

// A 1366 × 768 screen at 150 % scaling, in CSS pixels.
const scaledWidth, scaledHeight = 911, 512

// dailyPages are the staff pages that are also checked on a scaled screen.
var dailyPages = []string{
	"/{$}",
	"/appointment/today",
	"/consult/list",
	"/followup",
	"/identity/find",
	"/identity/person/{person}",
	"/identity/register",
	"/payment/till",
	"/prescription/counter",
	"/prescription/injections",
	"/prescription/queue",
	"/prescription/sheet/{prescription}",
	"/prescription/stock",
	"/report",
	"/visit/new/{person}",
	"/visit/note/{note}",
	"/visit/register",
}

// checkLayout fails for each short field whose text is clipped, and for controls that overlap.
func (b *tab) checkLayout(t testing.TB, page string) {
	t.Helper()
	for _, fault := range see[[]string](t, b, layoutFaults) {
		t.Errorf("%s: %s", page, fault)
	}
}

// checkScaledLayout looks at the open staff page on a scaled screen, and restores the window.
func (b *tab) checkScaledLayout(t testing.TB, page string) {
	t.Helper()
	b.resize(t, scaledWidth, scaledHeight)
	defer b.resize(t, officeWidth, officeHeight)
	page = fmt.Sprintf("%s at %d px", page, scaledWidth)
	b.checkLayout(t, page)
	if width := see[int](t, b, "document.documentElement.scrollWidth"); width > scaledWidth+1 {
		t.Errorf("%s is %d px wide", page, width)
	}
}

func (b *tab) resize(t testing.TB, width, height int64) {
	t.Helper()
	if err := chromedp.Do(b.ctx, chromedp.EmulateViewport(width, height)); err != nil {
		t.Fatal(err)
	}
	webtest.Await(t, b.ctx, fmt.Sprintf("innerHeight === %d", height))
}

func TestDailyPagesExist(t *testing.T) {
	pages := append(newWalk(nil, nil, care.Desk).pages, newWalk(nil, nil, care.Portal).pages...)
	for _, p := range dailyPages {
		if !slices.Contains(pages, p) {
			t.Errorf("no staff page is at %s", p)
		}
	}
}

func TestLayoutCheckFindsClippedTextAndOverlaps(t *testing.T) {
	b := &tab{ctx: webtest.Browser(t, scaledWidth, scaledHeight)}
	for html, want := range map[string]string{
		`<input name=dose inputmode=decimal value=0.125 style="width:16px">`:                   "clipped: input dose",
		`<input name=dose inputmode=decimal style="width:12px">`:                               "clipped: input dose",
		`<input name=day data-format=date style="width:40px">`:                                 "clipped: input day",
		`<select name=route style="width:50px"><option>静脉滴注</select>`:                          "clipped: select route",
		`<input name=a><input name=b style="margin-left:-20px">`:                               "overlap: input a and input b",
		`<input name=dose inputmode=decimal value=0.125><select><option>静脉滴注</select>`:         "",
		`<input name=a><div style="position:fixed;top:8px"><button>a bar</button></div>`:       "",
		`<p style="width:9em"><a href=#>one</a> <a href=#>a link that runs over two lines</a>`: "",
	} {
		see[bool](t, b, "!!(document.body.innerHTML = "+quote(html)+")")
		got := strings.Join(see[[]string](t, b, layoutFaults), "; ")
		if !strings.HasPrefix(got, want) || want == "" && got != "" {
			t.Errorf("%s: found %q, want %q", html, got, want)
		}
	}
}
