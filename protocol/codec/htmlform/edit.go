package htmlform

import (
	"bytes"
	"cmp"
	"html"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

// edit replaces a byte range of the source.
type edit struct {
	start, end int
	markup     string
}

// Restore makes the form show a submission. Browsers leave unticked boxes out, so a missing group is unticked.
func (f *Form) Restore(sent url.Values) {
	values := f.Values()
	for name := range values {
		values[name] = sent[name]
	}
	f.Set(values)
}

// Set changes the editable controls that values names, and opens the <details> that would hide them.
// Controls that share a name take its values in order. Call it once a form.
func (f *Form) Set(values url.Values) {
	position := map[string]int{}
	for _, c := range f.controls {
		given, named := values[c.name]
		at := position[c.name]
		position[c.name]++
		if !named || !c.editable() {
			continue
		}
		switch {
		case c.checkable():
			f.page.toggle(&c.element, "checked", slices.Contains(given, c.value))
		case at < len(given):
			f.page.setValue(c, given[at])
		}
		for _, d := range c.details {
			if d.start < f.tag.start || strings.Join(given, "") != "" {
				f.page.toggle(d, "open", true)
			}
		}
	}
}

func (p *Page) setValue(c *control, value string) {
	if value == c.value {
		return
	}
	switch c.kind {
	case "textarea":
		if strings.HasPrefix(value, "\n") || strings.HasPrefix(value, "\r") {
			value = "\n" + value // browsers drop a line break that follows the tag
		}
		p.replace(&c.element, c.end, c.tag+html.EscapeString(value))
	case "select":
		// A choice that is no longer offered must not silently turn into the first one.
		if !slices.ContainsFunc(c.options, func(o *element) bool { return o.attr("value") == value }) {
			option := `<option` + attribute("value", value) + ` selected>` + html.EscapeString(value) + `</option>`
			p.edits = append(p.edits, edit{c.end, c.end, option})
		}
		for _, o := range c.options {
			p.toggle(o, "selected", o.attr("value") == value)
		}
	default:
		p.set(&c.element, "value", value)
	}
}

// SetHidden changes a hidden input.
func (f *Form) SetHidden(name, value string) {
	for _, c := range f.controls {
		if c.kind == "hidden" && c.name == name {
			f.page.setValue(c, value)
		}
	}
}

// PrependHidden adds a hidden input at the start of the form, after those that were added there before.
func (f *Form) PrependHidden(name, value string) { f.addHidden(f.tag.end, name, value) }

// AppendHidden adds a hidden input at the end of the form.
func (f *Form) AppendHidden(name, value string) { f.addHidden(f.end, name, value) }

func (f *Form) addHidden(at int, name, value string) {
	tag := `<input type="hidden"` + attribute("name", name) + attribute("value", value) + ">"
	c := &control{element: element{tag: tag, start: at, end: at}, name: name, kind: "hidden", value: value}
	f.controls = append(f.controls, c)
	f.page.replace(&c.element, at, tag)
}

func (p *Page) toggle(e *element, attribute string, on bool) {
	if e.has(attribute) != on {
		e.rewrite(attribute, "", on)
		p.replace(e, e.end, e.tag)
	}
}

func (p *Page) set(e *element, attribute, value string) {
	e.rewrite(attribute, value, true)
	p.replace(e, e.end, e.tag)
}

// replace puts markup in place of the source from an element's start to end. It supersedes the element's earlier edit.
func (p *Page) replace(e *element, end int, markup string) {
	if e.edited == 0 {
		p.edits = append(p.edits, edit{})
		e.edited = len(p.edits)
	}
	p.edits[e.edited-1] = edit{e.start, end, markup}
}

// InsertBefore puts trusted markup in front of the form.
func (f *Form) InsertBefore(markup string) {
	f.page.edits = append(f.page.edits, edit{f.tag.start, f.tag.start, markup})
}

// Append puts trusted markup at the end of the form.
func (f *Form) Append(markup string) { f.page.edits = append(f.page.edits, edit{f.end, f.end, markup}) }

// RemoveForms leaves out the forms that unwanted reports, with all that they hold.
func (p *Page) RemoveForms(unwanted func(*Form) bool) {
	p.Forms = slices.DeleteFunc(p.Forms, func(f *Form) bool {
		remove := unwanted(f)
		if remove {
			p.replace(f.tag, f.after, "")
		}
		return remove
	})
}

// Bytes returns the page with the edits so far.
func (p *Page) Bytes() []byte {
	edits, size := slices.Clone(p.edits), len(p.source)
	slices.SortStableFunc(edits, func(a, b edit) int { return cmp.Or(a.start-b.start, a.end-b.end) })
	for _, e := range edits {
		size += len(e.markup)
	}
	out, at := make([]byte, 0, size), 0
	for _, e := range edits {
		if e.start < at { // inside what was removed
			continue
		}
		out = append(append(out, p.source[at:e.start]...), e.markup...)
		at = e.end
		if e.markup == "" {
			var rest string
			out, rest = dropEmptied(out, p.source[at:])
			at = len(p.source) - len(rest)
		}
	}
	return append(out, p.source[at:]...)
}

var onlySummary = regexp.MustCompile(`^<details[^>]*>\s*<summary[^>]*>[^<]*</summary>\s*$`)

// dropEmptied takes the page before and after a removal, and removes a <details> or <li> that held nothing else.
func dropEmptied(before []byte, after string) ([]byte, string) {
	if rest, ends := strings.CutPrefix(strings.TrimLeft(after, space), "</details>"); ends {
		if start := bytes.LastIndex(before, []byte("<details")); start >= 0 && onlySummary.Match(before[start:]) {
			before, after = before[:start], rest
		}
	}
	if rest, ends := strings.CutPrefix(after, "</li>"); ends && bytes.HasSuffix(before, []byte("<li>")) {
		return before[:len(before)-len("<li>")], rest
	}
	return before, after
}
