package diagnosis

import (
	"regexp"
	"slices"
	"strings"
	"sync"
)

// sidePattern splits a text into what precedes its side, the part of the body, and the rest. Without 侧 a side
// needs a paired part, so 左心衰竭, 右束支传导阻滞 and 双相情感障碍 have none.
var sidePattern = sync.OnceValue(func() *regexp.Regexp {
	longestFirst := slices.SortedFunc(slices.Values(wording().paired), func(a, b string) int { return len(b) - len(a) })
	parts := strings.Join(longestFirst, "|")
	return regexp.MustCompile(`^(.*?)[左右双两](?:侧?[上中下]??((?:` + parts + `)部?)|侧)(.*)$`)
})

// withSide finds the names that a query has around a side. Each is named as typed, and completed if it is unfinished.
// Whole names come first: those of the part of the body, or else general ones, as 腱鞘炎 is for 右手腱鞘炎.
func (x *Index) withSide(query string) []Entry {
	typed := strings.TrimSpace(query)
	m := sidePattern().FindStringSubmatch(literal(typed))
	if m == nil {
		return nil
	}
	before, part, after := m[1], m[2], m[3]
	name, general := withoutFiller(before+part+after), withoutFiller(before+after)
	// A side that ends the text, or stands in brackets, leaves nothing to complete.
	unfinished := part+after != "" && !strings.ContainsAny(typed, "(（")
	var ofPart, ofAnyPart, completed []Entry
	for _, k := range x.keys {
		listed := withoutFiller(k.name)
		ending, begins := strings.CutPrefix(listed, name)
		switch {
		case listed == name:
			ofPart = append(ofPart, Entry{x.codes[literal(k.name)], typed})
		case listed == general:
			ofAnyPart = append(ofAnyPart, Entry{x.codes[literal(k.name)], typed})
		case begins && unfinished:
			if written, ok := strings.CutPrefix(k.name, before+part+after); ok {
				ending = written
			}
			completed = append(completed, Entry{x.codes[literal(k.name)], typed + ending})
		}
	}
	return slices.Concat(ofPart, ofAnyPart, completed)
}

// withoutFiller makes 手部刀割伤 and 手刀割伤 one name.
func withoutFiller(name string) string { return strings.ReplaceAll(name, "部", "") }
