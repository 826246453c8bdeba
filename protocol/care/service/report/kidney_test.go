package report

import "testing"

func TestCorrectionWithdrawsTheAlertOfKidneyFailure(t *testing.T) {
	version := func(egfr string) *Report {
		in := Incoming{Content: Content{Status: Final, Items: []Item{{Name: "eGFR", Value: egfr, Unit: "mL/min/1.73m²"}}}}
		return &Report{Content: in.Content, Alerts: in.Alerts()}
	}
	mistyped, corrected := version("12"), version("120")
	if highest(mistyped.Alerts) != AlertSerious {
		t.Errorf("an eGFR of 12 has the alerts %v", mistyped.Alerts)
	}
	corrected.inherit(mistyped, false, true)
	if highest(corrected.Alerts) >= AlertSerious {
		t.Errorf("the corrected report has the alerts %v", corrected.Alerts)
	}
}
