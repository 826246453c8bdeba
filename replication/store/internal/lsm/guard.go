package lsm

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"

	"xiangyi/protocol"
)

const settleEvery = time.Second

// Guard verifies the tables of an open database: each one that compaction consumed, and others on request.
type Guard struct {
	db     *badger.DB
	dir    string
	log    *slog.Logger
	failed func(error)

	mu  sync.Mutex // of pin
	pin *pin

	once     sync.Once
	damage   atomic.Pointer[tableError]
	scrubbed atomic.Int64 // Unix seconds

	stop context.CancelFunc
	work sync.WaitGroup
}

// pin keeps tables on the disk after compaction has replaced them, as any open iterator does.
type pin struct {
	txn    *badger.Txn
	it     *badger.Iterator
	tables map[uint64]bool
}

// NewGuard starts guarding. failed is called once, with the first damage found; the database should then be closed and
// opened again after Check. partial says that Check has not read every table.
func NewGuard(db *badger.DB, partial bool, log *slog.Logger, failed func(error)) *Guard {
	g := &Guard{db: db, dir: db.Opts().Dir, log: log, failed: failed}
	g.pin = g.newPin()
	if !partial {
		g.scrubbed.Store(time.Now().Unix())
	}
	ctx, stop := context.WithCancel(context.Background())
	g.stop = stop
	g.work.Go(func() {
		for protocol.Pause(ctx, settleEvery) == nil {
			g.note(ctx, g.settle())
		}
	})
	return g
}

// note logs why a check could not be made. Damage has been reported already.
func (g *Guard) note(ctx context.Context, err error) {
	if err != nil && ctx.Err() == nil && !errors.Is(err, ErrDamaged) {
		g.log.Error("tables cannot be verified", "error", err)
	}
}

// Close must precede the database's.
func (g *Guard) Close() {
	g.stop()
	g.work.Wait()
	g.note(context.Background(), g.settle())
	g.pin.release()
}

// Scrubbed is when all tables were last found sound; zero: not since opening.
func (g *Guard) Scrubbed() time.Time {
	if at := g.scrubbed.Load(); at != 0 {
		return time.Unix(at, 0).UTC()
	}
	return time.Time{}
}

// VerifyNext verifies the first table whose ID is above after. It returns ID 0 if there is none.
func (g *Guard) VerifyNext(after uint64) (id uint64, size int64, err error) {
	for _, t := range g.db.Tables() {
		if t.ID > after && (id == 0 || t.ID < id) {
			id, size = t.ID, int64(t.OnDiskSize)
		}
	}
	if id == 0 {
		return 0, 0, nil
	}
	return id, size, g.verifyLive(id)
}

// Newest is the highest ID of a table.
func (g *Guard) Newest() (newest uint64) {
	for id := range g.live() {
		newest = max(newest, id)
	}
	return newest
}

// Confirm verifies the tables that hold keys with a prefix.
func (g *Guard) Confirm(prefix []byte) error {
	for _, t := range g.db.Tables() {
		left, right := y.ParseKey(t.Left), y.ParseKey(t.Right)
		if bytes.Compare(right, prefix) < 0 || bytes.Compare(left, prefix) > 0 && !bytes.HasPrefix(left, prefix) {
			continue
		}
		if err := g.verifyLive(t.ID); err != nil {
			return err
		}
	}
	return g.settle()
}

// Verify reads every table at full speed. If it succeeds, no read that ended before it began has skipped a row.
func (g *Guard) Verify(ctx context.Context) error {
	for _, t := range g.db.Tables() {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := g.verifyLive(t.ID); err != nil {
			return err
		}
	}
	if err := g.settle(); err != nil {
		return err
	}
	g.scrubbed.Store(time.Now().Unix())
	return nil
}

// verifyLive leaves a table to settle if compaction replaces it meanwhile: its file may be gone in mid-read.
func (g *Guard) verifyLive(id uint64) error {
	if damage := g.damage.Load(); damage != nil {
		return damage
	}
	err := checkTable(table.NewFilename(id, g.dir), true)
	if err == nil || !g.live()[id] {
		return nil
	}
	return g.report(id, err)
}

// settle verifies the tables that compaction consumed since the last call, and lets Badger delete them.
func (g *Guard) settle() error {
	g.mu.Lock()
	defer g.mu.Unlock()
	old := g.pin
	g.pin = g.newPin()
	defer old.release()
	var failed error
	for _, id := range slices.Sorted(maps.Keys(old.tables)) {
		if g.pin.tables[id] {
			continue
		}
		path := table.NewFilename(id, g.dir)
		err := g.report(id, checkTable(path, true))
		if errors.Is(err, ErrDamaged) {
			g.keep(path)
		}
		failed = errors.Join(failed, err)
	}
	if damage := g.damage.Load(); damage != nil {
		return damage
	}
	return failed
}

// keep copies a consumed table, the only place where its rows behind the damage still are.
func (g *Guard) keep(path string) {
	data, err := os.ReadFile(path)
	if err == nil {
		err = Replace(path+keptSuffix, data)
	}
	if err != nil {
		g.log.Error("a damaged table cannot be kept", "error", err)
	}
}

func (g *Guard) report(id uint64, err error) error {
	var damage *tableError
	if !errors.As(err, &damage) {
		return err
	}
	g.once.Do(func() {
		s := suspect{Table: id, From: damage.from, Version: g.db.MaxVersion()}
		if err := writeJSON(filepath.Join(g.dir, suspectFile), s); err != nil {
			g.log.Error("a damaged table cannot be marked", "error", err)
		}
		g.damage.Store(damage)
		g.failed(damage)
	})
	return err
}

func (g *Guard) live() map[uint64]bool {
	ids := map[uint64]bool{}
	for _, t := range g.db.Tables() {
		ids[t.ID] = true
	}
	return ids
}

// newPin counts as pinned the tables that were live both before and after the iterator was made.
func (g *Guard) newPin() *pin {
	p := &pin{tables: g.live(), txn: g.db.NewTransaction(false)}
	p.it = p.txn.NewIterator(badger.IteratorOptions{})
	after := g.live()
	maps.DeleteFunc(p.tables, func(id uint64, _ bool) bool { return !after[id] })
	return p
}

func (p *pin) release() {
	p.it.Close()
	p.txn.Discard()
}
