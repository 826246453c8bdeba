package web

import (
	"net/http"
	"net/url"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/menu"
)

// entryField holds what is typed to find a page of the menu.
const entryField = "entry"

// menuPage lists the entries that match what was typed, or all of them.
type menuPage struct {
	Typed string
	Found []screen.NavItem
}

// mountMenu arranges the staff's menus, and serves the page that finds an entry by its name.
func (h *Host) mountMenu() {
	if h.forResidents() {
		return
	}
	h.menus = map[care.Role]menu.Menu{}
	for _, role := range care.Staff {
		h.menus[role] = menu.For(h.Roster, role, h.Channel)
	}
	h.mux.HandleFunc("GET "+screen.MenuPath, h.findEntries)
	h.mux.HandleFunc("POST "+screen.MenuPath, h.sealEntrySearch)
}

// sealEntrySearch opens the only match, unless only its detail matches: that says where to go on from there. Otherwise
// it keeps the text out of the address, since a patient's name is easily typed into the wrong box.
func (h *Host) sealEntrySearch(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 8<<10)
	typed := strings.TrimSpace(r.PostFormValue(entryField))
	next := screen.MenuPath + "?" + h.hide(url.Values{entryField: {typed}})
	if found := h.entriesNamed(r, h.Sessions.Of(r), typed); len(found) == 1 && h.names(r, found[0].Label, typed) {
		next = found[0].Href
	}
	http.Redirect(w, r, next, http.StatusSeeOther)
}

func (h *Host) findEntries(w http.ResponseWriter, r *http.Request) {
	who := h.Sessions.Of(r)
	if who.IsVisitor() {
		h.fail(w, r, who, protocol.Refuse("role", "请先登录"))
		return
	}
	typed := strings.TrimSpace(h.query(r).Get(entryField))
	page := menuPage{Typed: typed, Found: h.entriesNamed(r, who, typed)}
	h.Answer(w, r, http.StatusOK, "web/menu", page, func(c *screen.Chrome) { c.Title = "查找功能" })
}

// entriesNamed matches any part of an entry's name or detail, in the page's language.
func (h *Host) entriesNamed(r *http.Request, who Session, typed string) (found []screen.NavItem) {
	for _, item := range h.menuOf(r, who, h.Engine.BeyondReach(r.Context(), who.Actor)).All {
		if h.names(r, item.Label, typed) || h.names(r, item.Detail, typed) {
			found = append(found, screen.NavItem{Label: item.Label, Detail: item.Detail, Icon: item.Icon, Href: item.Path})
		}
	}
	return found
}

func (h *Host) names(r *http.Request, zh, typed string) bool {
	_, lang := lookOf(r)
	return strings.Contains(strings.ToLower(h.Words.Text(lang, zh)), strings.ToLower(typed))
}
