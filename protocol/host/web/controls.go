package web

import (
	"bytes"
	"context"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// dropForbidden leaves out of a staff page what its user would be refused: roles and employers share templates, and
// services link to each other's pages. It is no access check; the engine makes those. A byte scan suffices because
// html/template has escaped all user text.
func (h *Host) dropForbidden(ctx context.Context, page []byte, who Session) []byte {
	if h.forResidents() || who.IsVisitor() {
		return h.dropLacking(page)
	}
	beyondReach := h.Engine.BeyondReach(ctx, who.Actor)
	page = dropForms(page, func(name protocol.ActionName, _ []byte) bool { return beyondReach(name) })
	return h.dropForbiddenLinks(page, who.Actor.Role, beyondReach)
}

// dropForbiddenLinks drops those to a page which the role or the reach rules out.
func (h *Host) dropForbiddenLinks(page []byte, role care.Role, beyondReach func(protocol.ActionName) bool) []byte {
	return dropLinks(page, func(address string) bool {
		p, known := h.pageAt(address)
		return !known || slices.Contains(p.view.Roles, role) && !beyondReach(p.View)
	})
}

// dropLacking leaves out what needs a device that this screen does not have.
func (h *Host) dropLacking(page []byte) []byte {
	if h.Lacks == nil {
		return page
	}
	page = dropForms(page, func(name protocol.ActionName, form []byte) bool { return h.lacks("/do/"+string(name), form) })
	page = dropLinks(page, func(address string) bool {
		path, _, _ := strings.Cut(address, "?")
		return !h.lacks(path, nil)
	})
	return bytes.ReplaceAll(page, []byte("<li></li>"), nil) // the place of a tile
}

func (h *Host) lacks(path string, form []byte) bool {
	return h.Lacks != nil && h.Lacks(path, func(name string) string {
		_, input, _ := bytes.Cut(form, []byte(` name="`+name+`"`))
		return attribute(input, "value")
	})
}

// emptyDisclosure is what remains of a <details> that held only a form.
var emptyDisclosure = regexp.MustCompile(`<details[^>]*>\s*<summary[^>]*>[^<]*</summary>\s*</details>`)

// dropForms removes the forms of actions that drop reports, with all that they hold.
func dropForms(page []byte, drop func(name protocol.ActionName, form []byte) bool) []byte {
	var out []byte
	copied := 0
	for rest := page; ; {
		_, form, found := bytes.Cut(rest, []byte("<form "))
		if !found {
			break
		}
		start := len(page) - len(form) - len("<form ")
		form, rest, _ = bytes.Cut(form, []byte("</form>"))
		tag, _, _ := bytes.Cut(form, []byte(">"))
		name, isAction := strings.CutPrefix(attribute(tag, "action"), "/do/")
		name, _, _ = strings.Cut(name, "?")
		if isAction && drop(protocol.ActionName(name), form) {
			out, copied = append(out, page[copied:start]...), len(page)-len(rest)
		}
	}
	if copied == 0 {
		return page
	}
	return emptyDisclosure.ReplaceAll(append(out, page[copied:]...), nil)
}

// dropLinks removes buttons, and unlinks text, that lead to an address which is not allowed.
func dropLinks(page []byte, allowed func(address string) bool) []byte {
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
			may = allowed(address)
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
