package visit

import (
	_ "embed"
	"net/url"
	"strings"
	"sync"
)

//go:embed templates.txt
var templateText string

// Template is the outline of a note.
type Template struct {
	Name   string
	fields map[string]string
}

// Values is its text by form field, encoded as a query.
func (t Template) Values() string {
	v := url.Values{}
	for name, text := range t.fields {
		v.Set(name, text)
	}
	return v.Encode()
}

var templates = sync.OnceValue(func() (out []Template) {
	for line := range strings.Lines(templateText) {
		switch field, text, _ := strings.Cut(strings.TrimSpace(line), " "); field {
		case "", "#":
		case "template":
			out = append(out, Template{text, map[string]string{}})
		default:
			out[len(out)-1].fields[field] = text
		}
	}
	return out
})
