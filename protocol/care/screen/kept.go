package screen

import (
	"bytes"
	"fmt"
	"html/template"
	"io"
	"strings"
	"sync"
)

// kept are parts of pages as they were drawn: of the frame, which is the same on page after page of somebody at a desk, and what
// many rows of a list share. Drawing these took most of a page's time.
type kept struct {
	mu    sync.Mutex
	drawn map[part]template.HTML
}

// part is a template with all that it shows.
type part struct {
	binding
	name string
	of   any // comparable
}

// drawn are the parts of one page's frame.
type drawn struct{ links, scripts, bar, side, idle template.HTML }

// mostKept is more than there are roles, languages and pages to stand on, and marks. A full list begins anew.
const mostKept = 1024

// once draws a part once for all pages on which it looks the same.
func (k *kept) once(p part, draw func(io.Writer) error) (template.HTML, error) {
	k.mu.Lock()
	html, there := k.drawn[p]
	k.mu.Unlock()
	if there {
		return html, nil
	}
	var b bytes.Buffer
	if err := draw(&b); err != nil {
		return "", err
	}
	html = template.HTML(b.String())
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.drawn == nil || len(k.drawn) >= mostKept {
		k.drawn = map[part]template.HTML{}
	}
	k.drawn[p] = html
	return html, nil
}

// part draws a template of the frame. The key names all that it shows, beside language and icons.
func (s *Set) part(name, key string, p *Page) (template.HTML, error) {
	return s.kept.once(part{p.binding(), name, key}, func(w io.Writer) error { return s.execute(w, name, p) })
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
	for _, n := range p.Nav {
		fmt.Fprintf(&key, "%s\x00%s\x00%s\x00%s\x00%s\x00%t%d%t\x00",
			n.Group, n.Label, n.Href, n.Icon, n.Key, n.Current, n.Count, n.CountUnknown)
	}
	for _, k := range p.Shortcuts {
		fmt.Fprintf(&key, "\x01%s\x00%s\x00%s\x00", k.Key, k.Label, k.Href)
	}
	return key.String()
}
