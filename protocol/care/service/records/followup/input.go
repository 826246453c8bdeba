package followup

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

const (
	maxText      = 200 // characters
	maxDrugs     = 12
	backlogYears = 10
)

const (
	symptomsContradict = "“无症状”不能和其他症状同时填写"
	detailsContradict  = "填写了说明，请在不良反应或并发症中选“有”"
)

// VisitInput is the input of followup.visit. The drug lists run in parallel.
type VisitInput struct {
	Findings
	Drug       []string `json:"drug,omitempty"`
	Dose       []string `json:"dose,omitempty"`
	Frequency  []string `json:"frequency,omitempty"`
	ReadingsOf string   `json:"readingsOf,omitempty"` // the day whose device readings filled the form

	WeightConfirmed     protocol.Decimal `json:"weightConfirmed,omitempty" form:"kg"` // see care.NeedsConfirmation
	GoalWeightConfirmed protocol.Decimal `json:"goalWeightConfirmed,omitempty" form:"kg"`
}

// Subject implements care.Subjected.
func (in VisitInput) Subject() care.ID { return in.Person }

// item is one control of the visit form. The same table draws and validates it.
type item struct {
	screen.Field
	low, high float64 // plausible range of a number
	only      string  // the condition that it is shown for; empty: both
}

func number(name, label, unit string, value protocol.Decimal, low, high float64) item {
	return item{Field: screen.Field{Name: name, Label: label, Type: "number", Unit: unit, Value: string(value)}, low: low, high: high}
}

func coded(name, label, value string) item {
	all := append([]screen.Option{{Label: "—"}}, valueSets[name[strings.IndexByte(name, '.')+1:]]...)
	return item{Field: screen.Field{Name: name, Label: label, Type: "select", Value: value, Options: all}}
}

func text(name, label, value string) item {
	return item{Field: screen.Field{Name: name, Label: label, Value: value}}
}

func date(name, label, value string) item {
	return item{Field: screen.Field{Name: name, Label: label, Type: "date", Value: value}}
}

func (i item) of(condition string) item {
	i.only = condition
	return i
}

func (i item) check() error {
	switch {
	case i.Value == "":
	case utf8.RuneCountInString(i.Value) > maxText:
		return protocol.Refuse("too-long", "这一项最多 %d 个字", maxText).OnField(i.Name)
	case i.Type == "select" && !slices.ContainsFunc(i.Options, func(o screen.Option) bool { return o.Value == i.Value }):
		return checkCodes(i.Name, i.Value)
	case i.Type == "number":
		if n, ok := protocol.Decimal(i.Value).Float(); !ok || n < i.low || n > i.high {
			return protocol.Refuse("implausible", "数值应在 %v 至 %v 之间，请核对数字和单位", i.low, i.high).OnField(i.Name)
		}
	}
	return nil
}

func (h *Habits) items(prefix string) []item {
	return []item{
		number(prefix+"cigarettes", "日吸烟量（支）", "", h.Cigarettes, 0, 200),
		number(prefix+"alcohol", "日饮酒量（两）", "", h.Alcohol, 0, 50),
		number(prefix+"exercise", "运动（次/周）", "", h.Exercise, 0, 50),
		number(prefix+"minutes", "运动（分钟/次）", "", h.Minutes, 0, 720),
		coded(prefix+"salt", "摄盐情况（咸淡）", h.Salt).of(Hypertension),
		number(prefix+"staple", "主食（克/天）", "", h.Staple, 0, 3000).of(Diabetes),
	}
}

type section struct {
	name  string
	items []item
}

