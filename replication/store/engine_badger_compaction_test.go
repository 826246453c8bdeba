package store

import (
	"errors"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/dgraph-io/badger/v4"

	"xiangyi/replication/store/internal/lsm"
)

// addTable leaves one transaction's rows in a new table of level 0.
func addTable(t *testing.T, o CoreOptions, write func(transaction)) {
	e, err := startBadger(badgerOptions(o).WithNumCompactors(0), o, lsm.Report{}, func(err error) { t.Error(err) })
	must(t, err)
	txn := e.begin(true)
	write(txn)
	must(t, txn.commit())
	must(t, e.close())
}

// slowCompaction holds the first compaction for a minute before it commits.
type slowCompaction struct {
	badger.Logger
	held atomic.Bool
}

func (s *slowCompaction) Debugf(format string, _ ...any) {
	if strings.Contains(format, "LOG Compact") && !s.held.Swap(true) {
		time.Sleep(time.Minute)
	}
}

func TestDeletedRowsStayDeletedWhileTheFirstCompactionRuns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, key := quiet(CoreOptions{Dir: t.TempDir(), Small: true}), []byte("a")
		addTable(t, o, func(txn transaction) { must(t, txn.set(key, key)) })
		for range 3 { // these do not overlap the first table, which therefore moves down alone
			addTable(t, o, func(txn transaction) { must(t, txn.set([]byte("z"), key)) })
		}
		addTable(t, o, func(txn transaction) { must(t, txn.delete(key)) })
		tables, err := filepath.Glob(filepath.Join(o.Dir, "*.sst"))
		must(t, err)
		for _, path := range tables { // Badger takes a table's age from its file
			must(t, os.Chtimes(path, time.Time{}, time.Now().Add(-time.Hour)))
		}
		// Only compactor 0 merges within level 0. Among many, it is seldom the one that is held.
		b := badgerOptions(o).WithNumCompactors(20).WithLogger(&slowCompaction{Logger: logged{o.Log}})
		e, err := startBadger(b, o, lsm.Report{}, func(err error) { t.Error(err) })
		must(t, err)
		defer func() { must(t, e.close()) }()
		time.Sleep(2 * time.Minute)
		txn := e.begin(false)
		defer txn.discard()
		value, err := txn.get(key)
		must(t, err)
		if value != nil {
			t.Error("the deleted row is back")
		}
	})
}

func TestCompactionThatCannotCreateATableLosesNoRow(t *testing.T) {
	const childDir = "STORE_TEST_COMPACTS_IN"
	if dir := os.Getenv(childDir); dir != "" {
		synctest.Test(t, func(t *testing.T) {
			e, err := openBadger(quiet(CoreOptions{Dir: dir, Small: true}), func(error) {})
			must(t, err)
			must(t, os.WriteFile(filepath.Join(dir, "000006.sst"), nil, 0o600)) // takes the next table's name
			time.Sleep(5 * time.Second)
			must(t, e.close())
		})
		return
	}
	o, m, random := quiet(CoreOptions{Dir: t.TempDir(), Small: true}), rowModel{}, rand.New(rand.NewPCG(4, 0))
	for range 5 {
		addTable(t, o, func(txn transaction) { m.edit(t, txn, random, modelKeys) })
	}
	child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
	child.Env = append(os.Environ(), childDir+"="+o.Dir)
	if out, err := child.CombinedOutput(); !strings.Contains(string(out), "a table cannot be created") {
		t.Errorf("the process ended with %v: %s", err, out)
	}
	e, err := openBadger(o, func(err error) { t.Error(err) })
	must(t, err)
	txn := e.begin(false)
	must(t, m.checkWalk(txn, "", "", false))
	txn.discard()
	must(t, e.close())
}

