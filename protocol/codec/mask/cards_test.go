package mask

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestNumbersOfCardsInATextKeepTheirLastFour(t *testing.T) {
	for text, want := range map[string]string{
		"退到卡 6222 0000 0000 0000 004 上":      "退到卡 **** 0004 上",
		"卡号6222000000000000004。":             "卡号**** 0004。",
		"医保卡号：A12345678，昨天丢了":                "医保卡号：******5678，昨天丢了",
		"社保卡 440000001234 刷不出来":              "社保卡 ******1234 刷不出来",
		"身份证号应该是 990101195203091226":         "身份证号应该是 990101195203091226", // to be corrected by it
		"样本 2027030500000017，电话 13800138000": "样本 2027030500000017，电话 13800138000",
		"医保报了 200 元，血压 128/82，6222 这几位不对":    "医保报了 200 元，血压 128/82，6222 这几位不对",
		"单号 X6222000000000000004":            "单号 X6222000000000000004",
		"6222000000000000002 少一位就不对":         "6222000000000000002 少一位就不对",
		"":                                   "",
	} {
		if got := Cards(text); got != want {
			t.Errorf("%q becomes %q, want %q", text, got, want)
		}
		if again := Cards(Cards(text)); again != want {
			t.Errorf("masked twice %q becomes %q", text, again)
		}
	}
}

func TestMayHoldCardsMissesNothingThatCardsMasks(t *testing.T) {
	// The words come from the pattern, so that one added there alone fails here.
	words := regexp.MustCompile(`\p{Han}+`).FindAllString(insured.String(), -1)
	masked := 0
	for _, word := range append(words, "") {
		for _, number := range []string{"123456", "1234567", "1-2 3-4 5-6 7", "378282246310005", "3782 822463 10005"} {
			text := word + number
			if Cards(text) == text {
				continue
			}
			masked++
			if !MayHoldCards([]byte(text)) {
				t.Errorf("%q is masked, but fails the quick check", text)
			}
		}
	}
	if masked == 0 {
		t.Fatal("no text was masked")
	}
	ordinary := []string{`{"at":"2030-01-07T08:00:15.123Z","phone":"13800138000"}`, "医保报了 200 元", strings.Repeat("1,", 20)}
	if i := slices.IndexFunc(ordinary, func(s string) bool { return MayHoldCards([]byte(s)) }); i >= 0 {
		t.Errorf("%q passes the quick check", ordinary[i])
	}
}
