package scrub

import (
	"cmp"
	"encoding/binary"
)

// Budget is how much old data each job checks in a day. Zero fields take the defaults.
type Budget struct {
	Entries    int64 // of the proof log
	Records    int64 // whose index rows must exist
	Rows       int64 // of indexes, which a record must ask for
	TableBytes int64
	LogBytes   int64 // of the raft log
	Blobs      int64 // whose owners and copies are looked up
	Copies     int64 // of blobs, read back from the backup location
}

// The defaults. A county of 6,000 visits a day outgrows a node's within its first year.
var (
	NodeBudget = Budget{
		Entries:    6_000_000,
		Records:    6_000_000,
		Rows:       12_000_000,
		TableBytes: 64 << 30,
		LogBytes:   4 << 30,
		Blobs:      500_000,
		Copies:     100_000,
	}
	StationBudget = Budget{Records: 500_000, Rows: 1_000_000, TableBytes: 8 << 30}
)

// Or fills zero fields from defaults.
func (b Budget) Or(defaults Budget) Budget {
	return Budget{
		Entries:    cmp.Or(b.Entries, defaults.Entries),
		Records:    cmp.Or(b.Records, defaults.Records),
		Rows:       cmp.Or(b.Rows, defaults.Rows),
		TableBytes: cmp.Or(b.TableBytes, defaults.TableBytes),
		LogBytes:   cmp.Or(b.LogBytes, defaults.LogBytes),
		Blobs:      cmp.Or(b.Blobs, defaults.Blobs),
		Copies:     cmp.Or(b.Copies, defaults.Copies),
	}
}

// Position is a number as the position of a Step.
func Position(n uint64) []byte { return binary.BigEndian.AppendUint64(nil, n) }

// Number reverses Position. The beginning is 0.
func Number(position []byte) uint64 {
	if len(position) != 8 {
		return 0
	}
	return binary.BigEndian.Uint64(position)
}
