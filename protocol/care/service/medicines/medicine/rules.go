package medicine

import (
	"slices"

	"xiangyi/protocol/care/chart"
)

// onPaper are under special management and have prescriptions of their own on paper (处方管理办法), which this system does not write.
var onPaper = []string{"narcotic", "psychotropic-1", "toxic", "radioactive"}

const (
	mostSedatives = 7 // days of a psychotropic of the second class (处方管理办法, 23)
	forWards      = "3"
	forSeniors    = "2"
)

// rules are what law says of the medicine itself.
func (h *hearing) rules(d *drug) {
	switch {
	case slices.Contains(onPaper, d.Special):
		h.say(chart.GradeBlocked, "special-paper", "这种药要用专用的纸质处方，不能在这里开", d.line)
	case d.Special == "psychotropic-2" && d.dosage.Days > mostSedatives:
		h.say(chart.GradeNeedsReason, "special-days", "第二类精神药品一般不超过 7 天", d.line)
	}
	switch d.Antibiotic {
	case forWards:
		h.say(chart.GradeBlocked, "antibiotic-ward", "特殊使用级的抗菌药不能在门诊用", d.line)
	case forSeniors:
		h.say(chart.GradeNeedsReason, "antibiotic-senior", "限制使用级的抗菌药要由主治以上的医师开", d.line)
	}
	allergic := slices.ContainsFunc(h.found, func(f chart.Finding) bool { return f.SeriousAllergy() && f.Lines[0] == d.line })
	if d.SkinTest && !allergic { // the test itself can cause anaphylaxis
		h.say(chart.GradeInfo, "skin-test", "第一次用之前要做皮试，结果写在处方上", d.line)
	}
}
