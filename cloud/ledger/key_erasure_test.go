package ledger

import (
	"crypto/rand"
	"errors"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// The newest backup is damaged, and the county comes back from an older one, with a copy of its secrets
// that lay in a drawer for years. Who was destroyed meanwhile stays destroyed, and everybody else is there.
func TestAnOlderBackupBringsNobodyBackWhoWasDestroyed(t *testing.T) {
	t.Parallel()
	persons, err := seal.NewPersons(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	drawer := persons.Marshal()
	ring := func(p *seal.Persons) seal.Keyring {
		return seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}, Key: key, Persons: p})
	}
	var ahead atomic.Int64
	now := func() time.Time { return time.Now().AddDate(int(ahead.Load()), 0, 0) }
	c := newCluster(t, 1, func(o *Options) { o.Now = now })
	c.public, c.keys, c.kinds = key.Public(), ring(persons), append(protocol.BaseKinds(), testKinds...)
	leader := c.start("n1")
	c.leader()
	if err := leader.Raise(t.Context(), ownKeys); err != nil {
		t.Fatal(err)
	}
	of := func(person protocol.ID) func(*protocol.Draft) {
		return func(d *protocol.Draft) { d.Subject = person }
	}
	hers := c.write(leader, note("hers"), "what the law lets go", of("p-1"))
	c.write(leader, note("his"), "what stays", of("p-2"))
	for done := false; !done; {
		if done, err = leader.machine.between(func(b *store.Batch) (bool, error) { return b.Renew(seal.First, 50) }); err != nil {
			t.Fatal(err)
		}
	}
	place := archive.Folder(t.TempDir())
	backup := func() {
		if _, err := leader.BackupTo(t.Context(), place, now(), 5); err != nil {
			t.Fatal(err)
		}
	}
	backup()
	ahead.Store(16)
	for _, d := range []protocol.Destroyed{{Revisions: []string{protocol.Rev{Position: hers}.String()}}, {Persons: []protocol.ID{"p-1"}}} {
		value, err := protocol.Encode(&d)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := leader.Do(t.Context(), protocol.Order{Action: "drill.destroy"}, func(tx protocol.Tx) error {
			_, err := tx.Put(protocol.Draft{Ref: protocol.Ref{Kind: protocol.KindDestroyed, ID: tx.NewID()}, Value: value})
			return err
		}); err != nil {
			t.Fatal(err)
		}
	}
	if c.keys.Life("p-1") != 1 {
		t.Fatal("her key is still there")
	}
	backup()
	c.stopAll()

	old, err := seal.ParsePersons(drawer)
	if err != nil {
		t.Fatal(err)
	}
	c.keys, c.dir = ring(old), filepath.Join(c.dir, "new")
	chains, err := Chains(t.Context(), place, "")
	if err != nil || len(chains) != 2 {
		t.Fatalf("%v, %v", chains, err)
	}
	if _, err := Restore(t.Context(), Restoring{Trust: c.trust(), From: place, Chain: chains[0], Dir: filepath.Join(c.dir, "n1"), Peers: c.peers, Now: now()}); err != nil {
		t.Fatal(err)
	}
	leader = c.start("n1")
	c.leader()
	if err := leader.View(t.Context(), func(r protocol.Reader) error {
		if _, err := r.Get(note("hers")); !errors.Is(err, protocol.ErrNotFound) {
			t.Errorf("she is back: %v", err)
		}
		var found []protocol.ID
		for rec, err := range r.Scan(protocol.Query{Kind: "note", Index: "ward", Match: []string{"east"}}) {
			if err != nil {
				return err
			}
			found = append(found, rec.Ref.ID)
		}
		if len(found) != 1 || found[0] != "his" {
			t.Errorf("a list has %v", found)
		}
		return nil
	}); err != nil {
		t.Error(err)
	}
	expectSoundInPieces(t, leader.Ledger)
	if err := leader.Audit(t.Context(), nil, c.public); err != nil {
		t.Errorf("the audit: %v", err)
	}
}
