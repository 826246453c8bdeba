// Package stamp tells cheaply whether records were written between two snapshots of a store, so that a value which was
// computed from the one can be used with the other. Stamps live in memory, and mean nothing to another process.
package stamp

import (
	"hash/maphash"
	"math"

	"xiangyi/protocol"
)

// Key is the hash of a record, a kind, or the rows of an index that have given values. A collision only reports a
// needless change.
type Key uint64

var seed = maphash.MakeSeed()

// Record is stamped by each revision of a record.
func Record(ref protocol.Ref) Key { return Key(maphash.Comparable(seed, ref)) }

// Kind is stamped by each revision of any record of a kind.
func Kind(kind protocol.Kind) Key { return Key(maphash.String(seed, string(kind))) }

// Index is stamped by each revision of a record that has, or had, one of some index rows. Each store has its own name
// for those rows: see Source.
func Index(name string) Key { return Key(maphash.String(seed, name)) }

// Write is the stamp that a revision leaves on one key.
type Write struct {
	Key Key
	At  int64 // the time of an index row in Unix microseconds; otherwise Always
}

// The bounds of Write.At.
const (
	Always int64 = math.MinInt64 // the change is not limited to some rows
	Never  int64 = math.MaxInt64 // nothing has changed
)

// AppendRecord adds the stamps of a revision, except those of its index rows.
func AppendRecord(writes []Write, ref protocol.Ref) []Write {
	return append(writes, Write{Record(ref), Always}, Write{Kind(ref.Kind), Always})
}

// Earliest is the least At of the writes to a key, or Never.
func Earliest(writes []Write, key Key) int64 {
	earliest := Never
	for _, w := range writes {
		if w.Key == key {
			earliest = min(earliest, w.At)
		}
	}
	return earliest
}

// Source is a protocol.Reader with stamps.
type Source interface {
	// Stamps describes what the reader sees now. ok is false if nothing may be reused through it.
	Stamps() (s Snapshot, ok bool)
	// IndexStamp is the key of all rows that a query can find, whatever its range.
	IndexStamp(protocol.Query) (Key, error)
}
