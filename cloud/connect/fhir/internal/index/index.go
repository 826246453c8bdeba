// Package index lists the versions of FHIR resources in ledger order. Each node derives it from the feed alone, so
// all nodes agree, records of earlier releases are covered, and the file can be deleted. It holds references and
// times, never the content of a record.
//
// A station's Change carries only the station's clock. Its commit time is that of the next county Change in the
// ledger, and it is not listed until there is one.
package index

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	bolt "go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol"
)

const format = 9

// The buckets. A position is a cursor and a resource id.
var (
	versions  = []byte("versions")  // type, position -> row
	byID      = []byte("by-id")     // resource id, type, position
	byPatient = []byte("patients")  // patient id, type, position
	records   = []byte("records")   // source, record ID -> tracked
	revisions = []byte("revisions") // revision -> record, because an erasure names only revisions
	flagged   = []byte("flagged")   // person -> the duplicates that were linked to them, each after a space
	links     = []byte("links")     // person, space, a record that is or was linked to them
	children  = []byte("children")  // resource.Parent, space, key in records
	cases     = []byte("cases")     // consent to a call -> its case, which a recording does not name
	times     = []byte("times")     // cursor -> commit time of the versions since the previous key
	meta      = []byte("meta")

	progressKey = []byte("progress")
)

// Index is safe for concurrent use.
type Index struct {
	db       *bolt.DB
	feed     protocol.Feed
	ids      resource.IDs
	restores Restores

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

// Open opens or creates the index in a directory.
func Open(dir string, feed protocol.Feed, ids resource.IDs, restores Restores) (*Index, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("open FHIR index: %w", err)
	}
	path := filepath.Join(dir, "index.db")
	options := &bolt.Options{Timeout: time.Second, FreelistType: bolt.FreelistMapType}
	db, err := bolt.Open(path, 0o600, options)
	if err != nil && !errors.Is(err, bolterrors.ErrTimeout) && os.Remove(path) == nil {
		db, err = bolt.Open(path, 0o600, options)
	}
	if err != nil {
		return nil, fmt.Errorf("open FHIR index: %w", err)
	}
	x := &Index{db: db, feed: feed, ids: ids, restores: restores, turn: make(chan struct{}, 1)}
	err = db.View(func(tx *bolt.Tx) error {
		if b := tx.Bucket(meta); b != nil {
			return json.Unmarshal(b.Get(progressKey), &x.progress)
		}
		return nil
	})
	if err != nil || x.progress.Layout != x.layout() {
		if err := x.reset(); err != nil {
			return nil, errors.Join(err, db.Close())
		}
	}
	return x, nil
}

// Close closes the file.
func (x *Index) Close() error { return x.db.Close() }

// layout identifies the format, the key and the table of sources.
func (x *Index) layout() string {
	out := fmt.Sprint(format, x.ids.Patient(""))
	for _, s := range resource.Sources {
		out += fmt.Sprint(";", s.Type, typePrefix(s.Type), s.Kind, s.Date, s.Companions)
	}
	return out
}

func (x *Index) reset() error {
	err := x.db.Update(func(tx *bolt.Tx) error {
		for _, name := range [][]byte{versions, byID, byPatient, records, revisions, flagged, links, children, cases, times, meta} {
			if err := tx.DeleteBucket(name); err != nil && !errors.Is(err, bolterrors.ErrBucketNotFound) {
				return err
			}
			if _, err := tx.CreateBucket(name); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("reset FHIR index: %w", err)
	}
	x.progress = progress{Layout: x.layout()}
	return nil
}

func number[N ~uint64 | ~int64](n N) []byte { return binary.BigEndian.AppendUint64(nil, uint64(n)) }
