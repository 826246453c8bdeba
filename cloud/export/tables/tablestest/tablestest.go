// Package tablestest loads exported tables into the real sqlite3 and PostgreSQL programs, with the documented commands.
package tablestest

import (
	"bytes"
	"encoding/csv"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"xiangyi/cloud/export/tables"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// SkipNothing fails an export at the first fault.
func SkipNothing(_ string, _ protocol.Ref, fault error) error { return fault }

// Export writes the tables, the audit log and the workbooks into a new directory.
func Export(t *testing.T, store protocol.Store, services []care.Service) (dir string, written []tables.Table) {
	t.Helper()
	dir = t.TempDir()
	create := func(name string) (io.WriteCloser, error) {
		if err := os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700); err != nil {
			return nil, err
		}
		return os.Create(filepath.Join(dir, name))
	}
	check(t, store.View(t.Context(), func(r protocol.Reader) (err error) {
		view := func(look func(protocol.Reader) error) error { return store.View(t.Context(), look) }
		if _, isModel := store.(*caretest.Model); isModel {
			shared := Share(r)
			r, view = shared, shared.View
		}
		written, err = tables.Write(t.Context(), r, view, services, create, SkipNothing)
		return err
	}))
	items, err := store.Next(t.Context(), 0, int(store.Last()), func(*protocol.Change) bool { return false })
	check(t, err)
	audit, err := tables.Audit(t.Context(), func(yield func(protocol.Change, error) bool) {
		for _, item := range items {
			if !yield(item.Change, nil) {
				return
			}
		}
	}, create)
	check(t, err)
	written = append(written, audit)
	for _, table := range written {
		if table.Name != "" {
			checkKey(t, filepath.Join(dir, table.File), table)
		}
	}
	return dir, written
}

// checkKey makes every test that exports a test of every table's key.
func checkKey(t *testing.T, file string, table tables.Table) {
	t.Helper()
	raw, err := os.ReadFile(file)
	check(t, err)
	rows, err := csv.NewReader(bytes.NewReader(raw)).ReadAll()
	check(t, err)
	keys := make([]string, len(rows))
	for name := range strings.SplitSeq(table.Key, ", ") {
		at := slices.Index(rows[0], name)
		if at < 0 {
			t.Fatalf("%s has no column %q for its key", table.Name, name)
		}
		for i, row := range rows {
			if keys[i] += row[at] + "|"; row[at] == "" {
				t.Errorf("%s: row %d has no %s", table.Name, i, name)
			}
		}
	}
	seen := map[string]bool{}
	for _, key := range keys {
		if seen[key] {
			t.Errorf("%s has the key %s twice", table.Name, key)
		}
		seen[key] = true
	}
}

// Query runs SQL. It gives a line for each row, with | between values and NULL for a missing one.
type Query func(sql string) string

// Database loads the tables of an export.
type Database func(t *testing.T, dir string) Query

// SQLite skips the test without the program sqlite3, unless REQUIRE_PEERS or INTEROP is set.
func SQLite(t *testing.T, dir string) Query {
	t.Helper()
	if os.Getenv("REQUIRE_PEERS")+os.Getenv("INTEROP") == "" {
		if _, err := exec.LookPath("sqlite3"); err != nil {
			t.Skip("sqlite3 is not installed")
		}
	}
	file := filepath.Join(t.TempDir(), "county.db")
	run(t, command(t, filepath.Join(dir, "tables"), "sqlite3", file, ".read load-sqlite.sql"))
	return func(sql string) string {
		t.Helper()
		return run(t, command(t, dir, "sqlite3", "-nullvalue", "NULL", file, sql))
	}
}

// command has an environment of its own, so that no PGHOST or start-up file changes what it does.
func command(t *testing.T, dir, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir, cmd.Env = dir, []string{"PATH=" + os.Getenv("PATH"), "HOME=" + dir, "LC_ALL=C"}
	return cmd
}

// run fails on a warning too: sqlite3 only warns of a malformed record.
func run(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	var warnings bytes.Buffer
	cmd.Stderr = &warnings
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, &warnings)
	}
	if warnings.Len() > 0 {
		t.Fatalf("%s warns:\n%s", cmd, &warnings)
	}
	return strings.TrimSuffix(string(out), "\n")
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
