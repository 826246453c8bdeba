package knowledge

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"xiangyi/protocol/care/service/education/advice/internal/medication"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/triage"
)

// When a listed question answers one that is worded differently. docs/reference/advice.md has the method and results.
const (
	minMatch       = 0.35 // its score
	minRecall      = 0.34 // the share of one of its wordings that the question has
	maxCandidates  = 12
	maxDescription = 5 // characters; a longer lay description may skip words

	// Among those that answer, the score gains that share, and these.
	inAnswerGain = -0.1  // for each character that only the answer has
	unnamedGain  = -0.25 // for a question about medicines in general, if one was named
	namedGain    = 0.3   // for each medicine that both the question and the wording name
)

// looseAspects are ways of asking that any answer on the subject may meet.
var looseAspects = strings.Fields("together why see-doctor normal-range")

// fillers are the words of a spoken question that say nothing about its subject.
var fillers = sync.OnceValue(func() *regexp.Regexp {
	var words []string
	for _, row := range dataRows("fillers.txt") {
		words = append(words, strings.Fields(strings.Join(row, "|"))...)
	}
	filler := regexp.MustCompile(strings.Join(words, "|"))
	filler.Longest()
	return filler
})

// withoutFillers keeps each remaining character in its place.
func withoutFillers(text string) string {
	return fillers().ReplaceAllStringFunc(text, func(word string) string {
		return strings.Repeat(" ", utf8.RuneCountInString(word))
	})
}

// Matches gives the listed questions that clearly answer a question, best first and for any group. A high score is not
// enough: the listed question and its answer must speak of all that was asked, and take nothing else for granted.
func (x *Index) Matches(q Query) (out []*Question) {
	for _, s := range x.matched.once(q, x.answering) {
		out = append(out, s.Question)
	}
	return out
}

func (x *Index) answering(q Query) (out []scored) {
	ranked := slices.DeleteFunc(x.ranked.once(q, x.rank), func(s scored) bool { return s.score < minMatch })
	slices.SortStableFunc(ranked, func(a, b scored) int { return byScore(b, a) })
	asked := x.readContent(q)
	for _, s := range ranked[:min(len(ranked), maxCandidates)] {
		if gain, ok := asked.answeredBy(s.listedQuestion); ok {
			out = append(out, scored{s.listedQuestion, s.score + gain})
		}
	}
	slices.SortStableFunc(out, func(a, b scored) int { return byScore(b, a) })
	return out
}

// Names reports whether a question has one of an article's keywords, and not only as background.
func (x *Index) Names(question string, a *Article) bool {
	c := x.interpret(question)
	at := slices.IndexFunc(x.docs, func(d document) bool { return d.ID == a.ID })
	return at >= 0 && x.docs[at].match(c, charsOf(c.withImplied()), "") > traitWeight
}

// content is what a question says, character by character.
type content struct {
	text      []rune // canonical, with 药 for each medicine
	rest      []rune // the same, with spaces for fillers
	aspects   []clinical.Located
	implied   []clinical.Located // lay descriptions, by their keywords
	medicines []medication.Name
	known     string // the text, with what it implies and what is known of the patient
}

func (x *Index) readContent(q Query) *content {
	text := x.correctHomophones(clinical.FoldText(q.Text))
	c := &content{medicines: medication.Named(text)}
	text = canonical(withoutNames(text, c.medicines))
	c.text, c.aspects, c.implied, c.known = []rune(text), aspects().Locate(text), phrasings().Locate(text), text
	c.rest = []rune(withoutFillers(text))
	for _, m := range c.implied {
		c.known += " " + canonical(m.Concept)
	}
	for _, code := range q.Traits {
		if code == Child || code == Pregnant || code == Breastfeeding {
			c.known += " " + canonical(TraitOf(code).Sign)
		}
	}
	return c
}

func withoutNames(text string, medicines []medication.Name) string {
	for _, name := range medicines {
		text = strings.ReplaceAll(text, name.Word, "药")
	}
	return text
}

// answeredBy reports whether a listed question speaks of all that was asked, and what its score gains.
func (c *content) answeredBy(q *listedQuestion) (gain float64, ok bool) {
	wordings := clinical.FoldText(strings.Join(q.Wordings, "。"))
	var named []medication.Name
	for i := range q.wordings {
		named = append(named, q.wordings[i].medicines...)
	}
	if wordings = canonical(withoutNames(wordings, named)); q.Article.Fits(triage.Child) {
		wordings += "。孩子"
	}
	listed, answer := c.inWordings(wordings), canonical(q.Answer+"。"+q.Article.Title)
	for i, r := range c.rest {
		if listed[i] || !unicode.IsLetter(r) {
			continue
		}
		if !c.inWordOf(answer, i) {
			return 0, false
		}
		gain += inAnswerGain
	}
	isStrict := func(m clinical.Located) bool { return !slices.Contains(looseAspects, m.Concept) }
	if slices.ContainsFunc(c.aspects, isStrict) && !c.sharesAspect(wordings+"。"+answer) {
		return 0, false
	}
	// Finding the names in an answer costs more than all the rest.
	if !c.hasOnly(named) && !c.hasOnly(append(named, medication.Named(q.Answer)...)) {
		inGeneral := q.Article.Category == Medicines && q.wordings[0].general
		if !inGeneral || slices.ContainsFunc(c.medicines, isInsulin) {
			return 0, false
		}
		gain += unnamedGain
	}
	best := 0.0
	for i, wording := range q.Wordings {
		best = max(best, c.closeness(wording, q.wordings[i].medicines))
	}
	return gain + best, best > 0
}

