package lsm

import (
	"fmt"
	"io"
	"sync/atomic"

	"github.com/dgraph-io/badger/v4/y"
	"github.com/klauspost/compress/s2"
	"github.com/klauspost/compress/snappy"
)

// When a block fails to decompress or fails its checksum, Badger formats one of two exported errors with %+v, in the
// reader's goroutine, and then discards the result. Wrapping the two is the only way to learn of it without verifying
// every block a second time. TestReadOfABlockDamagedWhileOpenFails fails if Badger stops doing so.
func init() {
	y.ErrChecksumMismatch = &tripwire{y.ErrChecksumMismatch}
	s2.ErrCorrupt = &tripwire{s2.ErrCorrupt}
	snappy.ErrCorrupt = s2.ErrCorrupt
}

var trips atomic.Uint64

// Trips counts the failed block reads of all databases in this process. A reader during whose call it changed must
// ask Guard.Confirm before it trusts the result.
func Trips() uint64 { return trips.Load() }

type tripwire struct{ error }

func (t *tripwire) Unwrap() error { return t.error }

// Format implements fmt.Formatter.
func (t *tripwire) Format(f fmt.State, _ rune) {
	if f.Flag('+') {
		trips.Add(1)
	}
	_, _ = io.WriteString(f, t.Error()) // fmt's buffer does not fail
}
