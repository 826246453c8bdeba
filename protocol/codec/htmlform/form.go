package htmlform

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
)

// Form is one form of a page.
type Form struct {
	Action string

	page       *Page
	tag        *element
	end, after int // offsets of </form>, and of what follows it
	controls   []*control
}

// Posts reports whether the form is sent with POST.
func (f *Form) Posts() bool { return f.tag.attr("method") == "post" }

func (c *control) checkable() bool { return c.kind == "checkbox" || c.kind == "radio" }

// editable reports whether users set the control and its value may be shown again. Secrets and files are not.
func (c *control) editable() bool {
	return !slices.Contains([]string{"hidden", "submit", "password", "file"}, c.kind) &&
		c.attr("autocomplete") != "one-time-code"
}

// Values returns what the editable controls held when the page was parsed. An unticked group has an empty entry.
func (f *Form) Values() url.Values {
	out := url.Values{}
	for _, c := range f.controls {
		switch {
		case !c.editable():
		case !c.checkable() || c.has("checked"):
			out.Add(c.name, c.value)
		case !out.Has(c.name):
			out[c.name] = nil
		}
	}
	return out
}

// Fixed returns the hidden inputs and named buttons, which tell forms with the same action apart.
// Empty hidden inputs are left out, because scripts fill them.
func (f *Form) Fixed() url.Values {
	out := url.Values{}
	for _, c := range f.controls {
		if c.kind == "submit" || c.kind == "hidden" && c.value != "" {
			out.Add(c.name, c.value)
		}
	}
	return out
}

// Has reports whether the form has an editable control of a kind: an input type, "textarea" or "select".
func (f *Form) Has(kind string) bool {
	return slices.ContainsFunc(f.controls, func(c *control) bool { return c.kind == kind && c.editable() })
}

// Label returns the label of the first control with a name, or "". A table's column repeats the name in each row, so
// there it returns the words that all the labels begin with: the first row's label would name the wrong row.
func (f *Form) Label(name string) string {
	var common []string
	var labelled, hiddenRows int
	for _, c := range f.controls {
		if c.name != name {
			continue
		}
		words := strings.Fields(cmp.Or(f.page.labels[c.attr("id")], c.attr("aria-label")))
		switch {
		case len(words) == 0:
			hiddenRows++
		case labelled == 0:
			common, labelled = words, 1
		default:
			common, labelled = commonPrefix(common, words), labelled+1
		}
	}
	if labelled == 1 && hiddenRows > 0 { // the error may be about a row that has no control in this column
		return ""
	}
	return strings.Join(common, " ")
}

func commonPrefix(a, b []string) []string {
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return a[:n]
}

// Find returns the form that a submission came from, or nil. A form whose fixed values contradict the submission
// belongs to another record and never matches.
func (p *Page) Find(action string, sent url.Values) *Form {
	var best *Form
	var bestScore int
	for _, f := range p.Forms {
		if f.Action != action {
			continue
		}
		if score, ok := f.match(sent); ok && (best == nil || score > bestScore) {
			best, bestScore = f, score
		}
	}
	return best
}

func (f *Form) match(sent url.Values) (score int, ok bool) {
	editable := f.Values()
	for name, fixed := range f.Fixed() {
		switch {
		case editable.Has(name):
		case !sent.Has(name):
			score--
		case slices.Contains(fixed, sent.Get(name)):
			score++
		default:
			return 0, false
		}
	}
	for name := range editable {
		if sent.Has(name) {
			score++
		}
	}
	return score, true
}
