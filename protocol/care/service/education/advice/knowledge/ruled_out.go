package knowledge

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// ended follows a complaint that is over.
	ended = regexp.MustCompile(`^([吃用涂抹擦贴打做][了过完]\p{Han}{1,3}?)?(现在|已经?|早就?|倒?是|基本上?|完全|都|也|全)*(([治医]?好|退|消失?|止住?|停|没有?)了|痊愈了?|治愈了?)`)
	// background is a clause that names a known disease, followed by one about the present.
	background = regexp.MustCompile(`(?:^|[,。;])(\p{Han}{0,4}?[有患][^,。;]+)[,。;]\p{Han}{0,2}(?:现在|最近|今[天早晚]|昨[天晚]|这[几两]天|近来)`)
	relapse    = regexp.MustCompile(`^[吗没]|^,?(以?后)?[又再]|复发|又[犯发来]|反复`)
)

func (t term) isComplaint() bool { return t.kind == "sign" || t.kind == "disease" }

// withoutEnded removes the complaints that a text says are over, if it goes on to another one.
func withoutEnded(spelled string) string {
	text := synonyms().Replace(spelled)
	terms := readTerms(text)
	for i, t := range terms {
		over := ended.FindString(text[t.end:])
		if !t.isComplaint() || over == "" {
			continue
		}
		rest := text[t.end+len(over):]
		goesOn := slices.ContainsFunc(newComplaint(rest).terms, term.isComplaint) || len(concepts(phrasings(), rest)) > 0
		if !goesOn || relapse.MatchString(rest) {
			continue
		}
		if i > 0 && terms[i-1].kind == "site" && terms[i-1].end == t.start {
			t = terms[i-1]
		}
		return text[:t.start] + withoutEnded(strings.TrimLeft(rest, clauseMarks))
	}
	return spelled
}

// setBackgroundAside discounts a known disease when the present complaint is described without it.
func (c *complaint) setBackgroundAside() {
	at := background.FindStringSubmatchIndex(c.text)
	if at == nil {
		return
	}
	known, present := span{at[2], at[3]}, span{at[1], len(c.text)}
	hasDisease := slices.ContainsFunc(c.terms, func(t term) bool { return t.kind == "disease" && t.overlaps(known) })
	described := slices.ContainsFunc(c.implied, func(m implication) bool { return m.overlaps(present) }) ||
		slices.ContainsFunc(c.terms, func(t term) bool { return termWeights[t.kind] > 1 && t.overlaps(present) })
	if hasDisease && described {
		c.aside = append(c.aside, known)
	}
}

// denies reports whether the question rules out an article's subject, which is its first keyword. Its lesser keywords
// then cannot get it offered: chills without a fever are not a fever.
func (c *complaint) denies(d *document) bool {
	return len(d.keywords) > 0 && slices.ContainsFunc(d.keywords[0].parts, func(part string) bool {
		at := strings.Index(c.text, part)
		return at >= 0 && deniedAt(c.text, at) && !asserts(c.text, part) && slices.ContainsFunc(readTerms(part), term.isComplaint)
	})
}
