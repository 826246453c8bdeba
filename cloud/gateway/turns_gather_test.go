package gateway

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestFramesWaitOnlyBrieflyForSmallOnesInFlight(t *testing.T) {
	for _, c := range []struct {
		frames, size int
		commit, wait time.Duration
	}{
		{1, 200, time.Hour, 0},
		{4, 64 << 10, time.Hour, 0},
		{4, 200, 3 * time.Millisecond, 3 * time.Millisecond},
		{4, 200, time.Hour, gatherTime},
	} {
		synctest.Test(t, func(t *testing.T) {
			turns := newTurns()
			for range c.frames {
				turns.put(arrival{site: "v01", size: c.size, enter: func(done func()) { time.AfterFunc(c.commit, done) }})
			}
			go turns.run(t.Context().Done())
			synctest.Wait()
			began, entered := time.Now(), make(chan time.Duration)
			turns.put(arrival{site: "v02", size: 200, enter: func(func()) { entered <- time.Since(began) }})
			if wait := <-entered; wait != c.wait {
				t.Errorf("%+v: waited %v", c, wait)
			}
			time.Sleep(time.Second)
		})
	}
}

// Refused frames leave the doorway at once, so it does not bound a group.
func TestEveryFrameIsFlushedInABoundedGroup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const frames = 3*doorwayFrames + 1
		turns := newTurns()
		var unflushed, flushed int
		turns.flush = func() {
			if unflushed > doorwayFrames {
				t.Errorf("a group of %d frames", unflushed)
			}
			flushed, unflushed = flushed+unflushed, 0
		}
		for range frames {
			turns.put(arrival{site: "v01", size: 200, enter: func(done func()) { unflushed++; done() }})
		}
		go turns.run(t.Context().Done())
		synctest.Wait()
		if flushed != frames {
			t.Errorf("%d of %d frames were flushed", flushed, frames)
		}
	})
}
