package ledger

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"xiangyi/cloud/ledger/internal/dump"
	"xiangyi/replication/store"
)

// inClear reports whether this node's files show kinds, IDs and envelopes, as those of release 0.6 do.
func (s *shelf) inClear() bool {
	h, err := s.take()
	if err != nil {
		return false
	}
	defer h.give()
	return h.InClear()
}

// InClear reports whether this node's files are in clear, because its start could not convert them.
func (l *Ledger) InClear() bool { return l.shelf.inClear() }

// encryptRecords replaces records in clear with an encrypted copy, before the node serves. If no sound copy can be
// made, the original serves, and the next start tries again.
func (l *Ledger) encryptRecords() error {
	if !l.shelf.inClear() || l.opts.keepClear {
		return nil
	}
	l.log.Info("encrypting the store's files")
	name := l.shelf.nextName()
	if err := l.copyEncrypted(name); err != nil {
		l.log.Error("the store's files stay in clear", "error", err)
		return l.shelf.remove([]string{name})
	}
	l.step("copied")
	if err := l.shelf.swap(name, func(*store.Snapshot) error { return nil }); err != nil {
		return fmt.Errorf("ledger: encrypt records: %w", err)
	}
	return nil
}

func (l *Ledger) copyEncrypted(name string) (err error) {
	h, err := l.shelf.take()
	if err != nil {
		return err
	}
	image := &sending{holding: h, txn: h.BeginCopy()}
	defer func() { err = errors.Join(err, image.Close()) }()
	if err := store.CheckRoomForCopy(filepath.Join(l.opts.Dir, h.dir)); err != nil {
		return err
	}
	image.begin()
	dir := filepath.Join(l.opts.Dir, name)
	if err := dump.Load(l.coreOptions(dir), image); err != nil {
		return err
	}
	if err := l.shelf.sync(name); err != nil {
		return err
	}
	l.step("loaded")
	return l.verifyCopy(dir)
}

// verifyCopy reads a copy back. The original is deleted next, and a lone node has no replica.
func (l *Ledger) verifyCopy(dir string) error {
	core, err := l.openRecords(dir)
	if err != nil {
		return err
	}
	err = core.Verify(context.Background())
	return errors.Join(err, core.Close())
}
