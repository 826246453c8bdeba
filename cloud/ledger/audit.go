package ledger

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// Head signs how the proof log stands on this node. Every node holds the county's key;
// one that is behind signs an earlier head, which later ones continue.
func (l *Ledger) Head(ctx context.Context) (h proof.Head, err error) {
	err = l.Snapshot(ctx, func(s *store.Snapshot) (err error) { h, err = l.headOf(s); return err })
	return h, err
}

func (l *Ledger) headOf(s *store.Snapshot) (proof.Head, error) {
	log, err := proofLog(s)
	h := proof.Head{Log: log, At: l.opts.Now()}
	if err != nil {
		return h, err
	}
	if h.Size, err = treeSize(s); err != nil {
		return h, err
	}
	if h.Root, err = rootOf(s, h.Size); err != nil {
		return h, err
	}
	if h.Size > 0 {
		tile, err := readTile(s, (h.Size-1)/tileSize)
		if err != nil {
			return h, err
		}
		h.Cursor = uint64(tile[len(tile)-1].cursor)
	}
	by, words, err := signerOf(s, l.opts.Keys, h.At)
	if err != nil {
		return h, err
	}
	h.Keys = words
	return h, h.Sign(by, l.opts.Rand)
}

// HeadSince is Head as it is published: with the proof that the log continues that of an
// earlier head, or what the backup held with which it went on, and the statements about backups.
func (l *Ledger) HeadSince(ctx context.Context, last proof.Head) (p protocol.PublishedHead, err error) {
	err = l.Snapshot(ctx, func(s *store.Snapshot) error {
		all, err := restorations(s)
		if err != nil {
			return err
		}
		if p.Head, err = l.headOf(s); err != nil {
			return err
		}
		p.Restored, p.Since = statements(all), last.Size
		if last.Size == 0 && len(all) > 0 {
			p.Since = all[len(all)-1].Statement.From.Size
		}
		p.Grown, err = proof.Consistency(p.Since, p.Head.Size, sums(s))
		return err
	})
	return p, err
}

// Prove says that a Change is in the log. since is the size of an earlier head that
// the log must continue; 0 for none. ErrNotFound: it has no place here.
func (l *Ledger) Prove(ctx context.Context, p protocol.Position, since uint64) (out proof.Proof, err error) {
	err = l.Snapshot(ctx, func(s *store.Snapshot) error {
		out.Entry = p.String()
		if out.Head, err = l.headOf(s); err != nil {
			return err
		}
		at, err := s.CursorOf(p)
		if err != nil {
			return err
		}
		if out.Index, out.Leaf, err = indexOf(s, at, out.Head.Size); err != nil {
			return err
		}
		return proveSince(s, &out, since)
	})
	if err != nil {
		return proof.Proof{}, fmt.Errorf("prove %s: %w", p, err)
	}
	return out, nil
}

// ProveRestored says that the statement with which the log went on after a backup is in it.
// ErrNotFound: this county never came back from one.
func (l *Ledger) ProveRestored(ctx context.Context, since uint64) (out proof.Proof, err error) {
	err = l.Snapshot(ctx, func(s *store.Snapshot) error {
		all, err := restorations(s)
		if err != nil || len(all) == 0 {
			return errors.Join(err, protocol.ErrNotFound)
		}
		if out.Head, err = l.headOf(s); err != nil {
			return err
		}
		newest := &all[len(all)-1].Statement
		out.Entry, out.Index, out.Leaf = proof.EntryRestored, newest.From.Size, newest.Leaf()
		return proveSince(s, &out, since)
	})
	if err != nil {
		return proof.Proof{}, fmt.Errorf("prove the return from a backup: %w", err)
	}
	return out, nil
}

// Fault is the first entry of a node's records that is not what it was.
type Fault struct {
	Index uint64 // in the log, from 0
	Entry string // position of the Change that stands there, if one does
	Words string
}

