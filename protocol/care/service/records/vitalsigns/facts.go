package vitalsigns

import (
	"errors"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

func isNotFound(err error) bool { return errors.Is(err, protocol.ErrNotFound) }

var timeRules = map[observation.TimeRule]string{
	observation.TimeCorrected: "仪器时间，已按钟差修正",
	observation.TimeOfDevice:  "仪器时间",
	observation.TimeUnsure:    "接收时间（与设备时间不符）",
	observation.TimeReceived:  "收到时间（仪器的钟不准或没有钟）",
	observation.TimeStated:    "录入人填写",
}

var doubts = map[string]string{
	"absent":                   "仪器没有给出数值",
	"not-a-number":             "不是一个数",
	"unknown-code":             "不认识的项目",
	"unknown-unit":             "不认识的单位",
	"implausible":              "数值不可能",
	"extreme":                  "极端数值，请复测",
	"off-scale":                "超出仪器量程",
	"assumed-unit":             "单位不明，按常用单位属危急值",
	"instrument":               "仪器自己标为不可靠",
	"diastolic-above-systolic": "低压不低于高压",
	"pulse-pressure":           "高低压相差不到 10",
	"mean-outside":             "平均压不在高低压之间",
	"pulses-differ":            "两个脉搏相差超过 30",
}

// facts is where an observation came from.
func facts(o *observation.Observation) []screen.SummaryRow {
	var out []screen.SummaryRow
	row := func(key, value string) {
		if value != "" {
			out = append(out, screen.SummaryRow{Key: key, Value: value})
		}
	}
	row("站点", string(o.Site))
	row("终端", string(o.Terminal))
	if o.Method == observation.ByHand {
		row("来源", "手工录入")
		row("测量方式", techniqueLabel(o.Technique))
	} else {
		row("仪器", string(o.Device))
		row("型号", o.Model)
	}
	if o.Method == observation.ByHand && o.TimeRule == observation.TimeReceived {
		row("时间依据", "录入时的时间")
	} else {
		row("时间依据", timeRules[o.TimeRule])
	}
	if o.OffsetMS != 0 {
		row("钟差", strconv.FormatFloat(float64(o.OffsetMS)/1000, 'f', 1, 64)+" s")
	}
	if o.ClockSuspect {
		row("本站时钟", "当时不可信")
	}
	row("妊娠或哺乳情况", labelOf(pregnancyOptions, o.Pregnancy))
	row("测血糖时是否空腹", labelOf(mealOptions, o.Meal))
	row("经手人", string(o.By))
	row("判断规则", o.Rules)
	return out
}

// lines say what a doctor confirms with a signature.
func lines(v protocol.Value) ([]care.Line, error) {
	var o observation.Observation
	if err := protocol.Decode(v, &o); err != nil {
		return nil, err
	}
	out := []care.Line{{Label: "测量时间", Value: o.ObservedAt.In(care.Zone).Format("2006-01-02 15:04")}}
	for _, f := range brief(&o) {
		out = append(out, care.Line{Label: f.Name, Value: f.Figure + " " + f.Unit})
	}
	for _, f := range facts(&o) {
		out = append(out, care.Line{Label: f.Key, Value: f.Value})
	}
	if o.Fault != nil {
		out = append(out, care.Line{Label: "已作废", Value: o.Fault.Reason})
	}
	return out, nil
}

// rawRows lists what was converted, and what could not be used and why.
func rawRows(o *observation.Observation) []RawRow {
	var out []RawRow
	for i := range o.Values {
		v := &o.Values[i]
		if v.Raw == nil && v.Doubt == "" {
			continue
		}
		r := RawRow{Name: v.Name(), Raw: v.Text, Kept: string(v.Value), Doubt: doubts[v.Doubt]}
		if v.Raw != nil {
			r.Raw, r.Unit = string(v.Raw.Value), v.Raw.Unit
		}
		out = append(out, r)
	}
	return out
}

func namedFacts(r protocol.Reader, o *observation.Observation) []screen.SummaryRow {
	rows := facts(o)
	for i, row := range rows {
		rows[i].Value = care.Line{Label: row.Key, Value: row.Value}.Display(r)
	}
	return rows
}
