package clinical

import "testing"

func TestEveryKnownNameMayBeginAText(t *testing.T) {
	f := Drugs()
	names := []string{"盐酸二甲双胍片", " 布洛芬", "炒）布洛芬"}
	for name := range f.names.words {
		names = append(names, name)
	}
	for _, codes := range f.patents {
		names = append(names, codes[0], "（甲）"+codes[0], "甲）"+codes[0], "10g"+codes[0])
	}
	for _, name := range names {
		if len(f.Lookup(name)) > 0 && !f.MayBeginName(name+"能吃吗") {
			t.Errorf("%s is passed over", name)
		}
	}
	if f.MayBeginName("我想吃布洛芬") {
		t.Error("a text is not passed over although it begins with no name")
	}
}
