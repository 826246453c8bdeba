package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical"
)

var dipstickGrades = []string{"", "阴性", "±", "+", "++", "+++", "++++"}

// entryItem is an analyte on the result form.
type entryItem struct {
	*clinical.Analyte
	inPanel bool // of the ordered test. The form keeps the other items folded
}

// entryItems gives every form all blood tests, so that no value has to go in the conclusion.
func entryItems(r *diagnosticreport.Report) (out []entryItem) {
	for i := range clinical.Analytes() {
		a := &clinical.Analytes()[i]
		if inPanel := slices.Contains(a.Forms, r.Service); inPanel || a.InBlood() {
			out = append(out, entryItem{a, inPanel})
		}
	}
	return out
}

func (t entryItem) prefix() string { return "item." + t.Field }

// in finds the item among those of a report. It is zero if they lack it.
func (t entryItem) in(saved []diagnosticreport.Item) diagnosticreport.Item {
	if i := slices.IndexFunc(saved, func(i diagnosticreport.Item) bool { return i.Code == t.LOINC }); i >= 0 {
		return saved[i]
	}
	return diagnosticreport.Item{}
}

func (t entryItem) row(saved []diagnosticreport.Item) analyteRow {
	was := t.in(saved)
	row := analyteRow{
		Value: screen.Field{Name: t.prefix() + ".value", Label: t.Label, Unit: t.Units[0], Value: was.Value, Optional: true},
	}
	if t.Reference == "" {
		row.Range = &screen.Field{Name: t.prefix() + ".range", Label: "参考范围", Value: was.Range, Optional: true}
	}
	if !t.IsNumber() {
		row.Value.Type = "select"
		for _, grade := range dipstickGrades {
			row.Value.Options = append(row.Value.Options, screen.Option{Value: grade, Label: grade})
		}
	}
	return row
}

// read checks a number as a result from paper is checked, and adds the flag that other systems read.
func (t entryItem) read(typed entryValue, confirmed bool, p clinical.Patient) (diagnosticreport.Item, error) {
	i := diagnosticreport.Item{Code: t.LOINC, Name: t.Label, Unit: unit(t.Units[0]), Value: strings.TrimSpace(clinical.FoldText(typed.Value))}
	if i.Value == "" {
		return i, nil
	}
	written := paperValue{Value: i.Value, Unit: t.Units[0], Range: strings.TrimSpace(typed.Range), Checked: confirmed}
	if t.IsNumber() {
		if err := written.check(t.Analyte, t.prefix()); err != nil {
			return i, err
		}
	} else if !slices.Contains(dipstickGrades, i.Value) {
		return i, protocol.Refuse("implausible", "读不懂这个结果。请只填数值，或从列表中选择").OnField(t.prefix() + ".value")
	}
	if i.Range = written.Range; t.Reference != "" {
		p.Pregnant = cmp.Or(p.Pregnant, clinical.No)
		i.Range = t.rangeFor(p)
	}
	i.Flag = diagnosticreport.Flag(clinical.LabResult{Code: i.Code, Name: i.Name, Value: i.Value, Unit: i.Unit, Range: i.Range}.Assess(p))
	return i, nil
}

// rangeFor is empty if the built-in range has no clause for the patient.
func (t entryItem) rangeFor(p clinical.Patient) string {
	if !t.IsNumber() {
		return t.Reference
	}
	if low, high, ok := clinical.LabInterval(t.Reference, p); ok {
		return fmt.Sprintf("%g-%g", low, high)
	}
	return ""
}

// items keeps the empty items of a partly filled panel, so that the report does not read as all normal.
func (in *entryInput) items(r *diagnosticreport.Report) (out []diagnosticreport.Item, wrong error) {
	patient, unknown, typed := r.Patient, maps.Clone(in.Items), false
	patient.WithheldPregnancy = false // the stored ranges would disclose it
	for _, t := range entryItems(r) {
		item, err := t.read(in.Items[t.Field], in.Checked, patient.At(r.Collected))
		wrong = care.JoinRefusals(wrong, err)
		if t.inPanel || item.Value != "" {
			out, typed = append(out, item), typed || item.Value != ""
		}
		delete(unknown, t.Field)
	}
	if len(unknown) > 0 {
		return nil, protocol.Refuse("no-test", "没有这个检验项目，请重新打开页面")
	}
	if !typed {
		out = nil
	}
	return out, care.JoinRefusals(wrong, checkConclusion(in.Conclusion, out))
}

// checkConclusion refuses a value that only the conclusion has, since nothing would assess it.
func checkConclusion(conclusion string, items []diagnosticreport.Item) (wrong error) {
	for _, named := range prose.NamedValues(conclusion) {
		stated, _ := clinical.ParseQuantity(named.Text, "")
		entered := func(a *clinical.Analyte) bool {
			value, isNumber := clinical.ParseQuantity(entryItem{Analyte: a}.in(items).Value, "")
			return isNumber && value == stated
		}
		if !slices.ContainsFunc(named.Analytes, entered) {
			const words = "结论里写了这一项的数值，那里的数值不会被判读。请填在这一栏；不是本次结果的，请从结论里删去"
			field := entryItem{Analyte: named.Analytes[0]}.prefix() + ".value"
			wrong = care.JoinRefusals(wrong, protocol.Refuse("value-in-text", words).OnField(field))
		}
	}
	return wrong
}
