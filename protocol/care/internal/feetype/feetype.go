// Package feetype says what an item of a price list is: what makes its fee due, and whether somebody performs it.
package feetype

import (
	"slices"

	"xiangyi/protocol/care/billing"
)

// The values of billing.Price.Type that code depends on. That of every material begins with Material.
const (
	Treatment = "treatment" // it can still take a result
	Test      = "test"      // its result is a report with a conclusion or a photo
	Glucose   = "glucose"   // its result is a vital sign
	SkinTest  = "skin-test"
	Material  = string(billing.LineMaterial)
	ECG       = "ecg"
)

// Type is one value of billing.Price.Type.
type Type struct {
	Code, Label string
	Performed   bool     // an order for it is listed, and takes a result
	Occasions   []string // that make it due: drip, push, a route code, or SkinTest
	Reported    bool     // every result is a report, whose form has the analytes that name this type
}

// All lists the types.
var All = []Type{
	{Code: "drip", Label: "静脉输液费", Performed: true, Occasions: []string{"drip"}},
	{Code: Material + "-set", Label: "输液器", Occasions: []string{"drip"}},
	{Code: "push", Label: "静脉注射费", Performed: true, Occasions: []string{"push"}},
	{Code: "intramuscular", Label: "肌肉注射费", Performed: true, Occasions: []string{"403"}},
	{Code: Material + "-syringe", Label: "注射器", Occasions: []string{"push", "403"}},
	{Code: "subcutaneous", Label: "皮下注射费", Performed: true, Occasions: []string{"401"}},
	{Code: SkinTest, Label: "皮试费", Occasions: []string{SkinTest}},
	{Code: "fee", Label: "只收费，不用执行"},
	{Code: Glucose, Label: "快速血糖", Performed: true},
	reported("blood-count", "血常规"),
	reported("urinalysis", "尿常规"),
	reported("crp", "C反应蛋白"),
	reported("electrolytes", "电解质"),
	reported("liver-function", "肝功能"),
	reported("kidney-function", "肾功能"),
	reported("lipids", "血脂"),
	reported("blood-glucose", "空腹血糖"),
	reported("hba1c", "糖化血红蛋白"),
	reported("coagulation", "凝血功能"),
	reported(ECG, "心电图"),
	{Code: Test, Label: "其他床旁检查", Performed: true},
	{Code: Treatment, Label: "治疗", Performed: true},
	{Code: Material, Label: "其他材料"},
}

func reported(code, label string) Type {
	return Type{Code: code, Label: label, Performed: true, Reported: true}
}

// HasReport reports whether every stored result of a type is a report. That of a Test can be a text.
func HasReport(code string) bool { return Named(code).Reported }

// IsTest reports whether a type has a result.
func IsTest(code string) bool { return code == Test || code == Glucose || HasReport(code) }

// Named is the zero Type for an unknown code.
func Named(code string) Type {
	if i := slices.IndexFunc(All, func(t Type) bool { return t.Code == code }); i >= 0 {
		return All[i]
	}
	return Type{}
}

// Of is an item's type. One that was stored without any is charged as proposed, until a person confirms it.
func Of(p *billing.Price) Type {
	if p.Type == "" {
		return Propose(p.Name, p.Unit)
	}
	return Named(p.Type)
}
