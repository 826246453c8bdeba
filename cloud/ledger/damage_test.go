package ledger

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"xiangyi/replication/store"
)

// flipIn changes a byte in the middle of the used part of the oldest file that matches.
func flipIn(t *testing.T, pattern string) {
	t.Helper()
	paths, err := filepath.Glob(pattern)
	if err != nil || len(paths) == 0 {
		t.Fatalf("no file %s: %v", pattern, err)
	}
	data, err := os.ReadFile(paths[0])
	if err != nil {
		t.Fatal(err)
	}
	flipAt(t, paths[0], data, len(bytes.TrimRight(data, "\x00"))/2)
}

func flipAt(t *testing.T, path string, data []byte, at int) {
	t.Helper()
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	_, err = f.WriteAt([]byte{data[at] ^ 0x10}, int64(at))
	if err := errors.Join(err, f.Close()); err != nil {
		t.Fatal(err)
	}
}

const (
	tablePattern = "records-*/*.sst"
	logPattern   = "log/*.wal"
)

// stoppedLoneNode has twenty Changes, in a table and in its log.
func stoppedLoneNode(t *testing.T) (*cluster, *village) {
	c := county(t, 1)
	v := c.village("v01", 7)
	c.goOn(v, 20)
	c.stop("n1")
	return c, v
}

// endsDamaged waits for a node to stop by itself.
func (c *cluster) endsDamaged(id string) {
	c.Helper()
	m := c.members[id]
	select {
	case err := <-m.ran:
		if !errors.Is(err, store.ErrDamaged) {
			c.Errorf("%s ended with %v", id, err)
		}
	case <-time.After(time.Minute):
		c.Fatalf("%s goes on with damaged storage", id)
	}
	m.ran <- context.Canceled
	c.stop(id)
}

func TestDamagedNodeRefillsAndKeepsItsFilesUntilVerified(t *testing.T) {
	t.Parallel()
	c := county(t, 3)
	v := c.village("v01", 7)
	c.goOn(v, 20)
	for i, pattern := range []string{tablePattern, logPattern} {
		c.settled()
		id := c.leader().opts.Node
		c.stop(id)
		flipIn(t, filepath.Join(c.dir, id, pattern))
		m := c.start(id)
		health := m.Health()
		if kept, _ := filepath.Glob(filepath.Join(health.Kept, pattern)); health.State != store.Refilling || len(kept) == 0 {
			t.Fatalf("%s: %+v", pattern, health)
		}
		c.goOn(v, 1)
		c.settled()
		c.ended(id)
		for m.Learning() {
			time.Sleep(time.Millisecond)
		}
		if got := len(c.feed(m, "v01")); got != 21+i {
			t.Errorf("%s: %d changes after the refill", pattern, got)
		}
		if err := m.FinishRefill(t.Context()); err != nil {
			t.Fatal(err)
		}
		if _, err := os.Stat(health.Kept); err == nil || m.Health().State != store.Repaired {
			t.Errorf("%s: after the verification: %+v", pattern, m.Health())
		}
	}
}

func TestTwoDamagedNodesOfThreeElectNobodyAndDeleteNothing(t *testing.T) {
	t.Parallel()
	c := county(t, 3)
	c.goOn(c.village("v01", 7), 20)
	c.settled()
	c.stopAll()
	for _, id := range []string{"n1", "n2"} {
		flipIn(t, filepath.Join(c.dir, id, tablePattern))
		c.start(id)
	}
	c.start("n3")
	time.Sleep(5 * quick.Heartbeat)
	for id, m := range c.members {
		if err := m.FinishRefill(t.Context()); err != nil || m.IsLeader() {
			t.Errorf("%s: leads %v, %v", id, m.IsLeader(), err)
		}
		if _, err := os.Stat(m.Health().Kept); id != "n3" && (err != nil || !m.Incomplete()) {
			t.Errorf("%s: %+v, %v", id, m.Health(), err)
		}
	}
}