// isInsulin marks the medicine for which advice on medicines in general, such as how to store them, is wrong.
func isInsulin(n medication.Name) bool { return clinical.DrugSet{"A10A"}.Contains(n.Substances()...) }

// inWordOf reports whether a text has a character together with one of its neighbours.
func (c *content) inWordOf(text string, at int) bool {
	return at > 0 && strings.Contains(text, string(c.text[at-1:at+1])) ||
		at+1 < len(c.text) && strings.Contains(text, string(c.text[at:at+2]))
}

func hasAspect(text, aspect string) bool {
	return slices.ContainsFunc(aspects().Locate(text), func(m clinical.Located) bool { return m.Concept == aspect })
}

func (c *content) sharesAspect(text string) bool {
	return slices.ContainsFunc(c.aspects, func(m clinical.Located) bool { return hasAspect(text, m.Concept) })
}

// inWordings marks the characters that the wordings have. A lay description, or another word for one of their aspects,
// counts too.
func (c *content) inWordings(wordings string) []bool {
	covered := make([]bool, len(c.text))
	mark := func(from, to int) {
		for i := from; i < to; i++ {
			covered[i] = true
		}
	}
	for i, r := range c.text {
		covered[i] = strings.ContainsRune(wordings, r)
	}
	for _, m := range c.aspects {
		if hasAspect(wordings, m.Concept) {
			mark(m.Start, m.End)
		}
	}
	for _, m := range c.implied {
		if m.End-m.Start <= maxDescription && containsAny(wordings, strings.Split(canonical(m.Concept), ",")) {
			mark(m.Start, m.End)
		}
	}
	return covered
}

// hasOnly reports whether each medicine that was asked about is among those named.
func (c *content) hasOnly(named []medication.Name) bool {
	return !slices.ContainsFunc(c.medicines, func(asked medication.Name) bool {
		return !slices.ContainsFunc(named, func(n medication.Name) bool { return n.Includes(asked) })
	})
}

// closeness is the share of a wording that the question has, with the gain for its medicines. It is zero if the wording
// takes something for granted that the question lacks.
func (c *content) closeness(wording string, named []medication.Name) float64 {
	wording = clinical.FoldText(wording)
	asked := slices.DeleteFunc(slices.Clone(named), func(n medication.Name) bool {
		return !slices.ContainsFunc(c.medicines, n.Includes)
	})
	wording = canonical(withoutNames(wording, named))
	if len(named) > 0 && len(asked) == 0 || !c.grants(wording) {
		return 0
	}
	rest := []rune(withoutFillers(strings.ReplaceAll(wording, "药", " ")))
	var shared, total float64
	for _, m := range aspects().Locate(wording) {
		if total++; slices.ContainsFunc(c.aspects, func(own clinical.Located) bool { return own.Concept == m.Concept }) {
			shared++
			clear(rest[m.Start:m.End])
		}
	}
	for _, r := range rest {
		if !unicode.IsLetter(r) {
			continue
		}
		if total++; strings.ContainsRune(c.known, r) {
			shared++
		}
	}
	share := (shared + minRecall) / (total + 1) // a wording of fillers alone just passes
	if share < minRecall {
		return 0
	}
	return share + namedGain*float64(len(asked))
}

// grants reports whether the question has a wording's patient, its medicine, one of its diseases and signs and, unless
// it lists several things, one of its aspects.
func (c *content) grants(wording string) bool {
	for _, given := range []string{"孩子", "怀孕", "药"} {
		if strings.Contains(wording, given) && !strings.Contains(c.known, given) {
			return false
		}
	}
	complaints, own := slices.DeleteFunc(readTerms(wording), func(t term) bool { return !t.isComplaint() }), readTerms(c.known)
	isNamed := func(t term) bool {
		stem := strings.TrimPrefix(wording[t.start:t.end], "高") // 血压 for 高血压
		return strings.Contains(c.known, stem) || slices.ContainsFunc(own, func(o term) bool { return o.concept == t.concept })
	}
	if len(complaints) > 0 && !slices.ContainsFunc(complaints, isNamed) {
		return false
	}
	return strings.ContainsAny(wording, ",、") || len(aspects().Locate(wording)) == 0 || c.sharesAspect(wording)
}
