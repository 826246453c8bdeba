package report

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/clinical"
)

// A result from paper is a preliminary report without a reviewer. It is therefore checked and graded, and
// neither shown to the resident nor sent to another system.
const (
	paperSource = "(paper)" // not a valid ID, so no organisation has it
	paperLabel  = "纸质结果转录"

	maxPaperYears = 5
	maxPaperText  = 20 // characters of a value or range
)

func isTranscribed(c *diagnosticreport.Content) bool { return c.Source == paperSource }

type paperValue struct {
	Value string `json:"value,omitempty"`
	Unit  string `json:"unit,omitempty"`
	Range string `json:"range,omitempty"`

	Checked bool `json:"checked,omitzero"` // the doctor has compared an unlikely value with the paper
}

// answerInput names results that one note proposes, by their summary.Entry.Handle.
type answerInput struct {
	care.AboutPerson
	Entries []string `json:"entry,omitempty"`
	InVisit bool     `json:"inVisit,omitzero"` // the form was opened from the patient's visit, and returns to it
}

type paperInput struct {
	answerInput
	Day string `json:"day" form:"day"` // of sampling

	Report  care.ID `json:"report,omitempty"` // that is corrected; empty for a new result
	Version int64   `json:"version,omitzero"` // of it, as the form showed

	EGFR       paperValue `json:"egfr,omitzero"`
	Creatinine paperValue `json:"creatinine,omitzero"`
	Potassium  paperValue `json:"potassium,omitzero"`
	ALT        paperValue `json:"alt,omitzero"`
	AST        paperValue `json:"ast,omitzero"`
	Bilirubin  paperValue `json:"bilirubin,omitzero"`
	Platelets  paperValue `json:"platelets,omitzero"`

	Other map[string]paperValue `json:"other,omitempty"` // the other tests, by key
}

func paperTests() []clinical.Analyte {
	return slices.DeleteFunc(slices.Clone(clinical.Analytes()), func(a clinical.Analyte) bool { return !a.InBlood() })
}

// fieldOf is the prefix of a test's fields in paperInput.
func fieldOf(a *clinical.Analyte) string {
	if a.IsMeasure {
		return a.Key
	}
	return "other." + a.Key
}

// items does not ask again about an unlikely value that is among those saved.
func (in *paperInput) items(saved []diagnosticreport.Item) (items []diagnosticreport.Item, wrong error) {
	values := map[string]paperValue{
		"egfr": in.EGFR, "creatinine": in.Creatinine, "potassium": in.Potassium, "alt": in.ALT, "ast": in.AST,
		"bilirubin": in.Bilirubin, "platelets": in.Platelets,
	}
	for key, v := range in.Other {
		values["other."+key] = v
	}
	for _, a := range paperTests() {
		v := values[fieldOf(&a)]
		delete(values, fieldOf(&a))
		v.Value, v.Range = strings.TrimSpace(clinical.FoldText(v.Value)), strings.TrimSpace(v.Range)
		if was, ok := paperItem(saved, &a); ok && was.Value == v.Value && was.Unit == v.Unit {
			v.Checked = true
		}
		if v.Value+v.Range != "" {
			wrong = care.JoinRefusals(wrong, v.check(&a, fieldOf(&a)))
			items = append(items, diagnosticreport.Item{Code: a.LOINC, Name: a.Label, Value: v.Value, Unit: v.Unit, Range: v.Range})
		}
	}
	if len(values) > 0 {
		return nil, protocol.Refuse("no-test", "没有这个检验项目，请重新打开页面")
	}
	if len(items) == 0 {
		return nil, protocol.Refuse("no-result", "请至少填写一项结果").OnField("egfr.value")
	}
	return items, wrong
}

func (v paperValue) check(a *clinical.Analyte, field string) error {
	value, possible := a.Convert(v.Value, v.Unit)
	ranged := clinical.LabResult{Value: "1", Range: v.Range}.Assess(clinical.Patient{}) != clinical.NotAssessed
	switch {
	case !slices.Contains(a.Units, v.Unit):
		return protocol.Refuse("result-unit", "请选择化验单上的单位").OnField(field + ".unit")
	case !possible || len([]rune(v.Value)) > maxPaperText:
		return protocol.Refuse("implausible", "按所选单位，这不是可能的数值。请核对数值和单位").OnField(field + ".value")
	case !a.Likely(value) && !v.Checked:
		const words = "按所选单位，这个数值很少见。请核对小数点和单位；确实无误，请勾选后再保存"
		return protocol.Refuse("result-unlikely", words).OnField(field + ".value")
	case v.Range != "" && !ranged || len([]rune(v.Range)) > maxPaperText:
		return protocol.Refuse("result-range", "参考范围请照 3.5-5.3 或 >90 的样子写，也可以不填").OnField(field + ".range")
	}
	return nil
}

