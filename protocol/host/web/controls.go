package web

import (
	"net/url"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/htmlform"
)

// scan finds the forms and links of rendered HTML, which all later steps edit. It applies Config.Omit.
func (h *Host) scan(html string) *htmlform.Page {
	page := htmlform.Parse(html)
	if h.Omit == nil {
		return page
	}
	omitted := func(address string) bool { return strings.HasPrefix(address, "/") && h.Omit(pathOf(address)) }
	page.RemoveForms(func(form *htmlform.Form) bool { return omitted(form.Action) })
	for _, link := range page.Links {
		if omitted(link.Href) {
			link.Remove()
		}
	}
	return page
}

// pathOf is an address without its query and fragment.
func pathOf(address string) string {
	if end := strings.IndexAny(address, "?#"); end >= 0 {
		return address[:end]
	}
	return address
}

// beyondReach reports whether a user's employer rules out an action or view. One serves a whole page, to read once.
type beyondReach func(protocol.ActionName) bool

// dropForbidden leaves out of a staff page what its user would be refused: roles and employers share templates, and
// services link to each other's pages. It is no access check; the engine makes those.
func (h *Host) dropForbidden(page *htmlform.Page, who Session, beyond beyondReach) {
	h.dropLacking(page)
	if h.forResidents() || who.IsVisitor() {
		return
	}
	h.dropBeyond(page, who.Actor.Role, beyond)
}

// dropBeyond drops the forms and links that the role or the reach rules out.
func (h *Host) dropBeyond(page *htmlform.Page, role care.Role, beyond beyondReach) {
	page.RemoveForms(func(form *htmlform.Form) bool {
		name, isAction := strings.CutPrefix(pathOf(form.Action), "/do/")
		return isAction && beyond(protocol.ActionName(name))
	})
	dropLinks(page, func(path string) bool {
		p, known := h.pageAt(path)
		return !known || slices.Contains(p.view.Roles, role) && !beyond(p.View)
	})
}

// dropLacking leaves out what needs a device that this screen does not have.
func (h *Host) dropLacking(page *htmlform.Page) {
	if h.Lacks == nil {
		return
	}
	page.RemoveForms(func(form *htmlform.Form) bool {
		return strings.HasPrefix(form.Action, "/do/") && h.Lacks(pathOf(form.Action), form.Fixed().Get)
	})
	for _, link := range page.Links {
		if h.lacks(link.Href) {
			dropLink(link)
		}
	}
}

// lacks asks about a page, whose query stands for a form's fields.
func (h *Host) lacks(address string) bool {
	field := func(name string) string {
		_, rawQuery, _ := strings.Cut(address, "?")
		query, _ := url.ParseQuery(rawQuery) // the page ignores malformed pairs too
		return query.Get(name)
	}
	return h.Lacks != nil && h.Lacks(pathOf(address), field)
}

// dropLinks removes buttons, and unlinks text, that lead to a path which is not allowed.
func dropLinks(page *htmlform.Page, allowed func(path string) bool) {
	permitted := map[string]bool{} // the rows of a list repeat their paths
	for _, link := range page.Links {
		path := pathOf(link.Href)
		may, asked := permitted[path]
		if !asked {
			may = path == "" || allowed(path)
			permitted[path] = may
		}
		if !may {
			dropLink(link)
		}
	}
}

func dropLink(link *htmlform.Link) {
	switch class, _, _ := strings.Cut(link.Class(), " "); class {
	case "button", "tile", "back":
		link.Remove()
	default:
		link.Unlink()
	}
}
