package chart

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// addResults fills the laboratory measurements. They hold no proposal, which could pass for a normal result: checks
// find those in Summary.Samples.
func (f *PatientFacts) addResults() {
	for analyte, m := range map[clinical.LabMeasure]*Measurement{
		clinical.MeasureCreatinine: &f.Creatinine,
		clinical.MeasureEGFR:       &f.EGFR,
		clinical.MeasurePotassium:  &f.Potassium,
		clinical.MeasureALT:        &f.ALT,
		clinical.MeasureAST:        &f.AST,
		clinical.MeasureBilirubin:  &f.Bilirubin,
		clinical.MeasurePlatelets:  &f.Platelets,
	} {
		if e := f.Summary.Result(string(analyte)); e.Holds() {
			*m = Measurement{Value: e.Sample.Value, Source: StatementSource(&e.Statement)}
		} else {
			*m = Measurement{Unreadable: StatementSource(&e.Statement)}
		}
	}
}

// ProposeResults adds the results that an unsaved note names, so that a preview warns as the saved note will.
func (c *Course) ProposeResults(now time.Time, texts ...string) {
	now = now.In(care.Zone)
	var typed []summary.Statement
	for _, text := range texts {
		for _, s := range prose.Results(text, now) {
			s.ID, s.At = summary.DerivedID("", s.Passage), now
			s.Sample.Patient = clinical.Patient{Age: clinical.AgeAt(c.Birth, now), Sex: clinical.ParseSex(c.Sex)}
			typed = append(typed, s)
		}
	}
	s := &c.Facts.Summary
	unsaved := summary.Build(typed, s.Today)
	s.ProposedResults = append(unsaved.ProposedResults, s.ProposedResults...)
	s.CriticalResults = slices.Concat(s.CriticalResults, unsaved.CriticalResults)
}

// ResultSourceLabel tells staff, in zh-CN, that a result was typed in or is only proposed. It is empty otherwise.
func ResultSourceLabel(s *summary.Summary, source care.FactSource) string {
	for _, e := range slices.Concat(s.Results, s.ProposedResults) {
		switch {
		case e.Source != source.Ref:
		case e.Sample.Origin != "" && !e.Held:
			return e.Sample.Origin
		default:
			return SourceLabel(&e.Statement)
		}
	}
	return ""
}

// bannerEGFR gives the latest result, and the lowest unanswered proposal if that is lower.
func bannerEGFR(r protocol.Reader, person care.ID) (out []summary.Statement, _ error) {
	s, err := StaffSummary(care.WithoutProtected(r), person, summary.Result)
	if err != nil {
		return nil, err
	}
	latest := s.Result(summary.EGFR).Statement
	if latest.Status != "" {
		out = append(out, latest)
	}
	lowest := &latest
	for _, p := range s.Samples(summary.EGFR) {
		if lower := !lowest.Holds() || p.Sample.Value < lowest.Sample.Value; lower && p.Holds() {
			lowest = p
		}
	}
	if lowest.Reported() {
		out = append(out, *lowest)
	}
	return out, nil
}

// PregnancyForGrading gives the status that a reading or report may store. withheld says that a pregnancy is
// unconfirmed, or only in a specially protected note: its critical limits then apply, and nothing may say why.
func PregnancyForGrading(r protocol.Reader, person care.ID) (status PregnancyStatus, withheld bool, _ error) {
	actual, err := PregnancyOf(r, person)
	if err != nil {
		return "", false, err
	}
	if actual.Unconfirmed {
		return PregnancyUnknown, true, nil
	}
	if !actual.FromNote {
		return actual.Status, false, nil
	}
	shown, err := PregnancyOf(care.WithoutProtected(r), person)
	if shown.Unconfirmed {
		shown.Status = PregnancyUnknown
	}
	return shown.Status, shown.Status != PregnancyYes, err
}
