// Package feetype says what an item of a price list is: what makes its fee due, and whether somebody performs it.
package feetype

import (
	"regexp"
	"slices"

	"xiangyi/protocol/care/billing"
)

// The values of billing.Price.Type that code depends on. That of every material begins with Material.
const (
	Treatment = "treatment" // also any service whose name is not recognised, so it can be a test
	Test      = "test"      // its result is a report with a conclusion or a photo
	Glucose   = "glucose"   // its result is a vital sign
	SkinTest  = "skin-test"
	Material  = string(billing.LineMaterial)

	// The result of these is a report with a form of its own.
	BloodCount = "blood-count"
	Urinalysis = "urinalysis"
	CRP        = "crp"
	ECG        = "ecg"
)

// Type is one value of billing.Price.Type.
type Type struct {
	Code, Label string
	Performed   bool     // an order for it is listed, and takes a result
	Occasions   []string // that make it due: drip, push, a route code, or SkinTest

	names *regexp.Regexp // of the items that have no stored type; model-written
}

// All lists the types. Of takes the first whose names match.
var All = []Type{
	{"drip", "静脉输液费", true, []string{"drip"}, regexp.MustCompile(`^(门诊)?静脉输液$`)},
	{Material + "-set", "输液器", false, []string{"drip"}, regexp.MustCompile(`^(一次性)?输液器$`)},
	{"push", "静脉注射费", true, []string{"push"}, regexp.MustCompile(`^静脉注射$`)},
	{"intramuscular", "肌肉注射费", true, []string{"403"}, regexp.MustCompile(`^肌[肉内]注射$`)},
	{Material + "-syringe", "注射器", false, []string{"push", "403"}, regexp.MustCompile(`^(一次性)?注射器$`)},
	{"subcutaneous", "皮下注射费", true, []string{"401"}, regexp.MustCompile(`^皮下注射$`)},
	{SkinTest, "皮试费", false, []string{SkinTest}, regexp.MustCompile(`^(皮试|皮肤过敏试验)$`)},
	{"fee", "只收费，不用执行", false, nil, regexp.MustCompile(`诊[疗查察]费|[出复问]诊|挂号|咨询|床位|煎药`)},
	{Glucose, "快速血糖", true, nil, regexp.MustCompile(`^(快速|末梢|指尖|测)*血糖(测定|检测|监测)?$`)},
	{BloodCount, "血常规", true, nil, regexp.MustCompile(`^(血常规|血细胞分析)(检查)?([(（].分类[)）])?$`)},
	{Urinalysis, "尿常规", true, nil, regexp.MustCompile(`^(尿常规|尿液分析)(检查)?$`)},
	{CRP, "C反应蛋白", true, nil, regexp.MustCompile(`^C反应蛋白$`)},
	{ECG, "心电图", true, nil, regexp.MustCompile(`^(常规|十二导联)*心电图(检查)?$`)},
	{Test, "其他床旁检查", true, nil, regexp.MustCompile(`心电图|[血尿便]常规|测定|检[查测]|试验`)},
	{Treatment, "治疗", true, nil, nil},
	{Material, "其他材料", false, nil, nil},
}

// HasReport reports whether every stored result of a type is a report. That of a Test can be a text.
func HasReport(code string) bool {
	return slices.Contains([]string{BloodCount, Urinalysis, CRP, ECG}, code)
}

// IsTest reports whether a type has a result.
func IsTest(code string) bool { return code == Test || code == Glucose || HasReport(code) }

// Named is the zero Type for an unknown code.
func Named(code string) Type {
	if i := slices.IndexFunc(All, func(t Type) bool { return t.Code == code }); i >= 0 {
		return All[i]
	}
	return Type{}
}

// Of is an item's stored type. One that has none goes by its name and unit.
func Of(p *billing.Price) Type {
	if p.Type != "" {
		return Named(p.Type)
	}
	service := p.LineType() == billing.LineTreatment
	for _, t := range All {
		unitFits := service || t.Occasions != nil
		if unitFits && t.names != nil && t.names.MatchString(p.Name) {
			return t
		}
	}
	if service {
		return Named(Treatment)
	}
	return Named(Material)
}
