package ledger

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	walfs "github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/metadb"
	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"

	"xiangyi/cloud/archive"
	"xiangyi/replication/store"
)

// halfSeal is a state of a log's last segment in which file and metadata disagree.
type halfSeal struct {
	metadata bool // sealed there, without an index, as raft-wal 0.4.0 leaves it after clearing a suffix
	file     bool // the index is written
	torn     bool // but not all of it
}

// leaveIn returns the name of the segment's file.
func (h halfSeal) leaveIn(t *testing.T, nodeDir string) string {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	dir, meta := filepath.Join(nodeDir, logName), &metadb.BoltMetaDB{}
	state, err := meta.Load(dir)
	check(err)
	defer meta.Close()
	tail := &state.Segments[len(state.Segments)-1]
	w, err := segment.NewFiler(dir, walfs.New()).RecoverTail(*tail)
	check(err)
	defer w.Close()
	if h.metadata {
		next, last := *tail, w.LastIndex()
		check(w.Append([]types.LogEntry{{Index: last + 1, Data: []byte("the cleared suffix")}}))
		tail.SealTime, tail.MaxIndex = time.Now(), last
		next.ID, next.BaseIndex, next.MinIndex = state.NextSegmentID, last+1, last+1
		check(meta.CommitState(types.PersistentState{NextSegmentID: next.ID + 1, Segments: append(state.Segments, next)}))
	}
	name := segment.FileName(*tail)
	if !h.file {
		return name
	}
	indexStart, err := w.ForceSeal()
	check(err)
	if h.torn {
		f, err := os.OpenFile(filepath.Join(dir, name), os.O_WRONLY, 0)
		check(err)
		_, err = f.WriteAt(make([]byte, 4<<10), int64(indexStart)+8)
		check(errors.Join(err, f.Close()))
	}
	return name
}

func readWholeLog(t *testing.T, m *member) {
	t.Helper()
	for index := range m.node.LastIndex() {
		if err := m.node.log.GetLog(index+1, &raft.Log{}); err != nil {
			t.Fatalf("entry %d: %v", index+1, err)
		}
	}
}

func TestLoneNodeRepairsAHalfSealedLogAndContinuesItsBackups(t *testing.T) {
	t.Parallel()
	for name, state := range map[string]halfSeal{
		"left by 0.5":          {metadata: true},
		"repair interrupted":   {metadata: true, file: true},
		"repair torn":          {metadata: true, file: true, torn: true},
		"rotation interrupted": {file: true},
		"rotation torn":        {file: true, torn: true},
	} {
		t.Run(name, func(t *testing.T) {
			c, place := county(t, 1), archive.Folder(t.TempDir())
			v := c.village("v01", 7)
			c.goOn(v, 1)
			full, err := c.leader().WriteBackup(t.Context(), place, time.Now())
			if err != nil {
				t.Fatal(err)
			}
			c.goOn(v, 5)
			c.stop("n1")
			file := state.leaveIn(t, filepath.Join(c.dir, "n1"))
			c.start("n1")
			c.goOn(v, 1)
			c.stop("n1") // the repair outlasts a restart
			c.start("n1")
			m := c.leader()
			readWholeLog(t, m)
			if health := m.Health(); health.State != "" {
				t.Errorf("the repair of %s counts as a disk fault: %+v", file, health)
			}
			increment, err := m.BackupSince(t.Context(), place, full, time.Now())
			if err != nil {
				t.Fatal(err)
			}
			if changes := len(c.feed(m, "v01")); increment.Number != 1 || changes != 7 {
				t.Errorf("increment %d, %d Changes", increment.Number, changes)
			}
		})
	}
}

// A refill needs a sound majority, so it could not repair this county.
func TestAllNodesRepairUnindexedLogsAtOnce(t *testing.T) {
	t.Parallel()
	c := county(t, 3)
	v := c.village("v01", 7)
	c.goOn(v, 5)
	c.settled()
	c.stopAll()
	for _, p := range c.peers {
		halfSeal{metadata: true}.leaveIn(t, filepath.Join(c.dir, p.ID))
		c.start(p.ID)
	}
	c.goOn(v, 1)
	c.settled()
	for _, m := range c.members {
		readWholeLog(t, m)
	}
}

func TestLogEntryBehindADamagedIndexIsDamage(t *testing.T) {
	t.Parallel()
	c, _ := stoppedLoneNode(t)
	dir := filepath.Join(c.dir, "n1")
	path := filepath.Join(dir, logName, halfSeal{file: true}.leaveIn(t, dir))
	c.start("n1")
	m := c.leader()
	state, err := m.node.meta.Load(filepath.Join(dir, logName))
	if err != nil {
		t.Fatal(err)
	}
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	flipAt(t, path, data, int(state.Segments[0].IndexStart)+3) // the first entry's offset is now beyond the file
	if err := m.node.log.GetLog(1, &raft.Log{}); !errors.Is(err, store.ErrDamaged) {
		t.Fatalf("GetLog: %v", err)
	}
	c.endsDamaged("n1")
}
