package referral

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

var chartTimeline = chart.Timeline(chart.TimelineSource{Label: "转诊", Icon: "hospital", Kind: KindProgress}, timelineItem)

func timelineItem(r protocol.Reader, id care.ID, _ *struct{}) (chart.Item, error) {
	p, err := load(r, id)
	if err != nil || p.State == Draft {
		return chart.Item{}, err
	}
	item := chart.Item{At: p.At, Title: p.Recipient, Path: p.Path()}
	item.Locked, err = care.LockedRef(r, LetterKind.Ref(id))
	return item.Marked(p.Status()), err
}
