package clinic

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"xiangyi/cmd/sandbox/formclient"
)

// offer is one submit button of a form on a page.
type offer struct {
	page   *page
	node   element
	button element
	action string
	label  string
}

func offersOf(p *page) (out []offer) {
	for node := range p.all("form") {
		if node.has("data-all-debts") { // the model books a tender on one visit
			continue
		}
		if isLateReaction(node) { // the model has allergies only from skin tests
			continue
		}
		for button := range node.all("button") {
			action, acts := strings.CutPrefix(cmp.Or(button.attr("formaction"), node.attr("action")), "/do/")
			if acts && button.attr("type") != "button" && !button.has("disabled") {
				out = append(out, offer{p, node, button, action, button.text()})
			}
		}
	}
	return out
}

func isLateReaction(form element) bool {
	for input := range form.all("input") {
		if input.attr("value") == "late-reaction" {
			return true
		}
	}
	return false
}

// form is an offer that is being filled in.
type form struct {
	offer
	fields []*field
	stale  bool // its page has stood open

	preview string // of a return, as its page showed it before the press
}

// field is a control, or a group of radio buttons. An unticked checkbox has no value.
type field struct {
	element
	name, kind     string
	value, initial string
	options        []string
}

func (o offer) open() *form {
	f := &form{offer: o}
	for e := range o.node.all("input", "select", "textarea") {
		if control, ok := formclient.ReadField(e.Node); ok {
			f.add(e, control)
		}
	}
	for _, c := range f.fields {
		c.initial = c.value
	}
	return f
}

func (f *form) add(e element, control formclient.Field) {
	c := &field{element: e, name: control.Name, kind: cmp.Or(e.attr("type"), e.Data)}
	if group := f.named(c.name); c.kind == "radio" && group != nil {
		c = group[0]
	} else {
		f.fields = append(f.fields, c)
	}
	if control.Sent {
		c.value = control.Value
	}
	c.options = append(c.options, control.Options...)
	if c.kind == "radio" || c.kind == "checkbox" {
		c.options = append(c.options, control.Value)
	}
}

func (f *form) named(name string) (out []*field) {
	for _, c := range f.fields {
		if c.name == name {
			out = append(out, c)
		}
	}
	return out
}

// get is the value that the form sends under a name.
func (f *form) get(name string) string {
	for _, c := range f.named(name) {
		if c.sent() {
			return c.value
		}
	}
	if f.button.attr("name") == name {
		return f.button.attr("value")
	}
	return ""
}

// set takes names and values, and enters those that a person could: into a visible control that offers the value.
func (f *form) set(pairs ...string) {
	for pair := range slices.Chunk(pairs, 2) {
		for _, c := range f.named(pair[0]) {
			c.enter(pair[1])
		}
	}
}

func (c *field) enter(value string) {
	offered := c.options == nil || slices.Contains(c.options, value) || c.kind == "checkbox" && value == ""
	if c.kind != "hidden" && offered {
		c.value = value
	}
}

// sent reports whether a field is submitted. Signing passwords are not, because the simulator's roster has them hashed.
func (c *field) sent() bool {
	unticked := c.value == "" && (c.kind == "checkbox" || c.kind == "radio")
	return !unticked && !strings.HasPrefix(c.name, "password.")
}

func (f *form) values() url.Values {
	out := url.Values{}
	for _, c := range f.fields {
		if c.sent() {
			out.Add(c.name, c.value)
		}
	}
	if name := f.button.attr("name"); name != "" {
		out.Add(name, f.button.attr("value"))
	}
	return out
}

// entered describes what the person changed, without filler text.
func (f *form) entered() string {
	var out []string
	for _, c := range f.fields {
		if c.value == c.initial || c.value == filler || !c.sent() {
			continue
		}
		name := c.name
		if medicine := c.medicine(); medicine != "" {
			name += "[" + medicine + "]"
		}
		out = append(out, name+"="+c.value)
	}
	return strings.Join(out, " ")
}
