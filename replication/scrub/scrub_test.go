package scrub

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol/seal"
)

// items is data to check, one item a piece.
type items struct {
	mu      sync.Mutex
	checked []time.Time // last, by item
	reads   int
	bad     map[int]bool
	err     error
}

func (d *items) grow(n int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.checked = append(d.checked, make([]time.Time, n)...)
}

func (d *items) step(_ context.Context, after []byte, _ int64) (Piece, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	i := int(Number(after))
	if d.err != nil || i >= len(d.checked) {
		return Piece{Next: after, End: true}, d.err
	}
	d.checked[i] = time.Now()
	d.reads++
	piece := Piece{Next: Position(uint64(i + 1)), Cost: 1, End: i+1 == len(d.checked)}
	if d.bad[i] {
		piece.Fault = fmt.Sprint("item ", i)
	}
	return piece, nil
}

// run is a process that lives for some time. It returns the job's last status, and the number of items read.
func (d *items) run(t *testing.T, dir string, length time.Duration) (Status, int) {
	t.Helper()
	newest := func(context.Context) ([]byte, error) { return Position(uint64(len(d.checked))), nil }
	job := Job{Name: "items", Budget: 10, Every: Day, Pass: d.step, New: d.step, Newest: newest}
	r := Open(filepath.Join(dir, "CHECKS"), seal.Derived(seal.Secrets{}), time.Now, slog.New(slog.DiscardHandler), job)
	ctx, cancel := context.WithTimeout(t.Context(), length)
	defer cancel()
	d.reads = 0
	if err := r.Run(ctx); !errors.Is(err, context.DeadlineExceeded) {
		t.Fatal(err)
	}
	return r.Status()[0], d.reads
}

func TestADaysWorkIsBoundedAndTheOldestCheckIsTrue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, dir := &items{}, t.TempDir()
		d.grow(35)
		for day := range 60 {
			s, reads := d.run(t, dir, Day)
			if want := 10 + min(day, 1)*3; reads != want {
				t.Fatalf("day %d: %d items were read, want %d", day, reads, want)
			}
			if s.Oldest.IsZero() != (day < 4) {
				t.Fatalf("day %d: the oldest check is of %v", day, s.Oldest)
			}
			if day >= 4 {
				oldest := time.Now()
				for _, at := range d.checked {
					if at.Before(oldest) {
						oldest = at
					}
				}
				if oldest.Before(s.Oldest) || oldest.Sub(s.Oldest) > Day {
					t.Fatalf("day %d: the oldest check is of %v, and is reported as of %v", day, oldest, s.Oldest)
				}
			}
			d.grow(3)
		}
	})
}

func TestASmallStoreIsCheckedOnceADayHoweverOftenItRestarts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, dir := &items{}, t.TempDir()
		d.grow(4)
		if _, reads := d.run(t, dir, 59*time.Minute); reads != 0 {
			t.Errorf("%d items were read in the first hour", reads)
		}
		for start := range 24 {
			want := 0
			if start%12 == 0 {
				want = 4
			}
			if _, reads := d.run(t, dir, 2*time.Hour); reads != want {
				t.Errorf("start %d: %d items were read, want %d", start, reads, want)
			}
		}
	})
}

func TestABacklogOfNewDataIsLeftToThePass(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, dir := &items{}, t.TempDir()
		d.run(t, dir, Day)
		d.grow(500)
		if _, reads := d.run(t, dir, Day); reads != 20 {
			t.Errorf("%d items were read after a refill, want twice the budget", reads)
		}
		d.grow(1)
		if d.run(t, dir, Day); d.checked[500].IsZero() {
			t.Error("the next day's item waits behind the backlog")
		}
	})
}

func TestAFaultStaysUntilItsPieceIsSound(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, dir := &items{bad: map[int]bool{15: true}}, t.TempDir()
		d.grow(100)
		for day, want := range []string{"", "item 15", "item 15", ""} {
			d.bad[15] = day < 3
			if s, _ := d.run(t, dir, Day); s.Fault != want {
				t.Errorf("day %d: fault %q, want %q", day, s.Fault, want)
			}
		}
	})
}

func TestLateChecksAreReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, dir := &items{}, t.TempDir()
		d.grow(5000)
		if s, _ := d.run(t, dir, MaxAge); s.Overdue || s.Stalled || !s.Oldest.IsZero() {
			t.Errorf("within the first pass: %+v", s)
		}
		if s, _ := d.run(t, dir, Day); !s.Overdue || s.Stalled {
			t.Errorf("the first pass is too long: %+v", s)
		}
		d.err = errors.New("unreadable")
		if s, _ := d.run(t, dir, MaxStall+2*Day); !s.Stalled {
			t.Errorf("every piece fails: %+v", s)
		}
	})
}

func TestUnreadableProgressBeginsAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, dir := &items{}, t.TempDir()
		d.grow(4)
		for _, text := range []string{`{"items":{"At":`, "null", ""} {
			if err := os.WriteFile(filepath.Join(dir, "CHECKS"), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
			if _, reads := d.run(t, dir, 2*time.Hour); reads != 4 {
				t.Errorf("%q: %d items were read", text, reads)
			}
		}
	})
}

func TestProgressInClearIsContinuedAndThenEncrypted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, dir := &items{}, t.TempDir()
		path := filepath.Join(dir, "CHECKS")
		d.grow(35)
		d.run(t, dir, Day)
		sealed, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		plain, err := seal.Open(Open(path, seal.Derived(seal.Secrets{}), time.Now, nil).key, sealed, nil)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, plain, 0o600); err != nil {
			t.Fatal(err)
		}
		d.run(t, dir, Day)
		if d.checked[19].IsZero() {
			t.Error("the pass began again")
		}
		if file, _ := os.ReadFile(path); len(file) == 0 || json.Valid(file) {
			t.Errorf("the file is not encrypted: %s", file)
		}
	})
}
