package caretest

import (
	"bytes"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Templates reads templates and their words.
func Templates(t testing.TB, screens ...fs.FS) *screen.Set {
	t.Helper()
	words, err := screen.LoadWords(screens...)
	if err != nil {
		t.Fatal(err)
	}
	set, err := screen.Load(words, screens...)
	if err != nil {
		t.Fatal(err)
	}
	return set
}

// Pages shows the pages of a service as its hosts do.
type Pages struct {
	*screen.Set
	t   testing.TB
	all []care.Page
}

// PagesOf fails for a page that has no template, or is live and has no region.
func PagesOf(t testing.TB, s care.Service) *Pages {
	t.Helper()
	out := &Pages{Templates(t, s.Screens), t, s.Pages}
	for _, p := range s.Pages {
		if p.Template != "" && (!out.Has(p.Template) || len(p.Live) > 0 && !out.Has(p.Template+"-live")) { // without one it gives a file
			t.Errorf("%s has no template %s, or no live region", p.Path, p.Template)
		}
	}
	return out
}

// Show gives a page as its channel shows it.
func (p *Pages) Show(template string, body any, lang screen.Lang, mode screen.Mode) string {
	p.t.Helper()
	i := slices.IndexFunc(p.all, func(p care.Page) bool { return p.Template == template })
	if i < 0 {
		p.t.Fatalf("no page %s", template)
	}
	page := p.all[i]
	channel, _, _ := strings.Cut(string(page.Channels), ",")
	chrome := screen.Chrome{
		Title: page.Title, Channel: screen.Channel(channel), Lang: lang, Mode: mode, Place: "石桥村卫生站", Path: page.Path, Who: "石**",
		Now: time.Date(2030, 1, 7, 9, 30, 0, 0, care.Zone), Back: page.Back,
	}
	if titled, ok := body.(interface{ PageTitle() string }); ok && titled.PageTitle() != "" {
		chrome.Title = titled.PageTitle()
	}
	if channel == "kiosk" {
		chrome.Metric = screen.Metric{WidthPx: 1080, WidthMM: 398}
	}
	var out bytes.Buffer
	if err := p.Render(&out, template, screen.Page{Chrome: chrome, Body: body}); err != nil {
		p.t.Errorf("%s: %v", template, err)
	}
	return out.String()
}

// Empty shows every page with nothing in it: bodies by template.
func (p *Pages) Empty(bodies map[string]any) {
	p.t.Helper()
	for _, page := range p.all {
		if page.Template == "" { // it gives a file
			continue
		}
		body, ok := bodies[page.Template]
		if !ok {
			p.t.Errorf("%s is not tried", page.Template)
			continue
		}
		p.Show(page.Template, body, screen.Chinese, screen.Mode{})
	}
	for template := range bodies {
		if !slices.ContainsFunc(p.all, func(p care.Page) bool { return p.Template == template }) {
			p.t.Errorf("%s has no page", template)
		}
	}
}

// Says fails unless a page says all of zh, and all of en in English. name tells one of its bodies from others.
func (p *Pages) Says(template, name string, body any, zh, en []string) {
	p.t.Helper()
	p.Show(template, body, screen.Chinese, screen.Mode{Elder: true})
	chinese := p.Show(template, body, screen.Chinese, screen.Mode{})
	english := p.Show(template, body, screen.English, screen.Mode{Elder: true})
	for _, want := range zh {
		if !strings.Contains(chinese, want) {
			p.t.Errorf("%s%s does not say %q", template, name, want)
		}
	}
	for _, want := range en {
		if !strings.Contains(english, want) {
			p.t.Errorf("%s%s in English does not say %q", template, name, want)
		}
	}
}

var chinese = regexp.MustCompile(`\p{Han}[^<"]*`)

// OnlyEnglish fails on Chinese that an English page shows by oversight. own is a pattern of texts that stay as they are:
// names, and what people wrote.
func OnlyEnglish(t testing.TB, template, page string, own string) {
	t.Helper()
	_, main, _ := strings.Cut(page, `id="main"`)
	main, _, found := strings.Cut(main, "</main>")
	if !found {
		t.Errorf("%s has no main part", template)
	}
	for _, text := range chinese.FindAllString(regexp.MustCompile(own).ReplaceAllString(main, ""), -1) {
		t.Errorf("%s in English says %q", template, text)
	}
}
