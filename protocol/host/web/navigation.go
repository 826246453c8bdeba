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
	"xiangyi/protocol/codec/htmlform"
	"xiangyi/protocol/host/menu"
)

// navigation fills in the side bar, account menu, related pages and patient search of a staff page.
func (h *Host) navigation(r *http.Request, who Session, beyond beyondReach, c *screen.Chrome) {
	if h.forResidents() || who.IsVisitor() {
		return
	}
	m := h.menuOf(r, who, beyond)
	current := currentEntry(m.All, r.URL.Path)
	if p, ok := h.pageAt(r.URL.Path); ok && current != r.URL.Path {
		current = cmp.Or(currentEntry(m.All, p.Back), current)
	}
	for m.Parent(current) != "" {
		current = m.Parent(current)
	}
	home := menu.Item{Label: "首页", Path: "/", Icon: "house"}
	c.Nav = append(navItems([]menu.Item{home}, r.URL.Path), navItems(m.Daily, current)...)
	for i := 1; i < len(c.Nav); i++ {
		c.Nav[i].Key = strconv.Itoa(i)
	}
	c.More, c.Account, c.FindsPages = navItems(m.More, current), navItems(m.Account, current), true
	c.Related, c.Back = navItems(m.LinksOn(r.URL.Path), ""), m.Parent(r.URL.Path)
	h.countMenu(r, who, m.Daily, c)
	c.Tasks = h.taskCount(r, who)
	worksHere := h.Channel != care.Portal || care.WorksAt(who.Actor.Role, protocol.County)
	c.Search = worksHere && !h.stillSigningIn(who) && slices.Contains(h.pages[h.Search].view.Roles, who.Actor.Role)
}

// menuOf is the role's menu without what is beyond the user's reach, and the service items that are offline here.
func (h *Host) menuOf(r *http.Request, who Session, beyond beyondReach) menu.Menu {
	var offline map[string]bool
	if h.Closed != nil {
		offline = h.Closed(r.Context())
	}
	return h.menus[who.Actor.Role].Without(func(i menu.Item) bool {
		return i.ServiceItem != "" && offline[i.ServiceItem] || beyond(i.View)
	})
}

func navItems(items []menu.Item, current string) []screen.NavItem {
	out := make([]screen.NavItem, len(items))
	for i, item := range items {
		out[i] = screen.NavItem{Label: item.Label, Icon: item.Icon, Href: item.Path, Current: item.Path == current}
	}
	return out
}

// dropRepeatedLinks leaves out the link to a related page where the body has its own.
func dropRepeatedLinks(page *htmlform.Page, related []screen.NavItem) {
	for _, item := range related {
		links := slices.DeleteFunc(slices.Clone(page.Links), func(l *htmlform.Link) bool { return l.Href != item.Href })
		if len(links) > 1 && links[0].Class() == "related" {
			links[0].Remove()
		}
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
