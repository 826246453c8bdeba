package screen

import (
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"

	"xiangyi/protocol/cache"
)

// fragments are parts of pages as they were drawn: of the frame, which is the same on page after page of somebody at a
// desk, and of memoized templates.
type fragments = cache.Recent[part, template.HTML]

// fragmentBytes bounds each of their two generations. A list's row has some 2 KB, and a menu 20 KB.
const fragmentBytes = 2 << 20

// part is a template with all that it shows.
type part struct {
	binding
	name, of string
}

// drawn are the parts of one page's frame.
type drawn struct{ links, scripts, bar, side, idle template.HTML }

// drawOnce draws a part once for all pages on which it looks the same.
func drawOnce(kept *fragments, p part, draw func(io.Writer) error) (template.HTML, error) {
	if html, ok := kept.Get(p); ok {
		return html, nil
	}
	html, err := drawAlways(draw)
	if err != nil {
		return "", err
	}
	kept.Set(p, html, len(p.of)+len(html))
	return html, nil
}

func drawAlways(draw func(io.Writer) error) (template.HTML, error) {
	var b strings.Builder
	err := draw(&b)
	return template.HTML(b.String()), err
}

// part draws a template of the frame. The key names all that it shows, beside language and icons.
func (s *Set) part(name, key string, p *Page) (template.HTML, error) {
	return drawOnce(&s.frame, part{p.binding(), name, key}, func(w io.Writer) error { return s.execute(w, name, p) })
}

// parts fills in what the frame takes as it was drawn before.
func (s *Set) parts(p *Page) (err error) {
	d, skin := &p.drawn, p.Skin()
	theme := skin.Name + "\x00" + skin.Title + "\x00" + skin.Logo
	if d.links, err = s.part("screen/links", fmt.Sprint(theme, "\x00", p.Metric), p); err != nil {
		return err
	}
	if d.scripts, err = s.part("screen/scripts", fmt.Sprint(p.Speech.Source != "", p.Channel), p); err != nil {
		return err
	}
	if p.IdleLogout {
		if d.idle, err = s.part("screen/idle", fmt.Sprint(p.IdleWarn(), " ", p.IdleGrace(), p.Channel), p); err != nil {
			return err
		}
	}
	if p.Channel != Desk && p.Channel != Portal {
		return nil
	}
	bar := []string{theme, string(p.Channel), p.Mode.Classes(), p.Place, p.Who, p.Tasks, fmt.Sprint(p.Search, p.Account)}
	if d.bar, err = s.part("screen/bar", strings.Join(bar, "\x00"), p); err != nil {
		return err
	}
	d.side, err = s.part("screen/side", p.navigation(), p)
	return err
}

// navigation is all that the navigation shows.
func (p *Page) navigation() string {
	var key strings.Builder
	fmt.Fprint(&key, len(p.Nav), p.FindsPages)
	for _, n := range slices.Concat(p.Nav, p.More) {
		fmt.Fprintf(&key, "%s\x00%s\x00%s\x00%s\x00%t%d%t\x00", n.Label, n.Href, n.Icon, n.Key, n.Current, n.Count, n.CountUnknown)
	}
	for _, k := range p.Shortcuts {
		fmt.Fprintf(&key, "\x01%s\x00%s\x00%s\x00", k.Key, k.Label, k.Href)
	}
	return key.String()
}
