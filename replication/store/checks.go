package store

import (
	"context"
	"time"

	"xiangyi/protocol"
	"xiangyi/replication/scrub"
)

const (
	tablesJob   = "tables"
	tablesEvery = 6 * time.Hour // a compaction drops the rows behind damage that no check has found
)

// Checked gives background checks access to records, which may be replaced between two calls.
type Checked struct {
	Use    func(func(*Core) error) error
	Update func(context.Context, func(*Batch) (done bool, err error)) (done bool, err error) // between two commits
	Rows   *RowWatch                                                                         // hears what was mended
}

// Jobs are the background checks of a station's store.
func (d *DB) Jobs(rows *RowWatch, b scrub.Budget) []scrub.Job {
	use := func(f func(*Core) error) error { return f(d.core) }
	return Checked{Use: use, Update: d.between, Rows: rows}.Jobs(b)
}

// Jobs verify the tables, that every record has its index rows, and that every index row has its record.
func (c Checked) Jobs(b scrub.Budget) []scrub.Job {
	return []scrub.Job{{
		Name:   tablesJob,
		Budget: b.TableBytes,
		Every:  tablesEvery,
		Pass:   c.nextTable,
		New:    c.nextTable,
		Newest: c.newestTable,
	}, {
		Name:   "records",
		Budget: b.Records,
		Every:  scrub.Day,
		Pass:   c.mending((*Snapshot).checkRecords, false),
		New:    c.mending((*Snapshot).checkFeed, false),
		Newest: c.newestCursor,
	}, {
		Name:   "index-rows",
		Budget: b.Rows,
		Every:  scrub.Day,
		Pass:   c.mending(new(strayCheck).checkRows, true),
	}}
}

func (c Checked) view(look func(*Snapshot) error) error {
	return c.Use(func(core *Core) error { return core.View(time.Time{}, protocol.ClockState{}, look) })
}

// nextTable needs no Fault, because damage ends the Core.
func (c Checked) nextTable(_ context.Context, after []byte, _ int64) (scrub.Piece, error) {
	piece := scrub.Piece{Next: after, End: true}
	err := c.withBadger(func(e *badgerEngine) error {
		id, size, err := e.guard.VerifyNext(scrub.Number(after))
		if id != 0 {
			piece = scrub.Piece{Next: scrub.Position(id), Cost: size}
		}
		return err
	})
	return piece, err
}

func (c Checked) newestTable(context.Context) (position []byte, err error) {
	err = c.withBadger(func(e *badgerEngine) error { position = scrub.Position(e.guard.Newest()); return nil })
	return position, err
}

// withBadger does nothing with records in memory.
func (c Checked) withBadger(f func(*badgerEngine) error) error {
	return c.Use(func(core *Core) error {
		if err := core.enter(); err != nil {
			return err
		}
		defer core.users.Done()
		if e, ok := core.db.(*badgerEngine); ok {
			return f(e)
		}
		return nil
	})
}

func (c Checked) newestCursor(context.Context) (position []byte, err error) {
	err = c.view(func(s *Snapshot) error { position = scrub.Position(uint64(s.Last())); return nil })
	return position, err
}

// pieceCheck compares index rows with records, for at most limit items after a position.
type pieceCheck func(s *Snapshot, after []byte, limit int) (scrub.Piece, []RowFault, error)

// mending makes a Step that repairs what check finds. last says that the end of its pass completes the index check.
func (c Checked) mending(check pieceCheck, last bool) scrub.Step {
	return func(ctx context.Context, after []byte, left int64) (piece scrub.Piece, err error) {
		look := func() (found []RowFault, err error) {
			err = c.view(func(s *Snapshot) error {
				if s.Reindexing() {
					return ErrReindexing
				}
				piece, found, err = check(s, after, int(min(left, rowPiece)))
				return err
			})
			return found, err
		}
		found, err := MendAll(ctx, look, func(work func(*Batch) (bool, error)) (bool, error) { return c.Update(ctx, work) })
		c.Rows.note(found, last && piece.End && err == nil)
		return piece, err
	}
}