func (f *Fault) Error() string {
	if f.Entry == "" {
		return fmt.Sprintf("entry %d: %s", f.Index, f.Words)
	}
	return fmt.Sprintf("entry %d (%s): %s", f.Index, f.Entry, f.Words)
}

// Audit compares all that this node stores with its proof log, entry by entry, and
// the log with a head that somebody kept. A *Fault names the first entry that
// differs.
func (l *Ledger) Audit(ctx context.Context, head *proof.Head, key seal.PublicKey) error {
	return l.Snapshot(ctx, func(s *store.Snapshot) error { return audit(s, head, key) })
}

func audit(s *store.Snapshot, head *proof.Head, key seal.PublicKey) error {
	return auditContext(context.Background(), s, head, key)
}

func auditContext(ctx context.Context, s *store.Snapshot, head *proof.Head, key seal.PublicKey) error {
	if head != nil {
		if err := checkHead(s, head, key); err != nil {
			return err
		}
	}
	a, err := newAuditor(s)
	if err != nil {
		return err
	}
	if _, err := a.walk(0, func(protocol.Cursor) bool { return ctx.Err() == nil }); err != nil {
		return err
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	if err := a.tree(head); err != nil {
		return err
	}
	return a.hides()
}

func newAuditor(s *store.Snapshot) (*auditor, error) {
	size, err := treeSize(s)
	open := newest{map[protocol.Rev]Fault{}, map[protocol.Rev]bool{}}
	return &auditor{s: s, size: size, papers: map[protocol.Rev]seal.Digest{}, newest: open}, err
}

// walk compares the entries after a cursor with their leaves. proceed is asked after each; done is false if it
// stopped the walk.
func (a *auditor) walk(after protocol.Cursor, proceed func(protocol.Cursor) bool) (done bool, err error) {
	done = true
	err = a.s.EachFeed(after, func(at protocol.Cursor, c protocol.Change) (bool, error) {
		if more, err := a.entry(at, c); err != nil || !more {
			return false, err
		}
		done = proceed(at)
		return done, nil
	})
	if err == nil && done {
		err = a.between(^protocol.Cursor(0))
	}
	switch {
	case err != nil:
		return false, a.unread(err)
	case done && a.next < a.size:
		return false, a.fault("it is missing, and so is all behind it")
	}
	return done, nil
}

// tree recomputes the log's roots from its leaves, and compares them with a head, if there is one.
func (a *auditor) tree(head *proof.Head) error {
	if head != nil && head.Size > a.size {
		a.next = a.size
		return a.fault(fmt.Sprintf("the log ends before it; the head that was kept speaks of %d entries", head.Size))
	}
	if err := a.nodes(0, a.size); err != nil || head == nil {
		return err
	}
	root, err := rootOf(a.s, head.Size)
	if err == nil && root != head.Root {
		a.next = 0
		return a.fault("somewhere from here to the head that was kept, entries and log were changed together")
	}
	return err
}

// checkHead goes by the words of these records, since a head that was kept may be older than they are.
func checkHead(s *store.Snapshot, head *proof.Head, key seal.PublicKey) error {
	v, err := readLevel(s)
	if err != nil {
		return err
	}
	keys, err := proof.KeysOf(key, v.Keys)
	if err != nil {
		return fmt.Errorf("%w: %w", proof.ErrHead, err)
	}
	return head.CheckBy(keys)
}

// auditor walks entries and tiles side by side.
type auditor struct {
	s    *store.Snapshot
	size uint64
	next uint64
	tile []leafAt

	papers  map[protocol.Rev]seal.Digest // what returned revisions are, by the papers so far
	partial bool                         // the walk began after the first entry, so papers may lack earlier ones

	newest
}

func (a *auditor) fault(words string) error { return &Fault{Index: a.next, Words: words} }

// unread names the entry at which the records could not be read on: who took a row out, or wrote nonsense over it, hid nothing.
func (a *auditor) unread(err error) error {
	if fault := (*Fault)(nil); errors.As(err, &fault) {
		return fault
	}
	return a.fault(fmt.Sprintf("it is missing or cannot be read: %v", err))
}

func (a *auditor) entry(at protocol.Cursor, c protocol.Change) (bool, error) {
	if more, err := a.compare(at, c); err != nil || !more {
		return more, err
	}
	return true, a.follow(a.next-1, &c)
}

// compare holds an entry against the log.
func (a *auditor) compare(at protocol.Cursor, c protocol.Change) (bool, error) {
	if err := a.between(at); err != nil {
		return false, err
	}
	if a.next >= a.size {
		return false, &Fault{a.next, c.Position.String(), "stands behind the end of the log"}
	}
	want, err := a.leaf()
	if err != nil {
		return false, err
	}
	if returned, err := a.s.Returned(c.Position); returned || err != nil {
		return err == nil, errors.Join(err, a.returned(at, want, &c))
	}
	switch {
	case at > want.cursor:
		return false, a.fault("it is missing")
	case at < want.cursor:
		return false, &Fault{a.next, c.Position.String(), "stands where another one did"}
	case protocol.Leaf(&c) != want.leaf:
		return false, &Fault{a.next, c.Position.String(), "is not what it was"}
	}
	for i := range c.Writes {
		if w := &c.Writes[i]; w.Value != nil && !a.s.Committed(c.Rev(i), w) {
			return false, &Fault{a.next, c.Position.String(), "a value is not the one that was committed to"}
		}
	}
	a.next++
	return true, nil
}

// leaf is the log's next entry.
func (a *auditor) leaf() (out leafAt, err error) {
	if a.next%tileSize == 0 || a.tile == nil {
		if a.tile, err = readTile(a.s, a.next/tileSize); err != nil {
			if errors.Is(err, errState) {
				return out, a.fault("the log's own entry is gone or damaged")
			}
			return out, err
		}
	}
	n := int(a.next % tileSize)
	if n >= len(a.tile) {
		return out, a.fault("the log's own entry is gone")
	}
	return a.tile[n], nil
}

// nodes compares the roots of complete trees with what is below them, for the trees that the entries from..to complete.
func (a *auditor) nodes(from, to uint64) error {
	for height, span := byte(tileHeight), uint64(tileSize); span <= a.size; height, span = height+tileHeight, span*tileSize {
		for index := from / span; index < to/span; index++ {
			stored, err := readNode(a.s, height, index)
			if err != nil {
				return err
			}
			below, err := a.below(height, index)
			if err != nil {
				return err
			}
			if proof.Root(below) != stored {
				return &Fault{Index: index * span, Words: fmt.Sprintf("it or one of the %d behind it was changed together with the log", span-1)}
			}
		}
	}
	return nil
}

func (a *auditor) below(height byte, index uint64) (out []seal.Digest, err error) {
	if height == tileHeight {
		tile, err := readTile(a.s, index)
		for _, l := range tile {
			out = append(out, l.leaf)
		}
		return out, err
	}
	for i := range uint64(tileSize) {
		d, err := readNode(a.s, height-tileHeight, index*tileSize+i)
		if err != nil {
			return nil, err
		}
		out = append(out, d)
	}
	return out, nil
}

// AuditDirectory is Audit of a node that does not run, or of a copy of its directory.
// It gives how many entries the log has.
func AuditDirectory(dir string, keys seal.Keyring, rand io.Reader, head *proof.Head, key seal.PublicKey) (size uint64, err error) {
	records, err := findStopped(dir, keys, rand)
	if err != nil {
		return 0, err
	}
	err = records.read(func(core *store.Core) error {
		return core.View(time.Time{}, protocol.ClockState{}, func(s *store.Snapshot) (err error) {
			if size, err = treeSize(s); err != nil {
				return err
			}
			return audit(s, head, key)
		})
	})
	return size, err
}
