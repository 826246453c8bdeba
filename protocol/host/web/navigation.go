package web

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/menu"
)

// navigation fills in the side bar, account menu and patient search of a staff page.
func (h *Host) navigation(r *http.Request, who Session, c *screen.Chrome) {
	if h.forResidents() || who.IsVisitor() {
		return
	}
	m := h.menuOf(r, who)
	entries := m.All()
	current := currentEntry(entries, r.URL.Path)
	if p, ok := h.pageAt(r.URL.Path); ok && current != r.URL.Path {
		current = cmp.Or(currentEntry(entries, p.Back), current)
	}
	c.Nav = []screen.NavItem{{Label: "首页", Href: "/", Icon: "house", Current: r.URL.Path == "/"}}
	for i, item := range m.Daily {
		n := navItem(item, current)
		n.Group, n.Key = "", strconv.Itoa(i+1)
		c.Nav = append(c.Nav, n)
	}
	for _, item := range m.More {
		c.Nav = append(c.Nav, navItem(item, current))
	}
	for _, item := range m.Account {
		c.Account = append(c.Account, navItem(item, current))
	}
	h.countMenu(r, who, m.Daily, c)
	c.Tasks = h.taskCount(r, who)
	worksHere := h.Channel != care.Portal || care.WorksAt(who.Actor.Role, protocol.County)
	c.Search = worksHere && !h.stillSigningIn(who) && slices.Contains(h.pages[h.Search].view.Roles, who.Actor.Role)
}

// menuOf is the role's menu without the service items that are offline here.
func (h *Host) menuOf(r *http.Request, who Session) menu.Menu {
	m := h.menus[who.Actor.Role]
	if h.Closed == nil {
		return m
	}
	return m.Without(h.Closed(r.Context()))
}

func navItem(item menu.Item, current string) screen.NavItem {
	return screen.NavItem{
		Label:   item.Label,
		Detail:  item.Detail,
		Icon:    item.Icon,
		Group:   string(item.Group),
		Href:    item.Path,
		Current: item.Path == current,
	}
}

// currentEntry is the path of the deepest menu entry at or above path.
func currentEntry(entries []menu.Item, path string) (best string) {
	for i := range entries {
		if p := entries[i].Path; len(p) > len(best) && strings.HasPrefix(path+"/", p+"/") {
			best = p
		}
	}
	return best
}

// searchPatients redirects to the search page with the query sealed, so that no name reaches a history or log.
func (h *Host) searchPatients(w http.ResponseWriter, r *http.Request) {
	unread := h.readText(w, r)
	h.seekOn(w, r, cmp.Or(h.Search, "/"), url.Values{sought: {r.PostForm.Get("patient")}}, unread)
}

// pageAt finds the roster's page for a local address.
func (h *Host) pageAt(address string) (servedPage, bool) {
	address = pathOf(address)
	if p, ok := h.pages[address]; ok || !strings.HasPrefix(address, "/") {
		return p, ok
	}
	_, pattern := h.mux.Handler(&http.Request{Method: http.MethodGet, URL: &url.URL{Path: address}})
	p, ok := h.pages[strings.TrimPrefix(pattern, "GET ")]
	return p, ok
}
