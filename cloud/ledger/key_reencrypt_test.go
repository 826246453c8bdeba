package ledger

import (
	"errors"
	"testing"

	"github.com/hashicorp/raft"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// Somebody has a station's secrets, and carries away a node's disk: from level 2 on he reads nothing there.
func TestAStolenStationReadsNothingOfTheCounty(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	c.startInClear("n1") // encrypted files would stop the thief before the values do
	leader, all := c.fill()
	of := seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}} // newCluster's
	thief := seal.Derived(seal.Secrets{County: of.County, Site: [32]byte{9}, Line: seal.LineOf(of, "v01", 1)})

	newest := func(text string) error { // what the thief makes of the newest command of the log
		t.Helper()
		all = append(all, c.write(leader, protocol.Ref{Kind: "note", ID: protocol.ID(text)}, text))
		var e raft.Log
		if err := leader.node.log.GetLog(leader.machine.now().Command, &e); err != nil {
			t.Fatal(err)
		}
		if _, _, err := decodeBatch(c.keys, e.Data[1:]); err != nil {
			t.Fatalf("the county itself cannot read it: %v", err)
		}
		_, _, err := decodeBatch(thief, e.Data[1:])
		return err
	}
	if err := newest("before"); err != nil {
		t.Fatalf("this looks for the wrong thing: %v", err)
	}
	if err := leader.Raise(t.Context(), ownKeys); err != nil {
		t.Fatal(err)
	}
	if err := newest("after"); !errors.Is(err, seal.ErrOpen) {
		t.Errorf("the thief reads the log: %v", err)
	}
	for done := false; !done; { // keepRenewed does it, later
		var err error
		if done, err = leader.machine.between(func(b *store.Batch) (bool, error) { return b.Renew(seal.First, 50) }); err != nil {
			t.Fatal(err)
		}
	}
	if err := leader.Audit(t.Context(), nil, c.public); err != nil {
		t.Errorf("the county's own audit: %v", err)
	}
	c.stop("n1")
	reads := func(keys seal.Keyring) (n int) {
		name, err := readCurrent(c.options("n1").Dir)
		if err != nil {
			t.Fatal(err)
		}
		l := &Ledger{opts: Options{Keys: keys, Rand: c.options("n1").Rand, Small: true}, log: c.options("n1").Log}
		core, err := l.openRecords(c.options("n1").Dir + "/" + name)
		if err != nil {
			t.Fatal(err)
		}
		defer core.Close()
		_ = core.View(c.options("n1").Now(), protocol.ClockState{}, func(s *store.Snapshot) error {
			for _, p := range all {
				if change, err := s.Change(p); err == nil && len(change.Writes[0].Value) > 0 {
					n++
				}
			}
			return nil
		})
		return n
	}
	if got := reads(c.keys); got != len(all) {
		t.Errorf("the county reads %d of %d", got, len(all))
	}
	if got := reads(thief); got != 0 {
		t.Errorf("the thief reads %d of %d", got, len(all))
	}
	c.start("n1")
	if c.leader().machine.box() == 0 {
		t.Error("after a restart the county seals its lines as before")
	}
}
