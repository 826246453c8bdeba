package bulkimport_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

func TestStockMatchesEquivalentSpellingsAndNamesTheNearestProduct(t *testing.T) {
	o := openPharmacy(t)
	for i, m := range []chart.Medicine{
		{Generic: "0.9%氯化钠注射液", Strength: "250ml", Piece: "袋", Pack: 1},
		{Generic: "葡萄糖注射液", Strength: "250ml:12.5g", Piece: "袋", Pack: 1},
		{Generic: "葡萄糖注射液", Strength: "250ml:25g", Piece: "袋", Pack: 1},
		{Generic: "红霉素软膏", Strength: "10g:0.1g", Piece: "支", Pack: 1},
		{Generic: "感冒灵颗粒", Strength: "10g", Piece: "袋", Pack: 9, Maker: "华润三九医药股份有限公司"},
		{Generic: "三黄片", Strength: "0.25g", Piece: "片", Pack: 24, Maker: "亚宝药业集团股份有限公司"},
		{Generic: "阿莫西林胶囊", Strength: "0.25g", Piece: "粒", Pack: 24, Maker: "石药集团中诺药业(石家庄)有限公司"},
		{Generic: "阿莫西林胶囊", Strength: "0.5g", Piece: "粒", Pack: 12, Maker: "山东罗欣药业集团股份有限公司"},
		{Generic: "硝苯地平缓释片(Ⅱ)", Trade: "示例平", Strength: "20mg", Piece: "片", Pack: 30, Maker: "天津金耀药业有限公司"},
	} {
		o.county.Seed(chart.MedicineKind.Ref(care.ID(fmt.Sprint("p", i))), "", &m)
	}
	const matches, nearest = "1 条可以登记", "最接近的是“"
	for row, want := range map[string][]string{
		"0.9%氯化钠注射液,250ml:2.25g,科伦": {matches},
		"氯化钠注射液,250ml：2.25g/袋,":     {matches},
		"氯化钠注射液,0.9%*250ml,":        {matches},
		"10%葡萄糖注射液,250ml,":          {matches, "250ml:25g"},
		"葡萄糖注射液,250ml(5%),":         {matches, "250ml:12.5g"},
		"红霉素软膏,1%*10g,":             {matches},
		"感冒灵颗粒(999),10g*9袋,华润三九":    {matches},
		"（三九）感冒灵颗粒,,":               {matches},
		"硝苯地平缓释片(Ⅱ)(示例平),,":         {matches},
		"三黄片,0.25g*24片,亚宝":          {matches},
		"三黄片,,亚宝药业有限公司":             {matches},
		"阿莫西林胶囊,,罗欣制药":              {matches, "0.5g"},
		"0.9%氯化钠注射液,100ml:0.9g,":    {"B2 规格", nearest + "0.9%氯化钠注射液 250ml*1袋”"},
		"0.9%氯化钠注射液,250ml:25g,":     {"B2 规格"},
		"10%氯化钠注射液,250ml,":          {"B2 规格"},
		"10%氯化钠注射液,,":               {"B2 规格"},
		"氯化钠注射液,250ml,":             {"B2 规格"},
		"10%葡萄糖注射液,250ml:12.5g,":    {"B2 规格"},
		"阿莫西林胶囊,0.5g*24粒,":          {"B2 规格", nearest + "阿莫西林胶囊 0.5g*12粒 山东罗欣"},
		"阿莫西林胶囊,1g,罗欣":              {"B2 规格", nearest + "阿莫西林胶囊 0.5g"},
		"感冒灵颗粒(无糖型),,":              {"A2 药品名称", nearest + "感冒灵颗粒 10g*9袋"},
		"复方感冒灵颗粒,,":                 {"没有这个名称"},
		"硝苯地平缓释片(Ⅰ),,":              {"A2 药品名称", nearest},
		"硝苯地平缓释片,,":                 {"A2 药品名称", nearest},
		"硝苯地平缓释片(Ⅱ),,天津药业":          {"C2 生产企业"},
		"三黄片,,亚宝药业四川制药有限公司":         {"C2 生产企业"},
		"三黄片,,罗欣":                   {"C2 生产企业", nearest + "三黄片 0.25g*24片 亚宝药业", "请县药师先加入目录"},
	} {
		t.Run(row, func(t *testing.T) {
			page := o.bring("stock", "药品名称,规格,生产企业,数量,批号,有效期至\n"+row+",10,A1,2032-06\n")
			for _, text := range want {
				if !strings.Contains(page, text) {
					t.Errorf("the preview lacks %q", text)
				}
			}
		})
	}
}

func TestANoteNumberAboveTheTableBooksEachRowOnce(t *testing.T) {
	o := openPharmacy(t)
	const rows = "\n药品名称,批号,有效期至,数量\n氯沙坦钾片,A1,2032-06,100\n"
	const note = "订单号：D7,单号：XS-1" + rows + "氯沙坦钾,A2,2032-06,7\n"
	o.says(o.run("stock", o.bring("stock", note)), "已登记 1 条")

	page := o.bring("stock", strings.Replace(note, "钾,", "钾片,", 1))
	o.says(page, "1 条可以登记", "1 条已经入库", "第 3 行 氯沙坦钾片：已按单号 XS-1 入库")
	if strings.Contains(page, "有问题") {
		t.Error("a booked row counts as a fault")
	}
	o.says(o.run("stock", page), "已登记 1 条")
	o.says(o.bring("stock", "送货单号,XS-1"+rows), "0 条可以登记", "1 条已经入库")
	o.says(o.run("stock", o.bring("stock", "日期：2031-01-01 单据编号：XS-2"+rows)), "已登记 1 条")
	o.says(o.page(o.Get(o.url+"/prescription/stock")), ">200<", ">7<")

	// The same delivery may have been booked without its number.
	other := strings.Replace(rows, "A1", "B1", 1)
	o.says(o.run("stock", o.bring("stock", "送货单"+other)), "已登记 1 条")
	o.says(o.bring("stock", "单号：XS-3"+other), "0 条可以登记", "当时没有写单号")
}
