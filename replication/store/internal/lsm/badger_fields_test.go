package lsm

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/dgraph-io/badger/v4"
)

func TestCommitSortedLogsOneTransactionInKeyOrder(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	options := badger.DefaultOptions(t.TempDir()).WithLogger(nil).WithMemTableSize(8 << 20).WithValueLogFileSize(1 << 20)
	db, err := badger.Open(options)
	check(err)
	defer db.Close()
	const rows, deleted = 100, 50
	key := func(n int) []byte { return fmt.Appendf(nil, "row-%03d", n) }
	txn := db.NewTransaction(true)
	for n := range rows {
		check(txn.Set(key(n*37%rows), []byte("value")))
	}
	check(txn.Delete(key(deleted)))
	check(CommitSorted(txn))

	log, err := os.ReadFile(filepath.Join(options.Dir, "00001.mem"))
	check(err)
	txn = db.NewTransaction(false)
	defer txn.Discard()
	for n := range rows {
		var logged bool
		if _, log, logged = bytes.Cut(log, key(n)); !logged {
			t.Fatalf("row %d does not follow row %d in the log", n, n-1)
		}
		value, version, err := badgerGet(txn, key(n))
		check(err)
		if n == deleted && value != nil {
			t.Errorf("the deleted row reads %q", value)
		}
		if n != deleted && (string(value) != "value" || version != 1) {
			t.Errorf("row %d reads %q at version %d", n, value, version)
		}
	}
}

func TestCommitSortedSyncsTheValueLogOnlyAtFirstAndForItsValues(t *testing.T) {
	const threshold = 1 << 10
	var db *badger.DB
	syncs := false
	spy := commitSpy{func() { syncs = valueLogOptions(db).SyncWrites }}
	db, err := badger.Open(badger.DefaultOptions(t.TempDir()).WithLogger(spy).WithSyncWrites(true).
		WithMemTableSize(8 << 20).WithValueLogFileSize(1 << 20).WithValueThreshold(threshold))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	for n, commit := range []struct {
		size  int
		syncs bool
	}{{1, true}, {threshold - 1, false}, {threshold, true}, {1, false}} {
		txn := db.NewTransaction(true)
		if err := txn.Set([]byte("key"), make([]byte, commit.size)); err != nil {
			t.Fatal(err)
		}
		if err := CommitSorted(txn); err != nil {
			t.Fatal(err)
		}
		if syncs != commit.syncs || !db.Opts().SyncWrites {
			t.Errorf("commit %d syncs the value log: %t, and the memtable's log: %t", n, syncs, db.Opts().SyncWrites)
		}
	}
}

// commitSpy is a logger that calls back when Badger begins to write a commit.
type commitSpy struct{ begins func() }

func (commitSpy) Errorf(string, ...any)   {}
func (commitSpy) Warningf(string, ...any) {}
func (commitSpy) Infof(string, ...any)    {}

func (s commitSpy) Debugf(format string, _ ...any) {
	if format == "writeRequests called. Writing to value log" {
		s.begins()
	}
}