func (in *paperInput) sampled(today time.Time, birth string) (time.Time, error) {
	day, _ := time.ParseInLocation(time.DateOnly, in.Day, care.Zone) // a malformed day is the zero time
	earliest := max(today.AddDate(-maxPaperYears, 0, 0).Format(time.DateOnly), birth)
	if day.IsZero() || day.After(today) || in.Day < earliest {
		return day, protocol.Refuse("sample-day", "采样日期应在 %s 至今天之间", earliest).OnField("day")
	}
	return day, nil
}

func transcribe(d *care.Deed, in paperInput) error {
	if in.Report != "" {
		return correctPaper(d, &in)
	}
	proposals, err := in.proposals(d)
	if err != nil {
		return err
	}
	patient, err := patientOf(d, in.Person, diagnosticreport.Patient{})
	if err != nil {
		return err
	}
	items, wrongItems := in.items(nil)
	day, wrongDay := in.sampled(care.Today(d), patient.Birth)
	if err := care.JoinRefusals(wrongDay, wrongItems); err != nil {
		return err
	}
	r, err := build(d, &diagnosticreport.Incoming{Patient: patient, Content: diagnosticreport.Content{
		Source:    paperSource,
		Number:    string(d.NewID()),
		Version:   1,
		Category:  diagnosticreport.Lab,
		Title:     paperLabel,
		Collected: day,
		Issued:    day,
		Issuer:    "非医院签发",
		Status:    diagnosticreport.Preliminary,
		Items:     items,
	}}, in.Person, d.Actor.ID)
	if err != nil {
		return err
	}
	draft := protocol.Draft{Ref: diagnosticreport.ReportKind.Ref(ReportID(r.Source, r.Number))}
	for _, p := range proposals {
		if r.Note, r.Person = p.Source.ID, p.Person; p.Protected {
			draft.Class = protocol.ClassSensitive
		}
	}
	draft.Subject = r.Person
	if _, err := care.Write(d, diagnosticreport.ReportKind, draft, r); err != nil {
		return err
	}
	if highest(r.Alerts) == diagnosticreport.AlertCritical {
		d.Hurry()
	}
	if in.InVisit && highest(r.Alerts) == diagnosticreport.AlertSerious { // its task would ask to read it and contact the patient
		err = markHandled(d, draft.Ref.ID, r, "接诊时录入")
	} else {
		err = alert(d, draft.Ref.ID, r, d.Now())
	}
	if err != nil {
		return err
	}
	return answerProposals(d, proposals, summary.Completed, draft.Ref)
}

func dismissProposals(d *care.Deed, in answerInput) error {
	proposals, err := in.proposals(d)
	if err != nil {
		return err
	}
	if len(proposals) == 0 {
		return noProposal()
	}
	return answerProposals(d, proposals, summary.InError, proposals[0].Source)
}

func noProposal() error {
	return protocol.Refuse("summary-changed", "这一项刚有变动，请核对后重新选择")
}

func (in answerInput) proposals(d *care.Deed) (out []summary.Entry, _ error) {
	for _, handle := range in.Entries {
		e, err := chart.ChosenEntry(d, in.Person, handle, summary.Result)
		if err != nil {
			return nil, err
		}
		if !e.Reported() || !proposalGroup(out).admits(&e) {
			return nil, noProposal()
		}
		out = append(out, e)
	}
	return out, nil
}

// answerProposals ends proposals for as long as source stands.
func answerProposals(d *care.Deed, proposals []summary.Entry, status summary.Status, source protocol.Ref) error {
	for _, p := range proposals {
		s := p.Decide(status, "")
		s.Source, s.Protected = source, p.Protected
		if _, err := chart.RecordStatement(d, s); err != nil {
			return err
		}
	}
	return nil
}
