package knowledge

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"
)

// Ranking parameters. Text relevance is BM25, scaled to 0..1 by the question's own weight.
const (
	saturation = 1.2 // BM25 k1
	lengthBias = 0.5 // BM25 b
	headWeight = 4   // of title and keywords against the body
	charWeight = 0.3 // of a single character against a bigram

)

type posting struct{ doc, count uint16 }

// termID is a term's place in Index.terms. Zero stands for every term that no article has.
type termID uint32

// termEntry says where a term occurs.
type termEntry struct {
	articles  []posting
	answers   []uint32 // listed questions, by number, whose answer has it. Only for ideographs: see answerShares
	wordings  []uint32 // listed wordings, by number, that have it
	questions int      // how many listed questions have it in a wording
}

// charSet has a text's characters, and may have others. It rules out most keywords without a string search.
type charSet [1 << 10]uint64

func charsOf(text string) *charSet {
	s := new(charSet)
	for _, r := range text {
		s[uint16(r)/64] |= 1 << (r % 64)
	}
	return s
}

func (s *charSet) has(r rune) bool { return s[uint16(r)/64]&(1<<(r%64)) != 0 }

func (s *charSet) hasAll(text string) bool {
	for _, r := range text {
		if !s.has(r) {
			return false
		}
	}
	return true
}

type keyword struct {
	text   string   // its parts, joined
	parts  []string // all must occur
	weight float64  // its length in characters, or traitWeight
	first  rune     // of text, which most searches therefore need not fetch
}

// traitWeight is that of a keyword which is only background: 我有糖尿病，感冒了 is about the cold.
const traitWeight = 0.1

func newKeyword(parts ...string) keyword {
	word := strings.Join(parts, "")
	k := keyword{
		text:   word,
		parts:  parts,
		weight: float64(len(word)) / 3, // three Latin letters count as one character
	}
	k.first, _ = utf8.DecodeRuneInString(word)
	if TraitOf(word).Code != "" {
		k.weight = traitWeight
	}
	return k
}

// mayBeIn is false if a text lacks one of the keyword's characters.
func (k *keyword) mayBeIn(chars *charSet) bool {
	return k.text == "" || chars.has(k.first) && chars.hasAll(k.text)
}

type document struct {
	*Article
	keywords  []keyword
	audience  Trait
	length    float64
	signs     func() []sign // of its warnings
	questions []listedQuestion
}

// Index is an immutable in-memory index. A posting takes four bytes, since stations have little memory.
type Index struct {
	docs       []document
	termIDs    map[string]termID
	terms      []termEntry
	bySound    map[string]string
	meanLength float64

	questions int // that the articles list
	wordings  int // of those questions
	byWording map[string][]*Question

	// See Remembering.
	ranked, matched memo[scored]
	subjects        memo[float64]
}

// memo has results by their query. A nil one remembers nothing.
type memo[T any] map[string][]T

// Remembering gives an index that answers each query once. It is for one request, and not safe for concurrent use.
func (x *Index) Remembering() *Index {
	own := *x
	own.ranked, own.matched, own.subjects = memo[scored]{}, memo[scored]{}, memo[float64]{}
	return &own
}

// once returns a list that the caller may change. compute must not depend on the query's group.
func (m memo[T]) once(q Query, compute func(Query) []T) []T {
	if m == nil {
		return compute(q)
	}
	key := fmt.Sprintf("%q%q%q", q.Text, q.Earlier, q.Traits)
	if _, known := m[key]; !known {
		m[key] = compute(q)
	}
	return slices.Clone(m[key])
}

// NewIndex indexes up to 65,536 articles.
func NewIndex(articles []*Article) *Index {
	x := &Index{
		termIDs:   map[string]termID{},
		terms:     []termEntry{{}},
		bySound:   wordsBySound(articles),
		byWording: map[string][]*Question{},
	}
	counts := map[string]uint16{}
	for i, a := range articles {
		doc := document{Article: a, audience: TraitOf(a.Audience)}
		doc.signs = sync.OnceValue(func() []sign { return readSigns(a) })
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
			id := x.addTerm(term)
			x.terms[id].articles = append(x.terms[id].articles, posting{uint16(i), n})
		}
		x.docs = append(x.docs, doc)
		x.meanLength += doc.length / float64(len(articles))
	}
	x.addQuestions()
	return x
}

func (x *Index) addTerm(term string) termID {
	id, known := x.termIDs[term]
	if !known {
		id = termID(len(x.terms))
		x.termIDs[strings.Clone(term)] = id // a part would keep its whole text in memory
		x.terms = append(x.terms, termEntry{})
	}
	return id
}

func (x *Index) term(term string) *termEntry { return &x.terms[x.termIDs[term]] }

// idf weighs a term that n of a total have.
func idf(term string, n, total int) float64 {
	weight := math.Log(1 + (float64(total-n)+0.5)/(float64(n)+0.5))
	if utf8.RuneCountInString(term) == 1 || n == 0 { // an unknown bigram mostly spans two words
		return weight * charWeight
	}
	return weight
}
