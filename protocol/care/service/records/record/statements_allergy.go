package record

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// allergyHistory is a text that states allergies.
type allergyHistory struct {
	origin
	words   string
	ticked  []summary.TickedAllergen
	carried []string         // see Note.Carried
	review  *ReviewedAllergy // if it is of a withdrawn record
}

// allergyHistories lists those of the notes, the positive skin tests and some reviews.
func (all allergyReviews) allergyHistories(r protocol.Reader, person care.ID) (out []allergyHistory, _ error) {
	notes, err := noteVersions(r, person)
	if err != nil {
		return nil, err
	}
	for _, n := range notes {
		said := all.said(n.Note)
		if n.at = said.At; said.Words != "" {
			out = append(out, allergyHistory{origin: n.origin, words: said.Words, ticked: n.Ticked, carried: n.Carried})
		}
	}
	for _, v := range all {
		for _, item := range v.Items {
			if item.Decision != AllergyRemove {
				from := origin{ref: AllergyReviewKind.Ref(v.Note), person: v.Person, by: item.By, at: v.At}
				out = append(out, allergyHistory{origin: from, words: item.Words, review: &item})
			}
		}
	}
	tests, err := chart.SkinTestsOf(r, person)
	if err != nil {
		return nil, err
	}
	for i := range tests {
		if t := &tests[i].Value; t.Result == chart.SkinPositive {
			from := origin{ref: tests[i].Ref, person: t.Person, by: t.By, at: t.At}
			out = append(out, allergyHistory{origin: from, words: skinAllergy(t)})
		}
	}
	return out, nil
}

func skinAllergy(t *chart.SkinTest) string { return t.Name + "过敏（皮试阳性）" }

// allergiesNamed is the StatementAdapter's Allergies. An allergy that a note only mentions is no more than a proposal.
func allergiesNamed(w *protocol.Write) (out []summary.Statement) {
	var histories []string
	switch w.Ref.Kind {
	case chart.KindVisitNote:
		n := care.DecodeOrZero[chart.Note](w.Value)
		return prose.WithTicks(prose.StatedAllergies(n.Allergies), n.Allergies, n.Ticked)
	case KindAllergyReview:
		histories = wordsExcept(care.DecodeOrZero[AllergyReview](w.Value).Items, AllergyRemove)
	case chart.KindSkinTest:
		if t := care.DecodeOrZero[chart.SkinTest](w.Value); t.Result == chart.SkinPositive {
			histories = []string{skinAllergy(&t)}
		}
	case KindAllergies:
		histories = listedAllergies(w.Value)
	}
	for _, words := range histories {
		out = append(out, prose.StatedAllergies(words)...)
	}
	return out
}

func allergyStatements(r protocol.Reader, person care.ID) (out []summary.Statement, _ error) {
	reviews, err := allergyReviewsOf(r, person)
	if err != nil {
		return nil, err
	}
	histories, err := reviews.allergyHistories(r, person)
	if err != nil {
		return nil, err
	}
	more, err := reviews.onlyInAllergyList(r, person, histories)
	if err != nil {
		return nil, err
	}
	histories = append(histories, more...)
	read := memoize(prose.Allergies)
	for _, h := range histories {
		if h.ref.Kind == KindAllergies || h.review != nil { // they quote a note without its label
			h.protected = len(clinical.ProtectedTerms(h.words, false)) > 0
		}
		for i, s := range prose.WithTicks(read(h.words), h.words, h.ticked) {
			s = h.sign(s, i)
			s.Copy = slices.Contains(h.carried, wordingOf(&s))
			switch {
			case h.review == nil:
			case h.review.Decision == "":
				s.Reporter = summary.ByProse
			default: // a doctor's answer is news to an earlier refutation
				s.ID = summary.DerivedID(s.ID, h.review.At.UTC().Format(time.RFC3339))
			}
			out = append(out, s)
		}
	}
	mentioned, err := reviews.mentionedAllergies(r, person)
	return append(out, mentioned...), err
}

// mentionedAllergies proposes the allergies that notes state outside their allergy history. A later history that names
// the medicine has answered the proposal, and a past history that was only carried over does not raise it again.
func (all allergyReviews) mentionedAllergies(r protocol.Reader, person care.ID) (open []summary.Statement, _ error) {
	notes, err := noteVersions(r, person)
	if err != nil {
		return nil, err
	}
	type texts struct{ section, history string }
	read := memoize(func(t texts) []summary.Statement { return prose.MentionedAllergies(t.section, t.history) })
	var inPast []string
	for _, n := range notes {
		open = slices.DeleteFunc(open, func(s summary.Statement) bool {
			return prose.Answers(n.Allergies, strings.Fields(s.Code)) && !prose.Asserts(n.Allergies, s.Code)
		})
		for _, section := range append(wordsOf(n.Note).narrative(), n.Diagnosis) {
			for i, s := range read(texts{section, n.Allergies}) {
				open = append(open, n.sign(s, i))
			}
		}
		past := all.past(n.Note)
		for i, s := range read(texts{past, ""}) {
			wording := s.Code + prose.ClausesNaming(past, s.Code)
			if !slices.Contains(inPast, wording) && !prose.Answers(n.Allergies, strings.Fields(s.Code)) {
				open = append(open, n.sign(s, i))
			}
			inPast = append(inPast, wording)
		}
	}
	return open, nil
}
