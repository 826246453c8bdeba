package triage

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/riskassessment"
)

var chartTimeline = chart.Timeline(chart.TimelineSource{Label: "导诊记录", Icon: "clipboard-list", Kind: riskassessment.KindAssessment}, timelineItem)

// timelineItem leaves out the generated suggestions, which could be mistaken for diagnoses.
func timelineItem(r protocol.Reader, _ care.ID, a *riskassessment.Assessment) (chart.Item, error) {
	if other, err := a.AboutAnother(r); other || err != nil {
		return chart.Item{}, err
	}
	return chart.Item{At: a.At, Title: "导诊记录", Path: staffPath + string(a.Person)}, nil
}
