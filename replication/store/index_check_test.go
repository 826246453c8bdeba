package store

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
)

// rowOf is the stored row by which a ward finds a visit.
func rowOf(t *testing.T, c *Core, ward string, id protocol.ID) (key []byte) {
	t.Helper()
	view(t, c, func(s *Snapshot) error {
		p, err := s.plan(protocol.Query{Kind: "visit", Index: "day", Match: []string{ward}})
		for row := range s.walkIndex(p) {
			if row.id == id {
				key = append(append(slices.Clone(p.prefix), number(row.time)...), id...)
			}
		}
		return err
	})
	if key == nil {
		t.Fatalf("%s is not in %s", id, ward)
	}
	return key
}

func TestARowThatSomebodyTookOutIsNoticedAndComesBack(t *testing.T) {
	d := openDB(t, stationOptions(t.TempDir()))
	const visits = 700 // more than a piece
	for i := range visits {
		do(t, d, order, putVisit(protocol.ID(fmt.Sprint("r", i)), []string{"east", "west"}[i%2]))
	}
	if found, err := d.CheckRows(t.Context(), 0); len(found) > 0 || err != nil {
		t.Fatalf("nobody touched them: %v, %v", found, err)
	}
	gone, moved := rowOf(t, d.core, "east", "r620"), rowOf(t, d.core, "east", "r8")
	update(t, d.core, func(b *Batch) error {
		if err := b.delete(gone); err != nil {
			return err
		}
		return b.set(append(moved[:len(moved)-len("r8")], "r9"...), nil) // r9 was in the west
	})
	must(t, d.Verify(t.Context())) // the journal says nothing of it
	faults, err := d.CheckRows(t.Context(), 0)
	must(t, err)
	var words []string
	for _, f := range faults {
		words = append(words, f.Error())
	}
	if want := []string{"an index leads to visit/r9, and should not", `index "day" of visit does not lead to r620 any more`}; !slices.Equal(words, want) {
		t.Errorf("found %q, want %q", words, want)
	}
	view(t, d.core, func(s *Snapshot) error {
		if east := found(t, s, "east"); !slices.Contains(east, "r620") || slices.Contains(east, "r9") || len(east) != visits/2 {
			t.Errorf("%d visits are found in the east, r620 %v, r9 %v", len(east), slices.Contains(east, "r620"), slices.Contains(east, "r9"))
		}
		return nil
	})
	if found, err := d.CheckRows(t.Context(), 0); len(found) > 0 || err != nil {
		t.Errorf("after that: %v, %v", found, err)
	}
}

func TestMissingRowIsMendedWithoutRebuildingItsKind(t *testing.T) {
	d := openDB(t, stationOptions(t.TempDir()))
	for _, id := range []protocol.ID{"stays", "moves"} {
		do(t, d, order, putVisit(id, "east"))
		key := rowOf(t, d.core, "east", id)
		update(t, d.core, func(b *Batch) error { return b.delete(key) })
	}
	var faults []RowFault
	view(t, d.core, func(s *Snapshot) (err error) {
		faults, err = s.CheckRows(t.Context(), 0)
		return err
	})
	if len(faults) != 2 {
		t.Fatalf("found %v, want two faults", faults)
	}
	do(t, d, order, putVisit("moves", "west"))
	update(t, d.core, func(b *Batch) error { return b.MendRows(faults) })
	view(t, d.core, func(s *Snapshot) error {
		left, err := s.CheckRows(t.Context(), 0) // fails during a rebuild
		if len(left) > 0 {
			t.Errorf("left after mending: %v", left)
		}
		return err
	})
}

func TestAWholeIndexThatIsGoneIsMadeAnew(t *testing.T) {
	d := openDB(t, stationOptions(t.TempDir()))
	for i := range 300 {
		do(t, d, order, putVisit(protocol.ID(fmt.Sprint("r", i)), "east"))
	}
	before := rowsOf(t, d.core)
	update(t, d.core, func(b *Batch) error {
		var keys [][]byte
		err := b.each([]byte{rowIndex}, func(key, _ []byte) error { keys = append(keys, append([]byte{rowIndex}, key...)); return nil })
		for _, key := range keys {
			if err == nil {
				err = b.delete(key)
			}
		}
		return err
	})
	found, err := d.CheckRows(t.Context(), 0)
	must(t, err)
	if len(found) == 0 || rowsOf(t, d.core) != before {
		t.Errorf("%d were named, and %d of %d rows stand again", len(found), rowsOf(t, d.core), before)
	}
}

func TestRowsAreCheckedEachDay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var asked atomic.Int32
		w := &RowWatch{Now: time.Now, Log: slog.New(slog.DiscardHandler), Check: func(context.Context, time.Duration) ([]RowFault, error) {
			if asked.Add(1) == 2 {
				return []RowFault{{Ref: visitRef("r1"), Index: "day"}}, nil
			}
			return nil, nil
		}}
		ctx, cancel := context.WithCancel(t.Context())
		go func() { _ = w.Run(ctx) }()
		time.Sleep(24 * time.Hour)
		synctest.Wait()
		if s := w.State(); asked.Load() != 1 || s.Checked.IsZero() || s.Rows != 0 {
			t.Errorf("after a day it was asked %d times: %+v", asked.Load(), s)
		}
		time.Sleep(2 * 24 * time.Hour)
		synctest.Wait()
		if s := w.State(); asked.Load() != 3 || s.Rows != 1 || !s.Checked.After(s.Altered) {
			t.Errorf("after three days it was asked %d times, and what was found is forgotten: %+v", asked.Load(), s)
		}
		cancel()
		synctest.Wait()
	})
}
