package index

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	bolt "go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"xiangyi/cloud/connect/fhir/resource"
)

const (
	format   = 10
	saltSize = 16
)

// The buckets. A position is a cursor and a resource id. See keys for what is stored in clear.
var (
	versions  = []byte("versions")  // type, position -> row
	byID      = []byte("by-id")     // resource id, type, position
	byPatient = []byte("patients")  // patientPrefix, type, position
	records   = []byte("records")   // source, record ID -> tracked
	revisions = []byte("revisions") // revision -> record, because an erasure names only revisions
	flagged   = []byte("flagged")   // person -> the duplicates that were linked to them, each after a space
	links     = []byte("links")     // person -> the set of records that are or were linked to them
	children  = []byte("by-parent") // resource.Parent -> a set of names in records
	cases     = []byte("cases")     // consent to a call -> its case, which a recording does not name
	times     = []byte("times")     // cursor -> commit time of the versions since the previous key
	meta      = []byte("meta")

	progressKey = []byte("progress")
	saltKey     = []byte("salt")
)

var errOtherLayout = errors.New("the file has another layout")

// Open opens the index, and replaces a file that it cannot use. Emptying that file would not do: bbolt keeps the
// content of freed pages, which in another format may be in clear.
func Open(c Config) (*Index, error) {
	if err := os.MkdirAll(c.Dir, 0o700); err != nil {
		return nil, fmt.Errorf("open FHIR index: %w", err)
	}
	x := &Index{config: c, turn: make(chan struct{}, 1)}
	path := filepath.Join(c.Dir, "index.db")
	err := x.openFile(path, x.resume)
	if err == nil {
		return x, nil
	}
	if errors.Is(err, bolterrors.ErrTimeout) { // another process is using it
		return nil, fmt.Errorf("open FHIR index: %w", err)
	}
	if removal := os.Remove(path); removal != nil {
		return nil, fmt.Errorf("replace FHIR index: %w", errors.Join(err, removal))
	}
	if err := x.openFile(path, x.create); err != nil {
		return nil, fmt.Errorf("create FHIR index: %w", err)
	}
	return x, nil
}

// Close closes the file.
func (x *Index) Close() error { return x.db.Close() }

// openFile leaves the file open only if prepare succeeds.
func (x *Index) openFile(path string, prepare func() error) (err error) {
	x.db, err = bolt.Open(path, 0o600, &bolt.Options{Timeout: time.Second, FreelistType: bolt.FreelistMapType})
	if err != nil {
		return err
	}
	if err := prepare(); err != nil {
		return errors.Join(err, x.db.Close())
	}
	return nil
}

// resume reads the salt and the progress. Under another secret it finds no progress.
func (x *Index) resume() error {
	return x.db.View(func(tx *bolt.Tx) error {
		if tx.Bucket(meta) == nil {
			return errOtherLayout
		}
		x.keys = newKeys(&x.config, tx.Bucket(meta).Get(saltKey))
		s := sealedTx{keys: x.keys, tx: tx}
		if err := json.Unmarshal(s.get(meta, progressKey), &x.progress); err != nil {
			return fmt.Errorf("read progress: %w", err)
		}
		if x.progress.Layout != x.layout() {
			return errOtherLayout
		}
		return nil
	})
}

func (x *Index) create() error {
	salt := make([]byte, saltSize)
	if _, err := io.ReadFull(x.config.Rand, salt); err != nil {
		return fmt.Errorf("draw salt: %w", err)
	}
	x.keys = newKeys(&x.config, salt)
	err := x.db.Update(func(tx *bolt.Tx) error {
		b, err := tx.CreateBucket(meta)
		if err != nil {
			return err
		}
		return b.Put(saltKey, salt)
	})
	if err != nil {
		return err
	}
	return x.reset()
}

// layout identifies the format, the key of resource ids and the table of sources.
func (x *Index) layout() string {
	out := fmt.Sprint(format, x.config.IDs.Patient(""))
	for _, s := range resource.Sources {
		out += fmt.Sprint(";", s.Type, typePrefix(s.Type), s.Kind, s.Date, s.Companions)
	}
	return out
}

// reset empties the index. It keeps the file and its keys, which scans may be using.
func (x *Index) reset() error {
	start := progress{Layout: x.layout()}
	derived := [][]byte{versions, byID, byPatient, records, revisions, flagged, links, children, cases, times}
	err := x.db.Update(func(tx *bolt.Tx) error {
		for _, name := range derived {
			if err := tx.DeleteBucket(name); err != nil && !errors.Is(err, bolterrors.ErrBucketNotFound) {
				return err
			}
			if _, err := tx.CreateBucket(name); err != nil {
				return err
			}
		}
		s := sealedTx{keys: x.keys, tx: tx}
		s.putProgress(start)
		return s.err
	})
	if err != nil {
		return fmt.Errorf("reset FHIR index: %w", err)
	}
	x.progress = start
	return nil
}

func (s *sealedTx) putProgress(p progress) {
	value, err := json.Marshal(p)
	s.fail(err)
	s.put(meta, progressKey, value)
}
