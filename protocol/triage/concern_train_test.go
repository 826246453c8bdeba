package triage

import (
	"slices"
	"testing"

	"xiangyi/protocol/clinical"
)

// concernExamples hides the patient from every second case, as an anonymous question does.
func concernExamples(cases []labelled) (out []example) {
	for i, c := range cases {
		if i%2 == 0 {
			c.Patient = clinical.Patient{}
		}
		x := example{features: Default().applyRules(Default().read(c.Case), c.Case, background).concernFeatures()}
		if c.worrying() {
			x.label = 1
		}
		out = append(out, x)
	}
	return out
}

// TestConcernModel trains on nine tenths of the messages and scores the rest.
func TestConcernModel(t *testing.T) {
	if testing.Short() {
		t.Skip("trains a model")
	}
	const penalty = 0.1
	messages := concernExamples(readAll(t, "testdata/messages/*.txt"))
	others := append(readAll(t, "testdata/phrases/*.txt"), readCases(t, tuningCases)...)
	harmless := concernExamples(slices.DeleteFunc(others, func(c labelled) bool { return c.urgency != "r" && c.urgency != "s" }))
	rest, tenth := holdOut(messages)
	w := fit(slices.Concat(rest, harmless), featureScale, penalty)
	var raised, total [2]int
	for _, x := range tenth {
		if total[int(x.label)]++; w.logOdds(x.features) >= concernAskScore {
			raised[int(x.label)]++
		}
	}
	t.Logf("raises %d of %d worrying messages and %d of %d others", raised[1], total[1], raised[0], total[0])
	if raised[1]*100 < total[1]*80 || raised[0]*100 > total[0]*10 {
		t.Error("want at least 80 % and at most 10 %")
	}
	if *update {
		writeWeights(t, "data/concern.txt", "ConcernModel", fit(slices.Concat(messages, harmless), featureScale, penalty))
	}
}
