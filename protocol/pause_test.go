package protocol

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestLoopsThatBeginApartTickTogether(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		midnight := time.Now()
		time.Sleep(300 * time.Millisecond)
		for _, step := range []struct{ interval, want time.Duration }{
			{time.Second, time.Second},
			{2 * time.Second, 2 * time.Second},
			{time.Second, 3 * time.Second},
			{2 * time.Second, 4 * time.Second},
		} {
			time.Sleep(UntilTick(step.interval))
			if got := time.Since(midnight); got != step.want {
				t.Fatalf("a tick of %v came at %v, want %v", step.interval, got, step.want)
			}
		}
	})
}
