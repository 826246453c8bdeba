package ledger

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"time"

	"xiangyi/cloud/ledger/internal/raftadapter"
	"xiangyi/protocol"
	"xiangyi/replication/scrub"
	"xiangyi/replication/store"
)

const (
	checksName = "CHECKS" // their progress, in the node's directory
	auditPiece = 512      // entries in one snapshot
	logEvery   = 6 * time.Hour
)

// Checks are the background checks of records and log, which Run runs.
func (l *Ledger) Checks() *scrub.Runner { return l.checks }

// Rows says what the background checks have found in the index since the start.
func (l *Ledger) Rows() store.RowState { return l.rows.State() }

func (l *Ledger) openChecks() {
	l.rows.Now, l.rows.Log = l.opts.Now, l.log
	budget := l.opts.Checks.Or(scrub.NodeBudget)
	records := store.Checked{
		Use: func(use func(*store.Core) error) error {
			h, err := l.shelf.take()
			if err != nil {
				return err
			}
			defer h.give()
			return use(h.Core)
		},
		Update: func(_ context.Context, work func(*store.Batch) (bool, error)) (bool, error) {
			return l.machine.between(work)
		},
		Rows: &l.rows,
	}
	jobs := append(records.Jobs(budget), scrub.Job{
		Name:   "proof-log",
		Budget: budget.Entries,
		Every:  scrub.Day,
		Pass:   l.auditNext,
		New:    l.auditNext,
		Newest: l.proofLogEnd,
	}, scrub.Job{
		Name:   "raft-log",
		Budget: budget.LogBytes,
		Every:  logEvery,
		Pass:   l.checkNextSegment,
	})
	l.checks = scrub.Open(filepath.Join(l.opts.Dir, checksName), l.opts.Keys, l.opts.Now, l.log, jobs...)
}

func (l *Ledger) proofLogEnd(ctx context.Context) (position []byte, err error) {
	err = l.Snapshot(ctx, func(s *store.Snapshot) error {
		size, err := treeSize(s)
		position = scrub.Position(size)
		return err
	})
	return position, err
}

// auditNext audits a piece of the proof log. The position is the number of entries before it. It goes on behind a
// fault, so that one hides no other.
func (l *Ledger) auditNext(ctx context.Context, after []byte, left int64) (piece scrub.Piece, err error) {
	err = l.Snapshot(ctx, func(s *store.Snapshot) error {
		a, err := newAuditor(s)
		if err != nil {
			return err
		}
		from := min(scrub.Number(after), a.size)
		err = a.piece(from, from+uint64(min(left, auditPiece)))
		next := a.next
		if err != nil {
			piece.Fault, next = a.unread(err).Error(), min(max(next, from+1), a.size)
		}
		piece.Next, piece.Cost, piece.End = scrub.Position(next), int64(next-from), next == a.size
		return nil
	})
	return piece, err
}

// piece audits the entries from..to, and the roots that they complete.
func (a *auditor) piece(from, to uint64) error {
	var after protocol.Cursor
	if a.next, a.partial = from, true; from > 0 {
		tile, err := readTile(a.s, (from-1)/tileSize)
		if err != nil {
			return err
		}
		after = tile[min(int((from-1)%tileSize), len(tile)-1)].cursor
	}
	if _, err := a.walk(after, func(protocol.Cursor) bool { return a.next < to }); err != nil {
		return err
	}
	if err := a.nodes(from, a.next); err != nil {
		return err
	}
	for rev := range a.behind { // a later piece may continue it, so only a record without any head is a fault here
		continued, err := a.s.HasHeads(rev)
		if err != nil {
			return err
		}
		if continued {
			delete(a.behind, rev)
		}
	}
	return a.hides()
}

// checkNextSegment also covers entries of older releases, which have no checksum of their own. The position is a
// file's name.
func (l *Ledger) checkNextSegment(_ context.Context, after []byte, _ int64) (scrub.Piece, error) {
	segments, err := raftadapter.Segments(filepath.Join(l.opts.Dir, logName))
	if err != nil {
		return scrub.Piece{}, err
	}
	for _, path := range slices.Backward(segments) {
		piece := scrub.Piece{Next: []byte(filepath.Base(path))}
		if string(piece.Next) <= string(after) {
			continue
		}
		if info, err := os.Stat(path); err == nil { // else it was trimmed, or the check says why
			piece.Cost = info.Size()
		}
		err := raftadapter.CheckSegment(path)
		if errors.Is(err, raftadapter.ErrLogDamaged) {
			l.machine.stop(err)
		}
		return piece, err
	}
	return scrub.Piece{End: true}, nil
}
