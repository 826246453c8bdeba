package screening_test

import (
	"testing"

	"xiangyi/protocol/care/screening"
)

func TestWhatPeopleWriteInDangerIsUnderstood(t *testing.T) {
	for text, want := range map[string]string{
		"胸口疼了半个小时，出汗": "RF02", "奶奶喘不上气": "RF03", "没有胸痛，就是想问药": "", "没有胸痛，昨天晕倒过一次": "RF04", "没有胎动": "RF08", "活着没意思，不想活了": "RF12",
		"他喝了农药": "RF10", "等了两个小时，没人理": "", "": "", "I have chest pain": "RF02", "No chest pain": "",
	} {
		if got := screening.RedFlag(text); got != want {
			t.Errorf("%q raises %q, want %q", text, got, want)
		}
	}
}
