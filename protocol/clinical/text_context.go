package clinical

import (
	_ "embed"
	"slices"
	"unicode"
)

//go:embed data/text_context.txt
var textContextTable string

var textCues = embeddedVocabulary(textContextTable)

// Limits of a cue's scope, in characters.
const (
	textWindow = 60 // on either side of a mention
	textSlack  = 4  // unknown ones between a mention and a cue for history, a relative or a hypothesis
)

// textToken is a word with its classes from text_context.txt. An unknown character has none.
type textToken []string

func (t textToken) is(classes ...string) bool {
	return slices.ContainsFunc(classes, func(class string) bool { return slices.Contains(t, class) })
}

// textContext qualifies mentions by the cues around them. People often write without punctuation, so a cue does not
// cover its clause: it reaches a mention only across words that are known to leave its meaning intact.
type textContext struct {
	text    []rune
	words   [][]textSpan // by start: the cues, and the mentions as class "mention"
	longest []textWord   // by start
}

// textWord is a token, and where it ends.
type textWord struct {
	token textToken
	end   int
}

func newTextContext(text []rune, mentions []textSpan) *textContext {
	c := &textContext{text: text, words: make([][]textSpan, len(text)), longest: make([]textWord, len(text))}
	scan := textScan{text: text}
	for at := range text {
		c.words[at] = scan.matches(textCues().patterns, at)
	}
	for _, m := range mentions {
		if m.concept = "mention"; m.head == m.start {
			c.words[m.start] = append(c.words[m.start], m)
		}
	}
	for at := range text {
		c.longest[at] = c.word(at, len(text))
	}
	return c
}

// word is the longest one that begins at a position and ends by another.
func (c *textContext) word(at, to int) textWord {
	longest := textWord{end: at + 1}
	for _, w := range c.words[at] {
		if w.end > longest.end && w.end <= to {
			longest = textWord{end: w.end}
		}
		if w.end == longest.end && !longest.token.is(w.concept) {
			longest.token = append(longest.token, w.concept)
		}
	}
	return longest
}

// tokens segments a range by longest match. A space separates clauses in Chinese and only words in English.
func (c *textContext) tokens(from, to int) []textToken {
	from, to = max(from, 0), min(to, len(c.text))
	out := make([]textToken, 0, to-from)
	for at := from; at < to; {
		w := c.longest[at]
		if w.end > to {
			w = c.word(at, to)
		}
		token, end := w.token, w.end
		switch r := c.text[at]; {
		case r == '\n':
			out = append(out, textToken{"stop"})
		case r != ' ':
			out = append(out, token)
		case at > 0 && end < len(c.text) && unicode.Is(unicode.Han, c.text[at-1]) && c.text[end] > unicode.MaxASCII,
			end < len(c.text) && c.text[end] == ' ':
			out = append(out, textToken{"comma"})
		}
		at = end
	}
	return out
}

// before lists the tokens in front of a position, nearest first.
func (c *textContext) before(at int) []textToken {
	out := c.tokens(at-textWindow, at)
	slices.Reverse(out)
	return out
}

// qualify gives the qualifiers of whatever stands at a place.
func (c *textContext) qualify(span textSpan) Mention {
	before, after := c.before(span.start), c.tokens(span.end, span.end+textWindow)
	own := c.tokens(span.start, span.end)
	has := func(tokens []textToken, class string) bool {
		return slices.ContainsFunc(tokens, func(t textToken) bool { return t.is(class) })
	}
	// 胸痛三天 and 晕倒了 are statements of their own, not members of a list.
	asserted := textReaches(after, "assertion", 0, "history", "test") || has(own, "degree")
	term := len(own) == 1 && own[0].is("term")
	reaches := func(cue string) bool {
		across, slack := []string{"filler", "verb", "relative", "self"}, textSlack
		if asserted {
			slack /= 2
		} else if term || len(before) > 0 && before[0].is("and", "verb") {
			across = append(across, "and", "term")
		}
		return textReaches(before, cue, slack, across...)
	}
	var m Mention
	m.Negated = textDenied(before, after, term, asserted) || textNegatedAfter(after) ||
		span.head != span.start && textDenied(c.before(span.head), after, false, true)
	m.Family = textReaches(before, "relative", 2, "filler", "verb", "past", "and", "term") ||
		textReaches(after, "of-relative", 0, "filler")
	if has(own, "now") || has(after, "recurrence") {
		return m
	}
	m.Past = reaches("past") || has(own, "past") || textReaches(after, "history", 0, "filler")
	m.Hypothetical = reaches("if") || textReaches(after, "topic", 0, "filler", "and", "term") ||
		!asserted && span.head == span.start && textReaches(before, "about", 0, "filler", "and", "term", "verb")
	return m
}

// textReaches reports whether a cue comes after nothing but the given classes and up to slack unknown characters.
func textReaches(tokens []textToken, cue string, slack int, across ...string) bool {
	for _, t := range tokens {
		switch {
		case t.is(cue):
			return true
		case t.is(across...):
		case len(t) == 0 && slack > 0:
			slack--
		default:
			return false
		}
	}
	return false
}

// textDenied reports whether a negation in front covers a mention: directly, or as a member of a list.
func textDenied(before, after []textToken, term, asserted bool) bool {
	// 否认肝炎，结核等病史: only its ending shows that the commas separate a list.
	closedList := textReaches(after, "history", 2*textSlack, "filler", "and", "term", "mention", "comma")
	joined := textReaches(before, "and", 0, "filler")
	direct, verb, unknown := true, false, 0
	for i, t := range before {
		switch {
		case t.is("denies"):
			return direct || !asserted && (joined || closedList || unknown <= 2)
		case t.is("without"):
			known := unknown == 0
			return direct || !asserted && (joined && (known || term) || known && term || closedList)
		case t.is("not"):
			return direct
		case t.is("filler"):
		case t.is("verb"):
			verb = true
		case verb: // 否认肝炎有结核
			return false
		case t.is("and", "term", "mention"),
			t.is("history") && i > 0 && before[i-1].is("and"),
			t.is("comma") && closedList && i+1 < len(before) && before[i+1].is("term", "mention", "denies"):
			direct = false
		case len(t) == 0, t.is("test"):
			direct, unknown = false, unknown+1
		default:
			return false
		}
	}
	return false
}

// textNegatedAfter recognises HIV 抗体阴性 and HIV、梅毒均阴性.
func textNegatedAfter(after []textToken) bool {
	return textReaches(after, "negative", 0, "filler", "test", "history") ||
		textReaches(after, "all-negative", 0, "filler", "test", "and", "term", "mention")
}
