package web

import (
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
	if h.forResidents() || who.IsVisitor() {
		h.dropLacking(page)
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
	dropLinks(page, func(path string) bool { return !h.lacks(path) })
}

func (h *Host) lacks(path string) bool {
	return h.Lacks != nil && h.Lacks(path, func(string) string { return "" })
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
		if may {
			continue
		}
		switch class, _, _ := strings.Cut(link.Class(), " "); class {
		case "button", "tile", "back":
			link.Remove()
		default:
			link.Unlink()
		}
	}
}
