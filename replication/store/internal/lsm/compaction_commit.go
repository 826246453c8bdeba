package lsm

import (
	"bytes"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/table"
)

// Badger 4.9.6 discards the error of syncing a compaction's table, and commits without it. Nothing shows that before
// the commit, so each table is noted on the disk first, and the manifest is compared with the note afterwards: by every
// read meanwhile, and by the next start if the process ends in between.

// output is a complete table of a compaction that has yet to commit.
type output struct {
	Table   uint64   `json:"table"`
	Sources []uint64 `json:"sources"` // the inputs that hold its first row, which leave the manifest in that commit
	Version uint64   `json:"version"` // no input has a newer row
}

func (o output) committed(m *badger.Manifest) bool {
	return !slices.ContainsFunc(o.Sources, func(id uint64) bool { return lists(m, id) })
}

func (o output) leftOut(m *badger.Manifest) bool { return o.committed(m) && !lists(m, o.Table) }

func lists(m *badger.Manifest, id uint64) bool {
	_, ok := m.Tables[id]
	return ok
}

// expectCommit notes a complete table, unless a flush wrote it or it is in the tree already.
func (g *Guard) expectCommit(id uint64) {
	live := g.pinAll()
	defer g.unpinAll(live)
	first := g.cache.cipher.firstRow(table.NewFilename(id, g.dir))
	if live[id] != nil || first == nil {
		return
	}
	o := output{Table: id, Version: live.maxVersion()}
	for _, input := range compactingTables(g.db) {
		if t := live[input]; t != nil && g.holds(t, first) {
			o.Sources = append(o.Sources, input)
		}
	}
	if len(o.Sources) == 0 {
		return
	}
	g.outputMu.Lock()
	defer g.outputMu.Unlock()
	g.uncommitted = append(g.uncommitted, o)
	g.awaitsCommit.Store(true)
}

// holds reports whether a table has a row with a versioned key.
func (g *Guard) holds(t *table.Table, key []byte) bool {
	c := cursor{guard: g, tables: []*table.Table{t}}
	c.Seek(key)
	return c.Valid() && bytes.Equal(c.Key(), key)
}

// droppedRows is the damage behind which a compaction has dropped rows, or nil. A read calls it after it has pinned its
// tables: Badger changes its manifest before its tree.
func (g *Guard) droppedRows() *tableError {
	if g.awaitsCommit.Load() {
		g.verifyCommitted()
	}
	return g.dropped.Load()
}

// verifyCommitted reports as damage a table without which its compaction has committed.
func (g *Guard) verifyCommitted() {
	g.outputMu.Lock()
	defer g.outputMu.Unlock()
	var lost []output
	readManifest(g.db, func(m *badger.Manifest) {
		g.uncommitted = slices.DeleteFunc(g.uncommitted, func(o output) bool {
			if o.leftOut(m) {
				lost = append(lost, o)
			}
			return o.committed(m)
		})
	})
	for _, o := range lost {
		path := table.NewFilename(o.Table, g.dir)
		damage := &tableError{name: filepath.Base(path), part: "left out by a compaction"}
		g.mark(o.Table, damage, o.Version)
		g.dropped.Store(damage)
		g.keep(path)
	}
	g.awaitsCommit.Store(len(g.uncommitted) > 0)
}

// recordOutputs brings the note on the disk up to date. A compaction calls it before it commits, so the note never
// names a table that a later compaction has consumed.
func (g *Guard) recordOutputs() error {
	g.verifyCommitted()
	g.outputMu.Lock()
	defer g.outputMu.Unlock()
	if g.dropped.Load() != nil { // the note may be the only record of that
		return nil
	}
	// A compaction that fails deletes its tables, and another one takes its inputs.
	g.uncommitted = slices.DeleteFunc(g.uncommitted, func(o output) bool {
		_, err := os.Stat(table.NewFilename(o.Table, g.dir))
		return errors.Is(err, fs.ErrNotExist)
	})
	ids := map[uint64]bool{}
	for _, o := range g.uncommitted {
		ids[o.Table] = true
	}
	if maps.Equal(ids, g.recorded) {
		return nil
	}
	if err := g.cache.cipher.writeOutputs(g.dir, g.uncommitted); err != nil {
		return err
	}
	g.recorded = ids
	return nil
}

// outputs finds the tables that a compaction left out just before the process ended.
func (c *checker) outputs() error {
	var noted []output
	if err := c.cipher.readJSON(filepath.Join(c.dir, outputsFile), &noted); err != nil {
		return err
	}
	for _, o := range noted {
		if !o.leftOut(&c.manifest) {
			continue
		}
		if err := c.lose(table.IDToFilename(o.Table), []Loss{{Version: o.Version}}); err != nil {
			return err
		}
	}
	if len(noted) == 0 {
		return nil
	}
	return c.cipher.writeOutputs(c.dir, nil) // Badger reuses the numbers of tables that it never committed
}

// writeOutputs removes an empty note without a sync, since Badger syncs the directory before each commit.
func (c fileCipher) writeOutputs(dir string, outputs []output) error {
	path := filepath.Join(dir, outputsFile)
	if len(outputs) == 0 {
		return os.Remove(path)
	}
	return c.writeJSON(path, outputs)
}
