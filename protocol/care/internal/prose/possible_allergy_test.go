package prose

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/clinical"
)

func TestPossibleAllergies(t *testing.T) {
	const unnamed = "?"
	for narrative, want := range map[string]string{
		"跟头孢犯冲":         "头孢菌素类",
		"咳嗽3天，自服阿莫西林":   "阿莫西林",
		"不知道对什么药过敏":     unnamed,
		"有药物过敏史":        unnamed,
		"小时候打针过敏过":      unnamed,
		"曾发生过敏性休克":      unnamed,
		"打过青霉素，当时就过敏了":  "青霉素类",
		"长期服用氨氯地平":      "",
		"二甲双胍吃完了，来续方":   "",
		"否认青霉素过敏":       "",
		"否认肝炎、结核及药物过敏史": "",
		"过敏性鼻炎5年，海鲜过敏":  "",
	} {
		var got []string
		for _, s := range PossibleAllergies(narrative) {
			if s.Allergens == nil {
				got = append(got, unnamed)
			} else {
				got = append(got, AllergenNames(s.Allergens))
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s gives %q, want %q", narrative, got, want)
		}
	}
}

// A question whose answer is read as another allergen could never be closed.
func TestTheNamesOfAQuestionReadBack(t *testing.T) {
	for _, alias := range clinical.Drugs().Aliases() {
		for _, s := range PossibleAllergies(strings.Join(alias.Names, "，")) {
			var got []string
			for _, stated := range StatedAllergies(AllergenNames(s.Allergens)) {
				got = append(got, strings.Fields(stated.Code)...)
			}
			if slices.ContainsFunc(s.Allergens, func(code string) bool { return !covers(got, code) }) {
				t.Errorf("%s: %v reads back as %v", s.Passage, s.Allergens, got)
			}
		}
	}
}

func covers(allergens []string, code string) bool {
	substance := []clinical.Substance{clinical.Drugs().Substance(code)}
	return slices.Contains(allergens, code) || clinical.Drugs().MatchAllergy(allergens, substance) == clinical.AllergyDirect
}
