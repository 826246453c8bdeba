package report

import (
	"cmp"
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical"
)

//go:embed entry_templates.txt
var templateTable string

var dipstickGrades = []string{"", "阴性", "±", "+", "++", "+++", "++++"}

// templateItem is a row of entry_templates.txt.
type templateItem struct {
	Item
	key, likely string
}

// templateOf is empty for a test whose result is a conclusion or a photo.
func templateOf(testType string) (out []templateItem) {
	for _, row := range summary.Rows(templateTable) {
		if row[0] == testType {
			out = append(out, templateItem{Item{Code: row[2], Name: row[3], Unit: row[4], Range: row[5]}, row[1], row[6]})
		}
	}
	return out
}

func (t *templateItem) field(saved []Item) screen.Field {
	f := screen.Field{Name: "item." + t.key + ".value", Label: t.Name, Unit: unitWords(t.Unit), Optional: true}
	if i := slices.IndexFunc(saved, func(i Item) bool { return i.Code == t.Code }); i >= 0 {
		f.Value = saved[i].Value
	}
	if t.likely == "" {
		f.Type = "select"
		for _, grade := range dipstickGrades {
			f.Options = append(f.Options, screen.Option{Value: grade, Label: grade})
		}
	}
	return f
}

func (t *templateItem) check(value string, confirmed bool) *protocol.Refusal {
	q, isNumber := clinical.ParseQuantity(value, "")
	likely := clinical.LabResult{Value: value, Range: t.likely}.Assess(clinical.Patient{}) == clinical.Normal
	switch {
	case value == "", t.likely == "" && slices.Contains(dipstickGrades, value):
		return nil
	case t.likely == "", !isNumber, q.Value < 0, len(value) > maxPaperText:
		return protocol.Refuse("implausible", "读不懂这个结果。请只填数值，或从列表中选择")
	case !likely && !confirmed:
		return protocol.Refuse("result-unlikely", "这个数值很少见。请核对小数点和单位；确实无误，请勾选后再保存")
	}
	return nil
}

// filled has the patient's own range, if there is one, and the flag that other systems read.
func (t *templateItem) filled(value string, p clinical.Patient) Item {
	i := t.Item
	i.Value, p.Pregnant = value, cmp.Or(p.Pregnant, clinical.No)
	if low, high, ok := clinical.LabInterval(t.Range, p); ok {
		i.Range = fmt.Sprintf("%g-%g", low, high)
	} else if t.likely != "" {
		i.Range = ""
	}
	i.Flag = Flag(clinical.LabResult{Code: i.Code, Name: i.Name, Value: value, Unit: i.Unit, Range: i.Range}.Assess(p))
	return i
}

// items keeps the empty items of a partly filled template, so that the report does not read as all normal.
func (in *entryInput) items(r *Report) (out []Item, wrong error) {
	patient, unknown, typed := r.Patient, maps.Clone(in.Items), false
	patient.withheldPregnancy = false // the stored ranges would disclose it
	for _, t := range templateOf(r.Service) {
		value := strings.TrimSpace(clinical.FoldText(in.Items[t.key].Value))
		if refusal := t.check(value, in.Checked); refusal != nil {
			wrong = care.JoinRefusals(wrong, refusal.OnField(t.field(nil).Name))
		}
		out, typed = append(out, t.filled(value, patient.at(r.Collected))), typed || value != ""
		delete(unknown, t.key)
	}
	if len(unknown) > 0 {
		return nil, protocol.Refuse("no-test", "没有这个检验项目，请重新打开页面")
	}
	if !typed {
		return nil, nil
	}
	return out, wrong
}
