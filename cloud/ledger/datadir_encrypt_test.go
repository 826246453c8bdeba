package ledger

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"xiangyi/protocol"
	"xiangyi/replication/store"
)

var telling = protocol.Ref{Kind: "note", ID: "p-17.hypertension"}

// filesShowing lists the files in which a record's ID can be read. A table's index has its first key uncompressed, and
// a memtable's log all of them.
func filesShowing(t *testing.T, dir string, id protocol.ID) (files []string) {
	t.Helper()
	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		if bytes.Contains(data, []byte(id)) {
			files = append(files, e.Name())
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// startInClear starts a node whose files are as release 0.6 made them. They stay so until c.tune is replaced.
func (c *cluster) startInClear(id string) *member {
	c.Helper()
	l := &Ledger{opts: c.options(id)}
	if err := os.MkdirAll(l.opts.Dir, 0o700); err != nil {
		c.Fatal(err)
	}
	s, err := openShelf(l.opts.Dir, func(dir string) (*store.Core, error) {
		o := l.coreOptions(dir)
		o.Encrypt = false
		return store.OpenCore(o)
	}, l.step)
	if err != nil {
		c.Fatal(err)
	}
	if err := s.close(); err != nil {
		c.Fatal(err)
	}
	tune := c.tune
	c.tune = func(o *Options) {
		if o.keepClear = true; tune != nil {
			tune(o)
		}
	}
	return c.start(id)
}

func expectRecord(t *testing.T, m *member, ref protocol.Ref) {
	t.Helper()
	err := m.shelf.view(func(s *store.Snapshot) error {
		_, err := s.Get(ref)
		return err
	})
	if err != nil {
		t.Errorf("read %v: %v", ref, err)
	}
}

func TestANodesFilesShowNoRecordID(t *testing.T) {
	t.Parallel()
	c := county(t, 1)
	c.write(c.leader(), telling, "text")
	if files := filesShowing(t, c.options("n1").Dir, telling.ID); len(files) > 0 {
		t.Errorf("in clear: %v", files)
	}
}

func TestFilesInClearAreEncryptedAtTheFirstStartAfterTheUpgrade(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	dir := c.options("n1").Dir
	c.startInClear("n1")
	c.write(c.leader(), telling, "text")
	if len(filesShowing(t, dir, telling.ID)) == 0 {
		t.Fatal("the search does not find an ID in clear")
	}
	c.stop("n1")
	crashes := map[string]string{"none": dir}
	c.tune = func(o *Options) {
		o.step = func(step string) {
			crashes[step] = filepath.Join(t.TempDir(), "n1")
			if err := os.CopyFS(crashes[step], os.DirFS(dir)); err != nil {
				t.Error(err)
			}
		}
	}
	m := c.start("n1")
	if m.InClear() {
		t.Fatal("the files are still in clear")
	}
	expectRecord(t, m, telling)
	c.stop("n1")
	expectEncryptedAfter(t, c, crashes)
}

// expectEncryptedAfter starts the node on each directory that a power cut could leave.
func expectEncryptedAfter(t *testing.T, c *cluster, crashes map[string]string) {
	for _, step := range []string{"loaded", "copied", "opened", "pointed", "none"} {
		dir := crashes[step]
		if dir == "" {
			t.Fatalf("the conversion has no step %q", step)
		}
		c.tune = func(o *Options) { o.Dir = dir }
		m := c.start("n1")
		expectRecord(t, m, telling)
		c.write(c.leader(), protocol.Ref{Kind: "note", ID: "later"}, "text")
		inClear := m.shelf.inClear()
		c.stop("n1")
		if left, _ := filepath.Glob(filepath.Join(dir, recordsName+"*")); inClear || len(left) != 1 {
			t.Errorf("cut at %s: in clear %v, directories %v", step, inClear, left)
		}
	}
}

func TestOriginalServesIfItsEncryptedCopyIsDamaged(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	dir := c.options("n1").Dir
	c.startInClear("n1")
	c.write(c.leader(), telling, "text")
	c.stop("n1")
	c.tune = func(o *Options) {
		o.step = func(step string) {
			if step == "loaded" {
				damageFirstBlock(t, filepath.Join(dir, fmt.Sprintf(recordsWidth, recordsName, 2)))
			}
		}
	}
	m := c.start("n1")
	expectRecord(t, m, telling)
	if left, _ := filepath.Glob(filepath.Join(dir, recordsName+"*")); !m.shelf.inClear() || len(left) != 1 {
		t.Errorf("in clear %v, directories %v", m.shelf.inClear(), left)
	}
}

func damageFirstBlock(t *testing.T, records string) {
	tables, _ := filepath.Glob(filepath.Join(records, "*.sst")) // the pattern is sound
	if len(tables) == 0 {
		t.Fatalf("%s has no table", records)
	}
	data, err := os.ReadFile(tables[0])
	if err != nil {
		t.Fatal(err)
	}
	data[100] ^= 1
	if err := os.WriteFile(tables[0], data, 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestReceivedRecordsAreEncrypted(t *testing.T) {
	t.Parallel()
	c := trimmed(t)
	c.start("n1")
	c.start("n2")
	c.goOn(c.village("v01", 7), 70)
	m := c.startInClear("n3")
	c.settled()
	c.taken("n3", 1)
	if m.InClear() {
		t.Error("the received records are in clear")
	}
}