func TestCompactionRunsAfterAFlushWasRetried(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, m, random := quiet(CoreOptions{Dir: t.TempDir(), Small: true}), rowModel{}, rand.New(rand.NewPCG(4, 0))
		b := badgerOptions(o).WithSyncWrites(false).WithMemTableSize(128 << 10).WithValueThreshold(1 << 10)
		e, err := startBadger(b, o, lsm.Report{}, func(err error) { t.Error(err) })
		must(t, err)
		defer func() { must(t, e.close()) }()
		must(t, os.WriteFile(filepath.Join(o.Dir, "000001.sst"), nil, 0o600)) // takes the first flush's name
		for e.guard.Newest() < 10 {
			txn := e.begin(true)
			m.edit(t, txn, random, 40)
			must(t, txn.commit())
			time.Sleep(time.Second)
		}
		if n := e.db.Levels()[0].NumTables; n >= b.NumLevelZeroTables {
			t.Errorf("%d tables wait for a compaction", n)
		}
		txn := e.begin(false)
		defer txn.discard()
		must(t, m.checkWalk(txn, "", "", false))
	})
}

// slowClose keeps a database open for another minute, as a slow flush does.
type slowClose struct{ badger.Logger }

func (slowClose) Debugf(format string, _ ...any) {
	if format == "Closing database" {
		time.Sleep(time.Minute)
	}
}

func TestFlushOfAnOversizedLogRunsNoUnguardedCompaction(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, m, random := quiet(CoreOptions{Dir: t.TempDir(), Small: true}), rowModel{}, rand.New(rand.NewPCG(4, 0))
		for range 5 {
			addTable(t, o, func(txn transaction) { m.edit(t, txn, random, modelKeys) })
		}
		killed := o
		addTable(t, o, func(transaction) { killed.Dir = copyOf(t, o.Dir) })
		flipByte(t, filepath.Join(killed.Dir, "000005.sst"), 20_000)
		must(t, settle(badgerOptions(killed).WithMemTableSize(1<<20).WithLogger(slowClose{logged{o.Log}})))
		_, err := lsm.Check(killed.Dir, nil, false)
		mustBeDamaged(t, "the next check", err)
	})
}

// A complete file under the table's name is what a failed sync leaves.
func TestCompactionThatLeavesATableOutIsDamage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, key := quiet(CoreOptions{Dir: t.TempDir(), Small: true}), []byte("a")
		for range 5 {
			addTable(t, o, func(txn transaction) { must(t, txn.set(key, key)) })
		}
		var told atomic.Bool
		e, err := openBadger(o, func(error) { told.Store(true) })
		must(t, err)
		complete, err := os.ReadFile(filepath.Join(o.Dir, "000005.sst"))
		must(t, err)
		must(t, os.WriteFile(filepath.Join(o.Dir, "000006.sst"), complete, 0o600))
		time.Sleep(5 * time.Second)
		txn := e.begin(false)
		if _, err := txn.get(key); !errors.Is(err, lsm.ErrDamaged) || !told.Load() {
			t.Errorf("the read gives %v; the host is told: %t", err, told.Load())
		}
		txn.discard()
		must(t, e.close())
		report, err := lsm.Check(o.Dir, nil, true)
		must(t, err)
		if report.Lost.Hiding(key, 0) == nil {
			t.Errorf("the next start finds %+v", report)
		}
	})
}

func TestTableLeftOutDuringTheLastFlushIsDamage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, key := quiet(CoreOptions{Dir: t.TempDir(), Small: true}), []byte("a")
		for range 5 {
			addTable(t, o, func(txn transaction) { must(t, txn.set(key, key)) })
		}
		e, err := openBadger(o, func(error) {})
		must(t, err)
		complete, err := os.ReadFile(filepath.Join(o.Dir, "000005.sst"))
		must(t, err)
		// The compaction takes one name. The flush tries another each second, and so ends last.
		for _, name := range []string{"000006.sst", "000007.sst", "000008.sst"} {
			must(t, os.WriteFile(filepath.Join(o.Dir, name), complete, 0o600))
		}
		txn := e.begin(true)
		must(t, txn.set([]byte("b"), key))
		must(t, txn.commit())
		must(t, e.close())
		_, err = lsm.Check(o.Dir, nil, false)
		mustBeDamaged(t, "the next check", err)
	})
}

