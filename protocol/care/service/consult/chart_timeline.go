package consult

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screening"
)

var chartTimeline = chart.Timeline(chart.TimelineSource{Label: "问诊记录", Icon: "message-circle", Kind: KindCase}, timelineItem)

// timelineItem links to the patient's list, since only its participants may open a case.
func timelineItem(r protocol.Reader, _ care.ID, c *Case) (item chart.Item, err error) {
	other, err := screening.OtherPatient(r, c.Person, Ref(c.ID))
	if err != nil && !isRefusal(err) {
		return item, err
	}
	if other != "" || c.Cause == causeOtherPatient {
		return item, nil
	}
	item = chart.Item{At: c.At, Title: c.rules().Title, Path: "/consult/person/" + string(c.Person)}
	if c.State == Closed {
		item = item.Marked(c.status(false, false))
	}
	item.Detail, err = staffName(r, c.Doctor)
	return item, err
}
