package round

import "time"

// clockTolerance covers a slow transfer and a week's drift.
const clockTolerance = 2 * time.Minute

// phoneClock is what the phone's clock showed at three moments, in Unix milliseconds.
type phoneClock struct{ packed, visited, sent int64 }

// visitTime corrects the phone's time of a visit by its offset from the server, at packing or at sending. It is zero if
// the two offsets disagree, and both or neither give a time between packing and arrival.
func (c phoneClock) visitTime(packed, arrived time.Time) time.Time {
	visited := time.UnixMilli(c.visited)
	byPacking := packed.Add(visited.Sub(time.UnixMilli(c.packed)))
	bySending := arrived.Add(visited.Sub(time.UnixMilli(c.sent)))
	fits := func(t time.Time) bool {
		return !t.Before(packed.Add(-clockTolerance)) && !t.After(arrived.Add(clockTolerance))
	}
	agree := byPacking.Sub(bySending).Abs() <= clockTolerance
	var at time.Time
	switch {
	case fits(byPacking) && (agree || !fits(bySending)):
		at = byPacking
	case fits(bySending) && !fits(byPacking):
		at = bySending
	default:
		return time.Time{}
	}
	switch {
	case at.After(arrived):
		return arrived
	case at.Before(packed):
		return packed
	}
	return at
}
