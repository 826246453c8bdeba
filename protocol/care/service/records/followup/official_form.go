package followup

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

// OfficialForm is one sheet of a 随访服务记录表: a row for each item and a column for each visit.
type OfficialForm struct {
	Title string
	Rows  []FormRow
}

// FormRow is one item. A cell is a list of words, which pages translate one by one.
type FormRow struct {
	Group  string
	Span   int // rows that the group's heading covers; 0 below its first
	Label  string
	Legend []string // the numbered choices
	Cells  [][]string

	only string
}

var formTitles = map[string]string{Hypertension: "高血压患者随访服务记录表", Diabetes: "2型糖尿病患者随访服务记录表"}

func present(words ...string) []string {
	return slices.DeleteFunc(slices.Clone(words), func(w string) bool { return w == "" })
}

// pair writes a present value and its goal, as the form does.
func pair[T ~string](now, goal T) []string {
	if now == "" && goal == "" {
		return nil
	}
	return []string{string(cmp.Or(now, "—")), "/", string(cmp.Or(goal, "—"))}
}

func labelled[T ~string](label string, value T, unit string) []string {
	if value == "" {
		return nil
	}
	return []string{label, string(value), unit}
}

// Readings words pressure and glucose in any language. FPG is fasting glucose and GLU any other.
func (m Measurements) Readings() string {
	return strings.Join(present(slices.Concat(
		labelled("", strings.Join(pair(m.Systolic, m.Diastolic), ""), "mmHg"), labelled("FPG", m.Glucose, "mmol/L"),
		labelled("GLU", m.RandomGlucose, "mmol/L"), labelled("GLU", m.OffScale, ""))...), " ")
}

func drugLines(drugs []Drug) (out []string) {
	for _, d := range drugs {
		out = append(out, strings.Join(present(d.Name, d.Frequency, d.Dose), " "))
	}
	return out
}

func row(group, label string, words ...string) FormRow {
	return FormRow{Group: group, Label: label, Cells: [][]string{present(words...)}}
}

func (r FormRow) of(condition string) FormRow {
	r.only = condition
	return r
}

// choiceRow numbers the choices. A code that the form lacks is written out without a number.
func choiceRow(group, label, field string, all []string, chosen ...string) FormRow {
	r := row(group, label)
	for _, code := range all {
		r.Legend = append(r.Legend, wordKey(field, code))
	}
	for _, code := range present(chosen...) {
		if i := slices.Index(all, code); i >= 0 {
			r.Cells[0] = append(r.Cells[0], strconv.Itoa(i+1))
		}
		r.Cells[0] = append(r.Cells[0], wordKey(field, code))
	}
	return r
}

func codedRow(group, label, field string, chosen ...string) FormRow {
	var all []string
	for _, o := range valueSets[field] {
		if o.Value != Unassessed {
			all = append(all, o.Value)
		}
	}
	return choiceRow(group, label, field, all, chosen...)
}

