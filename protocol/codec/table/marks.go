package table

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

type fontXML struct {
	Strike *struct {
		Value string `xml:"val,attr"`
	} `xml:"strike"`
	Colour colourXML `xml:"color"`
}

type fillXML struct {
	Pattern struct {
		Type   string    `xml:"patternType,attr"`
		Colour colourXML `xml:"fgColor"`
	} `xml:"patternFill"`
}

type colourXML struct {
	RGB     string `xml:"rgb,attr"` // with or without alpha
	Theme   string `xml:"theme,attr"`
	Indexed string `xml:"indexed,attr"`
	Tint    string `xml:"tint,attr"`
}

// The names of black text and of a white fill, which mark nothing. Indexes 64 and 65 are the system's colours.
var (
	plainText = []string{"///", "000000///", "/1//", "//8/", "//64/"}
	plainFill = []string{"///", "FFFFFF///", "/0//", "//9/", "//64/", "//65/"}
)

func (c colourXML) name() string {
	rgb := strings.ToUpper(c.RGB[max(len(c.RGB)-6, 0):])
	return strings.Join([]string{rgb, c.Theme, c.Indexed, strings.Trim(c.Tint, "0.")}, "/")
}

// isOn reads the value of a property such as <strike/>, which is on unless it says otherwise.
func isOn(value string) bool { return value != "0" && value != "false" }

type cellMarks struct {
	struck  bool
	colours []string
}

// marks reads the marks of each cell style, by the style's index.
func (s *stylesXML) marks() map[string]cellMarks {
	out := map[string]cellMarks{}
	for i, style := range s.Cells {
		var m cellMarks
		if style.Font >= 0 && style.Font < len(s.Fonts) {
			font := s.Fonts[style.Font]
			m.struck = font.Strike != nil && isOn(font.Strike.Value)
			if name := font.Colour.name(); !slices.Contains(plainText, name) {
				m.colours = append(m.colours, "text "+name)
			}
		}
		if style.Fill >= 0 && style.Fill < len(s.Fills) {
			fill := s.Fills[style.Fill].Pattern
			if name := fill.Colour.name(); cmp.Or(fill.Type, "none") != "none" && !slices.Contains(plainFill, name) {
				m.colours = append(m.colours, "fill "+name)
			}
		}
		out[strconv.Itoa(i)] = m
	}
	return out
}

// commentedLines finds the lines of a sheet that have a comment. Threaded comments have a copy among these.
func (a archive) commentedLines(sheet string) (map[int]bool, error) {
	dir, file := path.Split(sheet)
	var rels relationshipsXML
	if err := a.decode(dir+"_rels/"+file+".rels", &rels); err != nil {
		return nil, err
	}
	lines := map[int]bool{}
	for _, r := range rels.All {
		if path.Base(r.Type) != "comments" {
			continue
		}
		var comments struct {
			All []struct {
				Cell string `xml:"ref,attr"`
			} `xml:"commentList>comment"`
		}
		part := r.part(dir)
		if err := a.decode(part, &comments); err != nil {
			return nil, err
		}
		delete(a, part) // a part that is named many times would multiply the work
		for _, c := range comments.All {
			if _, line, err := excelize.CellNameToCoordinates(c.Cell); err == nil {
				lines[line] = true
			}
		}
	}
	return lines, nil
}
