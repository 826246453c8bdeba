package report

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/clinical"
)

// adapter reads reports as key results, and as answers to rechecks. Preliminary results count, and so do critical ones
// that no doctor has handled, so the results are not for a resident's page.
var adapter = care.StatementAdapter{
	Facts: []summary.Fact{summary.Result, summary.Recheck},
	Kinds: []protocol.Kind{diagnosticreport.KindReport},
	Read:  statements,
}

func statements(rd protocol.Reader, person care.ID, wanted []summary.Fact) (out []summary.Statement, _ error) {
	since, err := chart.RechecksSince(rd, person, wanted)
	if err != nil {
		return nil, err
	}
	if since.IsZero() && !slices.Contains(wanted, summary.Result) {
		return nil, nil
	}
	who, err := care.ReadOrNone(rd, care.ResidentKind, person)
	if err != nil {
		return nil, err
	}
	all, err := specimensOf(rd, person)
	if err != nil {
		return nil, err
	}
	m := measurer{diagnosticreport.Patient{Birth: who.Birth, Sex: who.Sex}, map[clinical.LabResult]string{}, map[string]string{}}
	for i := range all {
		s := &all[i]
		out = append(out, m.results(s)...)
		if !since.IsZero() && !s.Taken().Before(since) {
			out = append(out, summary.Examined(s.ref, s.Taken(), m.examined(s)))
		}
	}
	return out, nil
}

// specimen is a panel that was not cancelled, with the items that have a value.
type specimen struct {
	section
	report    *diagnosticreport.Report
	ref       protocol.Ref
	protected bool
}

// specimensOf lists the latest first.
func specimensOf(rd protocol.Reader, person care.ID) (out []specimen, _ error) {
	found, err := care.RecordsOf(rd, diagnosticreport.ReportKind, person)
	if err != nil {
		return nil, err
	}
	for _, f := range found {
		r := f.Value
		if f.Conflicted() {
			if r, err = newest(&f.Record); err != nil {
				return nil, err
			}
		}
		withdrawn, protected, err := r.NoteState(rd)
		if err != nil {
			return nil, err
		}
		for _, s := range split(&r.Content, r.Panels) {
			s.items = slices.DeleteFunc(s.items, func(i diagnosticreport.Item) bool { return i.Status == diagnosticreport.Cancelled || i.Value == "" })
			if !withdrawn && r.Status != diagnosticreport.Cancelled && s.Status != diagnosticreport.Cancelled {
				out = append(out, specimen{s, &r, f.Ref, protected || care.Locked(&f.Record)})
			}
		}
	}
	sorting.SortStableFunc(out, func(a, b specimen) int { return b.Taken().Compare(a.Taken()) })
	return out, nil
}

// measurer identifies each test once, and converts only an analyte's latest day: every patient banner runs it.
type measurer struct {
	patient  diagnosticreport.Patient
	analytes map[clinical.LabResult]string // by a result without its value
	latest   map[string]string             // day, by analyte
}

func (m measurer) identify(s *specimen, i *diagnosticreport.Item) (analyte string, r clinical.LabResult) {
	r = clinical.LabResult{Code: i.Code, Name: i.Name, Unit: i.Unit, Range: i.Range, Context: s.Title + " " + s.Specimen}
	analyte, known := m.analytes[r]
	if !known {
		if a := r.CheckedAnalyte(); a != nil {
			analyte = a.Key
		}
		m.analytes[r] = analyte
	}
	r.Value = i.Value
	return analyte, r
}

func (m measurer) results(s *specimen) (out []summary.Statement) {
	day := s.Taken().In(care.Zone).Format(time.DateOnly)
	for _, item := range s.items {
		analyte, result := m.identify(s, &item)
		if analyte == "" || day < m.latest[analyte] {
			continue
		}
		sample := summary.Sample{Text: item.Value, Unit: unitWords(item.Unit), Day: day, DayOnly: isTranscribed(&s.report.Content)}
		measure, value, readable := result.Measure()
		if readable {
			sample.Value, sample.Patient = value, m.patient.At(s.Taken())
		}
		if readable || measure == "" {
			sample.Graded = s.assess(item, cmp.Or(s.report.Patient, m.patient)).assessment
		}
		sample.Origin, sample.Issuer = originOf(s.report)
		v := summary.NewResult(analyte, sample)
		if measure == "" { // only its grade counts
			if _, isNumber := clinical.ParseQuantity(item.Value, ""); !isNumber && sample.Graded == clinical.NotAssessed {
				continue // 标本不合格 outdates no critical value
			}
			v.Status = summary.Active
		}
		m.latest[analyte] = day
		v.ID = summary.DerivedID(s.ref.ID, s.Key, analyte, item.Value)
		v.Person, v.Source, v.At, v.Protected = s.report.Person, s.ref, s.Taken(), s.protected
		out = append(out, v)
	}
	return out
}

// examined names what has a result. A remark such as 标本不合格 is none.
func (m measurer) examined(s *specimen) (names []string) {
	for _, item := range s.items {
		if _, isNumber := clinical.ParseQuantity(item.Value, ""); isNumber {
			analyte, _ := m.identify(s, &item)
			names = append(names, item.Name, "<"+analyte+">")
		}
	}
	if len(names) > 0 || s.Conclusion != "" {
		names = append(names, s.Title)
	}
	return names
}
