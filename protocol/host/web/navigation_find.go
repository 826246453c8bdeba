package web

import (
	"net/http"
	"net/url"
	"slices"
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
	Typed  string
	Groups []screen.NavGroup
}

// mountMenu arranges the staff's menus, and serves the page that finds an entry without script.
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

// sealEntrySearch keeps the text out of the address, since a patient's name is easily typed into the wrong box.
func (h *Host) sealEntrySearch(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 8<<10)
	query := h.hide(url.Values{entryField: {r.PostFormValue(entryField)}})
	http.Redirect(w, r, screen.MenuPath+"?"+query, http.StatusSeeOther)
}

// findEntries matches as menu.js does: any part of an entry's name, detail or group, in the page's language.
func (h *Host) findEntries(w http.ResponseWriter, r *http.Request) {
	who := h.Sessions.Of(r)
	if who.IsVisitor() {
		h.fail(w, r, who, protocol.Refuse("role", "请先登录"))
		return
	}
	_, lang := lookOf(r)
	page := menuPage{Typed: strings.TrimSpace(h.query(r).Get(entryField))}
	matches := func(zh string) bool {
		return strings.Contains(strings.ToLower(h.Words.Text(lang, zh)), strings.ToLower(page.Typed))
	}
	entries := h.menuOf(r, who).All()
	for _, group := range append(slices.Clip(care.MenuGroups), care.MenuAccount) {
		found := screen.NavGroup{Label: string(group)}
		for _, item := range entries {
			if item.Group == group && (matches(item.Label) || matches(item.Detail) || matches(found.Label)) {
				found.Items = append(found.Items, navItem(item, ""))
			}
		}
		if len(found.Items) > 0 {
			page.Groups = append(page.Groups, found)
		}
	}
	h.Answer(w, r, http.StatusOK, "web/menu", page, func(c *screen.Chrome) { c.Title = "查找功能" })
}
