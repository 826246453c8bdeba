package clinic

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// usualDay has every visit go its usual way, and then be moved, voided or corrected.
func usualDay(seed uint64, visits int, offline bool, mistake Kind) Story {
	story := slices.DeleteFunc(Generate(seed, visits), func(s Step) bool { return s.Kind != Arrive && s.Kind != Proceed })
	if offline {
		for station := range 2 {
			cut := Step{Kind: Uplink}
			for dice(cut.Dice).below("station", 2) != station || !dice(cut.Dice).chance("cut", 45) {
				cut.Dice++
			}
			story = slices.Insert(story, 0, cut)
		}
	}
	for n := 1; n <= visits; n++ {
		story = append(story, Step{mistake, n, seed + uint64(n)}, Step{Proceed, n, seed}, Step{Proceed, n, seed + 1})
	}
	return story
}

func TestAVisitOnTheWrongChartIsMoved(t *testing.T) {
	moved := regexp.MustCompile(`the visit is moved, at a price of [1-9]`)
	for name, story := range map[string]Story{
		"online":     usualDay(2, 8, false, misfile),
		"offline":    usualDay(2, 8, true, misfile),
		"a busy day": WithMistakes(Generate(mistakeSeed, 10)),
	} {
		result := play(t, simulator(t), story)
		for _, f := range result.Failures {
			t.Errorf("%s: %s: %s", name, f.Invariant, f.Detail)
		}
		if !moved.MatchString(strings.Join(result.Events, "\n")) {
			t.Errorf("%s: no paid visit was moved; choose another seed", name)
		}
	}
}

const mistakeSeed = 2

func TestResultsPregnancyAndFeesFollowTheirVisit(t *testing.T) {
	for mistake, happened := range map[Kind]string{
		misfile: `moved, at a price of [1-9].*\n.*pregnant:true} goes with it`,
		void:    `(?s)pregnant:true}[^\n]*\n[^\n]*\n +the visit is withdrawn, at a price of [1-9].*left at a price of 0`,
		amend:   `pregnant:true}\n +the note is corrected, at a price of [1-9]`,
	} {
		for _, offline := range []bool{false, true} {
			result := play(t, simulator(t), usualDay(factsSeed, 4, offline, mistake))
			for _, f := range result.Failures {
				t.Errorf("%s, offline %t: %s: %s", mistake, offline, f.Invariant, f.Detail)
			}
			if story := strings.Join(result.Events, "\n"); !regexp.MustCompile(happened).MatchString(story) {
				t.Errorf("%s, offline %t: the story has no %s; choose another factsSeed", mistake, offline, happened)
			}
		}
	}
}

const factsSeed = 2
