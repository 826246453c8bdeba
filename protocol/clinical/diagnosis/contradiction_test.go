package diagnosis

import (
	"strings"
	"testing"
)

func TestACodeThatContradictsAKnownName(t *testing.T) {
	for _, c := range []struct{ text, codes, want string }{
		{"感冒", "C34.9", "C34.9"},
		{"2型糖尿病", "J06.9", "J06.9"},
		{"高血压", "I21.9", "I21.9"},
		{"高血压；2型糖尿病", "I10 J06.9", "J06.9"},
		{"感冒", "J06.9", ""},
		{"高血压", "I11.9", ""},
		{"高血压", "O10.0", ""},
		{"高血压续方", "Z76.0", ""},
		{"贫血", "D50.9", ""},
		{"急性胃肠炎", "K52.9", ""},
		{"咳嗽", "J20.9", ""},
		{"感冒；某病", "C34.9", ""},
		{"感冒；高血压", "J06.9", ""},
	} {
		if got, _, _ := Starter().Contradiction(c.text, strings.Fields(c.codes)); got != c.want {
			t.Errorf("%s with %s: got %q, want %q", c.text, c.codes, got, c.want)
		}
	}
}

func TestAStageWithItsOwnCodeGetsIt(t *testing.T) {
	for text, want := range map[string]string{
		"慢性肾脏病4期": "N18.4", "慢性肾脏病（Ⅳ期）": "N18.4", "CKD 5期": "N18.5", "慢性肾病三期复诊": "N18.3", "ckd3b期": "N18.3",
		"慢性肾脏病": "N18.9", "压疮Ⅱ期": "L89.1", "中度抑郁症": "F32.1", "高血压3级": "I10",
	} {
		if got := Starter().Code(text); len(got) != 1 || got[0].Code != want {
			t.Errorf("%s: got %v, want %s", text, got, want)
		}
	}
}
