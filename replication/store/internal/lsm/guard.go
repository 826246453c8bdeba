package lsm

import (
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

	"xiangyi/protocol"
	"xiangyi/protocol/host/keystore"
)

const settleEvery = time.Second

// Guard verifies the tables of an open database: what is read through it, each table that compaction consumed, and
// others on request.
type Guard struct {
	db     *badger.DB
	dir    string
	log    *slog.Logger
	failed func(error)
	levels []level
	cache  *readCache

	mu     sync.Mutex // of pinned
	pinned tableSet   // the live tables at the last settle

	compactionMu   sync.Mutex // of the next two
	nextOutput     uint64     // the first table that awaitOutputs has not seen complete
	verifiedInputs map[uint64]bool
	dropped        atomic.Pointer[tableError] // damage that a compaction has met

	outputMu     sync.Mutex // of the next two
	uncommitted  []output
	recorded     map[uint64]bool // the tables in outputsFile
	awaitsCommit atomic.Bool     // uncommitted may have entries

	once     sync.Once
	damage   atomic.Pointer[tableError]
	scrubbed atomic.Int64 // Unix seconds

	stop context.CancelFunc
	work sync.WaitGroup
}

// tableSet holds pinned tables by ID.
type tableSet map[uint64]*table.Table

// NewGuard starts guarding. failed is called once, with the first damage found; the database should then be closed and
// opened again after Check. partial says that Check has not read every table.
func NewGuard(db *badger.DB, cacheBytes int64, partial bool, log *slog.Logger, failed func(error)) (*Guard, error) {
	cache, err := newReadCache(cacheBytes, db.Opts().BlockSize, newFileCipher(db.Opts().EncryptionKey))
	if err != nil {
		return nil, err
	}
	g := &Guard{db: db, dir: db.Opts().Dir, log: log, failed: failed, levels: levelsOf(db), cache: cache}
	g.verifiedInputs, g.nextOutput = map[uint64]bool{}, nextTableID(db)
	g.protectTombstones()
	g.pinned = g.pinAll()
	if !partial {
		g.scrubbed.Store(time.Now().Unix())
	}
	ctx, stop := context.WithCancel(context.Background())
	g.stop = stop
	g.work.Go(func() {
		compactors := compactors{db: db}
		for protocol.Pause(ctx, protocol.UntilTick(settleEvery)) == nil {
			g.protectTombstones()
			compactors.adjust()
			g.note(ctx, g.settle())
		}
	})
	return g, nil
}

// note logs why a check could not be made. Damage has been reported already.
func (g *Guard) note(ctx context.Context, err error) {
	if err != nil && ctx.Err() == nil && !errors.Is(err, ErrDamaged) {
		g.log.Error("tables cannot be verified", "error", err)
	}
}

// Close also closes the database. The cache goes last, since a running compaction reads through it.
func (g *Guard) Close() error {
	g.stop()
	g.work.Wait()
	g.note(context.Background(), g.settle())
	g.unpinAll(g.pinned)
	defer g.cache.blocks.Close()
	return g.db.Close()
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
	for other, otherSize := range g.live() {
		if other > after && (id == 0 || other < id) {
			id, size = other, otherSize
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

// readFailed reports the damage that a read met. A compaction would lose the rows from the table's first bad block on,
// so that block is looked for.
func (g *Guard) readFailed(t *table.Table, err error) error {
	if g.damage.Load() != nil {
		return err
	}
	if first := g.cache.cipher.checkTable(t.Filename(), true); errors.Is(first, ErrDamaged) {
		err = first
	}
	return g.report(t.ID(), err)
}

// Verify reads every table at full speed. If it succeeds, no read that ended before it began has skipped a row.
func (g *Guard) Verify(ctx context.Context) error {
	for id := range g.live() {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := g.verifyLive(id); err != nil {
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
	err := g.cache.cipher.checkTable(table.NewFilename(id, g.dir), true)
	if err == nil {
		return nil
	}
	if _, live := g.live()[id]; !live {
		return nil
	}
	return g.report(id, err)
}

// settle verifies the tables that compaction consumed since the last call, and lets Badger delete them. It finds the
// damage that arose after verifyCompacting, while other parts of the compaction were still reading.
func (g *Guard) settle() error {
	g.verifyCommitted()
	g.mu.Lock()
	defer g.mu.Unlock()
	old := g.pinned
	g.pinned = g.pinAll()
	defer g.unpinAll(old)
	defer g.cache.keepOnly(g.pinned)
	var failed error
	for _, id := range slices.Sorted(maps.Keys(old)) {
		if g.pinned[id] != nil {
			continue
		}
		path := table.NewFilename(id, g.dir)
		err := g.report(id, g.cache.cipher.checkTable(path, true))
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
		err = keystore.Write(path+keptSuffix, data)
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
	newest := g.db.NewTransaction(false) // DB.MaxVersion calls DB.Tables
	defer newest.Discard()
	g.mark(id, damage, newest.ReadTs())
	return err
}

// mark records the first damage for the next Check, and tells the host. Rows above version are sound.
func (g *Guard) mark(id uint64, damage *tableError, version uint64) {
	g.once.Do(func() {
		s := suspect{Table: id, From: damage.from, Version: version}
		if err := g.cache.cipher.writeJSON(filepath.Join(g.dir, suspectFile), s); err != nil {
			g.log.Error("a damaged table cannot be marked", "error", err)
		}
		g.damage.Store(damage)
		g.failed(damage)
	})
}

// live gives each table's size by its ID. DB.Tables would read the indexes, and panics on a damaged one.
func (g *Guard) live() map[uint64]int64 {
	tables := g.pinAll()
	defer g.unpinAll(tables)
	sizes := make(map[uint64]int64, len(tables))
	for id, t := range tables {
		sizes[id] = t.Size()
	}
	return sizes
}

func (g *Guard) pinAll() tableSet {
	all := tableSet{}
	for n := range g.levels {
		for _, t := range g.pinRange(nil, n, everyKey) {
			all[t.ID()] = t
		}
	}
	return all
}

func (g *Guard) unpinAll(tables tableSet) {
	for _, t := range tables {
		g.unpin(t)
	}
}
