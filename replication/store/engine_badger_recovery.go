package store

import (
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"strings"

	"github.com/dgraph-io/badger/v4"
)

// settle moves the newest writes of a process that was killed into tables, where they are more than
// this profile keeps in memory: Badger reads them back into a table of the present size, and ends the
// process when that is too small. So a machine may be told that it is small after a power cut, and a
// node's directory may be audited with little memory.
func settle(b badger.Options) error {
	logs, err := filepath.Glob(filepath.Join(b.Dir, "*.mem"))
	larger := false
	for _, name := range logs {
		info, failed := os.Stat(name)
		if errors.Is(failed, fs.ErrNotExist) {
			continue
		}
		if err = errors.Join(err, failed); failed == nil {
			// One under way has twice the table's size, and one that was read back its own.
			larger = larger || info.Size() != 2*b.MemTableSize && info.Size() > b.MemTableSize
		}
	}
	if err != nil || !larger {
		return err
	}
	b = b.WithNumCompactors(0).WithNumLevelZeroTablesStall(math.MaxInt32) // no guard would verify a compaction
	db, err := openDespiteEmptyLogs(b.WithMemTableSize(largestTable))
	if err != nil {
		return fmt.Errorf("with larger tables: %w", err)
	}
	return db.Close()
}

// largestTable is the largest memtable of any profile and release.
const largestTable = 64 << 20

// openDespiteEmptyLogs opens Badger. For each .mem or .vlog file that a power cut left empty, Badger initialises the
// file and then fails once, with an error that it does not wrap. Trying again keeps the repair under Badger's lock;
// deleting the file beforehand could take it from a running process.
func openDespiteEmptyLogs(b badger.Options) (db *badger.DB, err error) {
	for range 8 {
		if db, err = badger.Open(b); err == nil || !strings.Contains(err.Error(), "Create a new file") {
			break
		}
	}
	return db, err
}
