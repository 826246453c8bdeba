package triage

import (
	"math"
	"path/filepath"
	"slices"
	"testing"
)

// phraseExamples takes a short emergency whole, since its danger may lie in any clause, and every phrase of the rest.
func phraseExamples(cases []labelled) (out []example) {
	const longestEmergency = 24
	for _, c := range cases {
		p := Default().parse(c.Text)
		switch {
		case c.urgency != "e":
			for _, phrase := range Default().phrases(p) {
				out = append(out, example{phraseGrams(phrase), 0})
			}
		case len(p.text) <= longestEmergency && len(c.Vitals)+len(c.Phrases) == 0:
			out = append(out, example{phraseGrams(slices.Concat(Default().phrases(p)...)), 1})
		}
	}
	return out
}

// trainPhrases fits by stochastic gradient descent with an L2 penalty, which is the weaker the more one-sided a
// feature's counts are. It is deterministic.
func trainPhrases(examples []example) weights {
	const epochs, penalty, smallest = 60, 0.05, 0.3
	var total [2]float64
	parameters := map[string]*parameter{}
	for _, x := range examples {
		for _, f := range x.features {
			if parameters[f] == nil {
				parameters[f] = &parameter{}
			}
			parameters[f].seen[int(x.label)]++
			total[int(x.label)]++
		}
	}
	rows := make([][]*parameter, len(examples))
	for i, x := range examples {
		for _, f := range x.features {
			if p := parameters[f]; p.seen[0]+p.seen[1] > 1 {
				p.rate = 0.3 + math.Abs(math.Log((p.seen[1]+1)/total[1]*total[0]/(p.seen[0]+1)))
				rows[i] = append(rows[i], p)
			}
		}
	}
	bias := 0.0
	for epoch := range epochs {
		rate := float64(epochs-epoch) / epochs
		for n := range rows {
			i, sum := n*104729%len(rows), 0.0 // a prime stride mixes the classes
			for _, p := range rows[i] {
				sum += p.weight
			}
			scale := phraseScale(examples[i].features)
			step := rate * (examples[i].label - 1/(1+math.Exp(-bias-sum*scale)))
			bias += step / 100
			for _, p := range rows[i] {
				p.weight += step * scale * p.rate
			}
		}
		for _, p := range parameters {
			p.weight *= 1 - rate*penalty
		}
	}
	w := weights{"bias": bias}
	for f, p := range parameters {
		if math.Abs(p.weight) >= smallest {
			w[f] = p.weight
		}
	}
	return w
}

// TestPhraseModel trains on nine tenths of the examples and scores the rest.
func TestPhraseModel(t *testing.T) {
	if testing.Short() {
		t.Skip("trains a model")
	}
	files, err := filepath.Glob("testdata/phrases/*.txt")
	if err != nil {
		t.Fatal(err)
	}
	var cases, rest, tenth []labelled
	for _, name := range append(files, tuningCases) {
		cases = append(cases, readCases(t, name)...)
	}
	for i, c := range cases {
		if i%10 == 0 {
			tenth = append(tenth, c)
		} else {
			rest = append(rest, c)
		}
	}
	w := trainPhrases(phraseExamples(rest))
	var raised, total [2]int
	for _, x := range phraseExamples(tenth) {
		if total[int(x.label)]++; w.sum(x.features, phraseScale(x.features)) >= phraseAskScore {
			raised[int(x.label)]++
		}
	}
	t.Logf("raises %d of %d emergencies and %d of %d other phrases", raised[1], total[1], raised[0], total[0])
	if raised[1]*100 < total[1]*85 || raised[0]*100 > total[0]*8 {
		t.Error("want at least 85 % and at most 8 %")
	}
	if *update {
		writeWeights(t, "data/phrases.txt", "PhraseModel", trainPhrases(phraseExamples(cases)))
	}
}
