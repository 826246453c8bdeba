package knowledge

import (
	"math"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"
)

// Ranking parameters. Text relevance is BM25, scaled to 0..1 by the question's own weight.
const (
	saturation  = 1.2  // BM25 k1
	lengthBias  = 0.5  // BM25 b
	headWeight  = 4    // of title and keywords against the body
	charWeight  = 0.3  // of a single character against a bigram
	keywordGain = 0.1  // for each character of the longest matching keyword
	minRelated  = 0.15 // relevance below which an article without a matching keyword is not listed
	minBeside   = 0.25 // the same beside an answer
	minSecond   = 0.03 // the same for a second title beside a lone one
	maxBrief    = 16   // characters in a question that an incidental keyword alone may answer
)

type posting struct{ doc, count uint16 }

// signature is a Bloom filter of a text's characters. It rules out most keywords without a string search.
type signature [4]uint64

func (s signature) with(texts ...string) signature {
	for _, text := range texts {
		for _, r := range text {
			s[r/64%4] |= 1 << (r % 64)
		}
	}
	return s
}

func (s *signature) within(t *signature) bool {
	return s[0]&^t[0]|s[1]&^t[1]|s[2]&^t[2]|s[3]&^t[3] == 0
}

type keyword struct {
	text   string   // as written, with + between its parts
	parts  []string // all must occur
	chars  signature
	weight float64 // its length in characters, or one of the weights below
}

const (
	traitWeight      = 0.1  // 我有糖尿病，感冒了 is about the cold
	incidentalWeight = 0.01 // 胃炎吃了中药不见好 is about the stomach
)

func newKeyword(parts ...string) keyword {
	word := strings.Join(parts, "")
	k := keyword{
		text:   strings.Join(parts, "+"),
		parts:  parts,
		chars:  signature{}.with(word),
		weight: float64(len(word)) / 3, // three Latin letters count as one character
	}
	switch {
	case incidental()[k.text]:
		k.weight = incidentalWeight
	case TraitOf(word).Code != "":
		k.weight = traitWeight
	}
	return k
}

type document struct {
	*Article
	keywords []keyword
	audience Trait
	length   float64
	scope    func() *scope
}

// Index is an immutable in-memory index. A posting takes four bytes, since stations have little memory.
type Index struct {
	docs       []document
	postings   map[string][]posting
	bySound    map[string]string
	meanLength float64
}

// NewIndex indexes up to 65,536 articles.
func NewIndex(articles []*Article) *Index {
	x := &Index{postings: map[string][]posting{}, bySound: wordsBySound(articles)}
	counts := map[string]uint16{}
	for i, a := range articles {
		doc := document{Article: a, audience: TraitOf(a.Audience)}
		doc.scope = sync.OnceValue(func() *scope { return readScope(a) })
		for _, k := range strings.Fields(canonical(a.Keywords)) {
			doc.keywords = append(doc.keywords, newKeyword(strings.Split(k, "+")...))
		}
		doc.keywords = append(doc.keywords,
			newKeyword(canonical(a.Title)), newKeyword(strings.Fields(canonical(a.EnglishTitle))...))
		clear(counts)
		add := func(weight uint16, fields ...string) {
			for _, term := range terms(canonical(strings.Join(fields, "\n"))) {
				counts[term] += weight
				doc.length++
			}
		}
		add(headWeight, a.Title, a.Keywords, a.EnglishTitle)
		add(1, a.Summary, a.Steps, a.Warnings, a.Notes, a.EnglishSummary)
		for term, n := range counts {
			x.postings[term] = append(x.postings[term], posting{uint16(i), n})
		}
		x.docs = append(x.docs, doc)
		x.meanLength += doc.length / float64(len(articles))
	}
	return x
}

// Hit is an article found.
type Hit struct {
	*Article
	// Direct is set when the complaint names or describes one of its keywords, and the evidence for the article
	// is strong. Only then is it an answer.
	Direct bool
}

func (x *Index) weight(term string) float64 {
	n := float64(len(x.postings[term]))
	idf := math.Log(1 + (float64(len(x.docs))-n+0.5)/(n+0.5))
	if utf8.RuneCountInString(term) == 1 || n == 0 { // an unknown bigram mostly spans two words
		return idf * charWeight
	}
	return idf
}

// treats reports whether the article has a keyword for each of the subjects. First aid is never withheld.
func (d *document) treats(subjects []string) bool {
	return d.Category == FirstAid ||
		!slices.ContainsFunc(subjects, func(s string) bool { return !strings.Contains(d.Keywords, s) })
}

// missedDose has too few characters for terms to find it.
var missedDose = regexp.MustCompile(`[忘漏]`)

// Passage is the step that best answers what a question asks beyond the article's title, or "".
func (x *Index) Passage(a *Article, question string) (best string) {
	title, asked, top := canonical(a.Title), queryTerms(canonical(question)), 0.0
	missed := a.Category == Medicines && missedDose.MatchString(question)
	for _, step := range Lines(a.Steps) {
		if missed && missedDose.MatchString(step) && strings.Contains(step, "补") {
			return step
		}
		text, score, hasWord := canonical(step), 0.0, false
		for _, term := range asked {
			if strings.Contains(text, term) && !strings.Contains(title, term) {
				score += x.weight(term)
				hasWord = hasWord || utf8.RuneCountInString(term) > 1
			}
		}
		if hasWord && score > top {
			best, top = step, score
		}
	}
	return best
}

// Covers reports whether one step of the article has three quarters of the characters that a question is about.
func (x *Index) Covers(a *Article, question string) bool {
	passage, asked, found := canonical(x.Passage(a, question)), 0, 0
	for _, term := range queryTerms(canonical(question)) {
		if utf8.RuneCountInString(term) == 1 {
			asked++
			if strings.Contains(passage, term) {
				found++
			}
		}
	}
	return found > 0 && 4*found >= 3*asked
}
