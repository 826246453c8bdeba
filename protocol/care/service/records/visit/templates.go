package visit

import (
	_ "embed"
	"net/url"
	"slices"
	"strings"
	"sync"
)

//go:embed templates.txt
var templateText string

// Template is the outline of a note.
type Template struct {
	Name   string
	fields map[string]string
	age    string // "child" or "adult"; empty: any
}

// Values is its text by form field, encoded as a query.
func (t Template) Values() string {
	v := url.Values{}
	for name, text := range t.fields {
		v.Set(name, text)
	}
	return v.Encode()
}

const paediatricAge = 14 // years

func templatesFor(child bool) []Template {
	other := map[bool]string{true: "adult", false: "child"}[child]
	return slices.DeleteFunc(slices.Clone(templates()), func(t Template) bool { return t.age == other })
}

var templates = sync.OnceValue(func() (out []Template) {
	for line := range strings.Lines(templateText) {
		switch field, text, _ := strings.Cut(strings.TrimSpace(line), " "); field {
		case "", "#":
		case "template":
			out = append(out, Template{Name: text, fields: map[string]string{}})
		case "age":
			out[len(out)-1].age = text
		default:
			out[len(out)-1].fields[field] = text
		}
	}
	return out
})
