package knowledge

import (
	"slices"
	"unicode/utf8"
)

// maxApart is the most bytes between the parts of a keyword: ten Chinese characters.
const maxApart = 30

// locate finds a keyword in the complaint, by its own words or a lay description. Its parts must stand together,
// except one that says who is ill. audience is a word that the asker's profile supplies.
func (c *complaint) locate(k keyword, audience string) (spans []span, ok bool) {
	var anchor []span // where the last part that must stand together was found
	for _, part := range k.parts {
		found := slices.DeleteFunc(slices.DeleteFunc(occurrences(c.text, part), c.insideWord), c.breaksWord)
		if len(found) == 1 && found[0].end-found[0].start < len(part) { // half of 腿…麻
			found = nil
		}
		for _, m := range c.implied {
			if asserts(m.keywords, part) {
				found = append(found, m.span)
			}
		}
		person := len(k.parts) > 1 && (part == "孩子" || part == "老人" || part == "怀孕" || TraitOf(part).Code != "")
		if !person && anchor != nil && part[0] >= utf8.RuneSelf {
			found = slices.DeleteFunc(found, func(s span) bool {
				return !slices.ContainsFunc(anchor, func(a span) bool { return c.together(a, s) })
			})
		}
		if len(found) == 0 && (audience == "" || part != audience) {
			return nil, false
		}
		if !person {
			anchor, spans = found, append(spans, found...)
		}
	}
	return spans, true
}

// insideWord reports a lone character that is only the end of a longer word, as 麻 is in 荨麻疹.
func (c *complaint) insideWord(s span) bool {
	return s.end-s.start == len("麻") && slices.ContainsFunc(c.words, func(w span) bool { return w.start < s.start && s.end <= w.end })
}

// together reports whether two parts of a keyword are close. One character, such as 红, needs the same clause.
func (c *complaint) together(a, b span) bool {
	short := min(a.end-a.start, b.end-b.start) <= len("红")
	return max(a.start, b.start)-min(a.end, b.end) <= maxApart && (!short || c.sameClause(a, b))
}
