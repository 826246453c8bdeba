// Package htmlform finds the forms and links of a rendered page in one scan, and applies all edits to them in one copy.
// It works on the output of templates, so it covers every control however a service draws it. Bytes that it does not
// edit are kept.
//
// The scan needs no HTML tokeniser: html/template has escaped every < and " in users' text and removed comments, and
// pages have no inline scripts or styles. So each < begins a tag that a template wrote.
package htmlform

import (
	"cmp"
	"slices"
	"strings"
)

// Page is a scanned page with pending edits.
type Page struct {
	Forms []*Form
	Links []*Link

	source string
	edits  []edit
	labels map[string]string // by control id
}

// control is a named, enabled input, textarea, select or button.
type control struct {
	element
	name, kind, value string
	options           []*element
	details           []*element // the <details> around it
	fieldsets         []*element // around it, the outermost first
}

type parser struct {
	page      *Page
	form      *Form
	link      *Link
	open      *control   // the textarea or select being read
	details   []*element // controls share it, so it is never appended to in place
	fieldsets []*element // likewise
	label     string     // id of the control whose label comes next
	unnamed   *element   // whose text comes next
}

// Parse reads well-formed HTML, as templates produce it.
func Parse[T string | []byte](page T) *Page {
	source := string(page)
	p := parser{page: &Page{source: source, labels: map[string]string{}}}
	for end := 0; ; {
		textLength := strings.IndexByte(source[end:], '<')
		if textLength < 0 {
			return p.page
		}
		start := end + textLength
		if textLength > 0 {
			p.text(source[end:start], start)
		}
		end = start + tagLength(source[start:])
		name, _ := cutName(source[start:end])
		if closed, isEnd := strings.CutPrefix(name, "/"); isEnd {
			p.endTag(closed, start, end)
		} else if p.reads(name) {
			p.startTag(name, &element{tag: source[start:end], start: start, end: end})
		}
	}
}

// reads reports whether startTag needs a tag.
func (p *parser) reads(name string) bool {
	switch name {
	case "a", "form", "details":
		return true
	case "label", "fieldset", "legend", "option", "input", "textarea", "select", "button":
		return p.form != nil
	}
	return false
}

func (p *parser) text(text string, end int) {
	switch {
	case p.open != nil && p.open.kind == "textarea":
		p.open.value, p.open.end = strings.TrimPrefix(unescape(text), "\n"), end
	case p.label != "":
		p.page.labels[p.label], p.label = strings.TrimSpace(unescape(text)), ""
	case p.unnamed != nil:
		if p.unnamed.text = strings.TrimSpace(unescape(text)); p.unnamed.text != "" {
			p.unnamed = nil
		}
	}
}

func (p *parser) startTag(name string, e *element) {
	switch name {
	case "a":
		p.link = &Link{Href: e.attr("href"), page: p.page, tag: e, end: e.end, after: e.end}
		p.page.Links = append(p.page.Links, p.link)
	case "details":
		p.details = append(slices.Clip(p.details), e)
	case "form":
		p.form = &Form{Action: e.attr("action"), page: p.page, tag: e, end: e.end, after: e.end}
		p.page.Forms = append(p.page.Forms, p.form)
	case "label":
		p.label = e.attr("for")
	case "fieldset":
		p.fieldsets = append(slices.Clip(p.fieldsets), e)
	case "legend":
		if len(p.fieldsets) > 0 {
			p.unnamed = p.fieldsets[len(p.fieldsets)-1]
		}
	case "option":
		p.unnamed = e
		if p.open != nil {
			if len(p.open.options) == 0 || e.has("selected") {
				p.open.value = e.attr("value")
			}
			p.open.options = append(p.open.options, e)
		}
	default:
		p.control(name, e)
	}
}

func (p *parser) control(kind string, e *element) {
	name := e.attr("name")
	if name == "" || e.has("disabled") {
		return
	}
	c := &control{element: *e, name: name, kind: kind, value: e.attr("value"), details: p.details, fieldsets: p.fieldsets}
	p.unnamed = &c.element
	switch kind {
	case "input":
		c.kind = cmp.Or(e.attr("type"), "text")
		if c.checkable() && !e.has("value") {
			c.value = "on"
		}
	case "button":
		c.kind = "submit"
	default:
		p.open = c
	}
	p.form.controls = append(p.form.controls, c)
}

func (p *parser) endTag(name string, start, end int) {
	switch {
	case name == "a" && p.link != nil:
		p.link.end, p.link.after, p.link = start, end, nil
	case name == "details" && len(p.details) > 0:
		p.details = p.details[:len(p.details)-1]
	case name == "form" && p.form != nil:
		p.form.end, p.form.after, p.form = start, end, nil
	case name == "textarea", name == "select":
		p.open, p.unnamed = nil, nil
	case name == "fieldset" && len(p.fieldsets) > 0:
		p.fieldsets = p.fieldsets[:len(p.fieldsets)-1]
	case name == "label":
		p.unnamed = nil
	}
}
