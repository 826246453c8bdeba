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

// templateItem is a row of entry_templates.txt, or an analyte of entry_panels.txt.
type templateItem struct {
	Item
	key, likely string
	analyte     *summary.Analyte // its reference range is typed from the printout
}

// template is empty for a test whose result is a conclusion or a photo.
func (r *Report) template() []templateItem {
	if items := templateOf(r.Service); len(items) > 0 {
		return items
	}
	return panelOf(r.Title)
}

func templateOf(testType string) (out []templateItem) {
	for _, row := range summary.Rows(templateTable) {
		if row[0] == testType {
			item := Item{Code: row[2], Name: row[3], Unit: row[4], Range: row[5]}
			out = append(out, templateItem{Item: item, key: row[1], likely: row[6]})
		}
	}
	return out
}

func (t *templateItem) prefix() string { return "item." + t.key }

// in finds the item among those of a report. It is zero if they lack it.
func (t *templateItem) in(saved []Item) Item {
	if i := slices.IndexFunc(saved, func(i Item) bool { return i.Code == t.Code }); i >= 0 {
		return saved[i]
	}
	return Item{}
}

func (t *templateItem) rangeField(saved []Item) screen.Field {
	return screen.Field{Name: t.prefix() + ".range", Label: "参考范围", Value: t.in(saved).Range, Optional: true}
}

func (t *templateItem) field(saved []Item) screen.Field {
	f := screen.Field{Name: t.prefix() + ".value", Label: t.Name, Unit: unitWords(t.Unit), Value: t.in(saved).Value, Optional: true}
	if t.likely == "" && t.analyte == nil {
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
	i.Flag = i.assessed(p)
	return i
}

func (i *Item) assessed(p clinical.Patient) Flag {
	return Flag(clinical.LabResult{Code: i.Code, Name: i.Name, Value: i.Value, Unit: i.Unit, Range: i.Range}.Assess(p))
}

// read checks what was typed for the item. An analyte is checked and graded as a result from paper is.
func (t *templateItem) read(typed entryValue, confirmed bool, p clinical.Patient) (Item, error) {
	value := strings.TrimSpace(clinical.FoldText(typed.Value))
	if t.analyte == nil {
		if refusal := t.check(value, confirmed); refusal != nil {
			return Item{}, refusal.OnField(t.prefix() + ".value")
		}
		return t.filled(value, p), nil
	}
	i := t.Item
	if value == "" {
		return i, nil
	}
	i.Value, i.Range = value, strings.TrimSpace(typed.Range)
	i.Flag = i.assessed(p)
	return i, paperValue{Value: i.Value, Unit: i.Unit, Range: i.Range, Checked: confirmed}.check(t.analyte, t.prefix())
}

// items keeps the empty items of a partly filled template, so that the report does not read as all normal.
func (in *entryInput) items(r *Report) (out []Item, wrong error) {
	patient, unknown, typed := r.Patient, maps.Clone(in.Items), false
	patient.withheldPregnancy = false // the stored ranges would disclose it
	for _, t := range r.template() {
		item, err := t.read(in.Items[t.key], in.Checked, patient.at(r.Collected))
		wrong = care.JoinRefusals(wrong, err)
		out, typed = append(out, item), typed || item.Value != "" || err != nil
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