// column lays out one visit.
func (v *Visit) column(condition, doctor, referredTo string) []FormRow {
	const signs, life, tests = "体征", "生活方式指导", "辅助检查"
	o, now, goal := cmp.Or(v.Outcome(condition), &Outcome{}), v.Habits, v.Goals
	details := map[string]string{"yes": v.Details}
	var symptoms, others []string
	for _, code := range v.Symptoms {
		if slices.Contains(FormSymptoms(condition), code) {
			symptoms = append(symptoms, code)
		} else {
			others = append(others, Label("symptoms", code))
		}
	}
	rows := slices.Concat([]FormRow{
		row("", "随访日期", v.Date),
		codedRow("", "随访方式", "mode", v.Mode),
		choiceRow("", "症状", "symptoms", FormSymptoms(condition), symptoms...),
		row("", "其他症状", append(others, v.OtherSymptoms)...),
		row(signs, "血压（mmHg）", pair(v.Systolic, v.Diastolic)...),
		row(signs, "体重（kg）", pair(v.Weight, v.GoalWeight)...),
		row(signs, "体质指数（kg/m²）", pair(v.BMI, v.GoalBMI)...),
		row(signs, "心率（次/分钟）", string(v.Pulse)).of(Hypertension),
		row(signs, "足背动脉搏动", Label("footPulse", v.FootPulse)).of(Diabetes),
		row(signs, "其他体征", append(labelled("体温", v.Temperature, "℃"), v.OtherSigns)...),
		row(life, "日吸烟量（支）", pair(now.Cigarettes, goal.Cigarettes)...),
		row(life, "日饮酒量（两）", pair(now.Alcohol, goal.Alcohol)...),
		row(life, "运动（次/周）", pair(now.Exercise, goal.Exercise)...),
		row(life, "运动（分钟/次）", pair(now.Minutes, goal.Minutes)...),
		row(life, "摄盐情况（咸淡）", pair(Label("salt", now.Salt), Label("salt", goal.Salt))...).of(Hypertension),
		row(life, "主食（克/天）", pair(now.Staple, goal.Staple)...).of(Diabetes),
		codedRow(life, "心理调整", "mood", v.Mood),
		codedRow(life, "遵医行为", "compliance", v.Compliance),
		row("", tests, v.Tests).of(Hypertension),
		row(tests, "空腹血糖", labelled("", v.Glucose, "mmol/L")...).of(Diabetes),
		row(tests, "其他检查", slices.Concat(labelled("HbA1c", v.HbA1c, "%"), labelled("随机血糖", v.RandomGlucose, "mmol/L"),
			labelled("血糖仪超量程", v.OffScale, ""), []string{v.Tests})...).of(Diabetes),
		codedRow("", "服药依从性", "adherence", v.Adherence),
		codedRow("", "药物不良反应", "sideEffect", v.SideEffect, details[v.SideEffect]),
		codedRow("", "低血糖反应", "hypoglycaemia", v.Hypoglycaemia).of(Diabetes),
		codedRow("", "此次随访分类", "class", o.Class, details[v.Complication]),
	}, v.drugRows(condition), []FormRow{
		row("转诊", "原因", v.Refer...),
		row("转诊", "机构及科别", referredTo),
		row("", "下次随访日期", o.Next),
		row("", "随访医生签名", doctor),
	})
	return slices.DeleteFunc(rows, func(r FormRow) bool { return r.only != "" && r.only != condition })
}

func (v *Visit) drugRows(condition string) []FormRow {
	const group = "用药情况"
	var others, insulin []string
	for _, line := range drugLines(v.Drugs) {
		if condition == Diabetes && strings.Contains(line, "胰岛素") {
			insulin = append(insulin, line)
		} else {
			others = append(others, line)
		}
	}
	others = append(others, "", "", "")
	return []FormRow{
		row(group, "药物1及用法用量", others[0]), row(group, "药物2及用法用量", others[1]), row(group, "药物3及用法用量", others[2]),
		row(group, "其他药物", strings.Join(present(others[3:]...), "；")),
		row(group, "胰岛素", strings.Join(insulin, "；")).of(Diabetes),
	}
}

// officialForm leaves the columns after the visits blank.
func officialForm(l *care.Look, condition string, visits []care.Found[Visit], columns int) (OfficialForm, error) {
	rows, first := new(Visit).column(condition, "", ""), 0
	for i := range rows {
		if rows[i].Group != rows[first].Group {
			first = i
		}
		rows[first].Span++
		rows[i].Cells = make([][]string, columns)
	}
	for n, f := range visits {
		doctor, readErr := parts.SharedPerson(l, f.Value.By)
		task, err := care.ReadOrNone(l, care.TaskKind, referralTaskID(f.Ref.ID))
		if err := cmp.Or(care.NeedOpening(l, l.Actor, f.Head()), readErr, err); err != nil {
			return OfficialForm{}, fmt.Errorf("lay out visit: %w", err)
		}
		for i, r := range f.Value.column(condition, doctor.Name, cmp.Or(task.Result, f.Value.ReferralPlace)) {
			rows[i].Cells[n] = r.Cells[0]
		}
	}
	return OfficialForm{formTitles[condition], rows}, nil
}
