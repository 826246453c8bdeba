package store

import (
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/replication/scrub"
)

// checkDay runs a day's checks as a new process would, and returns their costs by name.
func checkDay(t *testing.T, d *DB, dir string, b scrub.Budget) (map[string]int64, RowState) {
	t.Helper()
	rows := &RowWatch{Now: time.Now, Log: slog.New(slog.DiscardHandler)}
	all, err := scrub.Open(filepath.Join(dir, "CHECKS"), d.core.opts.Keys, time.Now, rows.Log, d.Jobs(rows, b.Or(scrub.StationBudget))...).RunDay(t.Context())
	must(t, err)
	costs := map[string]int64{}
	for _, s := range all {
		costs[s.Name] = s.Cost
	}
	return costs, rows.State()
}

func TestOldIndexRowsAreMendedWhenTheirTurnComes(t *testing.T) {
	d, dir, budget := openDB(t, stationOptions(t.TempDir())), t.TempDir(), scrub.Budget{Records: 20, Rows: 20}
	for i := range 100 {
		do(t, d, order, putVisit(protocol.ID(fmt.Sprintf("r%02d", i)), []string{"east", "west"}[i%2]))
	}
	gone, moved := rowOf(t, d.core, "east", "r90"), rowOf(t, d.core, "east", "r08")
	update(t, d.core, func(b *Batch) error {
		if err := b.delete(gone); err != nil {
			return err
		}
		return b.set(append(moved[:len(moved)-len("r08")], "r09"...), nil) // r09 was in the west
	})
	var found []string
	for day := 0; day <= rowsOf(t, d.core)/20+1; day++ {
		costs, state := checkDay(t, d, dir, budget)
		if costs["records"] != 20 || costs["index-rows"] != 20 {
			t.Fatalf("day %d cost %v", day, costs)
		}
		if state.Rows > 0 {
			found = append(found, state.First)
		}
		if day == 0 && len(found) > 0 && found[0][0] == 'i' {
			t.Fatalf("the first day has reached r90: %v", found)
		}
	}
	slices.Sort(found)
	want := []string{"an index leads to visit/r09, and should not", `index "day" of visit does not lead to r90 any more`}
	if !slices.Equal(found, want) {
		t.Errorf("found %q, want %q", found, want)
	}
	if faults, err := d.CheckRows(t.Context(), 0); len(faults) > 0 || err != nil {
		t.Errorf("afterwards: %v, %v", faults, err)
	}
}

func TestANewRecordsIndexRowIsCheckedOnTheNextDay(t *testing.T) {
	d, dir, budget := openDB(t, stationOptions(t.TempDir())), t.TempDir(), scrub.Budget{Records: 5, Rows: 5}
	for i := range 40 {
		do(t, d, order, putVisit(protocol.ID(fmt.Sprintf("r%02d", i)), "east"))
	}
	checkDay(t, d, dir, budget)
	do(t, d, order, putVisit("r99", "east"))
	gone := rowOf(t, d.core, "east", "r99")
	update(t, d.core, func(b *Batch) error { return b.delete(gone) })
	if costs, state := checkDay(t, d, dir, budget); state.Rows != 1 || costs["records"] != 6 {
		t.Errorf("cost %v, found %+v", costs, state)
	}
}
