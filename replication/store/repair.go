package store

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/host/keystore"
)

// A station's directory during a repair:
//
//	records/         the store that serves; a file REPLACE in it has the next start set it aside
//	refill/          its replacement, while the county fills it
//	damaged-<time>/  the damaged store, until the replacement is verified
//	DAMAGE           the Health
const (
	recordsDir  = "records"
	refillDir   = "refill"
	replaceFile = "REPLACE"
	witnessFile = "witness"
)

// Repair takes a station's store from damaged to verified. It is safe for concurrent use.
type Repair struct {
	opts Options
	db   *DB

	mu     sync.Mutex
	health Health

	keptEpoch protocol.Cursor // the damaged store's Epoch
}

// OpenRepairing is Open for a store that may be damaged. One that has lost rows opens with custody frozen, and its
// reads of those rows fail. If it cannot open at all the error is ErrDamaged, and Abandon is the way on.
func OpenRepairing(o Options) (*DB, *Repair, error) {
	o.CoreOptions = quiet(o.CoreOptions)
	r := &Repair{opts: o}
	var err error
	if r.health, err = ReadHealth(o.Dir, o.Now()); err != nil {
		return nil, nil, err
	}
	if err := r.swap(); err != nil {
		return nil, nil, fmt.Errorf("replace the damaged store: %w", err)
	}
	o.Salvage, o.Refill = true, o.Refill || r.health.State == Refilling
	o.repairing = r.health.State == Refilling
	if r.db, err = Open(o); err != nil {
		return nil, nil, err
	}
	if r.db.core.lossy() {
		r.db.state.Store(&condition{incarnation: r.db.Incarnation(), alarm: alarmDamaged})
		return r.db, r, nil
	}
	if err := r.resume(); err != nil {
		return nil, nil, errors.Join(fmt.Errorf("replace the damaged store: %w", err), r.db.Close())
	}
	return r.db, r, nil
}

// Abandon has the next OpenRepairing set the closed store in dir aside, and begin an empty one.
func Abandon(dir string, cause error, now time.Time) error {
	if err := os.RemoveAll(filepath.Join(dir, refillDir)); err != nil {
		return fmt.Errorf("abandon the damaged store: %w", err)
	}
	return markReplaced(dir, SetAside(dir, cause.Error(), now))
}

func markReplaced(dir string, h Health) error {
	if err := h.Write(dir); err != nil {
		return err
	}
	return keystore.Write(filepath.Join(dir, recordsDir, replaceFile), nil)
}

// swap moves the directories. A crash between two steps has the next start go on with the second.
func (r *Repair) swap() error {
	if r.health.State != Refilling {
		return nil
	}
	records, refill := filepath.Join(r.opts.Dir, recordsDir), filepath.Join(r.opts.Dir, refillDir)
	if exists(filepath.Join(records, replaceFile)) {
		if err := os.Rename(records, r.health.Kept); err != nil {
			return err
		}
	}
	if !exists(records) && exists(filepath.Join(refill, recordsDir)) {
		said, err := os.ReadFile(filepath.Join(refill, witnessFile))
		if err != nil {
			return err
		}
		witness := r.opts.Witness
		if witness == "" {
			witness = filepath.Join(r.opts.Dir, witnessFile)
		}
		if err := keystore.Write(witness, said); err != nil {
			return err
		}
		if err := os.Rename(filepath.Join(refill, recordsDir), records); err != nil {
			return err
		}
	}
	return keystore.Sync(r.opts.Dir)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

// resume carries the unsent Changes over. It repeats at each start until the refill is verified.
func (r *Repair) resume() error {
	if r.health.State != Refilling {
		return nil
	}
	if err := os.RemoveAll(filepath.Join(r.opts.Dir, refillDir)); err != nil {
		return err
	}
	if !exists(r.health.Kept) {
		return nil
	}
	found, err := readUnsent(r.opts.CoreOptions, r.health.Kept, r.db.now())
	if err != nil && !errors.Is(err, ErrDamaged) {
		return err
	}
	if r.health.Unsent = err != nil || found.incomplete; r.health.Unsent {
		r.opts.Log.Error("unsent changes may be lost in the damaged store", "kept", r.health.Kept, "error", err)
	}
	r.keptEpoch = found.epoch
	if err := r.db.adopt(found); err != nil {
		return err
	}
	return r.health.Write(r.opts.Dir)
}

// Health is the state now.
func (r *Repair) Health() Health {
	r.mu.Lock()
	defer r.mu.Unlock()
	h := r.db.core.Health(r.health, r.db.now())
	h.Empty = h.Empty && r.db.Frozen()
	if absent, missing := r.db.Missing(); missing {
		h.Missing, h.Returned, h.Unsent = absent.Since, absent.Interim, true
	}
	return h
}

// Verify reads every table of the store; see Core.Verify.
func (r *Repair) Verify(ctx context.Context) error { return r.db.core.Verify(ctx) }

// Err is why the store ended, or nil. After ErrDamaged it is to be closed and opened again.
func (r *Repair) Err() error { return r.db.core.Err() }

// OpenReplacement opens the store that the county fills while the damaged one serves. It must stay frozen: a thawed
// store takes the damaged one's Changes for a clone's.
func (r *Repair) OpenReplacement() (*DB, error) {
	o := r.opts
	o.Dir, o.Witness, o.Refill, o.Ballast = filepath.Join(o.Dir, refillDir), "", true, -1
	o.Log, o.Mark = o.Log.With("store", refillDir), nil
	db, err := Open(o)
	if !errors.Is(err, ErrDamaged) {
		return db, err
	}
	if err := os.RemoveAll(o.Dir); err != nil {
		return nil, fmt.Errorf("remove a damaged replacement: %w", err)
	}
	return Open(o)
}

// Promote has the next OpenRepairing put the closed replacement in the damaged store's place.
func (r *Repair) Promote() error {
	h := SetAside(r.opts.Dir, r.Health().Detail, r.db.now())
	h.Empty = false
	return markReplaced(r.opts.Dir, h)
}

// Finish deletes the damaged store once its replacement equals the county's records, has sent everything and passes
// its checksums. It reports whether nothing is left to do.
func (r *Repair) Finish(ctx context.Context) (done bool, err error) {
	if h := r.Health(); h.State != Refilling || r.db.Frozen() {
		return h.State != Refilling, nil
	}
	waiting, err := r.db.Waiting()
	if err != nil || waiting != (Waiting{}) {
		return false, err
	}
	if err := r.Verify(ctx); err != nil {
		return false, err
	}
	epoch, err := r.db.Epoch()
	if err != nil {
		return false, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	// A county that was restored since may have lost Changes for which the damaged store holds receipts.
	if epoch != r.keptEpoch && exists(r.health.Kept) {
		r.health.Unsent = true
	}
	h, err := r.health.Finish(r.opts.Dir)
	if err != nil {
		return false, err
	}
	r.health = h
	return true, nil
}
