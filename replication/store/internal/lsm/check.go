package lsm

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"
	"github.com/dgraph-io/ristretto/v2/z"

	"xiangyi/protocol/host/keystore"
)

// startBudget is how many bytes of tables are verified whole before Badger opens. The others wait for their turn.
const startBudget = 128 << 20

// KeptFor is how long the original of a repaired file stays.
const KeptFor = 7 * 24 * time.Hour

// Report is the state of a directory after Check.
type Report struct {
	Lost    Losses
	Found   time.Time // when a file was last found damaged; zero: none within KeptFor
	File    string    // that file
	Partial bool      // some tables were beyond the budget
}

// suspect is a damaged table that a Guard found.
type suspect struct {
	Table   uint64 `json:"table"`
	From    []byte `json:"from"`
	Version uint64 `json:"version"` // the newest in the database then
}

type checker struct {
	Report
	dir      string
	cipher   fileCipher
	salvage  bool
	manifest badger.Manifest
}

// Check verifies the files of a closed database, and repairs those that can be repaired without loss. If rows are
// lost it fails with ErrDamaged and leaves the file as it is, unless salvage is set: then it removes the damage, so
// that Badger can neither skip nor drop the rows behind it, and reports the ranges that readers must refuse.
// key is Badger's EncryptionKey, or nil.
func Check(dir string, key []byte, salvage bool) (Report, error) {
	unlock, locked := Lock(dir)
	if !locked { // there is no directory yet, or Badger will report who has it
		return Report{}, nil
	}
	defer unlock()
	c := &checker{dir: dir, cipher: newFileCipher(key), salvage: salvage}
	if err := c.cipher.readJSON(filepath.Join(dir, lostFile), &c.Lost); err != nil {
		return Report{}, err
	}
	if len(c.Lost) > 0 && !salvage {
		return Report{}, c.Lost[0].Err()
	}
	for _, step := range []func() error{c.readManifest, c.outputs, c.tables, c.keyRegistry, c.logs, c.originals} {
		err := step()
		if errors.Is(err, syscall.EIO) {
			err = fmt.Errorf("%w: %w", ErrDamaged, err)
		}
		if err != nil {
			return Report{}, err
		}
	}
	return c.Report, nil
}

func (c *checker) named(pattern string) (paths []string, err error) {
	entries, err := os.ReadDir(c.dir)
	for _, e := range entries {
		if ok, _ := filepath.Match(pattern, e.Name()); ok { // the patterns are constant
			paths = append(paths, filepath.Join(c.dir, e.Name()))
		}
	}
	return paths, err
}

// tables verifies the newest first, because compaction takes those soonest.
func (c *checker) tables() error {
	var s suspect
	marker := filepath.Join(c.dir, suspectFile)
	if err := c.cipher.readJSON(marker, &s); err != nil {
		return err
	}
	if _, live := c.manifest.Tables[s.Table]; s.Table != 0 && !live {
		// A compaction drops the rest of a level's tables too, when it starts on a bad block.
		err := c.lose(table.IDToFilename(s.Table), []Loss{{From: s.From, Version: s.Version}})
		if err != nil {
			return err
		}
	}
	budget := int64(startBudget)
	for _, id := range slices.Backward(slices.Sorted(maps.Keys(c.manifest.Tables))) {
		path := table.NewFilename(id, c.dir)
		info, err := os.Stat(path)
		if errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("%w: %s is missing", ErrDamaged, filepath.Base(path))
		}
		if err != nil {
			return err
		}
		budget -= info.Size()
		c.Partial = budget < 0
		if err = c.cipher.checkTable(path, !c.Partial || id == s.Table); errors.Is(err, ErrDamaged) {
			err = c.repairTable(id, path)
		}
		if err != nil {
			return err
		}
	}
	if s.Table == 0 {
		return nil
	}
	return os.Remove(marker)
}

func (c *checker) repairTable(id uint64, path string) error {
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	rebuilt, lost, err := c.cipher.rebuildTable(data, c.manifest.Tables[id].Compression, c.nextKey(id))
	if err != nil {
		return fmt.Errorf("%s: %w", filepath.Base(path), err)
	}
	return c.replace(path, data, rebuilt, lost)
}

