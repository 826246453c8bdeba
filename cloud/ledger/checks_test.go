package ledger

import (
	"bytes"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/replication/scrub"
)

// auditDays runs the proof log's job for some days with saved progress, and returns its last status.
func auditDays(t *testing.T, l *Ledger, dir string, budget int64, days int) (s scrub.Status) {
	t.Helper()
	job := scrub.Job{Name: "proof-log", Budget: budget, Pass: l.auditNext, New: l.auditNext, Newest: l.proofLogEnd}
	for range days {
		all, err := scrub.Open(filepath.Join(dir, checksName), l.opts.Keys, time.Now, l.log, job).RunDay(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		s = all[0]
	}
	return s
}

// auditInPieces makes one pass, and returns the first fault.
func auditInPieces(t *testing.T, l *Ledger, size int64) (fault string) {
	t.Helper()
	for piece := (scrub.Piece{}); !piece.End && fault == ""; fault = piece.Fault {
		var err error
		if piece, err = l.auditNext(t.Context(), piece.Next, size); err != nil {
			t.Fatal(err)
		}
	}
	return fault
}

func rawDisk(t *testing.T, m *member) raw {
	h, err := m.shelf.take()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(h.give)
	return raw{t, h.Badger()}
}

func TestAuditInPiecesFindsAlteredAndRemovedRows(t *testing.T) {
	t.Parallel()
	_, leader, _ := full(t)
	disk := rawDisk(t, leader)
	for _, prefix := range []byte{'c', 'r', 'f', 'e', 'm'} {
		keys, values := disk.each(prefix)
		for i, key := range keys {
			isTree := bytes.HasPrefix(key, []byte("m"+rowTile))
			if prefix == 'm' && !isTree || prefix != 'm' && i%13 > 0 {
				continue
			}
			bad := bytes.Clone(values[i])
			bad[len(bad)-1] ^= 0x10
			for _, value := range [][]byte{bad, nil} {
				if disk.set(key, value); auditInPieces(t, leader.Ledger, 7) == "" && (prefix != 'e' || value == nil) {
					t.Errorf("row %q as %x is not found", key, value)
				}
			}
			disk.set(key, values[i])
		}
	}
	expectSoundInPieces(t, leader.Ledger)
}

func expectSoundInPieces(t *testing.T, l *Ledger) {
	t.Helper()
	for _, size := range []int64{1, 7, 32, 1000} {
		if fault := auditInPieces(t, l, size); fault != "" {
			t.Errorf("sound records, in pieces of %d: %s", size, fault)
		}
	}
}

func TestAnOldEntryIsAuditedInItsTurnAndANewOneNextDay(t *testing.T) {
	t.Parallel()
	c, leader, all := full(t)
	disk, dir := rawDisk(t, leader), t.TempDir()
	feed, places := disk.each('f')
	disk.set(feed[70], places[71])
	if s := auditDays(t, leader.Ledger, dir, 20, 3); s.Fault != "" || s.Cost != 20 || !s.Oldest.IsZero() {
		t.Fatalf("before its turn: %+v", s)
	}
	if s := auditDays(t, leader.Ledger, dir, 20, len(all)/20-2); !strings.HasPrefix(s.Fault, "entry 70") || s.Oldest.IsZero() {
		t.Fatalf("after a pass: %+v", s)
	}
	disk.set(feed[70], places[70])
	if s := auditDays(t, leader.Ledger, dir, 20, 1); s.Fault != "" {
		t.Fatalf("after the repair: %+v", s)
	}
	v := c.village("v03", 1)
	v.note(protocol.Clinical, "later")
	c.expect(c.submit(leader, v.frame(protocol.Clinical, 1, 1)), protocol.OK, 1)
	feed, _ = disk.each('f')
	disk.set(feed[len(feed)-1], nil)
	if s := auditDays(t, leader.Ledger, dir, 20, 1); s.Fault == "" {
		t.Fatalf("a new entry was removed: %+v", s)
	}
}

func TestASmallLedgerIsCheckedWholeInADay(t *testing.T) {
	t.Parallel()
	_, leader, _ := full(t)
	takesOut(t, leader, 1)
	all, err := leader.Checks().RunDay(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if len(all) != 5 || slices.ContainsFunc(all, func(s scrub.Status) bool { return s.Oldest.IsZero() || s.Fault != "" }) {
		t.Errorf("checks: %+v", all)
	}
	if rows := leader.Rows(); rows.Rows != 1 || rows.Checked.IsZero() {
		t.Errorf("index rows: %+v", rows)
	}
}
