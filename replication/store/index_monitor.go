package store

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"xiangyi/protocol"
)

// RowWatch remembers what was wrong with a host's index rows. Hosts check them with Jobs; Check is for Run.
type RowWatch struct {
	Check func(ctx context.Context, pause time.Duration) ([]RowFault, error) // DB.CheckRows, or the ledger's
	Now   func() time.Time
	Log   *slog.Logger

	mu    sync.Mutex
	state RowState
}

// RowState is what is known since the start.
type RowState struct {
	Checked time.Time `json:"checked,omitzero"` // when a pass over all rows last ended
	Altered time.Time `json:"altered,omitzero"` // when some were found last that differ from their records
	Rows    int       `json:"rows,omitzero"`    // how many; more may have been beside them, and are mended too
	First   string    `json:"first,omitzero"`   // kind, index and record
}

const (
	firstRows = time.Hour // after the start: a station may be switched off each evening
	nextRows  = 24 * time.Hour
	rowsPause = 20 * time.Millisecond
)

// Run checks all rows each day, whatever their number, until the context ends.
func (w *RowWatch) Run(ctx context.Context) error {
	for wait := firstRows; ; wait = nextRows {
		if err := protocol.Pause(ctx, wait); err != nil {
			return err
		}
		found, err := w.Check(ctx, rowsPause)
		if err != nil {
			if ctx.Err() != nil {
				return ctx.Err()
			}
			if !errors.Is(err, ErrReindexing) {
				w.Log.Error("index rows cannot be checked", "error", err)
			}
		}
		w.note(found, err == nil)
	}
}

// note logs what was mended. ended says that all rows have had their turn.
func (w *RowWatch) note(found []RowFault, ended bool) {
	for _, f := range found[:min(len(found), 20)] {
		w.Log.Error("an index row was altered on the disk, and is put right", "kind", string(f.Ref.Kind), "index", f.Index, "record", string(f.Ref.ID))
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if ended {
		w.state.Checked = w.Now()
	}
	if len(found) > 0 {
		w.state.Altered, w.state.Rows, w.state.First = w.Now(), len(found), found[0].Error()
	}
}

// State says how it stands.
func (w *RowWatch) State() RowState {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.state
}
