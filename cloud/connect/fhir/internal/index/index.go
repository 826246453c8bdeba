// Package index lists the versions of FHIR resources in ledger order. Each node derives it from the feed alone, so
// all nodes agree, records of earlier releases are covered, and the file can be deleted. It holds references and
// times, never the content of a record, and the references are encrypted.
//
// A station's Change carries only the station's clock. Its commit time is that of the next county Change in the
// ledger, and it is not listed until there is one.
package index

import (
	"context"
	"encoding/binary"
	"io"
	"time"

	bolt "go.etcd.io/bbolt"

	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol"
)

// Config of an Index.
type Config struct {
	Dir      string
	Feed     protocol.Feed
	IDs      resource.IDs
	Restores Restores
	Secret   []byte // encrypts the file; no station may have it
	Rand     io.Reader
}

// Index is safe for concurrent use.
type Index struct {
	config Config
	db     *bolt.DB
	keys   *keys

	turn     chan struct{} // a lock that a request can give up on; guards the fields below
	progress progress
	unsaved  int // Changes read since progress was stored
}

// Head is the point up to which every version has a commit time. All later versions get a later one.
type Head struct {
	Cursor protocol.Cursor
	Time   time.Time
}

// Restore is one recovery of the county from a backup. The cursors between Kept and Resumed are lost.
type Restore struct {
	Kept, Resumed protocol.Cursor
	At            time.Time
}

// Restores lists them.
type Restores func(context.Context) ([]Restore, error)

type progress struct {
	Layout  string
	Cursor  protocol.Cursor
	Change  string // at Cursor, to notice a ledger that was restored
	Head    Head
	Undated protocol.Cursor // of the newest version after Head; zero if there is none
}

func number[N ~uint64 | ~int64](n N) []byte { return binary.BigEndian.AppendUint64(nil, uint64(n)) }
