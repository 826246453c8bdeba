package store

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/stamp"
)

// Snapshot is one consistent look. It implements protocol.Reader, is valid only
// inside the function that it was handed to, and serves one goroutine.
type Snapshot struct {
	core   *Core
	txn    transaction
	batch  *Batch // of which this is the reading side, or nil
	specs  *specSet
	now    time.Time
	clock  protocol.ClockState
	frozen bool   // own custody may not be used
	began  uint64 // as recent counts
	stamps stamp.Snapshot
	read   *lately // nil in a batch, whose records change
	marks  map[markName]protocol.Seq
	waits  map[protocol.Position]bool // as waitsThere read it
}

var _ protocol.Reader = (*Snapshot)(nil)

// RecordReads and IndexScans count what this process's stores have been asked for, for the test of costs. A record counts
// whether it is read alone or in a scan.
var RecordReads, IndexScans atomic.Uint64

// At gives the same look with another time, for several orders that share it.
func (s *Snapshot) At(now time.Time, clock protocol.ClockState) *Snapshot {
	other := *s
	other.now, other.clock = now, clock
	return &other
}

// Now is the time of this look, to the millisecond, as Changes have it: what an
// action notes of it need not travel a second time.
func (s *Snapshot) Now() time.Time { return s.now.Truncate(time.Millisecond) }

// Site is whose records these are.
func (s *Snapshot) Site() protocol.Site { return s.core.opts.Site }

// Clock says how far the site's clock may be trusted.
func (s *Snapshot) Clock() protocol.ClockState { return s.clock }

// PersonID is the identifier of the holder of a document.
func (s *Snapshot) PersonID(documentType, number string) protocol.ID {
	return protocol.PersonID(s.core.opts.Keys.Identity(), documentType, number)
}

// Get gives a record with all its heads, newest first.
func (s *Snapshot) Get(ref protocol.Ref) (protocol.Record, error) {
	RecordReads.Add(1)
	if heads, ok := s.read.get(ref); ok {
		return protocol.Record{Ref: ref, Heads: heads}, nil
	}
	b, err := s.recall(recordKey(ref))
	if err != nil {
		return protocol.Record{}, err
	}
	row, err := asRecord(ref, b)
	if err != nil {
		return protocol.Record{}, err
	}
	if len(row.heads) == 0 {
		return protocol.Record{}, fmt.Errorf("get %s: %w", ref, protocol.ErrNotFound)
	}
	out := protocol.Record{Ref: ref}
	for _, rev := range row.heads {
		head, err := s.recallHead(rev)
		if err != nil {
			return protocol.Record{}, fmt.Errorf("get %s: %w", ref, err)
		}
		out.Heads = append(out.Heads, head)
	}
	sortHeads(out.Heads)
	s.read.keep(out)
	return out, nil
}

// Heads names the heads of a record.
func (s *Snapshot) Heads(ref protocol.Ref) ([]protocol.Rev, error) {
	RecordReads.Add(1)
	b, err := s.recall(recordKey(ref))
	if err != nil {
		return nil, err
	}
	row, err := asRecord(ref, b)
	if err == nil && len(row.heads) == 0 {
		err = fmt.Errorf("heads of %s: %w", ref, protocol.ErrNotFound)
	}
	return row.heads, err
}

// shut is a record of which nothing is opened.
func (s *Snapshot) shut(ref protocol.Ref) (protocol.Record, error) {
	revs, err := s.Heads(ref)
	out := protocol.Record{Ref: ref}
	for _, rev := range revs {
		out.Heads = append(out.Heads, protocol.Head{Rev: rev, Write: protocol.Write{Ref: ref}})
	}
	return out, err
}

// lately is what a look read last: the door, the action and the write of one
// deed ask for the same person, and a value costs more to open than to find.
type lately struct {
	heads map[protocol.Ref][]protocol.Head
}

// mostLately bounds it, so that a long scan keeps no records that it is done with.
const mostLately = 128

func (l *lately) get(ref protocol.Ref) ([]protocol.Head, bool) {
	if l == nil {
		return nil, false
	}
	heads, ok := l.heads[ref]
	return slices.Clone(heads), ok
}

func (l *lately) keep(r protocol.Record) {
	if l == nil {
		return
	}
	if l.heads == nil || len(l.heads) >= mostLately {
		l.heads = map[protocol.Ref][]protocol.Head{}
	}
	l.heads[r.Ref] = slices.Clone(r.Heads)
}

// Moved is the value of a revision that ends a branch of a record which belongs under another ID, after two records
// were given the same one. History does not follow it, since that branch may be another patient's.
const Moved = `{"movedAfterCollision":true}`

