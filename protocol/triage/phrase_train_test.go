package triage

import (
	"slices"
	"testing"
)

// phraseExamples takes a short emergency whole, since its danger may lie in any clause, and every phrase of a harmless case.
func phraseExamples(cases []labelled) (out []example) {
	const longestEmergency = 24
	for _, c := range cases {
		phrases := Default().phrases(Default().parse(c.Text))
		switch {
		case !c.worrying():
			for _, phrase := range phrases {
				out = append(out, example{phraseGrams(phrase), 0})
			}
		case c.urgency == "e" && len([]rune(c.Text)) <= longestEmergency && len(c.Vitals)+len(c.Phrases) == 0:
			out = append(out, example{phraseGrams(slices.Concat(phrases...)), 1})
		}
	}
	return out
}

// TestPhraseModel trains on nine tenths of the examples and scores the rest.
func TestPhraseModel(t *testing.T) {
	if testing.Short() {
		t.Skip("trains a model")
	}
	const penalty = 0.05
	all := phraseExamples(slices.Concat(
		readAll(t, "testdata/phrases/*.txt"), readAll(t, "testdata/messages/*.txt"), readCases(t, tuningCases)))
	rest, tenth := holdOut(all)
	w := fit(rest, phraseScale, penalty)
	var raised, total [2]int
	for _, x := range tenth {
		if total[int(x.label)]++; w.sum(x.features, phraseScale(x.features)) >= phraseAskScore {
			raised[int(x.label)]++
		}
	}
	t.Logf("raises %d of %d emergencies and %d of %d other phrases", raised[1], total[1], raised[0], total[0])
	if raised[1]*100 < total[1]*85 || raised[0]*100 > total[0]*8 {
		t.Error("want at least 85 % and at most 8 %")
	}
	if *update {
		writeWeights(t, "data/phrases.txt", "PhraseModel", fit(all, phraseScale, penalty))
	}
}
