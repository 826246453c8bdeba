package triage

import (
	"slices"
	"strings"
	"testing"
)

func TestOnlyRulesThatCanHoldAreCandidates(t *testing.T) {
	var x ruleIndex
	for _, source := range []string{"fever+cough", "!child+rash/itch", "age>=65+fall", "!stable", "vomit headache+fever", ""} {
		r, err := parseRule(strings.Fields(source))
		if err != nil {
			t.Fatal(err)
		}
		x.add(r)
	}
	for _, c := range []struct {
		facts facts
		want  []bool
	}{
		{facts{}, []bool{false, false, false, true, false, false}},
		{facts{holds: map[string]bool{"fever": true, "itch": true}}, []bool{true, true, false, true, false, false}},
		{facts{holds: map[string]bool{"headache": true}}, []bool{false, false, false, true, true, false}},
		{facts{numbers: map[string]float64{"age": 70}}, []bool{false, false, true, true, false, false}},
	} {
		if got := x.candidates(c.facts); !slices.Equal(got, c.want) {
			t.Errorf("%v: got %v, want %v", c.facts, got, c.want)
		}
	}
}
