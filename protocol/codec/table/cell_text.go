package table

import (
	"encoding/xml"
	"regexp"
	"strconv"
	"strings"
)

// cellText collects the runs of a string without their phonetic guides, or the value of a cell.
type cellText struct {
	element          string // t for runs, v for a value
	bytes            []byte
	inText, phonetic bool
	struck           bool // one of the runs is
	present          bool // the element is there, even if it is empty
}

func (c *cellText) take(token xml.Token) error {
	switch t := token.(type) {
	case xml.StartElement:
		c.phonetic = c.phonetic || t.Name.Local == "rPh"
		c.inText = !c.phonetic && t.Name.Local == c.element
		c.present = c.present || c.inText
		c.struck = c.struck || t.Name.Local == "strike" && isOn(attribute(t, "val"))
	case xml.EndElement:
		c.inText, c.phonetic = false, c.phonetic && t.Name.Local != "rPh"
	case xml.CharData:
		if c.inText {
			c.bytes = append(c.bytes, t...)
		}
	}
	if len(c.bytes) > maxTokenBytes {
		return errXMLSize
	}
	return nil
}

// escaped is how a workbook writes a character that XML forbids (ECMA-376, ST_Xstring).
var escaped = regexp.MustCompile(`_x[0-9A-Fa-f]{4}_`)

// flush returns the text so far, and starts again.
func (c *cellText) flush() string {
	text := string(c.bytes)
	c.bytes = c.bytes[:0]
	if !strings.Contains(text, "_x") {
		return text
	}
	return escaped.ReplaceAllStringFunc(text, func(m string) string {
		n, _ := strconv.ParseUint(m[2:6], 16, 16) // four hex digits
		return string(rune(n))
	})
}

// sharedStrings holds a workbook's distinct texts end to end.
type sharedStrings struct {
	all    strings.Builder
	ends   []int32
	item   cellText
	struck map[int]bool // by index

	oversized string // the index of the text at which reading stopped, if one was too long
}

func (s *sharedStrings) take(token xml.Token) error {
	if e, ok := token.(xml.EndElement); !ok || e.Name.Local != "si" {
		return s.item.take(token)
	}
	if s.item.struck {
		s.struck[len(s.ends)], s.item.struck = true, false
	}
	s.all.WriteString(s.item.flush())
	s.ends = append(s.ends, int32(s.all.Len()))
	if s.all.Len()+4*len(s.ends) > MaxSharedText {
		return ErrSharedText
	}
	return nil
}

// text is "" for an index that the workbook lacks.
func (s *sharedStrings) text(index string) (text string, struck bool) {
	n, err := strconv.Atoi(strings.TrimSpace(index))
	switch {
	case err != nil, n < 0, n >= len(s.ends):
		return "", false
	case n == 0:
		return s.all.String()[:s.ends[0]], s.struck[n]
	}
	return s.all.String()[s.ends[n-1]:s.ends[n]], s.struck[n]
}
