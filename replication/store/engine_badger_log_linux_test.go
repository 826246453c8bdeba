package store

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The kernel shows MADV_RANDOM as the flag rr. The log that takes the commits has it from the start, and after each
// change of memtable.
func TestTheMemtablesLogIsNotReadAhead(t *testing.T) {
	dir, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	e, err := openBadger(quiet(CoreOptions{Dir: dir, Small: true}), func(err error) { t.Error(err) })
	if err != nil {
		t.Fatal(err)
	}
	defer e.close()
	seen := map[string]bool{}
	for n := 0; len(seen) < 3; n++ {
		logs, _ := filepath.Glob(filepath.Join(dir, "*.mem"))
		if newest := slices.Max(logs); !seen[newest] {
			seen[newest] = true
			if flags := mappingFlags(t, newest); !slices.Contains(flags, "rr") {
				t.Errorf("%s is mapped with %v", filepath.Base(newest), flags)
			}
		}
		rows := e.begin(true)
		if err := rows.set(fmt.Append(nil, n), bytes.Repeat([]byte{1}, 500<<10)); err != nil {
			t.Fatal(err)
		}
		if err := rows.commit(); err != nil {
			t.Fatal(err)
		}
	}
}

func mappingFlags(t *testing.T, path string) []string {
	t.Helper()
	maps, err := os.ReadFile("/proc/self/smaps")
	if err != nil {
		t.Fatal(err)
	}
	found := regexp.MustCompile(`(?s)` + regexp.QuoteMeta(path) + `\n.*?VmFlags:([^\n]*)`).FindSubmatch(maps)
	if found == nil {
		t.Fatalf("%s is not mapped", path)
	}
	return strings.Fields(string(found[1]))
}
