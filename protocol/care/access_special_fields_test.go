package care_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

func TestAllergensShowBesideAProtectedCondition(t *testing.T) {
	for words, want := range map[string]string{
		"海鲜、花粉过敏；治疗肺结核时青霉素皮疹": "青霉素类、海鲜、花粉过敏",
		"梅毒治疗期间吃芒果过敏":         "**治疗期间吃芒果过敏",
		"有艾滋病，鸡蛋":             "鸡蛋",
	} {
		recorded := func(protocol.Reader, care.ID) ([]chart.Allergy, error) { return []chart.Allergy{{Words: words}}, nil }
		got, err := chart.KnownAllergies(nil, []care.Service{{Contributes: []care.Contribution{chart.Allergies(recorded)}}}, "p1")
		if err != nil {
			t.Fatal(err)
		}
		if len(got) != 2 || got[0].Words != want {
			t.Errorf("%s shows as %+v, want %s", words, got, want)
		}
	}
}
