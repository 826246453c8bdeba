package clinical

import (
	"slices"
	"strings"
	"unicode"
)

// Mention is one occurrence of a concept. A qualifier is set only on positive evidence: in doubt a mention is present.
type Mention struct {
	Concept      string
	Text         string // as FoldText gives it
	Negated      bool   // 否认结核, 胸口不痛, HIV 阴性
	Past         bool   // 三年前中风过
	Family       bool   // said of a relative, who may be the patient when a carer writes
	Hypothetical bool   // 怎么预防中风
}

// Present reports whether somebody, the writer or a relative, has it now.
func (m Mention) Present() bool { return !m.Negated && !m.Past && !m.Hypothetical }

// maxTextGap is how many characters a ~ skips at most.
const maxTextGap = 8

// textSpan is a match. head is where its last gap ends, or its start.
type textSpan struct {
	concept          string
	start, head, end int
}

// textScan is folded text, with what a vocabulary knows about each position.
type textScan struct {
	text       []rune
	inCompound map[int]bool
	barrier    map[int]bool
}

// Find lists the mentions in text, in order. Finding none means only that the vocabulary matched nothing.
func (v *Vocabulary) Find(text string) (out []Mention) {
	for _, m := range v.Locate(text) {
		out = append(out, m.Mention)
	}
	return out
}

// Located is a mention with its range, counted in characters of the folded text.
type Located struct {
	Mention
	Start, End int
}

// Locate is Find with positions.
func (v *Vocabulary) Locate(text string) []Located {
	runes := []rune(FoldText(text))
	spans := v.spans(runes)
	if len(spans) == 0 {
		return nil
	}
	context := newTextContext(runes, spans)
	var out []Located
	covered := map[Mention]int{} // up to where, by concept and qualifiers
	var place textSpan           // of the span before, without its concept
	var qualifiers Mention
	for _, span := range spans {
		if at := (textSpan{"", span.start, span.head, span.end}); at != place {
			place, qualifiers = at, context.qualify(at)
		}
		m := qualifiers
		if m.Concept = span.concept; span.end > covered[m] {
			covered[m] = span.end
			m.Text = string(runes[span.start:span.end])
			out = append(out, Located{m, span.start, span.end})
		}
	}
	return out
}

// spans finds the matches, leaving out those within an earlier match of the same concept.
func (v *Vocabulary) spans(text []rune) (out []textSpan) {
	plain := textScan{text: text}
	s := textScan{text: text, inCompound: map[int]bool{}, barrier: map[int]bool{}}
	for at := range text {
		for _, compound := range plain.matches(v.compounds, at) {
			for i := at + 1; i < compound.end; i++ {
				s.inCompound[i] = true
			}
		}
		if len(s.matches(v.barriers, at)) > 0 {
			s.barrier[at] = true
		}
	}
	last := map[string]textSpan{}
	for at := range text {
		for _, span := range s.matches(v.patterns, at) {
			// A match with a gap may join unrelated words, so it hides nothing.
			if outer := last[span.concept]; span.end > outer.end || outer.head != outer.start && span != outer {
				out, last[span.concept] = append(out, span), span
			}
		}
	}
	return out
}

// matches lists what begins at a position, longest first.
func (s *textScan) matches(index textIndex, at int) (out []textSpan) {
	patterns := index[s.text[at]]
	if len(patterns) == 0 || !s.mayBegin(at) {
		return nil
	}
	for _, p := range patterns {
		if !p.left || at == 0 || !unicode.IsLetter(s.text[at-1]) || strings.ContainsRune("及和或与", s.text[at-1]) {
			out = s.extend(out, p, p.slots, textSpan{p.concept, at, at, at})
		}
	}
	slices.SortStableFunc(out, func(a, b textSpan) int { return b.end - a.end })
	return out
}

// extend appends every way in which the remaining slots complete a span.
func (s *textScan) extend(out []textSpan, p *textPattern, slots []textSlot, span textSpan) []textSpan {
	if len(slots) == 0 {
		if s.boundary(span.end) && (!p.right || span.end == len(s.text) || !unicode.IsLetter(s.text[span.end])) {
			out = append(out, span)
		}
		return out
	}
	slot := &slots[0]
	if slot.optional {
		out = s.extend(out, p, slots[1:], span)
	}
	for at := span.end; at < len(s.text) && at <= span.end+maxTextGap; at++ {
		for _, word := range slot.words {
			if word[0] != s.text[at] {
				continue
			}
			next := span
			next.end = min(at+len(word), len(s.text))
			if !slices.Equal(s.text[at:next.end], word) || at > span.end && !(s.boundary(span.end) && s.mayBegin(at)) {
				continue
			}
			if at > span.end {
				next.head = at
			}
			out = s.extend(out, p, slots[1:], next)
		}
		if !slot.afterGap || s.barrier[at] || strings.ContainsRune(",.;!?。、\n", s.text[at]) {
			break
		}
	}
	return out
}

// mayBegin reports whether a word may begin here.
func (s *textScan) mayBegin(at int) bool { return s.boundary(at) && !endsBodyWord(s.text, at) }

// boundary reports whether a word may begin or end here: not within a compound, a Latin word or a number.
func (s *textScan) boundary(at int) bool {
	if at == 0 || at == len(s.text) {
		return true
	}
	low, high := min(s.text[at-1], s.text[at]), max(s.text[at-1], s.text[at])
	return !s.inCompound[at] && (low < 'a' || high > 'z') && (low < '0' || high > '9')
}
