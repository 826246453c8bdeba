package store

import (
	"errors"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/replication/store/internal/lsm"
)

// damagedBeforeCompaction opens an engine whose first compaction is due, and will meet a damaged block.
func damagedBeforeCompaction(t *testing.T) (*badgerEngine, CoreOptions, rowModel) {
	o, m, random := quiet(CoreOptions{Dir: t.TempDir(), Small: true}), rowModel{}, rand.New(rand.NewPCG(4, 0))
	for range 5 {
		addTable(t, o, func(txn transaction) { m.edit(t, txn, random, modelKeys) })
	}
	b := badgerOptions(o).WithLogger(&slowCompaction{Logger: logged{o.Log}})
	e, err := startBadger(b, o, lsm.Report{}, func(error) {})
	must(t, err)
	flipByte(t, filepath.Join(o.Dir, "000005.sst"), 20_000)
	return e, o, m
}

func mustBeDamaged(t *testing.T, what string, err error) {
	t.Helper()
	if !errors.Is(err, ErrDamaged) {
		t.Errorf("%s: %v, want damage", what, err)
	}
}

func TestCompactionReportsDamageBeforeItDropsRows(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, o, m := damagedBeforeCompaction(t)
		defer func() { must(t, e.close()) }()
		gets, walks := e.begin(false), e.begin(false)
		defer gets.discard()
		defer walks.discard()
		for e.db.Levels()[0].NumTables > 0 {
			time.Sleep(10 * time.Millisecond)
		}
		synctest.Wait()
		_, err := lsm.Check(copyOf(t, o.Dir), nil, false)
		mustBeDamaged(t, "a start after a kill", err)
		mustBeDamaged(t, "point reads", m.checkGets(gets))
		mustBeDamaged(t, "a scan", m.checkWalk(walks, "", "", false))
	})
}

func TestCompactionReportsDamageWhileTheStoreCloses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, o, _ := damagedBeforeCompaction(t)
		time.Sleep(30 * time.Second)
		must(t, e.close())
		_, err := lsm.Check(o.Dir, nil, false)
		mustBeDamaged(t, "the next start", err)
	})
}
