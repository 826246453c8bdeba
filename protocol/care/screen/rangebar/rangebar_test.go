package rangebar

import (
	"math"
	"testing"

	"xiangyi/protocol/care/screen"
)

func TestBarAgreesWithTheMark(t *testing.T) {
	const noBar = -1
	warn, unassessed := &screen.Mark{Kind: screen.Warn}, &screen.Mark{Kind: screen.Info}
	for name, c := range map[string]struct {
		value, low, high float64
		mark             *screen.Mark
		want             int
	}{
		"in the middle":         {5, 4, 6, nil, 50},
		"on the limit":          {6, 4, 6, &screen.Mark{Kind: screen.Good}, 75},
		"just above":            {6.001, 4, 6, warn, 78},
		"just below":            {3.999, 4, 6, warn, 22},
		"far above":             {600, 4, 6, warn, 97},
		"far below":             {-600, 4, 6, warn, 3},
		"inside, but flagged":   {5, 4, 6, warn, noBar},
		"inside, not assessed":  {5, 4, 6, unassessed, noBar},
		"outside, yet unmarked": {7, 4, 6, nil, noBar},
		"empty range":           {4, 4, 4, nil, noBar},
		"not a number":          {math.NaN(), 4, 6, warn, noBar},
	} {
		got := noBar
		if bar := New(c.value, c.low, c.high, c.mark); bar != nil {
			got = bar.Value
		}
		if got != c.want {
			t.Errorf("%s: the marker is at %d, want %d", name, got, c.want)
		}
	}
}
