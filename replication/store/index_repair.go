package store

import (
	"context"
	"errors"
	"fmt"
	"time"

	"xiangyi/protocol"
)

// CheckRows compares the rows by which a station's records are found with the records, puts right what differs, and says what it was. It
// takes some seconds of processor for 100,000 records, and pauses after each piece; who saves or reads meanwhile does not wait.
func (d *DB) CheckRows(ctx context.Context, pause time.Duration) (faults []RowFault, err error) {
	look := func() (found []RowFault, err error) {
		err = d.Snapshot(ctx, func(s *Snapshot) error { found, err = s.CheckRows(ctx, pause); return err })
		return found, err
	}
	step := func(work func(*Batch) (bool, error)) (bool, error) { return d.between(ctx, work) }
	faults, err = MendAll(ctx, look, step)
	if err != nil && !errors.Is(err, ErrReindexing) {
		return faults, fmt.Errorf("check index rows: %w", err)
	}
	return faults, err
}

// between does a piece of work in a transaction of its own, between two commits.
func (d *DB) between(ctx context.Context, work func(*Batch) (bool, error)) (done bool, err error) {
	_, err = d.submit(ctx, &job{alone: true, work: func(*round) (protocol.Change, error) {
		return protocol.Change{}, d.core.Update(func(b *Batch) (err error) { done, err = work(b); return err })
	}})
	return done, err
}

// MendAll looks and mends until nothing differs, or what was mended differs again: then more than a row is wrong. step does
// one piece of a work in a transaction of its own.
func MendAll(ctx context.Context, look func() ([]RowFault, error), step func(func(*Batch) (done bool, err error)) (bool, error)) (all []RowFault, err error) {
	told := map[string]bool{}
	for {
		found, err := look()
		news := false
		for _, f := range found {
			if !told[string(f.key)] {
				told[string(f.key)], news = true, true
				all = append(all, f)
			}
		}
		switch {
		case err != nil || len(found) == 0:
			return all, err
		case !news:
			return all, fmt.Errorf("%w: %w, though it was mended", ErrDisk, found[0])
		}
		_, err = step(func(b *Batch) (bool, error) { return true, b.MendRows(found) })
		for done := false; !done && err == nil; {
			if done, err = step(func(b *Batch) (bool, error) { return b.Reindex(reindexStep) }); err == nil {
				err = ctx.Err()
			}
		}
		if err != nil {
			return all, err
		}
	}
}
