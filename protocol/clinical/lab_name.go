package clinical

import (
	"regexp"
	"strings"
)

var (
	labLOINC = regexp.MustCompile(`^\d+-\d$`)
	// Marks of mutual recognition, row numbers, and a method or abbreviation in brackets.
	labMarks   = regexp.MustCompile(`^#|^\d+[.、]|^[(\[【][^)\]】]*[)\]】]|[*★☆▲△◆●※]|[(\[【].*`)
	labAffixes = regexp.MustCompile(`^(?:急诊|急查|快速|[高超]敏|心肌|血清|血浆|全血|serum |plasma |blood |hs-)+|` +
		`(?:测定|检测|计数|总数|数目|浓度|[定含]?量| count| level|,? (?:serum|plasma|blood))+$`)
	labBilingual  = regexp.MustCompile(`^(\p{Han}+[it]?)[ /_-]*([a-z][ -~]*)$|^([a-z][ -~]*?)[ /_-]*(\p{Han}+[it]?)$`)
	labNotUrine   = strings.NewReplacer("尿素", "", "尿酸", "", "糖尿病", "", "尿毒症", "", "利尿", "", "泌尿", "")
	labRoutine    = regexp.MustCompile(`[尿便]常规|尿液?分析|尿沉渣|尿微量白?蛋白|便[潜隐]血`)
	labOtherFluid = regexp.MustCompile(`尿|便|脑脊液|[胸腹羊]水|积液|穿刺液|引流|透析液|灌洗|[精胃]液|关节液|前列腺液|分泌物|白带|痰|` +
		`urin|stool|fluid|\b(?:ur|csf)\b`)
	// Blood glucose named with its timing, which urine glucose is not.
	labTimedGlucose = regexp.MustCompile(`^(?:空腹|餐[前后]|服糖后|随机|ogtt)[\d.半一二两三]*(?:小时|分钟|h|min)?(?:血[清浆]?)?(?:葡萄糖|血糖)$`)
	labBloodGas     = regexp.MustCompile(`血气|动脉血|blood gas|\babg\b`)
	labVenous       = regexp.MustCompile(`静脉|脐|venous|cord`)
	// Names that mean an arterial value only in a blood gas panel.
	labGases = map[string]string{
		"ph": "血ph", "ph值": "血ph", "酸碱度": "血ph", "氧分压": "pao2", "血氧分压": "pao2", "po2": "pao2",
		"二氧化碳分压": "paco2", "pco2": "paco2",
	}
)

// analyte finds the table's row by LOINC code or, unless the specimen is not blood, by name.
func (r LabResult) analyte() (a *Analyte, coded bool) {
	if a = labAnalytes()[r.Code]; a != nil && labLOINC.MatchString(r.Code) {
		return a, true
	}
	name, context := strings.ReplaceAll(FoldText(r.Name), "ⅰ", "i"), FoldText(r.Context)
	low, _, ranged := LabInterval(r.Range, Patient{})
	if ranged = ranged && low > 0; ranged { // in a combined order, assessBuiltIn tells blood from urine by the range
		context = labRoutine.ReplaceAllString(context, "")
	}
	if labOtherFluid.MatchString(labNotUrine.Replace(name + " " + context)) {
		return nil, false
	}
	arterial := ranged || labBloodGas.MatchString(context) && !labVenous.MatchString(name+context)
	find := func(name string) *Analyte {
		name = strings.ReplaceAll(labAffixes.ReplaceAllString(strings.TrimSpace(name), ""), " ", "")
		if name == "钙离子" && ranged { // written for both ionised and total calcium
			if name = "总钙"; low < 1.5 {
				name = "离子钙"
			}
		}
		if labTimedGlucose.MatchString(name) {
			name = "血糖"
		}
		if unit, _ := ParseUnit(r.Unit); name == "fbg" && (unit == "g/L" || strings.Contains(context, "凝")) {
			name = "fib" // otherwise fasting blood glucose
		}
		if gas := labGases[name]; gas != "" && arterial {
			name = gas
		}
		return labAnalytes()[name]
	}
	name = strings.TrimSpace(labMarks.ReplaceAllString(strings.TrimSpace(name), ""))
	// Both halves must agree: 血红蛋白HGB is haemoglobin, 血红蛋白A2 is not. BUN is also written for urea.
	if m := labBilingual.FindStringSubmatch(name); m != nil {
		if a = find(m[1] + m[4]); a != nil && (a == find(m[2]+m[3]) || m[2]+m[3] == "bun") {
			return a, false
		}
	}
	if a = find(name); a == nil && ranged { // a local code such as K counts only where the range can confirm it
		a = find(strings.ToLower(r.Code))
	}
	return a, false
}
