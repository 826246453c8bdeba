package lsm

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/dgraph-io/badger/v4/y"

	"xiangyi/protocol/host/keystore"
)

// Files that this package keeps beside Badger's.
const (
	lostFile    = "LOST"     // the Losses
	suspectFile = "SUSPECT"  // what a running Guard found, for the next Check
	outputsFile = "OUTPUTS"  // the tables of compactions that were about to commit
	keptSuffix  = ".damaged" // a repaired file as it was found
)

// Loss is a range of keys whose rows may be missing or outdated.
type Loss struct {
	File    string `json:"file"`
	From    []byte `json:"from"`            // nil: from the first key
	To      []byte `json:"to"`              // inclusive; nil: to the last key
	Version uint64 `json:"version"`         // rows of a later version are sound
	Bloom   []byte `json:"bloom,omitempty"` // of the damaged table: a key that is not in it was not lost
}

// Losses are those of one directory.
type Losses []Loss

// Overlaps reports whether the range has keys from one to another, inclusive. nil is no bound.
func (l *Loss) Overlaps(from, to []byte) bool {
	return (l.To == nil || bytes.Compare(l.To, from) >= 0) && (to == nil || bytes.Compare(l.From, to) <= 0)
}

// Err describes the loss without its keys, which name records.
func (l *Loss) Err() error { return fmt.Errorf("%w: rows of %s are lost", ErrDamaged, l.File) }

// Hiding returns the Loss that may have held a newer row than the one read, or nil. A missing row has version 0.
func (all Losses) Hiding(key []byte, version uint64) *Loss {
	for i := range all {
		l := &all[i]
		if version > l.Version || !l.Overlaps(key, key) {
			continue
		}
		if len(l.Bloom) == 0 || y.Filter(l.Bloom).MayContain(y.Hash(key)) {
			return l
		}
	}
	return nil
}

// Within returns the Losses that have keys with a prefix.
func (all Losses) Within(prefix []byte) (out Losses) {
	for i := range all {
		if all[i].Overlaps(prefix, prefix) || bytes.HasPrefix(all[i].From, prefix) {
			out = append(out, all[i])
		}
	}
	return out
}

// readJSON leaves v alone if the file is missing. These files name rows, so they are encrypted like a block.
func (c fileCipher) readJSON(path string, v any) error {
	raw, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	if err := json.Unmarshal(c.open(raw, raw), v); err != nil {
		return fmt.Errorf("%w: %s: %w", ErrDamaged, filepath.Base(path), err)
	}
	return nil
}

func (c fileCipher) writeJSON(path string, v any) error {
	raw, err := json.Marshal(v)
	if err != nil {
		return err
	}
	if c.encrypts() {
		iv, err := y.GenerateIV()
		if err != nil {
			return err
		}
		raw = append(xor(raw, raw, c.data, iv), iv...)
	}
	return keystore.Write(path, raw)
}
