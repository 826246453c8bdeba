package report

import (
	"testing"

	"xiangyi/protocol/care/records/diagnosticreport"
)

func TestCorrectionWithdrawsTheAlertOfKidneyFailure(t *testing.T) {
	version := func(egfr string) *diagnosticreport.Report {
		in := diagnosticreport.Incoming{Content: diagnosticreport.Content{Status: diagnosticreport.Final, Items: []diagnosticreport.Item{{Name: "eGFR", Value: egfr, Unit: "mL/min/1.73m²"}}}}
		return &diagnosticreport.Report{Content: in.Content, Alerts: AlertsOf(&in)}
	}
	mistyped, corrected := version("12"), version("120")
	if highest(mistyped.Alerts) != diagnosticreport.AlertSerious {
		t.Errorf("an eGFR of 12 has the alerts %v", mistyped.Alerts)
	}
	inheritAlerts(corrected, mistyped, false, true)
	if highest(corrected.Alerts) >= diagnosticreport.AlertSerious {
		t.Errorf("the corrected report has the alerts %v", corrected.Alerts)
	}
}
