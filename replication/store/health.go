package store

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"xiangyi/protocol/host/keystore"
	"xiangyi/replication/scrub"
	"xiangyi/replication/store/internal/lsm"
)

// HealthState says how far the handling of damaged storage has come. Empty: none was found.
type HealthState string

// The states.
const (
	Damaged   HealthState = "damaged"   // rows are lost, and nothing has replaced them
	Refilling HealthState = "refilling" // the damaged store is set aside, and its replacement is not verified yet
	Repaired  HealthState = "repaired"  // reported for a week, because the disk may be failing
)

// Health is the state of a node's or station's storage.
type Health struct {
	State    HealthState `json:"state,omitempty"`
	Since    time.Time   `json:"since,omitzero"`    // when the damage was found
	Detail   string      `json:"detail,omitempty"`  // which file; names no record
	Kept     string      `json:"kept,omitempty"`    // directory of the damaged store
	Unsent   bool        `json:"unsent,omitempty"`  // Changes that the county never received may be lost in it
	Empty    bool        `json:"empty,omitempty"`   // the replacement began empty, so a missing record proves nothing
	Scrubbed time.Time   `json:"scrubbed,omitzero"` // every table was found sound, or written, since

	Missing  time.Time `json:"missing,omitzero"`   // since when a data directory that held records is absent; see MachineMark
	Returned bool      `json:"returned,omitempty"` // it is back, and the one that stood in for it is absent
}

// healthFile is in the directory above the records, and outlives them.
const healthFile = "DAMAGE"

// ReadHealth reads what Write left in a directory. A repair is forgotten after a week, unless its store is still kept.
func ReadHealth(dir string, now time.Time) (h Health, err error) {
	raw, err := os.ReadFile(filepath.Join(dir, healthFile))
	if errors.Is(err, fs.ErrNotExist) {
		return Health{}, nil
	}
	if err == nil {
		err = json.Unmarshal(raw, &h)
	}
	if err != nil {
		return Health{}, fmt.Errorf("read %s: %w", filepath.Join(dir, healthFile), err)
	}
	if h.Kept != "" { // the directory may have been moved or copied
		h.Kept = filepath.Join(dir, filepath.Base(h.Kept))
	}
	return h.At(now), nil
}

// At is the state at a later time.
func (h Health) At(now time.Time) Health {
	if h.State != Repaired {
		return h
	}
	if _, err := os.Stat(h.Kept); err != nil { // an operator has moved it away
		h.Kept, h.Unsent = "", false
	}
	if h.Kept == "" && now.Sub(h.Since) > lsm.KeptFor {
		return Health{Scrubbed: h.Scrubbed}
	}
	return h
}

// CheckedBy takes into account how far a runner of Jobs has verified the tables.
func (h Health) CheckedBy(r *scrub.Runner) Health {
	if oldest := r.Oldest(tablesJob); oldest.After(h.Scrubbed) {
		h.Scrubbed = oldest
	}
	return h
}

// SetAside is the state of a store in dir whose replacement begins now.
func SetAside(dir, detail string, now time.Time) Health {
	kept := filepath.Join(dir, "damaged-"+now.UTC().Format("20060102T150405.000"))
	return Health{State: Refilling, Since: now, Detail: detail, Kept: kept, Empty: true}
}

// Finish ends a verified refill. It deletes the damaged store, unless Changes may be lost in it.
func (h Health) Finish(dir string) (Health, error) {
	h.State, h.Empty = Repaired, false
	if !h.Unsent {
		if err := os.RemoveAll(h.Kept); err != nil {
			return h, fmt.Errorf("remove the damaged store: %w", err)
		}
		h.Kept = ""
	}
	return h, h.Write(dir)
}

// Measure gives the state as gauges.
func (h Health) Measure(gauge func(name, help string, value float64, labels ...string)) {
	for _, state := range []HealthState{Damaged, Refilling, Repaired} {
		gauge("xiangyi_storage_state", "Damage was found, and how far its repair is.", one(h.State == state), "state", string(state))
	}
	gauge("xiangyi_storage_unsent_lost", "Unsent Changes may be lost in a damaged store.", one(h.Unsent))
	if !h.Scrubbed.IsZero() {
		gauge("xiangyi_storage_scrubbed_seconds", "When all tables were last found sound.", float64(h.Scrubbed.Unix()))
	}
}

func one(yes bool) float64 {
	if yes {
		return 1
	}
	return 0
}

// Write stores the state in a directory, durably.
func (h Health) Write(dir string) error {
	raw, err := json.Marshal(h)
	if err == nil {
		err = keystore.Write(filepath.Join(dir, healthFile), raw)
	}
	if err != nil {
		return fmt.Errorf("write %s: %w", healthFile, err)
	}
	return nil
}

// Health is the state of these records, or else that of those which they replaced.
func (c *Core) Health(replaced Health, now time.Time) Health {
	h := replaced.At(now)
	e, ok := c.db.(*badgerEngine)
	if !ok {
		return h
	}
	switch own := (Health{State: Repaired, Since: e.check.Found, Detail: e.check.File}).At(now); {
	case len(e.check.Lost) > 0:
		h = Health{State: Damaged, Since: e.check.Found, Detail: e.check.Lost[0].Err().Error()}
	case h.State == "":
		h = own
	case h.State == Repaired && own.Since.After(h.Since):
		h.Since, h.Detail = own.Since, own.Detail
	}
	h.Scrubbed = e.guard.Scrubbed()
	return h
}

// Verify reads every table and fails with ErrDamaged if one is damaged or rows are lost. If it succeeds, no read that
// ended before it began has skipped a row. New damage also ends the records, as a failed write does.
func (c *Core) Verify(ctx context.Context) error {
	if err := c.enter(); err != nil {
		return err
	}
	defer c.users.Done()
	e, ok := c.db.(*badgerEngine)
	if !ok {
		return nil
	}
	err := e.guard.Verify(ctx)
	if err == nil && len(e.check.Lost) > 0 {
		err = e.check.Lost[0].Err()
	}
	if errors.Is(err, ErrDamaged) {
		return fmt.Errorf("verify tables: %w: %w", ErrDisk, err)
	}
	return err
}

// lossy reports whether rows are lost.
func (c *Core) lossy() bool {
	e, ok := c.db.(*badgerEngine)
	return ok && len(e.check.Lost) > 0
}

// checked replaces the outcome of reading with the damage that a read met, if one did. A caller that ignores a read's
// error, or takes a short scan for complete, therefore shows and stores nothing.
func (s *Snapshot) checked(outcome error) error {
	if damage := s.txn.damage(); damage != nil {
		return fmt.Errorf("%w: %w", ErrDisk, damage)
	}
	return outcome
}

// Isolate runs reads whose meeting with lost rows is reported here and does not fail the snapshot. What they gave is
// then incomplete. Damage that is new, or that an earlier read met, stays an error.
func (s *Snapshot) Isolate(reads func() error) (lost bool, err error) {
	if err := s.checked(nil); err != nil {
		return false, err
	}
	err = reads()
	if s.txn.damage() == nil || !s.core.lossy() || s.core.Err() != nil {
		return false, s.checked(err)
	}
	s.txn.forgive()
	return true, nil
}
