package hl7

import (
	"strings"

	"xiangyi/protocol/codec/charset"
)

// DecodeLenient reads what it can of bytes that Decode refused, so that a person can be told what they were about.
// The result must not be filed: characters may be wrong, and malformed lines become notes (NTE). One that may have
// been a PID becomes an empty PID, so that nothing after it is taken for the patient before.
func DecodeLenient(b []byte) *Message {
	b = trim(b[:min(len(b), MaxMessage)])
	text, _ := charset.Decode(b) // what does not decode shows as U+FFFD
	d, err := delimitersOf(text)
	if err != nil {
		d = Standard
	}
	m, p := &Message{Delimiters: d, Charset: UTF8}, parser{Delimiters: d, charset: UTF8}
	for line := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == '\r' || r == '\n' }) {
		line = strings.TrimSpace(line)
		s, kind := p.segment(line, strings.HasPrefix(line, "MSH"))
		name, _, _ := strings.Cut(line, string(rune(d.Field)))
		switch p.parts++; {
		case p.parts > MaxParts:
			return m
		case kind != 0 && strings.Contains(strings.ToUpper(name), "PI"):
			s = NewSegment("PID")
		case kind != 0:
			s = NewSegment("NTE", nil, nil, Text(line))
		}
		m.Segments = append(m.Segments, s)
	}
	return m
}
