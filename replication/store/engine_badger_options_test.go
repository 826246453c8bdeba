package store

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

// A station serves for years: its records must not become more files than a machine opens.
func TestTablesGrowWithAStationsRecords(t *testing.T) {
	dir := t.TempDir()
	for n, want := range []int64{0: 1 << 19, 1: 1 << 19, 2: 1 << 20, 6: 2 << 20} { // of 1 GB each
		if want == 0 {
			continue
		}
		for i := range n {
			f, err := os.Create(filepath.Join(dir, fmt.Sprintf("%06d.sst", i)))
			if err != nil {
				t.Fatal(err)
			}
			if err := f.Truncate(1 << 20 * 1000); err != nil { // takes no room
				t.Fatal(err)
			}
			if err := f.Close(); err != nil {
				t.Fatal(err)
			}
		}
		if got := smallTable(dir); got != want {
			t.Errorf("with %d GB tables have %d bytes, want %d", n, got, want)
		}
	}
}

// Each table takes a descriptor and a mapping, so a large county needs large ones: in a running
// store and in one that is loaded from a dump.
func TestTablesGrowWithANodesRecords(t *testing.T) {
	for total, want := range map[int64]int64{0: 16 << 20, 500 * 20 << 20: 20 << 20, 3 << 40: 64 << 20} {
		dir := t.TempDir()
		name := filepath.Join(dir, "000001.sst")
		if err := os.WriteFile(name, nil, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := os.Truncate(name, total); err != nil { // takes no room
			t.Skipf("no sparse file of %d bytes: %v", total, err)
		}
		if got := badgerOptions(quiet(CoreOptions{Dir: dir})).BaseTableSize; got != want {
			t.Errorf("a store of %d bytes has tables of %d, want %d", total, got, want)
		}
	}
	if got := bulkLoadOptions(CoreOptions{}).BaseTableSize; got != 64<<20 {
		t.Errorf("a dump is loaded into tables of %d bytes", got)
	}
}
