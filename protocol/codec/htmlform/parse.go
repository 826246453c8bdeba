// Package htmlform finds the forms of a rendered page and writes values back into their controls. It works on the
// output of templates, so it covers every control however a service draws it. Bytes that it does not edit are kept.
package htmlform

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// Page is a parsed page with pending edits.
type Page struct {
	Forms []*Form

	source []byte
	edits  []edit
	labels map[string]string // by control id
}

// element is a start tag and its byte range. A textarea's range includes its text.
type element struct {
	html.Token
	start, end int
	text       string // of an option or a fieldset's legend, or beside a box or radio button
}

func (e *element) attr(name string) string {
	for _, a := range e.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

func (e *element) has(name string) bool {
	return slices.ContainsFunc(e.Attr, func(a html.Attribute) bool { return a.Key == name })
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
	open      *control // the textarea or select being read
	details   []*element
	label     string // id of the control whose label comes next
	fieldsets []*element
	unnamed   *element // whose text comes next
}

// Parse reads well-formed HTML, as templates produce it.
func Parse(source []byte) *Page {
	p := parser{page: &Page{source: source, labels: map[string]string{}}}
	z := html.NewTokenizer(bytes.NewReader(source))
	for end := 0; ; {
		kind, start := z.Next(), end
		end += len(z.Raw())
		switch kind {
		case html.ErrorToken:
			return p.page
		case html.TextToken:
			p.text(z, end)
		case html.EndTagToken:
			name, _ := z.TagName()
			p.endTag(atom.Lookup(name), start)
		case html.StartTagToken, html.SelfClosingTagToken:
			if p.reads(source[start:end]) {
				p.startTag(&element{Token: z.Token(), start: start, end: end})
			}
		}
	}
}

// reads reports whether startTag needs a tag. Decoding the attributes of the others would take most of the time.
func (p *parser) reads(tag []byte) bool {
	name := tag[1:]
	if end := bytes.IndexAny(name, " \t\r\n/>"); end >= 0 {
		name = name[:end]
	}
	switch atom.Lookup(name) {
	case atom.Form, atom.Details:
		return true
	case atom.Label, atom.Fieldset, atom.Legend, atom.Option, atom.Input, atom.Textarea, atom.Select, atom.Button:
		return p.form != nil
	}
	return false
}

func (p *parser) text(z *html.Tokenizer, end int) {
	switch {
	case p.open != nil && p.open.kind == "textarea":
		p.open.value, p.open.end = strings.TrimPrefix(string(z.Text()), "\n"), end
	case p.label != "":
		p.page.labels[p.label], p.label = strings.TrimSpace(string(z.Text())), ""
	case p.unnamed != nil:
		if p.unnamed.text = strings.TrimSpace(string(z.Text())); p.unnamed.text != "" {
			p.unnamed = nil
		}
	}
}

func (p *parser) startTag(e *element) {
	switch e.DataAtom {
	case atom.Details:
		p.details = append(p.details, e)
	case atom.Form:
		p.form = &Form{Action: e.attr("action"), page: p.page, start: e.start, end: e.end}
		p.page.Forms = append(p.page.Forms, p.form)
	case atom.Label:
		p.label = e.attr("for")
	case atom.Fieldset:
		p.fieldsets = append(p.fieldsets, e)
	case atom.Legend:
		if len(p.fieldsets) > 0 {
			p.unnamed = p.fieldsets[len(p.fieldsets)-1]
		}
	case atom.Option:
		p.unnamed = e
		if p.open != nil {
			if len(p.open.options) == 0 || e.has("selected") {
				p.open.value = e.attr("value")
			}
			p.open.options = append(p.open.options, e)
		}
	case atom.Input, atom.Textarea, atom.Select, atom.Button:
		if e.attr("name") != "" && !e.has("disabled") {
			p.control(e)
		}
	}
}

func (p *parser) control(e *element) {
	c := &control{element: *e, name: e.attr("name"), kind: e.Data, value: e.attr("value")}
	c.details, c.fieldsets = slices.Clone(p.details), slices.Clone(p.fieldsets)
	p.unnamed = &c.element
	switch e.DataAtom {
	case atom.Input:
		c.kind = cmp.Or(e.attr("type"), "text")
		if c.checkable() && !e.has("value") {
			c.value = "on"
		}
	case atom.Button:
		c.kind = "submit"
	default:
		p.open = c
	}
	p.form.controls = append(p.form.controls, c)
}

func (p *parser) endTag(name atom.Atom, start int) {
	switch {
	case name == atom.Details && len(p.details) > 0:
		p.details = p.details[:len(p.details)-1]
	case name == atom.Form && p.form != nil:
		p.form.end, p.form = start, nil
	case name == atom.Textarea, name == atom.Select:
		p.open, p.unnamed = nil, nil
	case name == atom.Fieldset && len(p.fieldsets) > 0:
		p.fieldsets = p.fieldsets[:len(p.fieldsets)-1]
	case name == atom.Label:
		p.unnamed = nil
	}
}
