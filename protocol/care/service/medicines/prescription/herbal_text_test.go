package prescription

import (
	"strings"
	"testing"
)

func TestHerbsAreReadAsDoctorsWriteThem(t *testing.T) {
	for text, want := range map[string]string{ // empty: refused
		"制附子（先煎）10g":     "制附子 10 先煎",
		"制附子10g（先煎30分钟）": "制附子 10 先煎30分钟",
		"附子（制）先煎1小时 6克":  "附子(制) 6 先煎60分钟",
		"白术、茯苓各10g，甘草6":  "白术 10 |茯苓 10 |甘草 6 ",
		"龙骨 牡蛎 各 30g 先煎": "龙骨 30 先煎|牡蛎 30 先煎",
		"薄荷（后下）、菊花各6g":   "薄荷 6 后下|菊花 6 ",
		"砂仁6g（打碎后下）":     "砂仁 6 打碎，后下",
		"砂仁6g，后下，三七片3g":  "砂仁 6 后下|三七片 3 ",
		"生姜3片 大枣4枚（12g）": "生姜  3片|大枣 12 4枚",
		"黄芪10g，先煎附子6g":   "",
		"白术、茯苓10g":       "",
		"白术\n茯苓各10g":     "",
		"赤白芍各10g":        "",
		"附子6g（先煎）（后下）":   "",
		"附子6g（先煎30）":     "",
		"附子（先煎30）":       "",
		"黄芪10-15g":       "",
	} {
		herbs, unread := readHerbText(text)
		var got []string
		for _, h := range herbs {
			got = append(got, h.name+" "+h.grams+" "+h.remark())
		}
		if strings.Join(got, "|") != want || (unread != "") != (want == "") {
			t.Errorf("%q: %q, unread %q", text, got, unread)
		}
	}
}

func TestTheHerbWithoutAnAmountIsNamed(t *testing.T) {
	for _, text := range []string{"甘草 4g，海藻，砂仁 3g 后下", "海藻、砂仁3g", "甘草 4g，海藻"} {
		if _, unread := readHerbText(text); unread != "海藻" {
			t.Errorf("%q: unread %q", text, unread)
		}
	}
}
