package ledger

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"xiangyi/cloud/archive"
	"xiangyi/protocol"
)

// auditedCounty is one node with several audit steps of entries. A record is written first and corrected last.
type auditedCounty struct {
	*cluster
	sound, badEntry, badLog string // folders with one backup each, all with valid checksums
	linked                  string // a sound backup and one link
}

func newAuditedCounty(t *testing.T) *auditedCounty {
	c := &auditedCounty{cluster: county(t, 1)}
	leader, v := c.leader(), c.village("v01", 7)
	c.write(leader, note("corrected"), "first")
	for first := 1; first < 3*auditStep; first += 64 {
		for i := range 64 {
			v.note(protocol.Clinical, fmt.Sprint(first+i))
		}
		c.expect(c.submit(leader, v.frame(protocol.Clinical, first, first+63)), protocol.OK, protocol.Seq(first+63))
	}
	c.write(leader, note("corrected"), "second")
	h, err := leader.shelf.take()
	if err != nil {
		t.Fatal(err)
	}
	disk := raw{t, h.Badger()}
	backUp := func() string {
		dir := t.TempDir()
		if _, err := leader.BackupTo(t.Context(), archive.Folder(dir), time.Now().Add(-time.Hour), 1); err != nil {
			t.Fatal(err)
		}
		return dir
	}
	damaged := func(prefix byte, part string) string { // in the last row whose key has part
		keys, values := disk.each(prefix)
		for i, key := range slices.Backward(keys) {
			if bytes.Contains(key, []byte(part)) {
				bad := bytes.Clone(values[i])
				bad[len(bad)-1] ^= 1
				disk.set(key, bad)
				defer disk.set(key, values[i])
				break
			}
		}
		return backUp()
	}
	c.sound, c.badEntry, c.badLog = backUp(), damaged('r', "v01"), damaged('m', tileKey(0, 20))
	h.give()
	c.linked = t.TempDir()
	whole, err := leader.BackupTo(t.Context(), archive.Folder(c.linked), time.Now(), 1)
	if err != nil {
		t.Fatal(err)
	}
	c.write(leader, note("linked"), "third")
	if _, err := leader.BackupSince(t.Context(), archive.Folder(c.linked), whole, time.Now()); err != nil {
		t.Fatal(err)
	}
	c.stopAll()
	return c
}

func (c *auditedCounty) restoreFrom(dir string, auditFirst bool) error {
	c.stopAll()
	c.dir = filepath.Join(c.dir, "new")
	all, err := Chains(c.Context(), archive.Folder(dir), "")
	if err != nil {
		c.Fatal(err)
	}
	_, err = Restore(c.Context(), Restoring{
		Trust: c.trust(), From: archive.Folder(dir), Chain: all[0], Dir: filepath.Join(c.dir, "n1"), Peers: c.peers,
		Now: time.Now(), AuditFirst: auditFirst,
	})
	return err
}

// verdict restarts the node and waits for the audit's result.
func (c *auditedCounty) verdict() *RestoreAudit {
	c.stopAll()
	m := c.start("n1")
	for began := time.Now(); time.Since(began) < time.Minute; time.Sleep(5 * time.Millisecond) {
		if r := m.RestoreAudit(); !r.Pending() || r.Fault != "" {
			return r
		}
	}
	c.Fatalf("the audit does not end: %+v", m.RestoreAudit())
	return nil
}

func TestRestoreAuditsInTheBackground(t *testing.T) {
	t.Parallel()
	c := newAuditedCounty(t)
	t.Run("refused at once", c.testRefusals)
	t.Run("signatures", c.testSignatures)
	t.Run("resumed", c.testResume)
	t.Run("failed", c.testFailure)
}

func (c *auditedCounty) testRefusals(t *testing.T) {
	var fault *Fault
	if err := c.restoreFrom(c.badLog, false); !errors.As(err, &fault) {
		t.Errorf("an altered proof log: %v", err)
	}
	if err := c.restoreFrom(c.badEntry, true); !errors.As(err, &fault) {
		t.Errorf("an altered entry, with AuditFirst: %v", err)
	}
	name, dir := files(t, c.sound)[0], t.TempDir()
	whole, err := os.ReadFile(filepath.Join(c.sound, name))
	if err != nil {
		t.Fatal(err)
	}
	flipped := bytes.Clone(whole)
	flipped[len(whole)*3/4] ^= 1
	for what, content := range map[string][]byte{"flipped": flipped, "cut": whole[:len(whole)-1], "longer": append(whole, 0)} {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := c.restoreFrom(dir, false); !errors.Is(err, ErrBackup) || len(files(t, filepath.Join(c.dir, "n1"))) > 0 {
			t.Errorf("%s: %v", what, err)
		}
	}
}

func (c *auditedCounty) testResume(t *testing.T) {
	if err := c.restoreFrom(c.sound, false); err != nil {
		t.Fatal(err)
	}
	stopping, stop := context.WithCancel(t.Context())
	stop()
	o := c.options("n1")
	for step := range uint64(2) { // each start is stopped after one step
		_, o.Transport = raft.NewInmemTransport("n1")
		l, err := Open(o)
		if err != nil {
			t.Fatal(err)
		}
		if r := l.RestoreAudit(); !r.Pending() || r.Checked != step*auditStep {
			t.Errorf("start %d: %+v", step, r)
		}
		l.auditRestored(stopping)
		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
	}
	saved := readCheckpoint(o.Dir)
	if saved.Progress.Checked != 2*auditStep || len(saved.Behind) == 0 {
		t.Fatalf("checkpoint: %+v", saved)
	}
	if r := c.verdict(); r.Pending() || r.Checked != r.Total || r.Total < 3*auditStep {
		t.Errorf("resumed: %+v", r)
	}
	saved.Behind[protocol.Rev{N: 1}] = Fault{Words: hidden}
	if err := saved.save(o.Dir); err != nil || c.verdict().Pending() {
		t.Errorf("an outdated checkpoint fails sound data: %v", err)
	}
}

func (c *auditedCounty) testFailure(t *testing.T) {
	if err := c.restoreFrom(c.badEntry, false); err != nil {
		t.Fatal(err)
	}
	fault := c.verdict().Fault
	if !strings.Contains(fault, "v01") {
		t.Fatalf("fault: %q", fault)
	}
	dir := filepath.Join(c.dir, "n1")
	if got := readCheckpoint(dir).Progress.Fault; got != fault {
		t.Errorf("kept for the next start: %q", got)
	}
	if err := os.Truncate(filepath.Join(dir, auditName), 9); err != nil || c.verdict().Fault != fault {
		t.Errorf("a damaged checkpoint hides the fault: %v", err)
	}
	if _, err := c.leader().BackupTo(t.Context(), archive.Folder(c.sound), time.Now(), 1); err != nil {
		t.Fatal(err)
	}
	if kept := files(t, c.sound); len(kept) != 2 {
		t.Errorf("the sound backup was rotated out: %v", kept)
	}
}
