package drugsearch

import "testing"

func TestAnotherStrengthSaltOrVariantIsNotPreselected(t *testing.T) {
	for _, test := range []struct{ generic, strength, right, wrong string }{
		{"硫酸阿托品注射液", "1ml:0.5mg", "阿托品0.5mg", "阿托品1mg"},
		{"地塞米松磷酸钠注射液", "1ml:5mg", "地塞米松 1ml", "地塞米松1mg"},
		{"阿莫西林胶囊", "0.25g", "阿莫西林250mg", "阿莫西林0.25mg"},
		{"阿莫西林胶囊", "0.25g", "阿莫西林0.25", "阿莫西林0.5"},
		{"注射用青霉素钠", "80万单位", "青霉素80万", "青霉素160万"},
		{"酒石酸美托洛尔片", "25mg", "酒石酸美托洛尔25mg", "琥珀酸美托洛尔"},
		{"氢化可的松乳膏", "10g", "氢化可的松软膏", "丁酸氢化可的松乳膏"},
		{"硝苯地平缓释片(Ⅱ)", "20mg", "硝苯地平缓释片Ⅱ 20mg", "硝苯地平缓释片(Ⅰ)"},
		{"硝苯地平缓释片(Ⅱ)", "20mg", "硝苯地平缓释片II", "硝苯地平缓释片I"},
		{"硝苯地平缓释片(Ⅱ)", "20mg", "硝苯地平缓释片ii 20mg", "硝苯地平缓释片i 20mg"},
		{"硝苯地平缓释片(Ⅱ)", "20mg", "xbdphspii", "xbdphspi"},
		{"口服补液盐散(Ⅲ)", "5.125g", "口服补液盐III", "口服补液盐II"},
		{"葡萄糖注射液", "250ml:25g", "10%GS", "GS"},
		{"葡萄糖注射液", "250ml:12.5g", "5%糖水 250ml", "糖水 250ml"},
		{"50%葡萄糖注射液", "20ml:10g", "高糖", "葡萄糖"},
		{"葡萄糖注射液", "20ml:10g", "50%ptt", "pttzsy"},
		{"精蛋白人胰岛素混合注射液(30R)", "3ml:300IU", "精蛋白人胰岛素混合(30R)", "精蛋白人胰岛素混合注射液(50R)"},
	} {
		listed := []Product{{Generic: test.generic, Strength: test.strength}}
		if !Parse(test.right).Certain(listed, false) {
			t.Errorf("%s does not preselect %v", test.right, listed)
		}
		if Parse(test.wrong).Certain(listed, false) {
			t.Errorf("%s preselects %v", test.wrong, listed)
		}
	}
}

func TestOneOfTwoVariantsIsPreselectedOnlyIfTyped(t *testing.T) {
	listed := []Product{{Generic: "硝苯地平缓释片(Ⅰ)", Strength: "10mg"}, {Generic: "硝苯地平缓释片(Ⅱ)", Strength: "20mg"}}
	for typed, want := range map[string]bool{
		"硝苯地平缓释片": false, "xbdphsp": false, "硝苯地平缓释片I": true, "硝苯地平缓释片10mg": true,
	} {
		if got := Parse(typed).Certain(listed, false); got != want {
			t.Errorf("%s preselects: %v", typed, got)
		}
	}
}
