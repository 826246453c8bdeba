package feetype

import (
	"regexp"

	"xiangyi/protocol/care/billing"
)

// usualNames are model-written from Chinese price lists (recalled, none opened). The first match counts.
var usualNames = []struct {
	code  string
	names *regexp.Regexp
}{
	{"drip", regexp.MustCompile(`^(门诊)?静脉输液$`)},
	{Material + "-set", regexp.MustCompile(`^(一次性)?输液器$`)},
	{"push", regexp.MustCompile(`^静脉注射$`)},
	{"intramuscular", regexp.MustCompile(`^肌[肉内]注射$`)},
	{Material + "-syringe", regexp.MustCompile(`^(一次性)?注射器$`)},
	{"subcutaneous", regexp.MustCompile(`^皮下注射$`)},
	{SkinTest, regexp.MustCompile(`^(皮试|皮肤过敏试验)$`)},
	{"fee", regexp.MustCompile(`诊[疗查察]费|[出复问]诊|挂号|咨询|床位|煎药`)},
	{Glucose, regexp.MustCompile(`^(快速|末梢|指尖|测)*血糖(测定|检测|监测)?$`)},
	{"blood-count", regexp.MustCompile(`^(血常规|血细胞分析)(检查)?([(（].分类[)）])?$`)},
	{"urinalysis", regexp.MustCompile(`^(尿常规|尿液分析)(检查)?$`)},
	{"crp", regexp.MustCompile(`^C反应蛋白$`)},
	{"blood-count", bloodTest(`血红蛋白`)},
	{"electrolytes", bloodTest(`电解质|[钾钠氯钙]`)},
	{"liver-function", bloodTest(`肝功能?|谷[丙草]转氨酶|(丙|天门?冬)氨酸氨基转移酶|总胆红素|alt|ast`)},
	{"kidney-function", bloodTest(`肾功能?|肌酐|尿酸|尿素`)},
	{"lipids", bloodTest(`血脂(分析|全套)?|总?胆固醇|[高低]密度脂蛋白(胆固醇)?|甘油三酯|ldl-c`)},
	{"blood-glucose", bloodTest(`空腹(血糖|葡萄糖)`)},
	{"hba1c", bloodTest(`糖化(血红蛋白(a1c)?)?|hba1c`)},
	{"coagulation", bloodTest(`凝血(功能|酶原时间)?|国际标准化比值|inr`)},
	{ECG, regexp.MustCompile(`^(常规|十二导联)*心电图(检查)?$`)},
	{Test, regexp.MustCompile(`心电图|[血尿便]常规|测定|检[查测]|试验`)},
}

// bloodTest matches a whole name, with the parts that say nothing of what is measured: 血清钾测定, 血脂四项.
func bloodTest(names string) *regexp.Regexp {
	return regexp.MustCompile(`(?i)^(血[清浆]?)?(` + names + `)([二三四五六七八九十\d]+项)?(测定|检[测查验])?([(（][a-z0-9-]+[)）])?$`)
}

// Propose suggests a type for an item that states none.
func Propose(name, unit string) Type {
	service := (&billing.Price{Unit: unit}).LineType() == billing.LineTreatment
	for _, usual := range usualNames {
		t := Named(usual.code)
		if unitFits := service || t.Occasions != nil; unitFits && usual.names.MatchString(name) {
			return t
		}
	}
	if service {
		return Named(Treatment)
	}
	return Named(Material)
}

// ToConfirm is the type that a form preselects. A general type that nobody stated gives way to a panel that the name proposes.
func ToConfirm(p *billing.Price) string {
	general := !p.TypeStated && (p.Type == Treatment || p.Type == Test)
	if proposed := Propose(p.Name, p.Unit); general && proposed.Reported {
		return proposed.Code
	}
	return Of(p).Code
}
