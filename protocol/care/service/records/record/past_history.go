package record

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
)

// past is a note's past history without what it can only have copied from a withdrawn note.
func (all allergyReviews) past(n *chart.Note) string {
	var refuted []string
	for _, v := range all {
		refuted = append(refuted, v.refutedAmong(v.Past, later(n.At, n.Changed))...)
	}
	return prose.WithoutPast(n.Past, refuted)
}

// standingPast lists the past illnesses of withdrawn notes that still count.
func (all allergyReviews) standingPast() (out []chart.Problem) {
	for _, v := range all {
		source := care.FactSource{Ref: AllergyReviewKind.Ref(v.Note), At: v.At, Protected: v.Protected}
		for _, words := range wordsExcept(v.Past, AllergyRemove) {
			out = append(out, chart.Problem{Text: words, Past: true, Source: source})
		}
	}
	return out
}

// pastStatements is all that a person's past history says.
func pastStatements(r protocol.Reader, person care.ID) ([]string, error) {
	reviews, err := allergyReviewsOf(r, person)
	if err != nil {
		return nil, err
	}
	notes, err := notesOf(r, person)
	if err != nil {
		return nil, err
	}
	var texts []string
	for i := range notes {
		texts = append(texts, reviews.past(&notes[i].Value))
	}
	for _, p := range reviews.standingPast() {
		texts = append(texts, p.Text)
	}
	var out []string
	for _, text := range slices.Compact(texts) {
		out = append(out, prose.PastClauses(text)...)
	}
	return out, nil
}
