package store

import (
	"encoding/binary"
	"errors"
	"fmt"
	"maps"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// Batch is one Update under way: a Snapshot that sees its own writes, and what
// may be written. It serves one goroutine.
type Batch struct {
	*Snapshot
	digests     map[protocol.Scope]protocol.Digest // what this batch adds
	respecified bool
	followed    bool // a KindFollow record changed
	bytes, rows int
	made        *Overlay // of the round that this batch stores: index rows made already
	changed     []string // keys of those rows that looks remember, up to mostChanged
	scopeWrites []scopeWrite
	stamped     batchStamps
	fed         []protocol.Item
	rewrote     bool                      // something that the feed told is another thing now, or gone
	amended     bool                      // a Change came again, perhaps with more writes
	summed      map[protocol.Scope]uint64 // digest rows that this batch wrote
	ready       *Ready                    // of the Change that is being applied, if it was made ready
	next        bool                      // that Change has its turn: nothing of it is here
	turned      uint32                    // the secret under which values are sealed from now on
	stretches   bool                      // rows of the feed may be shared
	stretch     stretch                   // the one that is open
}

func (b *Batch) set(key, val []byte) error {
	b.bytes, b.rows = b.bytes+len(key)+len(val)+16, b.rows+1
	b.remembered(key)
	return b.wrote(b.txn.set(key, val))
}

func (b *Batch) delete(key []byte) error {
	b.bytes, b.rows = b.bytes+len(key)+16, b.rows+1
	b.remembered(key)
	switch key[0] {
	case rowFeed, rowChange, rowRevision:
		b.rewrote = true
	}
	return b.wrote(b.txn.delete(key))
}

func (b *Batch) remembered(key []byte) {
	b.stamped.rowWritten(key)
	switch {
	case len(b.changed) == mostChanged:
	case key[0] == rowRecord, key[0] == rowRevision:
		b.changed = append(b.changed, string(key))
	case key[0] == rowIndex, key[0] == rowOther:
		b.changed = append(b.changed, string(key[:min(len(key), indexPrefixSize)]))
	}
	if w, ok := scopeWriteOf(key); ok {
		b.scopeWrites = append(b.scopeWrites, w)
	}
}

func (b *Batch) wrote(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, ErrBatch):
		return fmt.Errorf("%w: %d rows, %d bytes", ErrBatch, b.rows, b.bytes)
	default:
		return fmt.Errorf("write row: %w: %w", ErrDisk, err)
	}
}

// Size is what this batch wrote so far.
func (b *Batch) Size() (bytes, rows int) { return b.bytes, b.rows }

// Full reports whether no further Change should go into this batch: any Change
// within the limits of the protocol still fits until then.
func (b *Batch) Full() bool {
	bytes, rows := b.core.Room()
	return b.bytes > bytes/3 || b.rows > rows/3
}

// Meta gives a small value that the owner keeps under a name of its own, nil
// when there is none.
func (s *Snapshot) Meta(name string) ([]byte, error) { return s.get(MetaKey(name)) }

// EachMeta walks the owner's values whose names begin with prefix, in order.
func (s *Snapshot) EachMeta(prefix string, visit func(rest string, value []byte) error) error {
	return s.each(MetaKey(prefix), func(key, value []byte) error { return visit(string(key), value) })
}

// SetMeta keeps a small value, or with nil forgets it.
func (b *Batch) SetMeta(name string, value []byte) error {
	if value == nil {
		return b.delete(MetaKey(name))
	}
	return b.set(MetaKey(name), value)
}

// Tail is the last Change of a lane and the chain hash there; zero and the
// lane's genesis when it is empty.
func (s *Snapshot) Tail(site protocol.Site, inc protocol.Incarnation, lane protocol.Lane) (protocol.Seq, seal.Digest, error) {
	b, err := s.get(tailKey(site, inc, lane))
	if err != nil {
		return 0, seal.Digest{}, err
	}
	if b == nil {
		return 0, protocol.Genesis(site, inc, lane), nil
	}
	if len(b) != 8+seal.DigestSize {
		return 0, seal.Digest{}, damaged("tail of "+string(site), errors.New("cut short"))
	}
	return protocol.Seq(binary.BigEndian.Uint64(b)), seal.Digest(b[8:]), nil
}

// SetTail moves the tail of a lane, past a Change that parked for instance.
func (b *Batch) SetTail(site protocol.Site, inc protocol.Incarnation, lane protocol.Lane, seq protocol.Seq, hash seal.Digest) error {
	return b.set(tailKey(site, inc, lane), append(number(uint64(seq)), hash[:]...))
}

// count adds a revision to the digests of its scopes.
func (b *Batch) count(scopes []protocol.Scope, marks []protocol.Digest) {
	for i, scope := range scopes {
		b.digests[scope] += marks[i]
	}
}

// finish writes what was gathered over the batch.
func (b *Batch) finish() error {
	if err := b.endStretch(); err != nil {
		return err
	}
	for scope, add := range b.digests {
		sum, known := b.summed[scope]
		if !known {
			sum, known = b.core.sums.of(scope)
		}
		if !known {
			var err error
			if sum, err = b.number(digestKey(scope)); err != nil {
				return err
			}
		}
		if err := b.setDigest(scope, sum+uint64(add)); err != nil {
			return err
		}
	}
	clear(b.digests)
	return nil
}

func (b *Batch) setDigest(scope protocol.Scope, sum uint64) error {
	if b.summed == nil {
		b.summed = map[protocol.Scope]uint64{}
	}
	b.summed[scope] = sum
	return b.set(digestKey(scope), number(sum))
}

// sums are digests as they stand in their rows, of the scopes that were written lately. Who sends much
// writes the same ones again and again. Only Update uses them, one at a time.
type sums struct{ young, old map[protocol.Scope]uint64 }

// sumsKept is half of how many there are.
const sumsKept = 4096

func (s *sums) of(scope protocol.Scope) (sum uint64, known bool) {
	if sum, known = s.young[scope]; !known {
		sum, known = s.old[scope]
	}
	return sum, known
}

func (s *sums) keep(written map[protocol.Scope]uint64) {
	if len(s.young) > sumsKept {
		s.old, s.young = s.young, nil
	}
	if s.young == nil {
		s.young = map[protocol.Scope]uint64{}
	}
	maps.Copy(s.young, written)
}
