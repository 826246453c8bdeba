package clinic

import (
	"strings"
	"testing"
)

func TestTransfersConserveGoods(t *testing.T) {
	var story Story
	for n := range uint64(40) {
		story = append(story, Step{Kind: restock, Dice: n}, Step{Kind: Uplink, Dice: n})
	}
	result := play(t, simulator(t), append(story, Generate(1, 3)...))
	events := strings.Join(result.Events, "\n")
	for _, f := range result.Failures {
		t.Errorf("%s: %s\n%s", f.Invariant, f.Detail, strings.Join(f.Events, "\n"))
	}
	for _, want := range []string{"确认收货", "整单拒收", "其余记损耗", "a cancellation crossed"} {
		if !strings.Contains(events, want) {
			t.Errorf("the story lacks %s; completed: %v; refused: %v", want, result.Completed, result.Refused)
		}
	}
}

func TestCountSheetsAndDeliveriesConserveGoods(t *testing.T) {
	story := Generate(1, 3)
	for n := range uint64(60) {
		story = append(story, Step{Kind: Office, Dice: n})
	}
	result := play(t, simulator(t), story)
	for _, f := range result.Failures {
		t.Errorf("%s: %s\n%s", f.Invariant, f.Detail, strings.Join(f.Events, "\n"))
	}
	sheets := strings.Contains(strings.Join(result.Events, "\n"), "~")
	if !sheets || result.Completed["prescription.stock-in"] == 0 {
		t.Errorf("count sheets: %t; completed: %v; refused: %v", sheets, result.Completed, result.Refused)
	}
}
