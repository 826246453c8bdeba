package ledger

import (
	"crypto/rand"
	"strings"
	"testing"

	"github.com/dgraph-io/badger/v4"
)

// takesOut deletes some index rows on a node's disk, as who can write there would.
func takesOut(t *testing.T, m *member, rows int) {
	t.Helper()
	h, err := m.shelf.take()
	if err != nil {
		t.Fatal(err)
	}
	defer h.give()
	err = h.Badger().Update(func(txn *badger.Txn) error {
		it := txn.NewIterator(badger.IteratorOptions{Prefix: []byte("i")})
		var keys [][]byte
		for it.Rewind(); it.Valid() && len(keys) < rows; it.Next() {
			keys = append(keys, it.Item().KeyCopy(nil))
		}
		it.Close()
		if len(keys) < rows {
			t.Fatalf("only %d index rows stand there", len(keys))
		}
		for _, key := range keys {
			if err := txn.Delete(key); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestRowsTakenOutOfANodeAreNamedAndComeBack(t *testing.T) {
	t.Parallel()
	c, leader, _ := full(t)
	if found, err := leader.CheckRows(t.Context(), 0); len(found) > 0 || err != nil {
		t.Fatalf("nobody touched them: %v, %v", found, err)
	}
	takesOut(t, leader, 2)
	if err := leader.Audit(t.Context(), nil, c.public); err != nil {
		t.Fatalf("the log covers no index: %v", err)
	}
	found, err := leader.CheckRows(t.Context(), 0)
	if len(found) != 2 || err != nil || !strings.Contains(found[0].Error(), "does not lead to") {
		t.Fatalf("found %v, %v", found, err)
	}
	takesOut(t, leader, 1)
	dir := leader.opts.Dir
	c.stopAll()
	for i, repair := range []bool{false, true, false} {
		found, err := RowsOfDirectory(dir, c.keys, rand.Reader, repair)
		if want := []int{1, 1, 0}[i]; len(found) != want || err != nil {
			t.Errorf("look %d: found %v, %v, want %d", i+1, found, err, want)
		}
	}
}
