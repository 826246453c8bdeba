package report

import "testing"

func TestEachPanelIsGradedByItsOwnExamination(t *testing.T) {
	panel := func(title, conclusion string) Incoming {
		return Incoming{Content: Content{Service: title, Title: title, Status: Final, Conclusion: conclusion}}
	}
	specimen, scan := panel("病理检查", "急性单纯性阑尾炎"), panel("头颅CT", "右侧团状高密度影，考虑出血")
	if got := highest(specimen.Alerts()); got != AlertUnassessed {
		t.Errorf("a removed appendix has level %d, want an ordinary task", got)
	}
	both := Join(specimen, scan)
	if got := both.Alerts(); got[0] != (Alert{AlertCritical, "出血"}) || got[1].Level == AlertCritical {
		t.Errorf("got %v, want only the bleeding to be critical", got)
	}
}
