package report

import (
	"cmp"
	"time"
)

// maxClockGap is how far apart two future times may be to count as readings of one fast clock.
const maxClockGap = 24 * time.Hour

// limitTimes keeps a wrong clock at the hospital from outranking its later messages. Those state whole seconds.
func (p *Panel) limitTimes(arrival time.Time) {
	if p.Issued.After(arrival) {
		p.StatedIssued, p.Issued = p.Issued, arrival.Truncate(time.Second)
	}
	if p.Sent.After(arrival) {
		p.StatedSent, p.Sent = p.Sent, arrival.Truncate(time.Second)
	}
}

// limitTimes leaves Version as stated, so that a repeated message keeps its Key.
func (in *Incoming) limitTimes(arrival time.Time) {
	for i := range in.Panels {
		in.Panels[i].limitTimes(arrival)
	}
	if len(in.Panels) > 0 && in.Issued.After(arrival) {
		in.Issued = arrival.Truncate(time.Second)
	}
}

// compareTimes orders a new version's time against the filed one's, and is zero if their order is unknown. A stated
// time is set if it lay in the future: the true time is then only known to precede the arrival.
func compareTimes(at, stated, oldAt, oldStated time.Time) int {
	claimed, oldClaimed := cmp.Or(stated, at), cmp.Or(oldStated, oldAt)
	switch {
	case at.IsZero(), oldAt.IsZero():
		return 0
	case stated.IsZero() && oldStated.IsZero():
		return at.Compare(oldAt)
	case stated.IsZero():
		return max(at.Compare(oldAt), 0)
	case claimed.Sub(oldClaimed).Abs() < maxClockGap:
		return claimed.Compare(oldClaimed)
	}
	return 0
}
