package blobs

import (
	"context"
	"log/slog"
	"testing"
	"time"
)

func TestScrubFindsADamagedChunkAndTheCourierFetchesIt(t *testing.T) {
	county, o := open(t, options(t.TempDir(), "county")), options(t.TempDir(), "n2")
	here, data := open(t, o), photo(1, 2*ChunkSize)
	ref := put(t, county, data)
	put(t, here, data)
	flipByte(t, files(t, here, packs)[0], 100)
	waits := 0
	c := Courier{
		Mover: *mover(here, &wire{far: &Keeper{Store: county}}),
		Log:   slog.New(slog.DiscardHandler),
		Look:  func(context.Context) ([]Errand, error) { return []Errand{{Ref: ref.String()}}, nil },
		Scrub: func(Ref) bool { return true },
		Wait: func(ctx context.Context, _ int) error {
			if waits++; waits == 1 { // only the damage ends this wait
				<-ctx.Done()
				return ctx.Err()
			}
			return errDone
		},
	}
	wants(t, c.Run(t.Context()), errDone)
	same(t, here, ref, data)
	if here.Damaged() != 1 {
		t.Errorf("%d damaged files are counted", here.Damaged())
	}
}

func TestDamageIsRememberedForAWeekAcrossRestarts(t *testing.T) {
	o := options(t.TempDir(), "v01")
	now := o.Now()
	o.Now = func() time.Time { return now }
	s := open(t, o)
	ref := put(t, s, photo(1, ChunkSize))
	flipByte(t, files(t, s, packs)[0], 100)
	s.verify(ref)
	for _, step := range []struct {
		after time.Duration
		want  int
	}{{6 * 24 * time.Hour, 1}, {2 * 24 * time.Hour, 0}} {
		now = now.Add(step.after)
		if got := open(t, o).Damaged(); got != step.want {
			t.Errorf("on %s, %d damaged files are counted, want %d", now, got, step.want)
		}
	}
}
