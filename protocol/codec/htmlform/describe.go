package htmlform

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
)

// IsCheckboxes reports whether a name belongs to one or more checkboxes.
func (f *Form) IsCheckboxes(name string) bool {
	return slices.ContainsFunc(f.controls, func(c *control) bool { return c.name == name && c.kind == "checkbox" })
}

// IsChoice reports whether a name belongs to a list, checkbox or radio button, whose values are codes.
func (f *Form) IsChoice(name string) bool {
	return slices.ContainsFunc(f.controls, func(c *control) bool {
		return c.name == name && (c.checkable() || c.kind == "select")
	})
}

// Choices lists the values of the controls with a name, ticked or not.
func (f *Form) Choices(name string) (values []string) {
	for _, c := range f.controls {
		if c.name == name {
			values = append(values, c.value)
		}
	}
	return values
}

// Caption names a field as its user reads it: by its label, the legend of its group, or the text beside a lone box.
func (f *Form) Caption(name string) string {
	at := slices.IndexFunc(f.controls, func(c *control) bool { return c.name == name })
	if label := f.Label(name); label != "" || at < 0 {
		return label
	}
	if c := f.controls[at]; len(c.fieldsets) > 0 {
		return c.fieldsets[len(c.fieldsets)-1].text
	}
	return f.controls[at].text
}

// Row names the repeated <fieldset> that a field is in: by the legends around it, and by the first word sent in its
// first box, such as a medicine's name. It is empty if the field's label is the only one of its kind in the form.
func (f *Form) Row(name string, sent url.Values) string {
	label := f.Label(name)
	at := slices.IndexFunc(f.controls, func(c *control) bool { return c.name == name })
	repeated := slices.ContainsFunc(f.controls, func(c *control) bool { return c.name != name && f.Label(c.name) == label })
	if label == "" || !repeated || len(f.controls[at].fieldsets) == 0 {
		return ""
	}
	var words []string
	var row *element
	for _, row = range f.controls[at].fieldsets {
		words = append(words, row.text)
	}
	first := f.controls[slices.IndexFunc(f.controls, func(c *control) bool { return slices.Contains(c.fieldsets, row) })]
	if typed := strings.Fields(sent.Get(first.name)); first.kind == "text" && len(typed) > 0 {
		words = append(words, typed[0])
	}
	return strings.Join(words, " ")
}

// Describe gives some values of a field as its user reads them: a choice by its text, not its code.
func (f *Form) Describe(name string, values []string) string {
	texts := map[string]string{}
	for _, c := range f.controls {
		if c.name != name {
			continue
		}
		if c.checkable() {
			texts[c.value] = cmp.Or(f.page.labels[c.attr("id")], c.attr("aria-label"), c.text)
		}
		for _, o := range c.options {
			texts[o.attr("value")] = o.text
		}
	}
	var out []string
	for _, value := range values {
		if text := cmp.Or(texts[value], value); text != "" {
			out = append(out, text)
		}
	}
	return strings.Join(out, " / ")
}
