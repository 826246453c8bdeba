package markup

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"unicode/utf8"

	"xiangyi/protocol/codec/charset"
	"xiangyi/protocol/codec/gb18030"
)

const (
	maxDepth    = 100
	maxElements = 200_000
)

// ErrMalformed quotes nothing of the input, so that it can be logged.
var ErrMalformed = errors.New("not well-formed XML in UTF-8, UTF-16 or GB 18030, or too complex")

var declaresGB = regexp.MustCompile(`(?i)^\s*<\?xml[^>]*encoding\s*=\s*["']gb`)

// Parse reads XML in UTF-8, UTF-16 or GB 18030. Declarations are often wrong, so the bytes decide where they can.
func Parse(raw []byte) (*Element, error) {
	// A few GBK characters are also valid two-byte UTF-8, so there the declaration decides. Chinese in UTF-8 takes three.
	chinese := func(r rune) bool { return utf8.RuneLen(r) > 2 }
	if declaresGB.Match(raw) && !bytes.ContainsFunc(raw, chinese) {
		text, bad := gb18030.Decode(raw)
		if bad > 0 {
			return nil, ErrMalformed
		}
		return ParseText(text)
	}
	text, err := charset.Decode(raw)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	return ParseText(text)
}

// ParseText reads XML that is already decoded, whatever it declares. Names lose their prefixes.
func ParseText(text string) (*Element, error) {
	d := xml.NewDecoder(strings.NewReader(text))
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil }
	open, texts := []*Element{{}}, [][]byte{nil}
	for count := 0; ; {
		token, err := d.Token()
		if errors.Is(err, io.EOF) && len(open[0].in) == 1 {
			return open[0].in[0], nil
		}
		if err != nil || len(open) > maxDepth || count > maxElements {
			return nil, ErrMalformed
		}
		last := len(open) - 1
		switch t := token.(type) {
		case xml.StartElement:
			e := &Element{name: t.Name.Local, at: len(texts[last])}
			for _, a := range t.Attr {
				e.attributes = append(e.attributes, a.Name.Local, a.Value)
			}
			open[last].Add(e)
			open, texts, count = append(open, e), append(texts, nil), count+1
		case xml.CharData:
			texts[last] = append(texts[last], t...)
		case xml.EndElement:
			open[last].text = string(texts[last])
			open, texts = open[:last], texts[:last]
		}
	}
}

// Name is the element's name. Like the other reading methods, it accepts nil.
func (e *Element) Name() string {
	if e == nil {
		return ""
	}
	return e.name
}

// Text is the character data directly inside the element.
func (e *Element) Text() string {
	if e == nil {
		return ""
	}
	return strings.TrimSpace(e.text)
}

// AllText is the character data of a parsed element and its descendants in reading order, with single spaces.
func (e *Element) AllText() string {
	if e == nil {
		return ""
	}
	var parts []string
	from := 0
	for _, child := range e.in {
		to := max(from, child.at)
		parts, from = append(parts, e.text[from:to], child.AllText()), to
	}
	return strings.Join(strings.Fields(strings.Join(append(parts, e.text[from:]), " ")), " ")
}

// Attr is the trimmed value of an attribute.
func (e *Element) Attr(name string) string {
	for i := 0; e != nil && i+1 < len(e.attributes); i += 2 {
		if e.attributes[i] == name {
			return strings.TrimSpace(e.attributes[i+1])
		}
	}
	return ""
}

// AttrNames lists the names of the attributes.
func (e *Element) AttrNames() (out []string) {
	for i := 0; e != nil && i+1 < len(e.attributes); i += 2 {
		out = append(out, e.attributes[i])
	}
	return out
}

// Children lists the elements directly inside.
func (e *Element) Children() []*Element {
	if e == nil {
		return nil
	}
	return e.in
}

// At follows a path such as "id/item", taking the first child of each name.
func (e *Element) At(path string) *Element {
	name, rest, more := strings.Cut(path, "/")
	for _, child := range e.Children() {
		if child.name == name && more {
			return child.At(rest)
		} else if child.name == name {
			return child
		}
	}
	return nil
}

// All lists the element and its descendants that have a name, in document order. "*" matches any.
func (e *Element) All(name string) (out []*Element) {
	if e != nil && (e.name == name || name == "*") {
		out = append(out, e)
	}
	for _, child := range e.Children() {
		out = append(out, child.All(name)...)
	}
	return out
}

// Find is the first of All, or nil.
func (e *Element) Find(name string) *Element {
	if all := e.All(name); len(all) > 0 {
		return all[0]
	}
	return nil
}