// nextKey bounds the keys of a table whose last block is unreadable: tables below level 0 do not overlap.
func (c *checker) nextKey(id uint64) (next []byte) {
	level, own := c.manifest.Tables[id].Level, c.firstKey(id)
	if level == 0 || own == nil {
		return nil
	}
	for other := range c.manifest.Levels[level].Tables {
		if key := c.firstKey(other); bytes.Compare(key, own) > 0 && (next == nil || bytes.Compare(key, next) < 0) {
			next = key
		}
	}
	return next
}

// firstKey is nil if the index cannot be read, which only widens a Loss.
func (c *checker) firstKey(id uint64) []byte {
	return y.ParseKey(c.cipher.firstRow(table.NewFilename(id, c.dir)))
}

// firstRow is the versioned key of a table's first row, or nil if its index cannot be read.
func (c fileCipher) firstRow(path string) []byte {
	f, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil
	}
	index, err := c.readIndex(f, info.Size())
	if err != nil || index == nil {
		return nil
	}
	return blockAt(index, 0).KeyBytes()
}

// logs checks the memtables' logs and the value logs. The latter are only a header: all values are in the tree.
func (c *checker) logs() error {
	values, err := c.named("*.vlog")
	if err != nil {
		return err
	}
	memtables, err := c.named("*.mem")
	if err != nil {
		return err
	}
	slices.SortStableFunc(memtables, func(a, b string) int { return len(a) - len(b) }) // numbers outgrow their padding
	for _, path := range values {
		if err := c.log(path, false, false); err != nil {
			return err
		}
	}
	for i, path := range memtables {
		if err := c.log(path, true, i == len(memtables)-1); err != nil {
			return err
		}
	}
	return nil
}

func (c *checker) log(path string, entries, newest bool) error {
	if info, err := os.Stat(path); err != nil || info.Size() < logHeader {
		return err
	}
	m, err := z.OpenMmapFile(path, os.O_RDONLY, 0) // the file is sparse, and most of it is never touched
	if err != nil {
		return err
	}
	var found []byte
	if !(logFile{data: m.Data, cipher: c.cipher, newest: newest}).sound(entries) {
		found = bytes.Clone(bytes.TrimRight(m.Data, "\x00"))
		found = append(found, make([]byte, min(len(m.Data)-len(found), 64))...) // a checksum may end in zeros
	}
	if err := errors.Join(z.Munmap(m.Data), m.Fd.Close()); err != nil || found == nil {
		return err
	}
	repaired := logFile{data: bytes.Clone(found), cipher: c.cipher, newest: newest}
	lost := repaired.repair(entries)
	return c.replace(path, found, repaired.data, lost)
}

// replace records the loss before it removes the evidence, so that a crash between the two hides nothing.
func (c *checker) replace(path string, found, repaired []byte, lost []Loss) error {
	if err := c.lose(filepath.Base(path), lost); err != nil {
		return err
	}
	if err := keystore.Write(path+keptSuffix, found); err != nil {
		return err
	}
	return keystore.Write(path, repaired)
}

func (c *checker) lose(file string, lost []Loss) error {
	if len(lost) == 0 {
		return nil
	}
	for i := range lost {
		lost[i].File = file
	}
	if !c.salvage {
		return lost[0].Err()
	}
	c.Lost = append(c.Lost, lost...)
	return c.cipher.writeJSON(filepath.Join(c.dir, lostFile), c.Lost)
}

// originals reports the newest original of a repaired file, and removes those that are old and lost nothing.
func (c *checker) originals() error {
	paths, err := c.named("*" + keptSuffix)
	if err != nil {
		return err
	}
	for _, path := range paths {
		info, err := os.Stat(path)
		if err != nil {
			return err
		}
		if len(c.Lost) == 0 && time.Since(info.ModTime()) > KeptFor {
			if err := os.Remove(path); err != nil {
				return err
			}
		} else if info.ModTime().After(c.Found) {
			c.Found, c.File = info.ModTime(), strings.TrimSuffix(info.Name(), keptSuffix)
		}
	}
	return nil
}
