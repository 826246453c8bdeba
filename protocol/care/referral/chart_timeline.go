package referral

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var chartTimeline = care.Timeline(care.ChartTimeline{Label: "转诊", Icon: "hospital", Kind: KindProgress}, timelineItem)

func timelineItem(r protocol.Reader, id care.ID, _ *struct{}) (care.ChartItem, error) {
	p, err := load(r, id)
	if err != nil || p.State == Draft {
		return care.ChartItem{}, err
	}
	item := care.ChartItem{At: p.At, Title: p.Recipient, Path: p.Path()}
	item.Locked, err = care.LockedRef(r, protocol.Ref{Kind: KindLetter, ID: id})
	return item.Marked(p.Status()), err
}