// atCommit runs a function once, when a compaction has committed and before the guard hears of it.
type atCommit struct {
	badger.Logger
	done atomic.Bool
	run  func()
}

func (a *atCommit) Debugf(format string, _ ...any) {
	if strings.HasSuffix(format, "Compaction for level: %d DONE") && !a.done.Swap(true) {
		a.run()
	}
}

func TestCrashAfterACompactionsCommit(t *testing.T) {
	for name, syncFails := range map[string]bool{"sound": false, "the table was left out": true} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				o, key := quiet(CoreOptions{Dir: t.TempDir(), Small: true}), []byte("a")
				for range 5 {
					addTable(t, o, func(txn transaction) { must(t, txn.set(key, key)) })
				}
				var opened atomic.Pointer[badgerEngine]
				image, readErr := make(chan string, 1), error(nil)
				crash := &atCommit{Logger: logged{o.Log}, run: func() {
					dir := copyOf(t, o.Dir)
					txn := opened.Load().begin(false)
					defer txn.discard()
					_, readErr = txn.get(key)
					image <- dir
				}}
				e, err := startBadger(badgerOptions(o).WithLogger(crash), o, lsm.Report{}, func(error) {})
				must(t, err)
				opened.Store(e)
				if syncFails {
					complete, err := os.ReadFile(filepath.Join(o.Dir, "000005.sst"))
					must(t, err)
					must(t, os.WriteFile(filepath.Join(o.Dir, "000006.sst"), complete, 0o600))
				}
				_, checkErr := lsm.Check(<-image, nil, false)
				must(t, e.close())
				if syncFails {
					mustBeDamaged(t, "a read just after the commit", readErr)
					mustBeDamaged(t, "the start after the crash", checkErr)
					return
				}
				must(t, readErr)
				must(t, checkErr)
			})
		})
	}
}

func TestCompactorsStopWhenIdleAndResumeWithWrites(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, m, random := quiet(CoreOptions{Dir: t.TempDir(), Small: true}), rowModel{}, rand.New(rand.NewPCG(4, 0))
		b := badgerOptions(o).WithSyncWrites(false).WithMemTableSize(128 << 10).WithValueThreshold(1 << 10)
		e, err := startBadger(b, o, lsm.Report{}, func(err error) { t.Error(err) })
		must(t, err)
		defer func() { must(t, e.close()) }()
		for range 2 {
			time.Sleep(time.Minute)
			if n := compactorsInBubble(); n != 0 {
				t.Fatalf("%d compactors run in an idle store", n)
			}
			// Without compactors, these writes would stall for good.
			for enough := e.guard.Newest() + 2*uint64(b.NumLevelZeroTablesStall); e.guard.Newest() < enough; {
				txn := e.begin(true)
				m.edit(t, txn, random, 40)
				must(t, txn.commit())
			}
			if n := compactorsInBubble(); n != b.NumCompactors {
				t.Fatalf("%d compactors run after writes, want %d", n, b.NumCompactors)
			}
		}
		txn := e.begin(false)
		defer txn.discard()
		must(t, m.checkWalk(txn, "", "", false))
	})
}

// compactorsInBubble counts Badger's compactors in the caller's synctest bubble.
func compactorsInBubble() (n int) {
	synctest.Wait()
	stacks := make([]byte, 8<<20)
	all := string(stacks[:runtime.Stack(stacks, true)])
	bubble := all[strings.Index(all, "synctest bubble "):strings.Index(all, ":\n")] // the caller's stack is the first
	for stack := range strings.SplitSeq(all, "\n\n") {
		if strings.Contains(stack, bubble) && strings.Contains(stack, ".runCompactor(") {
			n++
		}
	}
	return n
}
