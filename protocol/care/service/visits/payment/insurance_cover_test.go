package payment

import (
	"testing"

	"xiangyi/protocol/care/billing"
)

func TestTheCoverMatchesThePrincipalDiagnosis(t *testing.T) {
	covers := []billing.ChronicCover{
		{Code: "eye", Name: "糖尿病黄斑水肿"},
		{Code: "pressure", Name: "高血压（两病）"},
		{Code: "sugar", Name: "糖尿病 (门特)"},
	}
	for diagnoses, want := range map[string]string{
		"I10.x09":   "pressure",
		"I11.9":     "pressure",
		"E11.9,I10": "sugar",
		"J06.9,I10": "",
		"J44.9":     "", // the person has no such cover
		"":          "",
	} {
		if got := matchingCover(covers, diagnoses).Code; got != want {
			t.Errorf("%q is given cover %q, want %q", diagnoses, got, want)
		}
	}
}
