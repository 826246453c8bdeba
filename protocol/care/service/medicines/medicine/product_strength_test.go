package medicine

import (
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

func TestABrandRaisesNoDoubtAndAnOddStrengthComesFirst(t *testing.T) {
	w, _ := starterCounty(t)
	const strength, name = "规格与成人常用量不相称", "名称与基础目录不完全相同"
	for _, c := range []struct{ name, trade, specification, reading, doubt string }{
		{"孟鲁司特钠颗粒（顺尔宁）", "", "4.000mg*7袋/盒", " 4 mg", ""},
		{"孟鲁司特钠咀嚼片(顺尔宁)", "", "5mg*5片", " 5 mg", ""},
		{"孟鲁司特钠片(顺尔宁)", "", "10mg*5片", " 10 mg", ""},
		{"硝苯地平缓释片II(伲福达)", "", "20mg*30片", " 20 mg", ""},
		{"硝苯地平缓释片Ⅰ型", "", "10mg*30片", " 10 mg", ""},
		{"苯磺酸氨氯地平片(示例平)", "示例平", "5mg*14片", " 5 mg", ""},
		{"苯磺酸氨氯地平片", "", "2.5mg*14片", " 5 mg", ""},
		{"苯磺酸氨氯地平片(示例平)", "", "5mg*14片", "", name},
		{"苯磺酸氨氯地平片(顺尔宁)", "", "5mg*14片", "", name},
		{"苯磺酸氨氯地平片(示例平)", "", "2mg*14片", name, strength},
		{"氯雷他定颗粒", "", "5mg*10袋", name, strength},
		{"罗红霉素分散片", "", "50mg*12片", "", strength},
	} {
		row := Product{Name: c.name, Trade: c.trade, Specification: c.specification, Price: "10"}
		preview := caretest.Show[chart.RowPreview](w.County(), writes, "medicine.preview-product", row)
		doubt, reading := "", strings.Join(preview.Reading, " ")
		if preview.Doubt != nil {
			doubt = preview.Doubt.Words
		}
		wrongDoubt := !strings.HasPrefix(doubt, c.doubt) || (doubt == "") != (c.doubt == "")
		if wrongDoubt || !strings.Contains(reading, c.reading) {
			t.Errorf("%s %s: read as %q, with the doubt %q", c.name, c.specification, reading, doubt)
		}
	}
}

func TestATypedDoseThatDoesNotFitTheStrengthIsAskedAbout(t *testing.T) {
	w, _ := county(t)
	c, e := w.County(), tablets()
	e.Unit, e.Each, e.Usual, e.Most = "g", "0.5", "500", ""
	c.Refused(care.NeedsConfirmation, writes, "medicine.enter", e)
	e.Usual, e.UsualConfirmed = "0.2", "500"
	c.Refused(care.NeedsConfirmation, writes, "medicine.enter", e)
	e.UsualConfirmed = e.Usual
	c.Do(writes, "medicine.enter", e)
	c.Do(reviews, "medicine.accept", Reviewed{[]string{"metformin-500/1"}})
	e.Price, e.UsualConfirmed = "9.90", ""
	c.Do(writes, "medicine.enter", e)
}
