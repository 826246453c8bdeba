package report

import (
	"testing"

	"xiangyi/protocol/care/records/diagnosticreport"
)

func TestEachPanelIsGradedByItsOwnExamination(t *testing.T) {
	panel := func(title, conclusion string) diagnosticreport.Incoming {
		return diagnosticreport.Incoming{Content: diagnosticreport.Content{Service: title, Title: title, Status: diagnosticreport.Final, Conclusion: conclusion}}
	}
	specimen, scan := panel("病理检查", "急性单纯性阑尾炎"), panel("头颅CT", "右侧团状高密度影，考虑出血")
	if got := highest(AlertsOf(&specimen)); got != diagnosticreport.AlertUnassessed {
		t.Errorf("a removed appendix has level %d, want an ordinary task", got)
	}
	both := Join(specimen, scan)
	if got := AlertsOf(&both); got[0] != (diagnosticreport.Alert{Level: diagnosticreport.AlertCritical, Text: "出血"}) || got[1].Level == diagnosticreport.AlertCritical {
		t.Errorf("got %v, want only the bleeding to be critical", got)
	}
}
