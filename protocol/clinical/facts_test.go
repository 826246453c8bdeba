package clinical

import (
	"math"
	"testing"
)

func TestReadPregnancy(t *testing.T) {
	for _, c := range []struct {
		codes, diagnosis, narrative string
		want                        PregnancyReading
	}{
		{"O10.0", "早孕，高血压", "", PregnancyReading{Yes, 0}},
		{"", "G2P1 孕24+3周", "", PregnancyReading{Yes, 24}},
		{"", "怀孕两个月", "", PregnancyReading{Yes, 8}},
		{"", "妊娠三十二周 剖宫产术后", "", PregnancyReading{Yes, 32}},
		{"Z34.9", "常规检查", "现孕20周", PregnancyReading{Yes, 20}},
		{"", "先兆流产", "", PregnancyReading{Yes, 0}},
		{"", "妊娠期糖尿病", "", PregnancyReading{Yes, 0}},
		{"", "早孕 复发性流产", "", PregnancyReading{Yes, 0}},
		{"J06.9", "上呼吸道感染", "孕12周，咽痛2天", PregnancyReading{Yes, 12}},
		{"", "早孕 人工流产术后", "", PregnancyReading{Pregnant: No}},
		{"O99.0", "产后贫血", "", PregnancyReading{Pregnant: No}},
		{"O80", "孕39周顺产", "", PregnancyReading{Pregnant: No}},
		{"", "剖宫产术后", "", PregnancyReading{Pregnant: No}},
		{"", "异位妊娠", "", PregnancyReading{Pregnant: No}},
		{"", "急性乳腺炎", "孕39周顺产一子，乳房胀痛3天", PregnancyReading{}},
		{"", "高血压", "否认怀孕，避孕6个月，早孕试纸阴性", PregnancyReading{}},
		{"", "妊娠期高血压病史", "3年前孕8周时发现", PregnancyReading{}},
		{"", "不孕症", "备孕8个月，孕1产0", PregnancyReading{}},
		{"", "失眠", "女儿怀孕5个月，操心", PregnancyReading{}},
		{"", "失眠", "儿媳怀孕3个月，操心", PregnancyReading{}},
		{"", "失眠", "因孙女现已妊娠12周", PregnancyReading{}},
		{"", "高血压", "嫂子陪同，怀孕3个月", PregnancyReading{Yes, 12}},
		{"", "高血压", "停经50天，尿HCG阳性", PregnancyReading{Yes, 0}},
		{"", "高血压", "尿妊娠试验（+）", PregnancyReading{Yes, 0}},
		{"", "高血压", "尿HCG(-)尿蛋白(+)", PregnancyReading{}},
		{"", "腹痛", "人流术后10天，尿hCG弱阳性", PregnancyReading{}},
		{"", "未妊娠", "", PregnancyReading{}},
	} {
		if got := ReadPregnancy(c.codes, c.diagnosis, c.narrative); got != c.want {
			t.Errorf("%s / %s / %s: %+v, want %+v", c.codes, c.diagnosis, c.narrative, got, c.want)
		}
	}
}

func TestMeasureConvertsUnits(t *testing.T) {
	const unreadable = -1
	for _, c := range []struct {
		in    LabResult
		which LabMeasure
		want  float64
	}{
		{LabResult{Name: "肌酐", Value: "520", Unit: "μmol/L"}, MeasureCreatinine, 520},
		{LabResult{Name: "Creatinine", Value: "2.0", Unit: "mg/dL"}, MeasureCreatinine, 176.8},
		{LabResult{Name: "血肌酐", Value: "380↑", Range: "41-81"}, MeasureCreatinine, 380},
		{LabResult{Name: "肌酐", Value: "4.1", Range: "0.6-1.2"}, MeasureCreatinine, unreadable},
		{LabResult{Name: "肌酐", Value: "8800", Unit: "umol/L", Context: "尿生化"}, "", unreadable},
		{LabResult{Name: "肌酐清除率", Value: "80", Unit: "ml/min"}, "", unreadable},
		{LabResult{Name: "估算肾小球滤过率(CKD-EPI)", Value: "<15"}, MeasureEGFR, 15},
		{LabResult{Name: "K+", Value: "5.9", Unit: "mEq/L"}, MeasurePotassium, 5.9},
		{LabResult{Name: "钾", Value: "6.4(溶血)", Unit: "mmol/L"}, MeasurePotassium, unreadable},
		{LabResult{Name: "谷丙转氨酶(ALT)", Value: "265", Unit: "IU/L"}, MeasureALT, 265},
		{LabResult{Name: "ALT", Value: "4.5", Unit: "µkat/L", Range: "0.1-0.7"}, MeasureALT, 270},
		{LabResult{Name: "AST", Value: "500", Unit: "nkat/L"}, MeasureAST, 30},
		{LabResult{Name: "ALT", Value: "90", Unit: "卡门单位"}, MeasureALT, unreadable},
		{LabResult{Name: "总胆红素", Value: "3", Unit: "mg/dL"}, MeasureBilirubin, 51.3},
		{LabResult{Name: "血小板计数", Value: "28", Unit: "10^9/L"}, MeasurePlatelets, 28},
		{LabResult{Name: "PLT", Value: "45000", Unit: "/uL"}, MeasurePlatelets, 45},
		{LabResult{Name: "血小板压积", Value: "0.2", Unit: "%"}, "", unreadable},
	} {
		which, value, readable := c.in.Measure()
		if which != c.which || readable != (c.want != unreadable) || readable && math.Abs(value-c.want) > 0.1 {
			t.Errorf("%+v: %s %v %v, want %s %v", c.in, which, value, readable, c.which, c.want)
		}
	}
}

func TestEstimateGFR(t *testing.T) {
	for _, c := range []struct {
		creatinine float64
		years      int
		sex        Sex
		want       float64 // zero: no estimate
	}{{88.4, 50, Male, 92}, {88.4, 50, Female, 69}, {88.4, 50, SexUnknown, 69}, {520, 72, Male, 10}, {60, 9, Male, 0}} {
		got, ok := EstimateGFR(c.creatinine, Patient{Age: AgeYears(c.years), Sex: c.sex})
		if math.Round(got) != c.want || ok != (c.want != 0) {
			t.Errorf("%+v: %.1f, %v", c, got, ok)
		}
	}
}
