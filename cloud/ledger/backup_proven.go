package ledger

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/protocol"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// The result of a full backup's test restore is a marker file beside it, so that it survives the node and travels with
// off-site copies. A backup with neither marker was not tested.
const (
	provenEnd = ".proven"
	failedEnd = ".failed"
)

func markerName(whole, end string) string { return strings.TrimSuffix(whole, wholeEnd) + end }

// NewestProven returns the chain that holds most of the ledger, among those whose full backup passed its test restore.
// It needs no open ledger.
func NewestProven(ctx context.Context, p archive.Place) (c Chain, found bool, err error) {
	all, err := Chains(ctx, p, "")
	for _, c := range slices.Backward(all) {
		if c.Proven {
			return c, true, nil
		}
	}
	return Chain{}, false, err
}

// ErrUnsound: a full backup was read to its end, and does not restore or lacks something that its proof log has.
var ErrUnsound = errors.New("the backup failed its test restore")

// scratchName holds the test restore, in the node's directory.
const scratchName = "proving"

// ProveBackup reads a full backup back, restores it into a scratch directory, audits every entry against its signed
// head, and marks the result beside it. Any error but ErrUnsound means that it could not be tested. Only one call may
// run at a time.
func (l *Ledger) ProveBackup(ctx context.Context, p archive.Place, whole string) error {
	scratch := filepath.Join(l.opts.Dir, scratchName)
	if err := os.RemoveAll(scratch); err != nil { // a crash may have left it
		return fmt.Errorf("prove %s: %w", whole, err)
	}
	source := &watchedPlace{Place: p}
	verdict := reading(ctx, source, whole, nil, func(r io.Reader) error {
		if l.opts.TestRestore != nil {
			return l.opts.TestRestore(ctx, r, scratch)
		}
		return TestRestore(ctx, r, scratch, l.opts.Keys, l.opts.Rand)
	})
	if err := errors.Join(ctx.Err(), source.err, os.RemoveAll(scratch)); err != nil {
		return fmt.Errorf("prove %s: %w", whole, err)
	}
	if verdict != nil && !errors.Is(verdict, ErrUnsound) {
		return fmt.Errorf("prove %s: %w", whole, verdict)
	}
	if verdict != nil {
		return errors.Join(verdict, l.MarkFailed(ctx, p, whole))
	}
	return l.markBackup(ctx, p, whole, provenEnd, failedEnd)
}

// MarkFailed marks a full backup as unsound, so that rotation and recovery prefer any other.
func (l *Ledger) MarkFailed(ctx context.Context, p archive.Place, whole string) error {
	return l.markBackup(ctx, p, whole, failedEnd, provenEnd)
}

func (l *Ledger) markBackup(ctx context.Context, p archive.Place, whole, end, outdated string) error {
	old, err := p.Names(ctx, markerName(whole, outdated))
	if err != nil {
		return err
	}
	if err := removeAll(ctx, p, old); err != nil {
		return err
	}
	return p.Put(ctx, markerName(whole, end), func(w io.Writer) error {
		_, err := fmt.Fprintln(w, l.opts.Now().UTC().Format(time.RFC3339))
		return err
	})
}

// TestRestore restores a full backup into a new directory, which it leaves, and audits it. It returns ErrUnsound unless
// the failure is this machine's.
func TestRestore(ctx context.Context, backup io.Reader, dir string, keys seal.Keyring, rand io.Reader) error {
	err := restoreAndAudit(ctx, backup, dir, Trust{Keys: keys, County: keys.Signs()[0], Rand: rand})
	if err == nil || ctx.Err() != nil || isExhaustion(err) {
		return err
	}
	return fmt.Errorf("%w: %w", ErrUnsound, err)
}

// isExhaustion compares texts, because Badger flattens the errors that it wraps.
func isExhaustion(err error) bool {
	causes := []error{protocol.ErrSpace, syscall.ENOSPC, syscall.EDQUOT, syscall.EMFILE, syscall.ENFILE, syscall.ENOMEM}
	return slices.ContainsFunc(causes, func(cause error) bool {
		return errors.Is(err, cause) || strings.Contains(err.Error(), cause.Error())
	})
}

func restoreAndAudit(ctx context.Context, backup io.Reader, dir string, t Trust) (err error) {
	head, _, err := readWhole(backup, store.CoreOptions{Dir: dir}, t)
	if err != nil {
		return err
	}
	a, err := openAside(dir, t)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, a.close()) }()
	return a.shelf.view(func(s *store.Snapshot) error { return auditUntilDone(ctx, s, &head.Head, t) })
}

// auditUntilDone is audit for a node that must be able to stop meanwhile.
func auditUntilDone(ctx context.Context, s *store.Snapshot, head *proof.Head, t Trust) error {
	if err := checkHead(s, head, t.County); err != nil {
		return err
	}
	a, err := newAuditor(s)
	if err != nil {
		return err
	}
	done, err := a.walk(0, func(protocol.Cursor) bool { return ctx.Err() == nil })
	if err != nil {
		return err
	}
	if !done {
		return ctx.Err()
	}
	if err := a.tree(head); err != nil {
		return err
	}
	return a.hides()
}

// watchedPlace remembers a failure to read, which says nothing about the backup, and ends reading with the context.
type watchedPlace struct {
	archive.Place
	err error
}

func (p *watchedPlace) Open(ctx context.Context, name string) (io.ReadCloser, error) {
	f, err := p.Place.Open(ctx, name)
	if err != nil {
		p.err = err
		return nil, err
	}
	return watchedFile{f, ctx, p}, nil
}

type watchedFile struct {
	io.ReadCloser
	ctx   context.Context
	place *watchedPlace
}

func (f watchedFile) Read(b []byte) (int, error) {
	if err := f.ctx.Err(); err != nil {
		return 0, err
	}
	n, err := f.ReadCloser.Read(b)
	if err != nil && err != io.EOF {
		f.place.err = err
	}
	return n, err
}
