package ops

import (
	"context"
	"log/slog"
	"runtime"
	"testing"
	"testing/synctest"
	"time"
)

// forecastAfter starts one process a day, and returns what the last one says.
func forecastAfter(t *testing.T, days int, used func(day int) uint64) (m Machine) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		for day := range days {
			disk := func(string) (uint64, uint64, error) { return used(day), 10_000, nil }
			f := NewForecast(dir, disk, time.Now, slog.New(slog.DiscardHandler))
			ctx, cancel := context.WithTimeout(t.Context(), 24*time.Hour-time.Minute)
			_ = f.Run(ctx) // it ends with the context
			cancel()
			time.Sleep(time.Minute)
			m = Machine{Capacity: f.newest.Load()}
		}
	})
	return m
}

func TestTheForecastFollowsThePresentRate(t *testing.T) {
	steady := func(day int) uint64 { return 940 + 10*uint64(day) }
	for name, c := range map[string]struct {
		days int
		used func(day int) uint64
		want int // -1: not known
	}{
		"too few samples": {6, steady, -1},
		"steady":          {7, steady, 900},
		"a test restore":  {7, func(day int) uint64 { return steady(day) + map[int]uint64{5: 900}[day] }, 900},
		"no growth":       {7, func(int) uint64 { return 500 }, maxDays},
		"shrinking":       {7, func(day int) uint64 { return 500 - uint64(day) }, maxDays},
		"full":            {7, func(int) uint64 { return 10_001 }, 0},
		"faster of late":  {70, func(day int) uint64 { return 2000 + 100*uint64(max(day-39, 0)) }, 50},
	} {
		disk := forecastAfter(t, c.days, c.used).Resources()[0]
		if disk.Known != (c.want >= 0) || disk.Known && disk.Days != c.want {
			t.Errorf("%s: %+v, want %d days", name, disk, c.want)
		}
	}
}

func TestTheLimitsOfTheProcessAreMeasured(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("needs /proc")
	}
	m := forecastAfter(t, 1, func(int) uint64 { return 1 })
	if len(m.Resources()) != 3 || m.FirstToRunOut().Known {
		t.Fatalf("%+v", m.Resources())
	}
	for _, r := range m.Resources() {
		if r.Used == 0 || r.Limit <= r.Used {
			t.Errorf("%+v", r)
		}
	}
}
