// Package markup writes XML by hand: elements in the order in which they are added, for receivers whose schemas take no other. It
// reads XML into the same tree.
package markup

import (
	"bytes"
	"encoding/xml"
)

// Element is a piece of XML.
type Element struct {
	name       string
	attributes []string // name, value, name, value
	text       string
	in         []*Element
	at         int // where a parsed element stands in its parent's text
}

// New is an element with attributes: name, value, name, value. Those without a value are left out.
func New(name string, attributes ...string) *Element {
	return &Element{name: name, attributes: attributes}
}

// Say is an element with a text.
func Say(name, text string) *Element { return &Element{name: name, text: text} }

// Add puts elements behind those that are in it, and gives it back.
func (e *Element) Add(in ...*Element) *Element {
	e.in = append(e.in, in...)
	return e
}

// With puts an attribute before the others.
func (e *Element) With(name, value string) *Element {
	e.attributes = append([]string{name, value}, e.attributes...)
	return e
}

// Document is the element as a file in UTF-8.
func (e *Element) Document() []byte {
	var b bytes.Buffer
	b.WriteString(xml.Header)
	e.write(&b)
	return b.Bytes()
}

func (e *Element) write(b *bytes.Buffer) {
	b.WriteString("<" + e.name)
	for i := 0; i+1 < len(e.attributes); i += 2 {
		if e.attributes[i+1] != "" {
			b.WriteString(" " + e.attributes[i] + `="`)
			escape(b, e.attributes[i+1])
			b.WriteByte('"')
		}
	}
	if e.text == "" && len(e.in) == 0 {
		b.WriteString("/>")
		return
	}
	b.WriteByte('>')
	escape(b, e.text)
	for _, in := range e.in {
		in.write(b)
	}
	b.WriteString("</" + e.name + ">")
}

func escape(b *bytes.Buffer, text string) { _ = xml.EscapeText(b, []byte(text)) } // a buffer takes everything
