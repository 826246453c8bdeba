package connecttest

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	bolt "go.etcd.io/bbolt"

	"xiangyi/protocol"
)

func (f *fixture) indexPath() string { return filepath.Join(f.dir, "index.db") }

func (f *fixture) indexFile() []byte {
	f.t.Helper()
	file, err := os.ReadFile(f.indexPath())
	f.must(err)
	return file
}

// ledgerNames lists the person IDs, record IDs, kinds and revisions of every write.
func (f *fixture) ledgerNames() []string {
	items, err := f.county.Model.Next(f.t.Context(), 0, 1<<20, protocol.AllValues)
	f.must(err)
	names := map[string]bool{}
	for _, item := range items {
		for n, w := range item.Change.Writes {
			names[string(w.Subject)] = true
			names[string(w.Ref.ID)] = true
			names[string(w.Ref.Kind)] = true
			names[item.Change.Rev(n).String()] = true
		}
	}
	return slices.Sorted(maps.Keys(names))
}

func TestIndexFileHoldsNoNameInClear(t *testing.T) {
	const shortest = 6 // ciphertext contains a shorter name by chance
	f := setUp(t)
	all, _ := f.export(f.demo, "$export")
	f.contains(all, `"resourceType":"Condition"`, `"resourceType":"Media"`)

	file := f.indexFile()
	if bytes.Contains(file, []byte("hypertension")) {
		t.Error("the index shows a register entry's disease")
	}
	var readable []string
	for _, name := range f.ledgerNames() {
		if len(name) >= shortest && bytes.Contains(file, []byte(name)) {
			readable = append(readable, name)
		}
	}
	if len(readable) > 0 {
		t.Errorf("the index shows %d names: %q", len(readable), readable)
	}
}

func TestIndexFileIsReplacedOnlyIfItsFormatDiffers(t *testing.T) {
	f := setUp(t)
	want, _ := f.export(f.demo, "$export?_type=Condition")
	f.must(f.server.Load().Close())
	before := f.indexFile()
	f.restart(f.dir)
	if !bytes.Equal(f.indexFile(), before) {
		t.Error("a restart changed the index")
	}

	// The many pages of this entry would outlast a rebuild in the same file.
	entry := []byte("person-hypertension")
	f.must(f.server.Load().Close())
	f.must(os.Remove(f.indexPath()))
	db, err := bolt.Open(f.indexPath(), 0o600, nil)
	f.must(err)
	f.must(db.Update(func(tx *bolt.Tx) error {
		b, err := tx.CreateBucket([]byte("records"))
		if err != nil {
			return err
		}
		return b.Put(entry, bytes.Repeat(entry, 100_000))
	}))
	f.must(db.Close())

	f.restart(f.dir)
	if got, _ := f.export(f.demo, "$export?_type=Condition"); got != want {
		t.Errorf("the rebuilt index exports %s, want %s", got, want)
	}
	if bytes.Contains(f.indexFile(), entry) {
		t.Error("the index keeps pages of the other format")
	}
}
