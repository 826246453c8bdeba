package ledger

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/badger/v4"

	"xiangyi/cloud/archive"
	"xiangyi/protocol"
)

// backupFolder holds empty files with the names of backups.
type backupFolder struct {
	*testing.T
	place archive.Folder
}

// add stores a full backup of a day in 2030 with one increment, and a marker unless that is empty.
func (f backupFolder) add(node string, day int, marker string) {
	at := time.Date(2030, 1, day, 2, 0, 0, 0, time.UTC)
	whole := wholeName(node, at)
	names := []string{whole, linkName(whole, 1, at.Add(time.Hour))}
	if marker != "" {
		names = append(names, markerName(whole, marker))
	}
	for _, name := range names {
		if err := os.WriteFile(filepath.Join(string(f.place), name), nil, 0o600); err != nil {
			f.Fatal(err)
		}
	}
}

// rotated lists what remains of a node after n1 rotates: the dates, with a + for those that have increments.
func (f backupFolder) rotated(node string, r Retention) string {
	if err := rotate(f.Context(), f.place, "n1", r); err != nil {
		f.Fatal(err)
	}
	all, err := ownChains(f.Context(), f.place, node)
	if err != nil {
		f.Fatal(err)
	}
	var out []string
	for _, c := range all {
		out = append(out, c.Until().Format("0102")+strings.Repeat("+", len(c.Links)))
	}
	return strings.Join(out, " ")
}

func TestRotationDeletesOnlyBehindAProvenBackup(t *testing.T) {
	const untested = ""
	for name, c := range map[string]struct {
		days []string
		want string
	}{
		"none is proven":         {[]string{untested, untested, failedEnd, untested}, "0101+ 0102+ 0103+ 0104+"},
		"newer ones fail":        {[]string{provenEnd, provenEnd, failedEnd, failedEnd}, "0101+ 0102+ 0103+ 0104+"},
		"proven again":           {[]string{provenEnd, failedEnd, untested, provenEnd}, "0101+ 0104+"},
		"from an older release":  {[]string{untested, untested, untested, provenEnd}, "0103+ 0104+"},
		"the newest is untested": {[]string{provenEnd, provenEnd, provenEnd, untested}, "0102+ 0103+ 0104+"},
	} {
		f := backupFolder{t, archive.Folder(t.TempDir())}
		for i, marker := range c.days {
			f.add("n1", i+1, marker)
			f.add("n1-b", i+1, provenEnd)
		}
		if got := f.rotated("n1", Retention{Keep: 2}); got != c.want {
			t.Errorf("%s: kept %s, want %s", name, got, c.want)
		}
		if got := f.rotated("n1-b", Retention{Keep: 2}); got != "0101+ 0102+ 0103+ 0104+" {
			t.Errorf("%s: another node keeps %s", name, got)
		}
	}
}

func TestRotationKeepsWeeklyAndMonthlyBackups(t *testing.T) {
	f, got := backupFolder{t, archive.Folder(t.TempDir())}, ""
	for day := 1; day <= 115; day++ { // to Thursday 25 April
		f.add("n1", day, provenEnd)
		got = f.rotated("n1", Retention{Keep: 2, Weekly: 3, Monthly: 3})
	}
	if want := "0201 0301 0401 0408 0415 0422 0424+ 0425+"; got != want {
		t.Errorf("kept %s, want %s", got, want)
	}
	if left := files(t, string(f.place)); len(left) != 2*8+2 {
		t.Errorf("files: %v", left)
	}
}

// loseRows deletes a run of rows below the store, as a scan that skips a damaged block would.
func loseRows(t *testing.T, l *Ledger) {
	h, err := l.shelf.take()
	if err != nil {
		t.Fatal(err)
	}
	defer h.give()
	err = h.Badger().Update(func(txn *badger.Txn) error {
		var keys [][]byte
		it := txn.NewIterator(badger.IteratorOptions{})
		for it.Rewind(); it.Valid(); it.Next() {
			keys = append(keys, it.Item().KeyCopy(nil))
		}
		it.Close()
		for _, key := range keys {
			if key[0] == keys[0][0] {
				if err := txn.Delete(key); err != nil {
					return err
				}
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestIncompleteBackupFailsItsProofAndDisplacesNothing(t *testing.T) {
	place := archive.Folder(t.TempDir())
	_, leader, last := chained(t, place)
	if _, found, err := NewestProven(t.Context(), place); found || err != nil {
		t.Fatalf("proven before its test: %v", err)
	}
	if err := leader.ProveBackup(t.Context(), place, last.Whole); err != nil {
		t.Fatal(err)
	}
	err := leader.ProveBackup(t.Context(), place, "n1-missing.xyb")
	if err == nil || errors.Is(err, ErrUnsound) {
		t.Errorf("a file that cannot be read is judged: %v", err)
	}
	before := files(t, string(place))

	loseRows(t, leader.Ledger)
	bad, err := leader.BackupTo(t.Context(), place, time.Unix(1e9, 0), 1) // in the same second as the good one
	if !errors.Is(err, ErrUnsound) {
		t.Fatalf("a backup that lacks rows: %v", err)
	}
	want := slices.Concat(before, []string{markerName(bad.Name, failedEnd), bad.Name})
	if got := files(t, string(place)); !slices.Equal(got, want) {
		t.Errorf("files %v, want %v", got, want)
	}
	if c, found, err := NewestProven(t.Context(), place); !found || c.Whole != last.Whole || len(c.Links) != 2 {
		t.Errorf("newest proven: %+v, %v", c, err)
	}
	if _, err := os.Stat(filepath.Join(leader.opts.Dir, scratchName)); err == nil {
		t.Error("the scratch directory remains")
	}
}

// alteringPlace stores one byte more than it is given.
type alteringPlace struct{ archive.Place }

func (p alteringPlace) Put(ctx context.Context, name string, write func(io.Writer) error) error {
	return p.Place.Put(ctx, name, func(w io.Writer) error {
		if _, err := w.Write([]byte{0}); err != nil {
			return err
		}
		return write(w)
	})
}

func TestIncrementIsReadBackAndNeedsItsWholeChain(t *testing.T) {
	place := archive.Folder(t.TempDir())
	c, leader, last := chained(t, place)
	before := files(t, string(place))
	v := c.village("v04", 1)
	v.note(protocol.Clinical, "one more")
	c.expect(c.submit(leader, v.frame(protocol.Clinical, 1, 1)), protocol.OK, 1)
	_, err := leader.BackupSince(t.Context(), alteringPlace{place}, last, time.Unix(2e9, 0))
	if after := files(t, string(place)); !errors.Is(err, ErrBackup) || !slices.Equal(after, before) {
		t.Errorf("an altered increment: %v, leaving %v", err, after)
	}
	if err := place.Remove(t.Context(), before[0]); err != nil {
		t.Fatal(err)
	}
	if _, err := leader.BackupSince(t.Context(), place, last, time.Unix(2e9, 0)); !errors.Is(err, ErrWhole) {
		t.Errorf("without the first increment: %v", err)
	}
}