func TestSnapshotOfADamagedTableFailsAndALoneNodeKeepsItsRecords(t *testing.T) {
	t.Parallel()
	c, _ := stoppedLoneNode(t)
	m := c.start("n1")
	c.leader()
	flipIn(t, filepath.Join(c.dir, "n1", tablePattern))
	_, image, err := (&snapshots{shelf: m.shelf, machine: m.machine}).send()
	if err == nil {
		_, err = io.Copy(io.Discard, image)
		err = errors.Join(err, image.Close())
	}
	if !errors.Is(err, store.ErrDamaged) {
		t.Errorf("snapshot: %v", err)
	}
	c.endsDamaged("n1")
	o := c.options("n1")
	_, o.Transport = raft.NewInmemTransport("n1")
	_, err = Open(o)
	if _, ok := errors.AsType[*DamageError](err); !ok {
		t.Fatalf("Open: %v", err)
	}
	if tables, _ := filepath.Glob(filepath.Join(o.Dir, tablePattern)); len(tables) == 0 {
		t.Error("the damaged records are gone")
	}
}

func TestLoneNodeReplacesALogWhoseEntryFailsItsChecksum(t *testing.T) {
	t.Parallel()
	c, v := stoppedLoneNode(t)
	m := c.start("n1")
	index := c.leader().machine.now().Command
	var entry raft.Log
	if err := m.node.log.GetLog(index, &entry); err != nil {
		t.Fatal(err)
	}
	paths, _ := filepath.Glob(filepath.Join(c.dir, "n1", logPattern)) // the pattern is sound
	data, err := os.ReadFile(paths[0])
	if err != nil {
		t.Fatal(err)
	}
	flipAt(t, paths[0], data, bytes.Index(data, entry.Data)+len(entry.Data)/2)
	if err := m.node.log.GetLog(index, &entry); !errors.Is(err, store.ErrDamaged) {
		t.Errorf("GetLog: %v", err)
	}
	c.endsDamaged("n1")
	m = c.start("n1")
	c.goOn(v, 1)
	if got := len(c.feed(m, "v01")); got != 21 || m.Health().State != store.Repaired {
		t.Errorf("%d changes, %+v", got, m.Health())
	}
}

func TestDumpOfATableWithADamagedIndexFailsWithoutAPanic(t *testing.T) {
	t.Parallel()
	c, _ := stoppedLoneNode(t)
	dumpWithDamagedIndex(t, c)

	c = newCluster(t, 1, nil)
	c.startInClear("n1")
	c.goOn(c.village("v01", 7), 20)
	c.stop("n1")
	dumpWithDamagedIndex(t, c)
}

func dumpWithDamagedIndex(t *testing.T, c *cluster) {
	m := c.start("n1")
	c.leader()
	paths, _ := filepath.Glob(filepath.Join(c.dir, "n1", tablePattern)) // the pattern is sound
	data, err := os.ReadFile(paths[0])
	if err != nil {
		t.Fatal(err)
	}
	index := len(data)
	for range 2 { // the checksum and the index are each followed by their length
		index -= 4 + int(binary.BigEndian.Uint32(data[index-4:]))
	}
	root := index
	if m.shelf.inClear() { // Badger has read the root's position, and keeps reading the rest from the file
		root += int(binary.LittleEndian.Uint32(data[index:]))
	}
	h, err := m.shelf.take()
	if err != nil {
		t.Fatal(err)
	}
	image := &sending{holding: h, txn: h.BeginCopy()}
	flipAt(t, paths[0], data, root+3) // its first offset now points outside the file
	if err := image.rows(func(_, _ []byte) error { return nil }); !errors.Is(err, store.ErrDamaged) {
		t.Errorf("dump: %v", err)
	}
	_ = image.Close() // it only releases the store
	c.endsDamaged("n1")
}
