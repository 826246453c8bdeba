package retry

import (
	"math"
	"testing"
	"time"
)

func TestDelayDoublesUpToItsLimit(t *testing.T) {
	for failures, seconds := range map[int]time.Duration{-1: 1, 0: 1, 1: 2, 4: 16, 5: 30, 64: 30, math.MaxInt: 30} {
		if got := Delay(time.Second, 30*time.Second, failures); got != seconds*time.Second {
			t.Errorf("after %d failures: %v, want %d s", failures, got, seconds)
		}
	}
	if got := Delay(time.Hour, time.Minute, 0); got != time.Minute {
		t.Errorf("a first delay above the limit: %v", got)
	}
}
