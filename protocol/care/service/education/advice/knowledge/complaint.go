package knowledge

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol/triage"
)

var termWords, exclusions = vocabulary("terms.txt"), vocabulary("exclusions.txt")

// kindByMark gives the kind of a concept of terms.txt by its first character.
var kindByMark = map[byte]string{'@': "site", '+': "sign", '!': "disease", '=': "qualifier"}

func byteOffset(text string, runes int) int { return len(string([]rune(text)[:runes])) }

// span is a range of bytes in a canonical text.
type span struct{ start, end int }

func (s span) overlaps(t span) bool { return s.start < t.end && t.start < s.end }

func overlapsAny(s span, spans []span) bool { return slices.ContainsFunc(spans, s.overlaps) }

// term is a site, sign, disease or medicine that a text names, or a word of terms.txt about them.
type term struct {
	span
	concept string // of terms.txt, or else the word itself
	kind    string
}

// termWeights is how much of a complaint each kind of term makes up.
var termWeights = map[string]float64{"disease": 3, "sign": 1.5, "site": 2, "medicine": 1, "hint": 0.5}

// readTerms segments a canonical text by longest match.
func readTerms(text string) (out []term) {
	var offsets []int
	for at := range text {
		offsets = append(offsets, at)
	}
	offsets = append(offsets, len(text))
	var all []term
	for _, m := range termWords().Locate(text) {
		kind := cmp.Or(kindByMark[m.Concept[0]], m.Concept)
		all = append(all, term{span{offsets[m.Start], offsets[m.End]}, m.Concept, kind})
	}
	own := len(all)
	for _, s := range triage.Default().Subjects(text) {
		t := term{span{offsets[s.Start], offsets[s.End]}, s.Text, s.Kind}
		// 头痛 and 腰酸 are a site and a sign, so that they compare with 头部很痛.
		if t.kind == "disease" || t.kind == "medicine" || !madeOf(t.span, all[:own]) {
			all = append(all, t)
		}
	}
	slices.SortStableFunc(all, func(a, b term) int { return cmp.Or(a.start-b.start, b.end-a.end) })
	for _, t := range all {
		if len(out) == 0 || t.start >= out[len(out)-1].end {
			out = append(out, t)
		}
	}
	return out
}

// madeOf reports whether the terms leave no part of a span out.
func madeOf(s span, terms []term) bool {
	for at := s.start; at < s.end; at++ {
		if !slices.ContainsFunc(terms, func(t term) bool { return t.start <= at && at < t.end }) {
			return false
		}
	}
	return true
}

// complaint is a question, read for what it is about.
type complaint struct {
	text     string // canonical
	clauses  []span
	terms    []term // asserted sites, signs, diseases, medicines and qualifiers
	aside    []span // background, and treatment already tried
	implied  []implication
	words    []span // of diseases and other compounds, whose characters mean nothing alone
	unbroken []span // words of exclusions.txt
}

// implication is the keywords that a lay description stands for.
type implication struct {
	span
	keywords string
}

const clauseMarks = ",。;?!:. \n"

func clausesOf(text string) (out []span) {
	start := 0
	for at, r := range text + "\n" {
		if strings.ContainsRune(clauseMarks, r) {
			if at > start {
				out = append(out, span{start, at})
			}
			start = at + len(string(r))
		}
	}
	return out
}

func newComplaint(text string) *complaint {
	c := &complaint{text: text, clauses: clausesOf(text)}
	all := readTerms(text)
	for _, t := range all {
		if t.kind == "disease" || t.kind == "plain" {
			c.words = append(c.words, t.span)
		}
	}
	for _, m := range exclusions().Locate(text) {
		c.unbroken = append(c.unbroken, span{byteOffset(text, m.Start), byteOffset(text, m.End)})
	}
	for _, clause := range c.clauses {
		c.readClause(clause, slices.DeleteFunc(slices.Clone(all), func(t term) bool { return !t.overlaps(clause) }))
	}
	if !slices.ContainsFunc(c.terms, func(t term) bool { return termWeights[t.kind] >= 1 && !c.isAside(t.span) }) {
		c.aside = nil // it says nothing else
	}
	return c
}

func (c *complaint) readClause(clause span, terms []term) {
	first := func(kind string, from int) int {
		i := slices.IndexFunc(terms, func(t term) bool { return t.kind == kind && t.start >= from })
		if i < 0 {
			return clause.end
		}
		return terms[i].start
	}
	asking := first("asking", 0) < clause.end
	for i, t := range terms {
		switch adjacent := i > 0 && terms[i-1].end == t.start; {
		case t.kind == "tried" && !asking:
			c.aside = append(c.aside, span{t.start, min(first("sign", t.end), first("site", t.end), first("now", t.end))})
		case t.kind == "failed" && i > 0 && terms[i-1].kind != "sign" && terms[i-1].kind != "disease":
			c.aside = append(c.aside, span{max(clause.start, terms[i-1].start-maxRemedy), t.start})
		case t.kind == "failed" && i == 0:
			c.aside = append(c.aside, span{clause.start, t.start})
		case t.kind == "earlier" && !asking:
			c.aside = append(c.aside, span{t.start, first("now", t.end)})
		case t.kind == "occasion" && !asking:
			c.aside = append(c.aside, span{max(clause.start, t.start-len("例假")), t.start})
		case t.kind == "normal" && !asking && i > 0 && (adjacent || t.start-terms[i-1].end <= len("也都")):
			c.aside = append(c.aside, terms[i-1].span)
		case t.kind == "sign" && strings.HasPrefix(c.text[t.end:], "性"): // 糜烂性胃炎 is one complaint
		case termWeights[t.kind] > 0 || t.kind == "qualifier":
			if !deniedAt(c.text, t.start) {
				c.terms = append(c.terms, t)
			}
		}
	}
}

// maxRemedy is how many bytes before "it did not help" may name the remedy.
const maxRemedy = len("抗生素")

// breaksWord reports whether a span begins or ends inside a word that means something else.
func (c *complaint) breaksWord(s span) bool {
	return slices.ContainsFunc(c.unbroken, func(w span) bool {
		return w.start < s.start && s.start < w.end || w.start < s.end && s.end < w.end
	})
}

func (c *complaint) isAside(s span) bool { return overlapsAny(s, c.aside) }

func (c *complaint) sameClause(a, b span) bool {
	return slices.ContainsFunc(c.clauses, func(s span) bool { return s.overlaps(a) && s.overlaps(b) })
}

// withImplied is the text followed by the keywords that it implies.
func (c *complaint) withImplied() string {
	text := c.text
	for _, m := range c.implied {
		text += "。" + m.keywords
	}
	return text
}
