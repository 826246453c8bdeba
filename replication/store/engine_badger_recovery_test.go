package store

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/dgraph-io/badger/v4"
)

// A node of a large machine is killed; then its directory is opened with a small machine's memory, as
// an audit of it does, or somebody who found out how little memory there is.
func TestAMachineMayBeToldThatItIsSmallAfterAPowerCut(t *testing.T) {
	o := coreOptions("v01")
	o.Dir, o.Small = t.TempDir(), false
	large, err := OpenCore(o)
	must(t, err)
	const rows, size = 50, 512 << 10
	name := func(i int) string { return fmt.Sprintf("row %d", i) }
	for i := range rows {
		update(t, large, func(b *Batch) error { return b.SetMeta(name(i), bytes.Repeat([]byte{byte(i)}, size)) })
	}
	o.Dir, o.Small = filepath.Join(t.TempDir(), "killed"), true
	must(t, os.CopyFS(o.Dir, os.DirFS(large.opts.Dir))) // as the disk is when the power goes
	must(t, large.Close())
	small, err := OpenCore(o)
	must(t, err)
	view(t, small, func(s *Snapshot) error {
		for i := range rows {
			if v, err := s.Meta(name(i)); err != nil || len(v) != size || v[0] != byte(i) {
				t.Errorf("row %d has %d bytes, %v", i, len(v), err)
			}
		}
		return nil
	})
	must(t, small.Close())
}

// A node of release 0.6 had a memtable of 64 MB, and may have been killed before its upgrade.
func TestNodeOpensTheLogOfALargerMemtable(t *testing.T) {
	o := quiet(coreOptions("v01"))
	o.Dir, o.Small = t.TempDir(), false
	old, err := badger.Open(badgerOptions(o).WithMemTableSize(64 << 20))
	must(t, err)
	const rows, size = 110, 512 << 10
	for i := range rows {
		must(t, old.Update(func(txn *badger.Txn) error {
			return txn.Set(MetaKey(fmt.Sprint("row ", i)), bytes.Repeat([]byte{byte(i)}, size))
		}))
	}
	running := o.Dir
	o.Dir = filepath.Join(t.TempDir(), "killed")
	must(t, os.CopyFS(o.Dir, os.DirFS(running)))
	must(t, old.Close())
	core, err := OpenCore(o)
	must(t, err)
	view(t, core, func(s *Snapshot) error {
		for i := range rows {
			v, err := s.Meta(fmt.Sprint("row ", i))
			must(t, err)
			if !bytes.Equal(v, bytes.Repeat([]byte{byte(i)}, size)) {
				t.Errorf("row %d has %d bytes, or other ones", i, len(v))
			}
		}
		return nil
	})
	must(t, core.Close())
}
