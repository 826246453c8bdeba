package triage

import (
	"regexp"

	"xiangyi/protocol/clinical"
)

// abbreviation matches the letters by which a doctor names a vital sign, before its number.
var abbreviation = regexp.MustCompile(`(^|[^a-z])(bp|hr|p|rr|spo2)([ :=]*\d)`)

var abbreviated = map[string]string{"bp": "血压", "hr": "心率", "p": "脉搏", "rr": "呼吸频率", "spo2": "血氧"}

var (
	// A diagnosis before its duration, a fetal heart rate, a phosphate and a lung's P2 are no vital signs of the patient.
	noVitalSign = regexp.MustCompile(`高血压|胎心率?|\bp[ :=]*\d(?:\.\d+)?\b`)
	// The reader knows 30年, and a note also has 30 余年.
	durationUnit = regexp.MustCompile(`(\d) ?[余+]? ?([年天日岁个周]|小时|分钟)`)
	// A note says 呼吸 8 次/分, where a resident's 呼吸 is followed by other numbers.
	breathingRate = regexp.MustCompile(`(?:呼吸|\br)[ :=]*(\d+) ?次`)
)

// VitalsInNote lists the values that a doctor's text gives for each vital sign.
func VitalsInNote(text string) map[clinical.Vital][]clinical.Quantity {
	text = noVitalSign.ReplaceAllString(clinical.FoldText(text), ",")
	text = breathingRate.ReplaceAllString(text, "呼吸频率${1}次")
	text = abbreviation.ReplaceAllStringFunc(text, func(found string) string {
		m := abbreviation.FindStringSubmatch(found)
		return m[1] + abbreviated[m[2]] + m[3]
	})
	text = withPressurePairs(durationUnit.ReplaceAllString(text, "$1$2"))
	out := map[clinical.Vital][]clinical.Quantity{}
	for _, v := range vitals {
		for _, value := range v.reported(text) {
			out[v.sign] = append(out[v.sign], clinical.Quantity{Value: value, Unit: v.unit})
		}
	}
	return out
}
