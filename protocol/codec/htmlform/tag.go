package htmlform

import (
	"html"
	"strings"
)

const space = " \t\r\n"

// element is a start tag and its byte range. A textarea's range includes its text.
type element struct {
	tag        string // with its edits
	start, end int
	text       string // of an option or a fieldset's legend, or beside a box or radio button
	edited     int    // 1 + the index of the page's edit that replaces it; 0: none
}

// tagLength is that of the tag at the start of s. A template's own text may have a > between quotes.
func tagLength(s string) int {
	for end := 0; ; {
		next := strings.IndexByte(s[end:], '>')
		if next < 0 {
			return len(s)
		}
		end += next + 1
		if strings.Count(s[:end], `"`)%2 == 0 {
			return end
		}
	}
}

// cutName splits a tag into its name and its attributes. An end tag's name begins with a slash.
func cutName(tag string) (name, attributes string) {
	end := 1
	for end < len(tag) && tag[end] > ' ' && tag[end] != '>' {
		end++
	}
	return tag[1:end], tag[end:]
}

// cutAttribute returns the first attribute, with its value still escaped. name is empty if there is none.
func cutAttribute(attributes string) (name, value, rest string) {
	rest = strings.TrimLeft(attributes, space+"/")
	end := strings.IndexAny(rest, space+"=>")
	if end <= 0 {
		return "", "", ""
	}
	name, rest = rest[:end], rest[end:]
	rest, hasValue := strings.CutPrefix(rest, "=")
	switch {
	case !hasValue || rest == "":
	case rest[0] == '"' || rest[0] == '\'':
		value, rest, _ = strings.Cut(rest[1:], rest[:1])
	default:
		end = max(strings.IndexAny(rest, space+">"), 0)
		value, rest = rest[:end], rest[end:]
	}
	return name, value, rest
}

// lookUp returns an attribute's value, still escaped.
func (e *element) lookUp(wanted string) (value string, found bool) {
	if !strings.Contains(e.tag, wanted) {
		return "", false
	}
	_, rest := cutName(e.tag)
	for rest != "" {
		var name string
		if name, value, rest = cutAttribute(rest); name == wanted {
			return value, true
		}
	}
	return "", false
}

func (e *element) attr(name string) string {
	value, _ := e.lookUp(name)
	return unescape(value)
}

func (e *element) has(name string) bool {
	_, found := e.lookUp(name)
	return found
}

// rewrite gives an attribute a value, or removes it.
func (e *element) rewrite(changed, to string, keep bool) {
	name, rest := cutName(e.tag)
	tag := "<" + name
	for rest != "" {
		var value string
		switch name, value, rest = cutAttribute(rest); {
		case name == "":
		case name != changed:
			tag += attribute(name, unescape(value))
		case keep:
			tag, keep = tag+attribute(name, to), false
		}
	}
	if keep {
		tag += attribute(changed, to)
	}
	e.tag = tag + ">"
}

func attribute(name, value string) string {
	if value == "" && name != "value" {
		return " " + name
	}
	return " " + name + `="` + html.EscapeString(value) + `"`
}

var lineBreaks = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// unescape reads a text or an attribute's value as a browser does.
func unescape(s string) string {
	if strings.Contains(s, "\r") {
		s = lineBreaks.Replace(s)
	}
	return html.UnescapeString(s)
}
