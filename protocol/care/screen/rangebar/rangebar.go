// Package rangebar places a result on a bar that shows its reference range. The template "ui/range-bar" draws it.
package rangebar

import (
	"math"

	"xiangyi/protocol/care/screen"
)

// The range takes the middle half of the bar. All positions are in percent of the bar's width.
const (
	start, width = 25, 50
	margin       = 3 // between the value's marker and an end of the bar, or a limit that the value exceeds
)

// Bar holds the positions of the range and of the value.
type Bar struct{ Start, Width, Value int }

// New returns the bar of a value, or nil if the range is empty or the bar would contradict the result's mark. The mark
// rests on more than this range, and a value that is critical or not assessed must not look normal.
func New(value, low, high float64, mark *screen.Mark) *Bar {
	share := (value - low) / (high - low)
	if high <= low || math.IsNaN(share) {
		return nil
	}
	inside := low <= value && value <= high
	normal := mark == nil || mark.Kind == screen.Good
	if inside != normal {
		return nil
	}
	at := start + width*share
	switch {
	case value < low:
		at = max(margin, min(at, start-margin))
	case value > high:
		at = min(100-margin, max(at, start+width+margin))
	}
	return &Bar{Start: start, Width: width, Value: int(math.Round(at))}
}
