package feetype

import (
	"slices"
	"testing"

	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/clinical"
)

func TestAnUntypedItemGoesByNameAndUnit(t *testing.T) {
	for _, tt := range [][3]string{
		{"静脉输液", "瓶", "drip"}, {"肌内注射", "次", "intramuscular"}, {"一次性输液器", "套", "material-set"},
		{"皮试", "次", SkinTest}, {"出诊费", "次", "fee"}, {"换药费", "次", Treatment}, {"氧气吸入", "小时", Treatment},
		{"快速血糖测定", "次", Glucose}, {"血糖试纸", "条", Material}, {"尿常规", "", "urinalysis"}, {"心电图电极", "片", Material},
		{"电解质", "次", "electrolytes"}, {"血清钾测定", "项", "electrolytes"}, {"血脂四项", "", "lipids"}, {"HbA1c", "", "hba1c"},
		{"糖化血红蛋白测定（HbA1c）", "", "hba1c"}, {"凝血检验", "", "coagulation"}, {"尿肌酐测定", "", Test}, {"肌酐（尿）", "", Treatment},
	} {
		if got := Of(&billing.Price{Name: tt[0], Unit: tt[1]}).Code; got != tt[2] {
			t.Errorf("%s (%s) is %s, want %s", tt[0], tt[1], got, tt[2])
		}
	}
}

func TestTypesAndAnalytesNameTheSamePanels(t *testing.T) {
	var panels []string
	for _, a := range clinical.Analytes() {
		panels = append(panels, a.Forms...)
	}
	for _, panel := range panels {
		if panel != "paper" && !HasReport(panel) {
			t.Errorf("no type has the panel %s", panel)
		}
	}
	for _, kind := range All {
		if kind.Reported && kind.Code != ECG && !slices.Contains(panels, kind.Code) {
			t.Errorf("the type %s has no analyte", kind.Code)
		}
	}
}
