package triage

import (
	"math"
	"path/filepath"
	"testing"
)

func readAll(t *testing.T, pattern string) (out []labelled) {
	t.Helper()
	files, err := filepath.Glob(pattern)
	if err != nil || len(files) == 0 {
		t.Fatal(pattern, err)
	}
	for _, name := range files {
		out = append(out, readCases(t, name)...)
	}
	return out
}

// worrying is true of an emergency, and of a real chance of one.
func (c labelled) worrying() bool { return c.urgency == "e" || c.urgency == "d" }

// holdOut takes pairs of neighbours, since examples may alternate in kind.
func holdOut(all []example) (rest, tenth []example) {
	for i, x := range all {
		if i/2%10 == 0 {
			tenth = append(tenth, x)
		} else {
			rest = append(rest, x)
		}
	}
	return rest, tenth
}

// fit trains by stochastic gradient descent with an L2 penalty, which is the weaker the more one-sided a
// feature's counts are. It is deterministic.
func fit(examples []example, scaleOf func([]string) float64, penalty float64) weights {
	const epochs, smallest = 60, 0.3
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
			scale := scaleOf(examples[i].features)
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
