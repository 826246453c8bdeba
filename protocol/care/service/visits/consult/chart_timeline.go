package consult

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screening"
)

var chartTimeline = chart.Timeline(chart.TimelineSource{Label: "问诊记录", Icon: "message-circle", Kind: consultation.KindCase}, timelineItem)

// timelineItem links to the patient's list, since only its participants may open a case.
func timelineItem(r protocol.Reader, _ care.ID, c *consultation.Case) (item chart.Item, err error) {
	other, err := screening.OtherPatient(r, c.Person, consultation.CaseKind.Ref(c.ID))
	if err != nil && !isRefusal(err) {
		return item, err
	}
	if other != "" || c.Cause == causeOtherPatient {
		return item, nil
	}
	item = chart.Item{At: c.At, Title: rulesOf(c).Title, Path: "/consult/person/" + string(c.Person)}
	if c.State == consultation.Closed {
		item = item.Marked(statusMark(c, false, false))
	}
	item.Detail, err = staffName(r, c.Doctor)
	return item, err
}
