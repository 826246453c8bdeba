package web

import (
	"bytes"
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// navigation fills in the side bar, account menu and patient search of a staff page.
func (h *Host) navigation(r *http.Request, who Session, c *screen.Chrome) {
	if h.forResidents() || who.IsVisitor() {
		return
	}
	entries := h.entries(r, who)
	current := currentEntry(entries, r.URL.Path)
	if p, ok := h.pageAt(r.URL.Path); ok && current != r.URL.Path {
		current = cmp.Or(currentEntry(entries, p.Back), current)
	}
	groups := map[care.MenuGroup][]screen.NavItem{}
	for _, p := range entries {
		group := p.Entry.Group
		if group != care.MenuAccount && !slices.Contains(care.MenuGroups, group) {
			group = care.MenuGroupFor(p.view.Purpose)
		}
		groups[group] = append(groups[group], screen.NavItem{
			Label: p.Entry.Label, Detail: p.Entry.Detail, Icon: p.Entry.Icon,
			Group: string(group), Href: p.Path, Current: p.Path == current,
		})
	}
	c.Nav = []screen.NavItem{{Label: "首页", Href: "/", Icon: "house", Current: r.URL.Path == "/"}}
	for _, group := range care.MenuGroups {
		c.Nav = append(c.Nav, groups[group]...)
	}
	c.Tasks = h.taskCount(r, who)
	c.Account = groups[care.MenuAccount]
	c.Search = who.First.Page == "" && slices.Contains(h.pages[h.Search].view.Roles, who.Actor.Role)
}

// currentEntry is the path of the deepest menu entry at or above path.
func currentEntry(entries []servedPage, path string) (best string) {
	for i := range entries {
		if p := entries[i].Path; len(p) > len(best) && strings.HasPrefix(path+"/", p+"/") {
			best = p
		}
	}
	return best
}

// searchPatients redirects to the search page with the query sealed, so that no name reaches a history or log.
func (h *Host) searchPatients(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 8<<10)
	query := h.hide(url.Values{sought: {r.PostFormValue("patient")}})
	http.Redirect(w, r, cmp.Or(h.Search, "/")+"?"+query, http.StatusSeeOther)
}

// pageAt finds the roster's page for a local address.
func (h *Host) pageAt(address string) (servedPage, bool) {
	if end := strings.IndexAny(address, "?#"); end >= 0 {
		address = address[:end]
	}
	if p, ok := h.pages[address]; ok || !strings.HasPrefix(address, "/") {
		return p, ok
	}
	_, pattern := h.mux.Handler(&http.Request{Method: http.MethodGet, URL: &url.URL{Path: address}})
	p, ok := h.pages[strings.TrimPrefix(pattern, "GET ")]
	return p, ok
}

// dropForbiddenLinks removes buttons, and unlinks text, that lead to a page which the staff role may not open: roles
// share templates, and services link to each other's pages. It is no access check; the engine makes those. A byte scan
// suffices because html/template has escaped all user text.
func (h *Host) dropForbiddenLinks(page []byte, who Session) []byte {
	if h.forResidents() || who.IsVisitor() {
		return page
	}
	var out []byte
	copied, permitted := 0, map[string]bool{} // by address: the rows of a list repeat theirs
	for rest := page; ; {
		_, link, found := bytes.Cut(rest, []byte("<a "))
		if !found {
			break
		}
		start := len(page) - len(link) - len("<a ")
		link, rest, _ = bytes.Cut(link, []byte("</a>"))
		tag, content, _ := bytes.Cut(link, []byte(">"))
		address := attribute(tag, "href")
		may, asked := permitted[address]
		if !asked {
			p, known := h.pageAt(address)
			may = !known || slices.Contains(p.view.Roles, who.Actor.Role)
			permitted[address] = may
		}
		if may {
			continue
		}
		out, copied = append(out, page[copied:start]...), len(page)-len(rest)
		if class, _, _ := strings.Cut(attribute(tag, "class"), " "); class != "button" && class != "tile" && class != "back" {
			out = append(out, content...)
		}
	}
	if copied == 0 {
		return page
	}
	return append(out, page[copied:]...)
}

func attribute(tag []byte, name string) string {
	_, value, _ := bytes.Cut(tag, []byte(name+`="`))
	value, _, _ = bytes.Cut(value, []byte(`"`))
	return string(value)
}
