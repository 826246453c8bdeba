package report

import (
	"fmt"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/clinical"
)

// Kidney function that a doctor must act on. The limits are recalled, and not reviewed by a clinician.
const (
	failingEGFR = 15  // mL/min/1.73 m²; below it is KDIGO stage G5
	injuryShare = 0.5 // of the earlier eGFR; below it is "injury" by RIFLE (Bellomo et al., Crit Care 2004; 8: R204)

	baselineAge = 365 * 24 * time.Hour // of the earlier eGFR, at most
)

// kidneyFailureAlerts reports an eGFR, stated or estimated, of kidney failure. It is no critical value of the laboratory's.
func kidneyFailureAlerts(in *diagnosticreport.Incoming) []diagnosticreport.Alert {
	if egfr, _, found := lowestEGFR(in); found && egfr < failingEGFR {
		return []diagnosticreport.Alert{{Level: diagnosticreport.AlertSerious, Text: fmt.Sprintf("eGFR %d", int(egfr))}}
	}
	return nil
}

// kidneyInjuryAlerts reports an eGFR that has halved, unless it is one of kidney failure. The alert rests on another
// report too, so a correction of this one leaves it open for the doctor. It does not state the earlier value, which a
// reader of this report may not be allowed to see.
func kidneyInjuryAlerts(d *care.Deed, in *diagnosticreport.Incoming, person care.ID) ([]diagnosticreport.Alert, error) {
	egfr, at, found := lowestEGFR(in)
	if !found || egfr < failingEGFR {
		return nil, nil
	}
	s, err := chart.ShownSummary(d, person, summary.Result) // the alert must not rest on a protected result
	if err != nil {
		return nil, err
	}
	before := s.Result(summary.EGFR)
	otherReport := before.Source != diagnosticreport.ReportKind.Ref(ReportID(in.Source, in.Number))
	isBaseline := before.Holds() && otherReport && !before.At.After(at) && at.Sub(before.At) <= baselineAge
	if isBaseline && egfr < injuryShare*before.Sample.Value {
		return []diagnosticreport.Alert{{Level: diagnosticreport.AlertSerious, Text: fmt.Sprintf("eGFR %d (↓ > 50%%)", int(egfr))}}, nil
	}
	return nil, nil
}

// lowestEGFR also estimates one from each creatinine.
func lowestEGFR(in *diagnosticreport.Incoming) (lowest float64, at time.Time, found bool) {
	if in.Status == diagnosticreport.Cancelled {
		return 0, at, false
	}
	for _, s := range split(&in.Content, in.Panels) {
		for _, item := range s.items {
			which, value, readable := s.labResult(&item).Measure()
			if readable && which == clinical.MeasureCreatinine {
				which = clinical.MeasureEGFR
				value, readable = clinical.EstimateGFR(value, in.Patient.At(s.Taken()))
			}
			counts := readable && which == clinical.MeasureEGFR && item.Status != diagnosticreport.Cancelled && s.Status != diagnosticreport.Cancelled
			if counts && (!found || value < lowest) {
				lowest, at, found = value, s.Taken(), true
			}
		}
	}
	return lowest, at, found
}
