package medicationlist

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
)

func TestOnlyAUseOfTheLastMinuteIsJudgedAtPresent(t *testing.T) {
	midnight := time.Date(2030, 1, 7, 0, 0, 0, 0, care.Zone)
	for _, c := range []struct{ now, used, want time.Duration }{
		{now: 9 * time.Hour, used: 9*time.Hour - 30*time.Second, want: 9 * time.Hour},
		{now: 9 * time.Hour, used: 8 * time.Hour, want: 8 * time.Hour},
		{now: 10 * time.Second, used: -10 * time.Second, want: -10 * time.Second},
	} {
		r := readerAt(onDate{now: midnight.Add(c.now)}, midnight.Add(c.used))
		if got := r.Now().Sub(midnight); got != c.want {
			t.Errorf("at %v, a use at %v is judged at %v", c.now, c.used, got)
		}
	}
}
