package hospital

import (
	"cmp"
	"strings"

	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/hl7"
)

// flags reads OBX-8 (table 0078), and the words and arrows that laboratories use instead.
var flags = map[string]diagnosticreport.Flag{
	"N": diagnosticreport.Normal, "正常": diagnosticreport.Normal, "NORMAL": diagnosticreport.Normal,
	"NEG": diagnosticreport.Normal, "ND": diagnosticreport.Normal, "NR": diagnosticreport.Normal, "阴性": diagnosticreport.Normal,
	"L": diagnosticreport.Low, "LU": diagnosticreport.Low, "↓": diagnosticreport.Low, "低": diagnosticreport.Low, "偏低": diagnosticreport.Low, "LOW": diagnosticreport.Low,
	"H": diagnosticreport.High, "HU": diagnosticreport.High, "↑": diagnosticreport.High, "高": diagnosticreport.High, "偏高": diagnosticreport.High, "HIGH": diagnosticreport.High,
	"LL": diagnosticreport.VeryLow, "↓↓": diagnosticreport.VeryLow, "CL": diagnosticreport.VeryLow, "PL": diagnosticreport.VeryLow,
	"HH": diagnosticreport.VeryHigh, "↑↑": diagnosticreport.VeryHigh, "CH": diagnosticreport.VeryHigh, "PH": diagnosticreport.VeryHigh,
	"AA": diagnosticreport.VeryUnlike, "危": diagnosticreport.VeryUnlike, "危急": diagnosticreport.VeryUnlike, "危急值": diagnosticreport.VeryUnlike,
	"H!": diagnosticreport.VeryHigh, "危急高": diagnosticreport.VeryHigh, "危高": diagnosticreport.VeryHigh, "极高": diagnosticreport.VeryHigh, "↑↑↑": diagnosticreport.VeryHigh,
	"L!": diagnosticreport.VeryLow, "危急低": diagnosticreport.VeryLow, "危低": diagnosticreport.VeryLow, "极低": diagnosticreport.VeryLow, "↓↓↓": diagnosticreport.VeryLow,
	"CRIT": diagnosticreport.VeryUnlike, "CRITICAL": diagnosticreport.VeryUnlike, "PANIC": diagnosticreport.VeryUnlike,
	// Off the instrument's scale, or changed since the last result: neither says anything about the range.
	"<": "", ">": "", "U": "", "D": "", "B": "", "W": "", "NULL": "",
	"-": "", "S": "", "VS": "", "敏感": "",
}

var susceptibilities = map[string]string{
	"S": report.Susceptible, "VS": report.Susceptible, "敏感": report.Susceptible,
	"I": report.Intermediate, "MS": report.Intermediate, "中介": report.Intermediate,
	"R": report.Resistant, "耐药": report.Resistant,
}

// interpret applies OBX-8 to an item. The most severe repeat counts, and an unknown flag is abnormal. It reports
// whether the item is a susceptibility test, whose result then leads its value.
func interpret(item *diagnosticreport.Item, field hl7.Field) bool {
	var all []clinical.Assessment
	var susceptibility string
	for _, r := range field {
		said := strings.ToUpper(clinical.FoldText(lines(cmp.Or(r.Text(1), r.Text(2)))))
		for flag := range strings.FieldsFuncSeq(said, func(r rune) bool { return strings.ContainsRune(" ,;，", r) }) {
			if f, known := flags[flag]; !known || f != "" {
				all = append(all, clinical.Assessment(cmp.Or(f, diagnosticreport.Abnormal)))
			}
			if q, ok := clinical.ParseQuantity(item.Value, ""); ok && q.Comparator == "" && (flag == "<" || flag == ">") {
				item.Value = flag + item.Value
			}
			susceptibility = cmp.Or(susceptibilities[flag], susceptibility)
		}
	}
	item.Flag = diagnosticreport.Flag(clinical.Worst(all...))
	own := susceptibilities[item.Value]
	switch {
	case own != "" && (own == susceptibility || own == item.Value):
		item.Value = own
	case susceptibility == "":
		return false
	case inhibition(item):
		item.Value = strings.TrimSpace(susceptibility + " " + item.Value)
	default:
		item.Flag = diagnosticreport.Flag(clinical.Worst(clinical.Assessment(item.Flag), clinical.Abnormal))
		return false
	}
	return true
}

// inhibition reports whether a value can be an inhibitory concentration or zone. Elsewhere R and I are local flags,
// such as reactive, rerun or icteric.
func inhibition(item *diagnosticreport.Item) bool {
	unit, known := clinical.ParseUnit(item.Unit)
	_, _, hasInterval := clinical.LabInterval(item.Range, clinical.Patient{})
	return clinical.LabPositive(item.Value) == clinical.Unknown && (unit == "mg/L" || unit == "mm" || !known && !hasInterval)
}

// organism names what a susceptibility test was made on: the parent result (OBR-26), or else the first result with the
// same sub-ID (OBX-4) in the patient's order.
func (g *group) organism(l *line, order []*group) string {
	if name := lines(g.obr.At(26, 1, 3, 1)); name != "" {
		return name
	}
	parent, sub := g.obr.At(26, 1, 1, 1), cmp.Or(g.obr.At(26, 1, 2, 1), l.obx.Text(4))
	if sub == "" {
		return ""
	}
	isolate, _, _ := strings.Cut(sub, ".")
	for _, other := range append([]*group{g}, order...) {
		for _, o := range other.lines {
			if id := o.obx.Text(4); id != sub && id != isolate && id != isolate+".1" || parent != "" && o.obx.Text(3) != parent {
				continue
			}
			item := diagnosticreport.Item{Value: valueOf(o.obx)}
			_, isNumber := clinical.ParseQuantity(item.Value, "")
			if item.Value != "" && !isNumber && susceptibilities[item.Value] == "" && !interpret(&item, o.obx.Field(8)) {
				return item.Value
			}
		}
	}
	return "菌株 " + sub
}
