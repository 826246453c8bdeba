package triage

import (
	"strings"
	"testing"
)

func TestAnInfantIsNotToldToDrinkWater(t *testing.T) {
	for text, want := range map[string]string{
		"宝宝5个月，发烧38.6度": "照常喂奶",
		"宝宝8个月，发高烧":     "照常喂奶",
		"孩子6岁，发烧三天了":    "多喝水",
		"发烧三天了":         "多喝水",
	} {
		r := Default().Assess(Case{Text: text})
		if r.Urgency != Urgent || len(r.Conditions) == 0 {
			t.Fatalf("%s: %s, with %d conditions", text, r.Urgency, len(r.Conditions))
		}
		for _, c := range r.Conditions {
			if !strings.Contains(c.Advice.ZH, want) {
				t.Errorf("%s: %s lacks %s", text, c.Advice.ZH, want)
			}
		}
	}
}

func TestUrgentAdviceToDrinkWaterHasAnInfantVersion(t *testing.T) {
	for _, c := range Default().Conditions {
		saysDrink := strings.Contains(strings.ReplaceAll(c.Advice.ZH, "不要多喝水", ""), "多喝水")
		if saysDrink && c.urgency == Urgent && (c.forInfant == nil || c.forInfant.Advice.EN == "") {
			t.Errorf("%s has no advice for an infant", c.Name.ZH)
		}
	}
}
