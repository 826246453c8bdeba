package ledger

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/protocol"
	"xiangyi/protocol/proof"
	"xiangyi/replication/store"
)

// FinishUpgrade raises the ledger to this release's level and, in the same Change, adds the passes over old records
// that are then due to any that an earlier upgrade left. A second call changes nothing. The caller has heard from every
// node that it knows the level.
func (l *Ledger) FinishUpgrade(ctx context.Context, passes []string) error {
	return l.rule(ctx, func(v *protocol.LedgerLevel) {
		if v.Level < protocol.SupportedLevel() {
			v.Level = protocol.SupportedLevel()
			v.Passes = append(v.Passes, passes...)
		}
	})
}

// CompletePass records that one of those passes has run.
func (l *Ledger) CompletePass(ctx context.Context, name string) error {
	return l.rule(ctx, func(v *protocol.LedgerLevel) {
		v.Passes = slices.DeleteFunc(v.Passes, func(pass string) bool { return pass == name })
	})
}

// Preview is a backup to be read as this release would read it after an upgrade.
type Preview struct {
	From  archive.Place
	Chain Chain
	Trust Trust
	Kinds []protocol.KindSpec // their new indexes are built first
	Dir   string              // does not exist yet; the caller removes it
	Now   time.Time
}

// scratch has small blocks, since its readers look up rows all over it and have a small cache.
func (p Preview) scratch() store.CoreOptions { return store.CoreOptions{Dir: p.Dir, Small: true} }

// View restores the backup into Dir and shows it to look. It writes nowhere else.
func (p Preview) View(ctx context.Context, look func(protocol.Reader) error) error {
	restored, _, err := rebuild(ctx, p.From, p.Chain, p.scratch(), p.Trust)
	if err != nil {
		return err
	}
	if err := restored.close(); err != nil {
		return fmt.Errorf("close the restored records: %w", err)
	}
	return p.openIndexed(ctx, func(view Views) error {
		return view(func(s *store.Snapshot) error { return look(s) })
	})
}

// Views calls look with a snapshot of its own. All calls see the same records, and may run at once.
type Views func(look func(*store.Snapshot) error) error

// ViewRestored is View of what a restore would serve: every entry is audited, and whoever was erased since the backup
// is erased again. The snapshots' time is that of the backup's newest signed head.
func (p Preview) ViewRestored(ctx context.Context, use func(Views, proof.Head) error) error {
	restored, head, err := rebuild(ctx, p.From, p.Chain, p.scratch(), p.Trust)
	if err != nil {
		return err
	}
	err = restored.shelf.view(func(s *store.Snapshot) error { return auditContext(ctx, s, &head, p.Trust.County) })
	if err == nil {
		err = (&Restoring{Trust: p.Trust, From: p.From}).close(ctx, restored)
	}
	if err := errors.Join(err, restored.close()); err != nil {
		return err
	}
	p.Now = head.At
	return p.openIndexed(ctx, func(view Views) error { return use(view, head) })
}

func (p Preview) openIndexed(ctx context.Context, use func(Views) error) (err error) {
	options := (&Ledger{opts: Options{Keys: p.Trust.Keys, Rand: p.Trust.Rand, Small: true}}).coreOptions(p.Dir)
	options.Kinds = p.Kinds
	core, err := store.OpenCore(options)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, core.Close()) }()
	for done := false; !done; {
		if err := ctx.Err(); err != nil {
			return err
		}
		err := core.Update(func(b *store.Batch) (err error) {
			done, err = b.Reindex(reindexPiece)
			return err
		})
		if err != nil {
			return fmt.Errorf("build the new indexes: %w", err)
		}
	}
	return use(func(look func(*store.Snapshot) error) error { return core.View(p.Now, protocol.ClockState{}, look) })
}
