package knowledge

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"xiangyi/protocol/clinical"
)

// Question is a question that an article lists, with its short answer.
type Question struct {
	Article  *Article
	Wordings []string // the first is the one shown
	Answer   string
	Borrowed bool // from the starter article, so no reviewer has seen it
}

// Text is the wording that is shown, and by which a resident chooses the question.
func (q *Question) Text() string { return q.Wordings[0] }

// Listed parses Questions. The titles are further wordings of the first. An article without any keeps those of the
// starter with its text, or else lists its title, which the summary answers.
func (a *Article) Listed() (out []*Question) {
	text, borrowed := a.Questions, false
	if starter := a.starterIfUnlisted(); starter.Summary == a.Summary {
		text, borrowed = starter.Questions, true
	}
	for _, line := range parseNotes(text) {
		q := &Question{Article: a, Answer: line.Text, Borrowed: borrowed}
		for wording := range strings.SplitSeq(line.Label, "/") {
			q.Wordings = append(q.Wordings, strings.TrimSpace(wording))
		}
		out = append(out, q)
	}
	if len(out) == 0 {
		out = []*Question{{Article: a, Answer: a.Summary}}
	}
	out[0].Wordings = append(out[0].Wordings, a.Title)
	if a.EnglishTitle != "" {
		out[0].Wordings = append(out[0].Wordings, a.EnglishTitle)
	}
	return out
}

func (a *Article) starterIfUnlisted() Article {
	if a.Questions != "" {
		return Article{}
	}
	return a.starter()
}

// plain is the form in which a question must equal a listed one: without case, width, traditional characters, spaces
// and punctuation.
func plain(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return r
		}
		return -1
	}, clinical.FoldText(text))
}

// Lookup finds the listed questions that equal a text. A county's article comes before a starter, and one that is
// written for people with one of the traits before a general one.
func (x *Index) Lookup(text string, traits []string) []*Question {
	found := slices.Clone(x.byWording[plain(text)])
	slices.Reverse(found)
	slices.SortStableFunc(found, func(a, b *Question) int {
		return cmp.Compare(audienceBoost(b.Article, traits), audienceBoost(a.Article, traits))
	})
	return found
}
