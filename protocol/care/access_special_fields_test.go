package care

import "testing"

func TestAllergensShowBesideAProtectedCondition(t *testing.T) {
	for words, want := range map[string]string{
		"海鲜、花粉过敏；治疗肺结核时青霉素皮疹": "青霉素类、海鲜、花粉过敏",
		"梅毒治疗期间吃芒果过敏":         "**治疗期间吃芒果过敏",
		"有艾滋病，鸡蛋":             "鸡蛋",
	} {
		if got := (Allergy{Words: words}).masked(); len(got) != 2 || got[0].Words != want {
			t.Errorf("%s shows as %+v, want %s", words, got, want)
		}
	}
}