// History lists the revisions of a record, parents first, else by HLC. It walks from the
// heads to their parents, so that what is here is complete and what never came
// is left out.
func (s *Snapshot) History(ref protocol.Ref) ([]protocol.Head, error) {
	RecordReads.Add(1)
	row, err := s.record(ref)
	if err != nil {
		return nil, err
	}
	if len(row.heads) == 0 {
		return nil, fmt.Errorf("history of %s: %w", ref, protocol.ErrNotFound)
	}
	var out []protocol.Head
	seen := map[protocol.Rev]bool{}
	for todo := slices.Clone(row.heads); len(todo) > 0; {
		rev := todo[0]
		todo = todo[1:]
		if seen[rev] {
			continue
		}
		seen[rev] = true
		isHead := slices.Contains(row.heads, rev)
		row, err := s.revision(rev)
		if errors.Is(err, protocol.ErrNotFound) || err == nil && (row.gone || row.write.Ref != ref) {
			continue // what was before a destroyed one is destroyed too, or soon will be
		}
		var head protocol.Head
		if err == nil {
			head, err = s.head(rev, &row, (*Snapshot).open)
		}
		if err != nil {
			return nil, fmt.Errorf("history of %s: %w", ref, err)
		}
		if string(head.Value) != Moved {
			out, todo = append(out, head), append(todo, head.Parents...)
		} else if isHead {
			out = append(out, head)
		}
	}
	slices.SortFunc(out, older)
	return protocol.ParentsFirst(out), nil
}

// AllAbout lists the revisions in a person's scope, without their values.
func (s *Snapshot) AllAbout(person protocol.ID) (all []protocol.Head, err error) {
	IndexScans.Add(1)
	err = s.each(scopePrefix(protocol.PersonScope(person)), func(key, _ []byte) error {
		_, rev, err := parseScopeKey(key)
		if err != nil {
			return err
		}
		row, here, err := s.part(rev)
		if here {
			all = append(all, protocol.Head{Rev: rev, Write: row.write, HLC: row.hlc})
		}
		return err
	})
	return all, err
}

// Revision gives one revision, its value opened. The value is nil when it is
// not, or no longer, here.
func (s *Snapshot) Revision(rev protocol.Rev) (protocol.Head, error) {
	row, err := s.revision(rev)
	if err != nil {
		return protocol.Head{}, err
	}
	return s.head(rev, &row, (*Snapshot).open)
}

type opener func(*Snapshot, protocol.Rev, *protocol.Write, []byte) (protocol.Value, error)

func (s *Snapshot) head(rev protocol.Rev, row *revisionRow, open opener) (protocol.Head, error) {
	h := protocol.Head{Rev: rev, Write: row.write, HLC: row.hlc}
	if row.sealed != nil {
		plain, err := open(s, rev, &row.write, row.sealed)
		if err != nil {
			return protocol.Head{}, err
		}
		h.Value = plain
	}
	covered, err := s.covered(rev.Position)
	if covered || row.counted {
		h.Level = protocol.HeldBy
	}
	return h, err
}

// Reading rows. A missing row is zero for lists and numbers, and ErrNotFound
// for a revision or a Change.

func (s *Snapshot) get(key []byte) ([]byte, error) {
	s.core.reads.Add(1)
	b, err := s.txn.get(key)
	if err != nil {
		return nil, fmt.Errorf("read row: %w: %w", ErrDisk, err)
	}
	return b, nil
}

func (s *Snapshot) record(ref protocol.Ref) (recordRow, error) {
	b, err := s.get(recordKey(ref))
	if err != nil {
		return recordRow{}, err
	}
	return asRecord(ref, b)
}

func asRecord(ref protocol.Ref, b []byte) (recordRow, error) {
	if b == nil {
		return recordRow{}, nil
	}
	row, err := parseRecordRow(b)
	return row, damaged(ref, err)
}

func (s *Snapshot) revision(rev protocol.Rev) (revisionRow, error) {
	b, err := s.get(revisionKey(rev))
	if err != nil {
		return revisionRow{}, err
	}
	return asRevision(rev, b)
}

func asRevision(rev protocol.Rev, b []byte) (revisionRow, error) {
	if b == nil {
		return revisionRow{}, fmt.Errorf("revision %s: %w", rev, protocol.ErrNotFound)
	}
	row, err := parseRevisionRow(b)
	return row, damaged(rev, err)
}

func (s *Snapshot) number(key []byte) (uint64, error) {
	b, err := s.get(key)
	if b == nil || err != nil {
		return 0, err
	}
	n, err := number8(b)
	return n, damaged(string(key[:1]), err)
}

// damaged turns an unreadable row into the disk's failure.
func damaged(what any, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%w: %v: %w", ErrDisk, what, err)
}

func sortHeads(heads []protocol.Head) {
	slices.SortFunc(heads, func(a, b protocol.Head) int { return older(b, a) })
}

func older(a, b protocol.Head) int {
	if c := cmp.Compare(a.HLC, b.HLC); c != 0 {
		return c
	}
	switch {
	case a.Less(b.Rev):
		return -1
	case b.Less(a.Rev):
		return 1
	}
	return 0
}