func (f *Findings) sections() []section {
	return []section{{"visit", []item{date("date", "随访日期", f.Date), coded("mode", "随访方式", f.Mode)}}, {"signs", []item{
		number("systolic", "收缩压", "mmHg", f.Systolic, 40, 350),
		number("diastolic", "舒张压", "mmHg", f.Diastolic, 20, 250),
		number("pulse", "心率", "次/分", f.Pulse, 20, 300),
		number("weight", "体重", "kg", f.Weight, 20, 300),
		number("height", "身高", "cm", f.Height, 80, 230),
		number("glucose", "空腹血糖", "mmol/L", f.Glucose, 0.5, 50).of(Diabetes),
		number("randomGlucose", "随机血糖", "mmol/L", f.RandomGlucose, 0.5, 50).of(Diabetes),
		coded("offScale", "血糖仪超量程", f.OffScale).of(Diabetes),
		number("temperature", "体温", "℃", f.Temperature, 25, 45).of(Diabetes),
		coded("footPulse", "足背动脉搏动", f.FootPulse).of(Diabetes),
	}}, {"response", []item{
		coded("adherence", "服药依从性", f.Adherence),
		coded("mood", "心理调整", f.Mood),
		coded("compliance", "遵医行为", f.Compliance),
		coded("sideEffect", "药物不良反应", f.SideEffect),
		coded("complication", "新发或加重的并发症", f.Complication),
		coded("hypoglycaemia", "低血糖反应", f.Hypoglycaemia).of(Diabetes),
		text("details", "不良反应或并发症说明", f.Details),
		text("otherSymptoms", "其他症状", f.OtherSymptoms),
	}}, {"habits", f.Habits.items("habits.")}, {
		"goals", append(f.Goals.items("goals."), number("goalWeight", "目标体重", "kg", f.GoalWeight, 20, 300)),
	}, {"more", []item{
		number("hba1c", "糖化血红蛋白", "%", f.HbA1c, 3, 25).of(Diabetes),
		text("otherSigns", "其他体征", f.OtherSigns),
		text("tests", "辅助检查", f.Tests),
		date("examined", "年度体检日期", f.Examined),
		text("referralReason", "其他转诊原因", f.ReferralReason),
		text("referralPlace", "转诊机构及科别", f.ReferralPlace),
	}}}
}

// Check implements care.Checked.
func (in VisitInput) Check() error {
	err := cmp.Or(checkCodes("mode", in.Mode), checkCodes("symptoms", in.Symptoms...), checkCodes("dangerSigns", in.DangerSigns...))
	for _, s := range in.sections() {
		for _, i := range s.items {
			err = cmp.Or(err, i.check())
		}
	}
	switch {
	case err != nil:
		return err
	case (in.Systolic == "") != (in.Diastolic == ""):
		return protocol.Refuse("half-pressure", "收缩压和舒张压请一起填写").OnField("diastolic")
	case num(in.Diastolic) >= num(in.Systolic):
		return protocol.Refuse("diastolic-above-systolic", "舒张压应低于收缩压").OnField("diastolic")
	case slices.Contains(in.Symptoms, "none") && len(in.Symptoms)+len(in.OtherSymptoms) > 1:
		return protocol.Refuse("contradiction", symptomsContradict).OnField("symptoms")
	case in.Details != "" && !in.hasSideEffect(Diabetes) && in.Complication != "yes":
		return protocol.Refuse("contradiction", detailsContradict).OnField("details")
	case in.ReadingsOf != "" && in.ReadingsOf != in.Date:
		return protocol.Refuse("readings-of-today", "表中带入了今天的读数。其他日期的随访请用“补录既往随访”").OnField("date")
	}
	return nil
}

// drugs skips lines without a name: clearing the name removes an offered drug.
func (in *VisitInput) drugs() (out []Drug, err error) {
	malformed := protocol.Refuse("bad-drugs", "用药最多 %d 行，每行包括名称、剂量和用法", maxDrugs).OnField("drug")
	if len(in.Drug) > maxDrugs || len(in.Dose) != len(in.Drug) || len(in.Frequency) != len(in.Drug) {
		return nil, malformed
	}
	for i, name := range in.Drug {
		if name = strings.TrimSpace(name); name != "" {
			out = append(out, Drug{name, strings.TrimSpace(in.Dose[i]), strings.TrimSpace(in.Frequency[i])})
			err = cmp.Or(err, text("drug", "", name+in.Dose[i]+in.Frequency[i]).check())
		}
	}
	return out, err
}
