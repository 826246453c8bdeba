package driver_test

import (
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/devices/driver"
	"xiangyi/devices/monitor"
	"xiangyi/devices/sim"
)

var (
	morning = time.Date(2030, 3, 4, 8, 0, 0, 0, time.UTC)
	noLog   = slog.New(slog.DiscardHandler)
)

func TestAChangedOffsetNeedsConfirmation(t *testing.T) {
	for name, c := range map[string]struct {
		every        time.Duration
		behind       []time.Duration // seconds, like offset and jump
		offset, jump time.Duration
	}{
		"steadily wrong":      {time.Minute, []time.Duration{1500}, 1500, 0},
		"one late message":    {time.Minute, []time.Duration{0, 1500}, 0, 1500},
		"two":                 {time.Minute, []time.Duration{0, 1500, 1500}, 0, 1500},
		"set back":            {time.Minute, []time.Duration{0, 1500, 1501, 1500}, 1500, 0},
		"a burst":             {time.Second, []time.Duration{0, 240, 240, 240, 240}, 0, 240},
		"prompt ones between": {time.Minute, []time.Duration{0, 240, 240, 0, 240}, 0, 240},
		"a growing delay":     {time.Minute, []time.Duration{0, 2, 4, 6, 8, 10, 12}, 0, 12},
		"set forward":         {time.Minute, []time.Duration{0, -3600}, 0, -3600},
		"set right":           {time.Minute, []time.Duration{1500, 0}, 0, 0},
		"fast, and as late":   {time.Minute, []time.Duration{-240, 0}, -240, 240},
		"drift":               {24 * time.Hour, []time.Duration{0, 5, 10, 15}, 15, 0},
	} {
		dir := t.TempDir()
		var got driver.ClockState
		for i, behind := range c.behind { // the station restarts before each message
			now := morning.Add(time.Duration(i) * c.every)
			got = driver.LoadClocks(dir, noLog).Observe("d", now.Add(-behind*time.Second), now, 0)
		}
		if got.Offset.Round(time.Second) != c.offset*time.Second || got.Jump.Round(time.Second) != c.jump*time.Second {
			t.Errorf("%s: offset %v, jump %v", name, *got.Offset, got.Jump)
		}
	}
}

func TestAClockThatWasNeverSetHoldsNothingBack(t *testing.T) {
	var clocks driver.Clocks
	shown := time.Date(2000, 1, 1, 0, 0, 40, 0, time.UTC)
	for _, now := range []time.Time{morning, morning.Add(time.Hour)} {
		if got := clocks.Observe("d", shown, now, 0); !shown.Add(*got.Offset).Equal(now) {
			t.Errorf("at %v the offset is %v", now, *got.Offset)
		}
	}
}

func TestMeasurementTimesEstablishALargeOffsetOnlyByAgreeing(t *testing.T) {
	var clocks driver.Clocks
	for i := range 5 {
		now := morning.Add(time.Duration(i) * 71 * time.Second)
		if got := clocks.ObserveMeasured("slow", now.Add(time.Second-time.Hour), now); (got.Offset != nil) != (i >= 2) {
			t.Errorf("reading %d of a steadily wrong clock: %+v", i, got)
		}
		if got := clocks.ObserveMeasured("coarse", now.Add(-time.Hour).Truncate(time.Minute), now); got.Offset != nil {
			t.Errorf("times without seconds gave the offset %v", *got.Offset)
		}
		stored := now.Add(-time.Hour + time.Duration(i)*10*time.Second)
		if got := clocks.ObserveMeasured("stored", stored, now); got.Offset != nil {
			t.Errorf("stored readings gave the offset %v", *got.Offset)
		}
		shown := now.Truncate(time.Minute)
		if got := clocks.ObserveMeasured("minutes", shown, now); !shown.Add(*got.Offset).Equal(now) {
			t.Errorf("a time without seconds seems old: offset %v at %v", *got.Offset, now)
		}
	}
}

func TestADamagedClocksFileIsReplaced(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, driver.ClocksFile), []byte(`{"d":{"kno`), 0o600); err != nil {
		t.Fatal(err)
	}
	driver.LoadClocks(dir, noLog).Observe("d", morning, morning, 0)
	if driver.LoadClocks(dir, noLog).State("d").Offset == nil {
		t.Error("the offset was not kept")
	}
}

func TestAnHL7MessageIsStoredHoweverOld(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		k := at(t, monitor.ORU)
		defer k.stop()
		conn := k.line()
		k.write(conn, monitor.Simulated.Says(sim.Person(1, time.Now())))
		k.write(conn, message(time.Now().AddDate(0, -2, 0), 182, 93))
		k.want(3)
	})
}
