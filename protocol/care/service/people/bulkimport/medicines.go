package bulkimport

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

func codes(list []care.Coded) map[string]string {
	out := map[string]string{}
	for _, c := range list {
		out[c.Label] = c.Code
	}
	return out
}

func frequencies() map[string]string {
	out := map[string]string{}
	for _, f := range chart.Frequencies {
		out[f.Label] = f.Code
	}
	return out
}

// medicines is the county's list of medicines. Each line waits for a second pharmacist, like one that was typed.
var medicines = Table{Name: "medicines", Title: "药品目录", Role: care.Pharmacist, Action: "medicine.enter", Next: "/medicine/drafts",
	Note: "这张表要写全每一项。只有名称、规格和价格时，请用“医院药品清单”或“饮片清单”", Once: [][]string{{"id"}}, Columns: []Column{
		{Head: "编号", Field: "id", Must: true, Note: "小写字母、数字、点或短横线，以后不能改"}, {Head: "通用名", Field: "generic", Must: true, Note: "带剂型，例如 盐酸二甲双胍片", Also: []string{"药品名称", "药品通用名"}}, {Head: "商品名", Field: "trade"},
		{Head: "剂型", Field: "form", Must: true, Note: "例如 片剂、胶囊、颗粒", Words: codes(chart.Forms)}, {Head: "规格", Field: "strength", Must: true, Note: "照包装写，例如 0.5g"},
		{Head: "含量", Field: "each", Must: true, Note: "每片（粒、袋）含多少，只写数字"}, {Head: "剂量单位", Field: "unit", Must: true, Note: "例如 mg、g、ml"}, {Head: "每盒数量", Field: "pack", Must: true, Note: "一盒有几片（粒、袋）", Also: []string{"包装数量", "转换比"}},
		{Head: "服用单位", Field: "piece", Must: true, Note: "例如 片、粒、袋", Also: []string{"最小制剂单位"}}, {Head: "批准文号", Field: "approval", Must: true, Also: []string{"国药准字"}}, {Head: "生产企业", Field: "maker", Also: []string{"厂家", "生产厂家"}},
		{Head: "有效成分", Field: "ingredients", Must: true, Note: "几种之间用顿号隔开", Also: []string{"成分"}}, {Head: "ATC编码", Field: "group", Also: []string{"ATC"}},
		{Head: "特殊管理", Field: "special", Words: codes(chart.SpecialMedicines)}, {Head: "抗菌药级别", Field: "antibiotic", Note: "非限制使用级、限制使用级或特殊使用级", Words: codes(chart.AntibioticLevels)},
		{Head: "处方分类", Field: "supply", Note: "处方药或非处方药", Words: codes(chart.SupplyClasses)},
		{Head: "皮试", Field: "skinTest", Note: "要做皮试就写“是”", Words: map[string]string{"是": "true", "否": "false", "不用": "false"}},
		{Head: "给药途径", Field: "routes", Many: true, Must: true, Note: "例如 口服", Words: codes(chart.Routes)}, {Head: "一次用量", Field: "usual", Must: true, Note: "大人平常一次用多少，只写数字"}, {Head: "用药频次", Field: "often", Must: true, Note: "例如 每天 2 次", Words: frequencies(), Also: []string{"频次", "多久一次"}},
		{Head: "每日最大剂量", Field: "most", Note: "成人剂量，只写数字", Also: []string{"一天最多"}}, {Head: "价格", Field: "price", Must: true, Note: "几元几角几分，例如 12.50", Also: []string{"单价", "零售价"}},
		{Head: "拆零", Field: "split", Note: "不填则按剂型", Words: map[string]string{"是": chart.SplitYes, "否": chart.SplitNo}},
		{Head: "包装单位", Field: "packUnit", Note: "例如 盒、瓶、袋、支"},
		{Head: "确认用量", Field: "usualConfirmed", Note: "提示用量与规格不相称、核对后无误的，再写一遍一次用量"},
		{Head: "放宽理由", Field: "loosened"},
		{Head: "患者用药目的", Field: "for", Must: true, Note: "一两句大白话，本人会读到", Also: []string{"治什么"}},
		{Head: "患者用法说明", Field: "how", Must: true, Also: []string{"怎么用"}},
		{Head: "患者须知", Field: "heed", Must: true, Also: []string{"要注意"}}}}
