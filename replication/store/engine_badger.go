package store

import (
	"errors"
	"fmt"
	"os"

	"github.com/dgraph-io/badger/v4"

	"xiangyi/replication/store/internal/lsm"
)

type badgerEngine struct {
	db    *badger.DB
	guard *lsm.Guard
	check lsm.Report
	reads sharedReads
	log   *memtableLog
}

func openBadger(o CoreOptions, failed func(error)) (*badgerEngine, error) {
	if err := encryptClearFiles(o); err != nil {
		return nil, fmt.Errorf("encrypt the store's files: %w", err)
	}
	return openChecked(o, failed)
}

func openChecked(o CoreOptions, failed func(error)) (*badgerEngine, error) {
	o, err := withFileKey(o)
	if err != nil {
		return nil, err
	}
	check, err := lsm.Check(o.Dir, o.fileKey, o.Salvage)
	if err != nil {
		return nil, err
	}
	if !check.Found.IsZero() {
		o.Log.Warn("a file of the records was damaged", "file", check.File, "found", check.Found, "lost", len(check.Lost))
	}
	b := badgerOptions(o)
	if err := settle(b); err != nil {
		return nil, err
	}
	return startBadger(b, o, check, failed)
}

// OpenBulk opens the new directory o.Dir for Badger's stream writer. It uses only Dir, Keys, Encrypt and Small.
func OpenBulk(o CoreOptions) (*badger.DB, error) {
	if err := os.Mkdir(o.Dir, 0o700); err != nil {
		return nil, err
	}
	o, err := withFileKey(o)
	if err != nil {
		return nil, err
	}
	if _, err := lsm.Check(o.Dir, o.fileKey, false); err != nil { // it writes the key registry
		return nil, err
	}
	return badger.Open(bulkLoadOptions(o))
}

// startBadger opens a directory that has been checked. The block cache of b goes to the guard, which does the reading.
func startBadger(b badger.Options, o CoreOptions, check lsm.Report, failed func(error)) (*badgerEngine, error) {
	hook := &lsm.CompactionHook{Logger: b.Logger}
	db, err := openDespiteEmptyLogs(b.WithBlockCacheSize(badgerCache).WithLogger(hook))
	if err != nil {
		return nil, err
	}
	guard, err := lsm.NewGuard(db, b.BlockCacheSize, check.Partial, o.Log, failed)
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	hook.Attach(guard)
	e := &badgerEngine{db: db, guard: guard, check: check}
	if !b.ReadOnly {
		e.log = watchMemtableLog(o.Dir, o.Log)
	}
	return e, nil
}

// Badger is the database below; nil in memory. Views no longer share read transactions afterwards, since the caller
// may write.
func (c *Core) Badger() *badger.DB {
	e, ok := c.db.(*badgerEngine)
	if !ok {
		return nil
	}
	e.reads.disable()
	return e.db
}

// BeginCopy opens a read transaction for whoever copies all rows to another machine; nil in memory. Its iterators skip
// damaged rows or panic, so call Verify afterwards.
func (c *Core) BeginCopy() *badger.Txn {
	e, ok := c.db.(*badgerEngine)
	if !ok {
		return nil
	}
	return e.db.NewTransaction(false)
}

func (e *badgerEngine) begin(write bool) transaction {
	if write {
		return &badgerRows{engine: e, txn: e.db.NewTransaction(true)}
	}
	shared := e.reads.acquire(e.db)
	return &badgerRows{engine: e, txn: shared.txn, shared: shared}
}

func (e *badgerEngine) room() (bytes, rows int) {
	return int(e.db.MaxBatchSize()), int(e.db.MaxBatchCount())
}

func (e *badgerEngine) close() error {
	e.reads.disable()
	return e.guard.Close()
}

type badgerRows struct {
	engine  *badgerEngine
	txn     *badger.Txn
	shared  *sharedRead // of txn; nil if it may write
	ended   bool
	damaged error
}

func (r *badgerRows) damage() error { return r.damaged }
func (r *badgerRows) forgive()      { r.damaged = nil }

func (r *badgerRows) fail(err error) error {
	if r.damaged == nil {
		r.damaged = err
	}
	return err
}

func (r *badgerRows) get(key []byte) ([]byte, error) {
	if r.ended { // a shared transaction may still be open
		return nil, badger.ErrDiscardedTxn
	}
	value, version, err := r.engine.guard.Get(r.txn, key)
	if err != nil {
		return nil, r.fail(err)
	}
	if loss := r.engine.check.Lost.Hiding(key, version); loss != nil {
		return nil, r.fail(loss.Err())
	}
	return value, nil
}

func (r *badgerRows) set(key, val []byte) error {
	return tooBig(r.txn.SetEntry(badger.NewEntry(key, val)))
}

func (r *badgerRows) delete(key []byte) error { return tooBig(r.txn.Delete(key)) }

func (r *badgerRows) commit() error {
	defer r.engine.reads.expire()
	defer r.discard()
	if err := lsm.CommitSorted(r.txn); err != nil {
		return err
	}
	r.engine.log.committed()
	return nil
}

func (r *badgerRows) discard() {
	if r.ended {
		return
	}
	r.ended = true
	if r.shared != nil {
		r.shared.release()
		return
	}
	r.txn.Discard()
}

func tooBig(err error) error {
	if errors.Is(err, badger.ErrTxnTooBig) {
		return ErrBatch
	}
	if errors.Is(err, badger.ErrReadOnlyTxn) {
		return ErrNeedsWrite
	}
	return err
}

func (r *badgerRows) walk(w walk) walker {
	return &badgerWalker{
		walk: w,
		rows: r,
		it:   r.engine.guard.NewIterator(r.txn, w.prefix, w.reverse),
		lost: r.engine.check.Lost.Within(w.prefix),
	}
}

// badgerWalker ends where it would step over damaged rows.
type badgerWalker struct {
	walk
	rows   *badgerRows
	it     *lsm.Iterator
	lost   lsm.Losses
	from   []byte // where the last seek began; only kept if rows are lost
	failed bool
}

func (w *badgerWalker) seek(key []byte) {
	if len(w.lost) > 0 {
		w.from = append(w.from[:0], key...)
	}
	w.it.Seek(key)
	w.check()
}

func (w *badgerWalker) next() {
	w.it.Next()
	w.check()
}

func (w *badgerWalker) check() {
	err := w.it.Err()
	if err == nil && len(w.lost) > 0 {
		err = w.crossed()
	}
	if err != nil {
		w.failed = true
		_ = w.rows.fail(err) // the transaction's owner asks for it
	}
}

// crossed fails if the keys passed since the seek reach into a lost range.
func (w *badgerWalker) crossed() error {
	from, to := w.from, []byte(nil)
	if w.it.Valid() {
		to = w.key()
	}
	if w.reverse {
		from, to = to, from
	}
	for i := range w.lost {
		if w.lost[i].Overlaps(from, to) {
			return w.lost[i].Err()
		}
	}
	return nil
}

func (w *badgerWalker) valid() bool            { return !w.failed && w.it.Valid() }
func (w *badgerWalker) key() []byte            { return w.it.Item().Key() }
func (w *badgerWalker) value() ([]byte, error) { return w.it.Item().ValueCopy(nil) }
func (w *badgerWalker) close()                 { w.it.Close() }
