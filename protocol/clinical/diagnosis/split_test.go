package diagnosis

import (
	"fmt"
	"testing"
)

func TestSplitGivesEachCodeItsOwnName(t *testing.T) {
	for _, c := range []struct{ text, code, want string }{
		{"急性支气管炎；高血压", "J20.9,I10", "[{J20.9 急性支气管炎} {I10 高血压}]"},
		{"高血压，高脂血症", "I10.x00,E78.5", "[{I10.x00 高血压} {E78.5 高脂血症}]"},
		{"高血压，3级；2型糖尿病", "i10 e11.9", "[{I10 高血压，3级} {E11.9 2型糖尿病}]"},
		{"高血压（2级，高危）、糖尿病", "I10,E11.9", "[{I10 高血压（2级，高危）} {E11.9 糖尿病}]"},
		{"头晕待查；高血压", "I10", "[{I10 高血压}]"},
		{"高血压合并糖尿病", "I10,E11.9", "[{I10 } {E11.9 }]"},
		{"糖尿病肾病", "E11.201+N08.3*", "[{E11.201+N08.3* 糖尿病肾病}]"},
		{"头晕待查；乏力", "", "[{ 头晕待查；乏力}]"},
	} {
		if got := fmt.Sprint(Split(c.text, c.code)); got != c.want {
			t.Errorf("%s as %s: got %s, want %s", c.text, c.code, got, c.want)
		}
	}
}

func TestPregnanciesAndComplicationsTypedInFullGetACode(t *testing.T) {
	for text, want := range map[string]string{
		"早孕": "Z32.1", "宫内孕12周": "Z33", "胃溃疡伴出血": "K25.4", "十二指肠溃疡合并穿孔": "K26.5", "早孕？": "",
	} {
		if got := Starter().Code(text); len(got) != 1 || got[0].Code != want {
			t.Errorf("%s is coded %v, want %q", text, got, want)
		}
	}
}

func TestAnUnexplainedSymptomIsCodedAndADoubtedDiseaseIsNot(t *testing.T) {
	for text, want := range map[string]string{
		"发热待查":        "[{R50.9 发热待查}]",
		"腹痛原因待查":      "[{R10.4 腹痛原因待查}]",
		"头晕查因":        "[{R42 头晕查因}]",
		"发热3天（待查）":    "[{R50.9 发热3天（待查）}]",
		"腰疼待查":        "[{M54.5 腰疼待查}]",
		"发热待查（肺炎？）":   "[{R50.9 发热待查（肺炎？）}]",
		"发热待查：肺炎；肺结核": "[{R50.9 发热待查：肺炎} { 肺结核}]",
		"头晕待查，高血压":    "[{R42 头晕待查} {I10 高血压}]",
		"肺炎？":         "[{ 肺炎？}]",
		"发热？":         "[{ 发热？}]",
		"高血压待查":       "[{ 高血压待查}]",
		"无发热待查":       "[{ 无发热待查}]",
		"家族史：头晕待查":    "[{ 家族史：头晕待查}]",
	} {
		if got := fmt.Sprint(Starter().Code(text)); got != want {
			t.Errorf("%s is coded %s, want %s", text, got, want)
		}
	}
}
