package ledger

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/hashicorp/raft"

	"xiangyi/cloud/archive"
	"xiangyi/protocol"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// Trust is what opens a backup, and whose it must be.
type Trust struct {
	Keys   seal.Keyring   // of the county's secrets
	County seal.PublicKey // that signed its heads
	Rand   io.Reader
}

// ErrSecrets: these secrets are another county's, or another site's.
var ErrSecrets = errors.New("these secrets do not open this backup: they must be those of the county's nodes")

// check tells wrong secrets before anything is read.
func (t *Trust) check() error {
	if !slices.ContainsFunc(t.Keys.Signs(), t.County.Equal) {
		return ErrSecrets
	}
	return nil
}

// aside is a node's records that no node has open: they are filled from a backup.
type aside struct {
	*machine
	dir    string
	signed bool // the county signed the content of every file
}

func openAside(dir string, t Trust) (*aside, error) {
	l := &Ledger{opts: Options{Keys: t.Keys, Rand: t.Rand, Small: true}, log: slog.New(slog.DiscardHandler)}
	core, err := l.openRecords(dir)
	if err != nil {
		return nil, fmt.Errorf("%w: its records cannot be opened: %w", ErrBackup, err)
	}
	s := &shelf{at: func(string) {}}
	s.current = s.hold(core, dir)
	m := newMachine(s, t.Keys, l.log)
	if err := m.load(); err != nil {
		return nil, errors.Join(err, s.close())
	}
	return &aside{machine: m, dir: dir}, nil
}

func (a *aside) close() error { return a.shelf.close() }

// audit compares every entry with the proof log, and that with a head.
func (a *aside) audit(head *proof.Head, key seal.PublicKey) (size uint64, err error) {
	err = a.shelf.view(func(s *store.Snapshot) error {
		if size, err = treeSize(s); err != nil {
			return err
		}
		return audit(s, head, key)
	})
	if errors.Is(err, seal.ErrOpen) {
		err = errors.Join(ErrSecrets, err)
	}
	return size, err
}

// rebuild makes records of a chain: the whole backup, and then what came since, link by
// link. It gives the newest head that was signed for them.
func rebuild(
	ctx context.Context, from archive.Place, c Chain, to store.CoreOptions, t Trust,
) (a *aside, head proof.Head, err error) {
	links, err := c.gapless()
	if err != nil {
		return nil, head, err
	}
	var sum seal.Digest
	var whole backupHead
	err = reading(ctx, from, c.Whole, nil, func(r io.Reader) (err error) {
		whole, sum, err = readWhole(r, to, t)
		return err
	})
	if err != nil {
		return nil, head, err
	}
	if a, err = openAside(to.Dir, t); err != nil {
		return nil, head, err
	}
	head, a.signed = whole.Head, whole.signed()
	for i, name := range links {
		previous, index := sum, a.now().Index
		err := reading(ctx, from, name, &sum, func(r io.Reader) error {
			foot, err := readLink(r, t.County, func(h linkHead, some []*raft.Log) error {
				continues := h.Previous == previous
				if i == 0 && whole.signed() { // the state hash below proves that the history is the same
					continues = h.After == index
				}
				if !continues || h.Whole != c.Whole {
					return fmt.Errorf("%w: it does not continue the backup before it, which is another one now", ErrLink)
				}
				a.ApplyBatch(some)
				return a.failure()
			})
			if err != nil {
				return err
			}
			if now := a.now(); now.Command != foot.Command || now.Hash != foot.Hash {
				return fmt.Errorf("%w: the records behind it are not those of the node that wrote it", ErrBackup)
			}
			head, a.signed = foot.Head.Head, a.signed && foot.Head.signed()
			return nil
		})
		if err != nil {
			return nil, head, errors.Join(err, a.close())
		}
	}
	if err := a.checkOthers(&c); err != nil {
		return nil, head, errors.Join(err, a.close())
	}
	if !c.NotAfter.IsZero() && head.At.After(c.NotAfter) {
		head, err = a.redate(head, c.NotAfter, t)
		if err != nil {
			return nil, head, errors.Join(err, a.close())
		}
	}
	return a, head, nil
}

// reading hands a file to read, and sums all of it unless sum is nil. Errors say which file it was.
func reading(ctx context.Context, from archive.Place, name string, sum *seal.Digest, read func(io.Reader) error) error {
	f, err := from.Open(ctx, name)
	if err != nil {
		return fmt.Errorf("read %s: %w", name, err)
	}
	defer f.Close()
	if sum == nil {
		err = read(f)
	} else {
		*sum, err = sumWhile(f, read)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}

// sumWhile hashes, on another core, what read takes from r.
func sumWhile(r io.Reader, read func(io.Reader) error) (seal.Digest, error) {
	all := seal.NewDigest()
	copied, copies := io.Pipe()
	var hashing sync.WaitGroup
	hashing.Go(func() { _, _ = io.CopyBuffer(all, copied, make([]byte, 256<<10)) }) // neither end fails
	err := errors.Join(read(io.TeeReader(r, copies)), copies.Close())
	hashing.Wait()
	return seal.Digest(all.Sum(nil)), err
}

// ProveChain restores a chain aside, in a new folder of dir that it removes again, and
// audits what it finds: every entry against its leaf and its values' commitments, the log
// against the newest head that was signed, and that against the county's key. It gives the
// head, and how many entries there are. look, if any, then sees the records.
func ProveChain(ctx context.Context, from archive.Place, c Chain, dir string, t Trust, look func(protocol.Reader) error) (head proof.Head, size uint64, err error) {
	folder, err := os.MkdirTemp(dir, "backup-")
	if err != nil {
		return head, 0, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(folder)) }()
	a, head, err := rebuild(ctx, from, c, store.CoreOptions{Dir: filepath.Join(folder, "records")}, t)
	if err != nil {
		return head, 0, err
	}
	defer func() { err = errors.Join(err, a.close()) }()
	if size, err = a.audit(&head, t.County); err == nil && look != nil {
		err = a.shelf.view(func(s *store.Snapshot) error { return look(s) })
	}
	return head, size, err
}
