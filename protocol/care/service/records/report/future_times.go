package report

import (
	"cmp"
	"time"
)

// maxClockGap is how far apart two future times may be to count as readings of one fast clock.
const maxClockGap = 24 * time.Hour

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
