package screening_test

import (
	"testing"

	"xiangyi/protocol/care/screening"
)

func TestWhatPeopleWriteInDangerIsUnderstood(t *testing.T) {
	for text, want := range map[string]string{
		"胸口疼了半个小时，出汗": "RF02", "奶奶喘不上气": "RF03", "没有胸痛，就是想问药": "", "没有胸痛，昨天晕倒过一次": "RF04", "没有胎动": "RF08", "活着没意思，不想活了": "RF12",
		"脑梗后卧床；脑梗死后2年，血压 168/96 mmHg。右侧肢体肌力3级": "", "中风后3年，血压高": "", "心梗后2年": "",
		"脑梗死后2年，今天突然嘴歪": "RF01", "脑梗死后2年，又中风了": "RF01", "昨天中风后卧床不起": "RF01",
		"他喝了农药": "RF10", "等了两个小时，没人理": "", "": "", "I have chest pain": "RF02", "No chest pain": "",
	} {
		if got := screening.RedFlag(text); got != want {
			t.Errorf("%q raises %q, want %q", text, got, want)
		}
	}
}
