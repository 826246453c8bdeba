package bulkimport

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/codec/drugspec"
)

// The columns by which a hospital's own lists name a product.
var (
	productName = Column{
		Head: "药品名称", Field: "name", Must: true, Note: "带剂型，例如 盐酸二甲双胍片", Sense: "product", Key: drugspec.CleanName,
	}
	productMaker = Column{Head: "生产企业", Field: "maker"}
	productPrice = Column{Head: "零售价", Field: "price", Must: true, Sense: "retail", UnitField: "priceUnit"}

	productInsuranceCode = Column{Head: "医保编码", Field: "insuranceCode", Note: "国家医保药品编码，启用后即已对码"}
)

// forOperator is a pharmacist's table as the operator imports it.
func forOperator(t Table) Table {
	t.Role, t.Next = care.Operator, ""
	return t
}

// products is a hospital's drug list. The starter formulary supplies the clinical content.
var products = Table{
	Name:    "products",
	Title:   "医院药品清单",
	Role:    care.Pharmacist,
	Action:  "medicine.import-product",
	Preview: "medicine.preview-product",
	Note:    "导入的药品由没有参与导入的药师审核启用；再次导入可以调价",
	Next:    "/medicine/drafts",
	Once: [][]string{
		{"name", "specification", "pack", "maker"}, {"name", "specification", "maker"}, {"name", "specification", "pack"},
		{"name", "specification"},
	},
	Columns: []Column{
		productName,
		{Head: "规格", Field: "specification", Must: true, Note: "含量和包装数量，例如 0.25g*24粒/盒", Key: drugspec.Key},
		productMaker,
		productPrice,
		{Head: "批准文号", Field: "approval", Note: "医保对码按它匹配，建议填写", Also: []string{"国药准字"}},
		productInsuranceCode,
		{Head: "单位", Field: "priceUnit", Note: "价格的单位；不填是整盒"},
		{Head: "包装数量", Field: "pack", Note: "规格里没有数量时填写", Sense: "packing", Also: []string{"包装规格"}},
		{Head: "商品名", Field: "trade"},
		{Head: "剂型", Field: "form", Note: "只用来与名称核对", Prose: true},
		{Head: "一次用量", Field: "usual", Note: "可以不填。填写时带单位，例如 0.5g"},
		{Head: "用药频次", Field: "often", Note: "例如 每天 2 次", Words: frequencies(), Also: []string{"频次", "多久一次"}},
		{Head: "给药途径", Field: "routes", Note: "例如 口服", Words: codes(chart.Routes), Many: true},
		{Head: "抗菌药级别", Field: "antibiotic", Note: "非限制使用级、限制使用级或特殊使用级", Words: codes(chart.AntibioticLevels)},
		{Head: "处方分类", Field: "supply", Note: "处方药或非处方药", Words: codes(chart.SupplyClasses)},
	},
}

var herbs = Table{
	Name:    "herbs",
	Title:   "饮片清单",
	Role:    care.Pharmacist,
	Action:  products.Action,
	Preview: products.Preview,
	Note:    products.Note,
	Next:    products.Next,
	Fixed:   map[string]string{"herb": "true"},
	Once:    [][]string{{"name"}},
	Columns: []Column{
		{Head: "饮片名称", Field: "name", Must: true, Sense: "product", Key: drugspec.CleanName},
		productPrice,
		{Head: "单位", Field: "priceUnit", Note: "克、10g 或 kg；也可以写在价格后面，例如 16/kg"},
		{Head: "规格", Field: "specification", Note: "按袋计价时写每袋的重量"},
		productMaker,
		productInsuranceCode,
		{Head: "常用量", Field: "usual", Note: "每剂的克数，可以不填", Also: []string{"一次用量"}},
		{Head: "患者用药目的", Field: "for", Prose: true, Also: []string{"治什么"}},
	},
}

var inserts = Table{
	Name:    "inserts",
	Title:   "药品说明书",
	Role:    care.Pharmacist,
	Action:  "medicine.import-insert",
	Preview: "medicine.preview-insert",
	Note:    "只用于已启用的药品。禁用和慎用条件在“用药规则”里批准后生效，患者用药说明由另一位药师启用",
	Next:    "/medicine/rules",
	InOrder: true,
	Once:    [][]string{{"name", "specification", "maker"}, {"name", "specification"}, {"name", "maker"}, {"name"}},
	Columns: []Column{
		productName,
		{Head: "规格", Field: "specification"},
		productMaker,
		{Head: "禁忌", Field: "contraindications", Must: true, Note: "照说明书抄录"},
		{Head: "注意事项", Field: "precautions", Note: "只读取写有禁用、慎用、不得使用或不宜使用的句子"},
		{Head: "患者用药目的", Field: "for", Note: "一两句大白话，本人会读到", Prose: true, Also: []string{"治什么"}},
		{Head: "患者用法说明", Field: "how", Prose: true, Also: []string{"怎么用"}},
		{Head: "患者须知", Field: "heed", Prose: true, Also: []string{"要注意"}},
		{Head: "说明书全文", Field: "text", Note: "照说明书抄录，导入后居民就能看到", Prose: true},
	},
}
