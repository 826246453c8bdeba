package ledger

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"xiangyi/cloud/archive"
	"xiangyi/protocol"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
	"xiangyi/replication"
	"xiangyi/replication/store"
)

// box is a station with its own store, sender and downlink, whose steps are done by hand.
type box struct {
	replication.Steady
	*cluster
	site protocol.Site
	db   *store.DB
	up   *replication.Sender
	down *replication.Downlink
	now  time.Time
}

const campus protocol.Scope = "campus/c1"

// box opens a station that follows the campus.
func (c *cluster) box(site protocol.Site) *box { return c.boxOn(site, nil) }

// boxOn opens one on what is on a disk. Such a station keeps its incarnation, as the first release did.
func (c *cluster) boxOn(site protocol.Site, disk *store.Disk) *box {
	c.Helper()
	b := &box{cluster: c, site: site, now: time.Now()}
	now := func() time.Time { return b.now }
	log := slog.New(slog.DiscardHandler)
	var err error
	b.db, err = store.Open(store.Options{CoreOptions: store.CoreOptions{Disk: disk, Site: site, Keys: c.keys, Rand: rand.Reader, Kinds: c.kinds, Small: true}, Now: now,
		Resume: disk != nil, Clock: func() protocol.ClockState { return protocol.ClockState{} }})
	if err != nil {
		c.Fatal(err)
	}
	c.Cleanup(func() { _ = b.db.Close() })
	b.up = &replication.Sender{Journal: b.db, Lanes: []protocol.Lane{0, 1, 2, 3}, Keys: c.keys, County: c.public, Rand: rand.Reader, Log: log, Now: now}
	b.down = &replication.Downlink{Site: site, Shelf: b.db, Line: b, Keys: c.keys, Rand: rand.Reader, Log: log, Budget: 64 << 10, Now: now,
		Alarm: func(_ context.Context, d replication.Difference) { c.Errorf("%s differs: %+v", site, d) }}
	b.up.Begin()
	b.down.Begin()
	return b
}

// Pull implements replication.Puller.
func (b *box) Pull(ctx context.Context, request []byte) ([]byte, error) {
	m := b.leader()
	n := replication.Answering{Look: m.Snapshot, Mend: m.Mend, Return: m.Return, Disown: m.Disown, Ledger: Sites, Keys: b.keys, Rand: rand.Reader, Now: time.Now}
	answer, _, err := n.AtOnce(ctx, b.site, request)
	return answer, err
}

// sync has the line until all is sent, all is heard, and both hold the same.
func (b *box) sync() {
	b.Helper()
	var failed error
	for range 300 {
		b.now = b.now.Add(2 * time.Second) // whoever was told to wait has waited
		var left []replication.Departure
		if err := b.up.Fill(func(d replication.Departure) { left = append(left, d) }); err != nil {
			b.Fatal(err)
		}
		for _, d := range left {
			r, err := b.leader().Submit(b.Context(), d.Frame)
			if err := b.up.Land(d, r, err); err != nil {
				b.Fatal(err)
			}
		}
		var more bool
		more, failed = b.down.Step(b.Context())
		w, err := b.db.Waiting()
		if err != nil {
			b.Fatal(err)
		}
		if f := b.down.Fresh(); len(left) == 0 && !more && failed == nil && w.Count == [protocol.Lanes]uint64{} && f.Compared && f.Equal {
			return
		}
	}
	b.Fatalf("%s does not come level: %+v, %v", b.site, b.down.Fresh(), failed)
}

// write has a site write a record of the campus.
func (c *cluster) write(s protocol.Store, ref protocol.Ref, text string, more ...func(*protocol.Draft)) protocol.Position {
	c.Helper()
	value, err := protocol.Encode(map[string]string{"ward": "east", "at": "2031-05-04", "text": text})
	if err != nil {
		c.Fatal(err)
	}
	d := protocol.Draft{Ref: ref, Value: value, Scopes: []protocol.Scope{campus}}
	for _, f := range more {
		f(&d)
	}
	ch, err := c.doOnce(s, protocol.Order{Action: "drill.write", Lane: protocol.Clinical}, func(tx protocol.Tx) error { _, err := tx.Put(d); return err })
	if err != nil {
		c.Fatalf("write %s: %v", ref, err)
	}
	return ch.Position
}

// doOnce repeats an order under one key until a leader answers, as hosts do. A disk that stalls for longer than the
// lease starts an election, which these tests are not about.
func (c *cluster) doOnce(s protocol.Store, o protocol.Order, act func(protocol.Tx) error) (protocol.Change, error) {
	c.Helper()
	const attempts = 10
	o.Key = rand.Text()
	for attempt := 1; ; attempt++ {
		change, err := s.Do(c.Context(), o, act)
		_, inCounty := s.(*member)
		leaderChanged := errors.Is(err, protocol.ErrNotLeader) || errors.Is(err, protocol.ErrUnknown)
		if !inCounty || !leaderChanged || attempt == attempts {
			return change, err
		}
		s = c.leader()
	}
}

func note(id protocol.ID) protocol.Ref    { return protocol.Ref{Kind: "note", ID: id} }
func slotRef(id protocol.ID) protocol.Ref { return protocol.Ref{Kind: "slot", ID: id} }

func lent(to protocol.Site) func(*protocol.Draft) {
	return func(d *protocol.Draft) { d.Custodian = to }
}

func nowhere(d *protocol.Draft) { d.Scopes = nil }

// drilled is a county of three nodes whose stations follow one campus.
func drilled(t *testing.T) *cluster {
	c := newCluster(t, 3, nil)
	c.kinds = append(protocol.BaseKinds(), testKinds...)
	for _, p := range c.peers {
		c.start(p.ID)
	}
	for _, site := range []protocol.Site{"v01", "v02"} {
		value, err := protocol.Encode(protocol.Follow{Site: site, Scope: campus})
		if err != nil {
			t.Fatal(err)
		}
		_, err = c.doOnce(c.leader(), protocol.Order{Action: "drill.follow"}, func(tx protocol.Tx) error {
			_, err := tx.Put(protocol.Draft{Ref: protocol.Ref{Kind: protocol.KindFollow, ID: protocol.ID(site) + ".c1"}, Value: value, Scopes: []protocol.Scope{protocol.SiteScope(site)}})
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return c
}

// burn ends all nodes and starts others of the same names from the newest backup.
func (c *cluster) burn(from archive.Place, last *proof.Head) (paper *Restoration) {
	c.Helper()
	c.stopAll()
	c.dir = filepath.Join(c.dir, "new")
	for _, p := range c.peers {
		r, err := c.restore(p.ID, from, last, paper)
		if err != nil {
			c.Fatal(err)
		}
		paper = &r
	}
	for _, p := range c.peers {
		c.start(p.ID)
	}
	return paper
}

func (c *cluster) restore(node string, from archive.Place, last *proof.Head, paper *Restoration) (Restoration, error) {
	c.Helper()
	all, err := Chains(c.Context(), from, "")
	if err != nil || len(all) == 0 {
		c.Fatalf("chains: %v, %v", all, err)
	}
	return Restore(c.Context(), Restoring{Trust: c.trust(), From: from, Chain: all[len(all)-1], Dir: filepath.Join(c.dir, node), Peers: c.peers,
		Now: time.Now(), Paper: paper, Sites: []protocol.Site{"v01", "v02"}, Last: last})
}

// once fails unless the new county's feed has each of these exactly once.
func (c *cluster) once(all []protocol.Position) {
	c.Helper()
	seen := map[protocol.Position]int{}
	items, err := c.leader().Next(c.Context(), 0, 1<<20, nil)
	if err != nil {
		c.Fatal(err)
	}
	for _, it := range items {
		seen[it.Change.Position]++
	}
	for _, p := range all {
		if seen[p] != 1 {
			c.Errorf("%s is in the new county %d times", p, seen[p])
		}
	}
}

func TestACountyComesBackFromItsBackup(t *testing.T) {
	t.Parallel()
	c := drilled(t)
	a, b := c.box("v01"), c.box("v02")
	place := archive.Folder(t.TempDir())
	all := []protocol.Position{c.write(a.db, note("early"), "before the backup"), c.write(c.leader(), slotRef("s1"), "free")}
	a.sync()
	b.sync()
	last, err := c.leader().BackupTo(t.Context(), place, time.Now(), 2)
	if err != nil {
		t.Fatal(err)
	}
	all = append(all, c.write(b.db, note("link"), "in what came since"))
	b.sync()
	if last, err = c.leader().BackupSince(t.Context(), place, last, time.Now()); err != nil || last.Number != 1 {
		t.Fatalf("%+v, %v", last, err)
	}

	// What no backup has: v02 was away meanwhile, v01 was told all of it.
	all = append(all, c.write(c.leader(), note("decision"), "of the county"), c.write(c.leader(), slotRef("s1"), "lent", lent("v01")))
	b.sync()
	all = append(all, c.write(b.db, note("late"), "of v02"))
	b.sync()
	a.sync()
	all = append(all, c.write(a.db, slotRef("s1"), "sold to a villager"), c.write(a.db, note("decision"), "answered"))
	a.sync()
	split, err := c.doOnce(c.leader(), protocol.Order{Action: "drill.split"}, func(tx protocol.Tx) error { // a part for each, one for nobody
		for n, scope := range []protocol.Scope{protocol.SiteScope("v01"), "office", protocol.SiteScope("v02")} {
			if _, err := tx.Put(protocol.Draft{Ref: note(protocol.ID(fmt.Sprint("part", n))), Value: protocol.Value(`{"text":"of three"}`), Scopes: []protocol.Scope{scope}}); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	a.sync()
	b.sync()
	all = append(all, split.Position)
	gone := c.write(c.leader(), note("office"), "nobody was told", nowhere)
	kept, err := c.leader().Head(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	paper := c.burn(place, &kept)
	all = append(all, c.write(a.db, note("dark"), "while there was no county"))
	if _, err := c.doOnce(c.leader(), protocol.Order{Action: "drill.sell"}, func(tx protocol.Tx) error {
		_, err := tx.Put(protocol.Draft{Ref: slotRef("s1"), Value: protocol.Value(`{"text":"sold again"}`)})
		return err
	}); err == nil {
		t.Error("the county sells what the lost one had lent")
	}
	a.sync()
	if !c.leader().clockState().Frozen {
		t.Error("the county does not wait for v02")
	}
	early := c.village("v02", 9)
	early.note(protocol.Clinical, "before it gave back what it knows")
	c.expect(c.submit(c.leader(), early.frame(protocol.Clinical, 1, 1)), protocol.Busy, 0)
	for range 3 { // it hears before it sends: what v01 gave back of it is no difference
		if _, err := b.down.Step(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	b.sync()
	a.sync()
	if c.leader().clockState().Frozen {
		t.Error("the county waits though both are back")
	}
	c.settled()
	c.once(all)
	fresh := c.write(a.db, note("fresh"), "after all")
	a.sync()
	for _, p := range append(all, fresh) {
		if doubt, owed, err := c.leader().Doubtful(t.Context(), p); err != nil || owed || doubt != (p != fresh) {
			t.Errorf("%s: in doubt %v, more to come %v, %v", p, doubt, owed, err)
		}
	}
	if _, err := changeOf(c.leader(), gone); err == nil {
		t.Error("what nobody was told came back")
	}
	if sold, err := c.leader().Violations(0); err != nil || len(sold) > 0 {
		t.Errorf("violations %v, %v", sold, err)
	}
	err = c.leader().View(t.Context(), func(r protocol.Reader) error {
		s, err := r.Get(slotRef("s1"))
		if err == nil && (s.Conflicted() || s.Head().Site != "v01") {
			err = fmt.Errorf("the slot is %+v", s)
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
	for id, m := range c.members {
		expectSoundInPieces(t, m.Ledger)
		if err := m.Audit(t.Context(), &paper.Statement.From, c.public); err != nil {
			t.Errorf("%s: %v", id, err)
		}
	}
	said, err := c.leader().ProveRestored(t.Context(), kept.Size)
	if err != nil || said.Check(c.public, &kept) != nil {
		t.Errorf("the statement about the backup: %v, %v", err, said.Check(c.public, &kept))
	}
	r, err := c.leader().Comeback(t.Context())
	if err != nil || len(r.Awaited) > 0 || len(r.Back) != 2 || r.Lost == 0 || r.Given != 3 || r.Partly != 1 || len(r.Missing) > 0 {
		t.Errorf("%+v, %v", r, err)
	}
}

// Another box wrote under v01's name once. What the lost county had of the old name comes again.
func TestWhatWasSentBeforeAForkComesBack(t *testing.T) {
	t.Parallel()
	c := drilled(t)
	a, b := c.box("v01"), c.box("v02")
	place := archive.Folder(t.TempDir())
	all := []protocol.Position{c.write(a.db, note("early"), "before the backup")}
	a.sync()
	b.sync()
	if _, err := c.leader().BackupTo(t.Context(), place, time.Now(), 2); err != nil {
		t.Fatal(err)
	}
	all = append(all, c.write(a.db, note("held"), "the lost county had it"))
	a.sync()
	old := a.db.Incarnation()
	a.db.Dispute(old)
	a.sync()
	if a.db.Incarnation() == old {
		t.Fatal("the name is not given up")
	}
	all = append(all, c.write(a.db, note("after"), "under the new name"))
	a.sync()
	c.burn(place, nil)
	a.sync()
	b.sync()
	c.settled()
	c.once(all)
}

// A slot goes from one station to the other after the backup, and the other comes back first.
func TestWhatComesOutOfOrderIsNoBreachOfCustody(t *testing.T) {
	t.Parallel()
	c := drilled(t)
	a, b := c.box("v01"), c.box("v02")
	place := archive.Folder(t.TempDir())
	seenBy := func(site protocol.Site) func(*protocol.Draft) {
		return func(d *protocol.Draft) { d.Scopes = []protocol.Scope{protocol.SiteScope(site)} }
	}
	c.write(c.leader(), slotRef("s"), "lent", lent("v01"), seenBy("v01"))
	a.sync()
	b.sync()
	if _, err := c.leader().BackupTo(t.Context(), place, time.Now(), 2); err != nil {
		t.Fatal(err)
	}
	c.write(a.db, slotRef("s"), "given back", lent(protocol.County), seenBy("v01"))
	a.sync()
	c.write(c.leader(), slotRef("s"), "lent", lent("v02"), seenBy("v02"))
	b.sync()
	sold := c.write(b.db, slotRef("s"), "sold", seenBy("v02"))
	b.sync()
	c.burn(place, nil)
	b.sync()
	a.sync()
	if all, err := c.leader().Violations(0); err != nil || len(all) > 0 {
		t.Errorf("violations %v, %v", all, err)
	}
	err := c.leader().View(t.Context(), func(r protocol.Reader) error {
		s, err := r.Get(slotRef("s"))
		if err == nil && (s.Conflicted() || s.Head().Position != sold) {
			err = fmt.Errorf("the slot is %+v", s)
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

func TestABurntStationIsGivenUpAndWhatItToldOthersStays(t *testing.T) {
	t.Parallel()
	c := drilled(t)
	a, b := c.box("v01"), c.box("v02")
	place := archive.Folder(t.TempDir())
	a.sync()
	b.sync()
	if _, err := c.leader().BackupTo(t.Context(), place, time.Now(), 2); err != nil {
		t.Fatal(err)
	}
	c.write(b.db, note("own"), "for nobody else", nowhere)
	told := c.write(b.db, note("told"), "of v02")
	b.sync()
	a.sync()
	c.burn(place, nil)
	a.sync()
	r, err := c.leader().Comeback(t.Context())
	if err != nil || len(r.Awaited) != 1 || len(r.Missing) != 1 {
		t.Errorf("%+v, %v: want v02 awaited, and one Change of it missing", r, err)
	}
	for _, want := range []bool{true, false} {
		if did, err := c.leader().GiveUp("v02"); err != nil || did != want {
			t.Errorf("given up: %v, %v", did, err)
		}
	}
	if c.leader().clockState().Frozen {
		t.Error("the county still waits")
	}
	c.once([]protocol.Position{told})
	b.sync() // it was found under the ashes
	c.once([]protocol.Position{told})
	expectSoundInPieces(t, c.leader().Ledger)
	if err := c.leader().Audit(t.Context(), nil, c.public); err != nil {
		t.Error(err)
	}
	if r, err := c.leader().Comeback(t.Context()); err != nil || len(r.Missing) > 0 || r.Given > 0 {
		t.Errorf("%+v, %v", r, err)
	}
}

func TestAStationIsToldNothingByTheCountyFromBefore(t *testing.T) {
	t.Parallel()
	c := drilled(t)
	b := c.box("v01")
	b.sync()
	if err := b.db.BeginAnew(t.Context(), store.Anew{Epoch: 1 << 60}); err != nil { // another county came back meanwhile
		t.Fatal(err)
	}
	if _, err := b.down.Step(t.Context()); !errors.Is(err, replication.ErrOlder) {
		t.Errorf("an old node that runs again: %v", err)
	}
}

func TestWhatCannotBeRestoredIsRefusedAndSaysWhy(t *testing.T) {
	t.Parallel()
	c := drilled(t)
	place := archive.Folder(t.TempDir())
	if _, err := c.leader().BackupTo(t.Context(), place, time.Now(), 2); err != nil {
		t.Fatal(err)
	}
	if _, err := c.restore("n1", place, nil, nil); !errors.Is(err, ErrNotEmpty) {
		t.Errorf("over a node that lives: %v", err)
	}
	all, err := Chains(t.Context(), place, "")
	if err != nil {
		t.Fatal(err)
	}
	lives := Restoring{Trust: c.trust(), From: place, Chain: all[0], Dir: filepath.Join(c.dir, "beside"), Peers: []Peer{{"m1", "m1"}}, Now: time.Now(),
		Lives: func(p Peer) bool { return p.ID == "n2" }}
	if _, err := Restore(t.Context(), lives); !errors.Is(err, ErrLiving) || !strings.Contains(err.Error(), "n2") {
		t.Errorf("beside the county that it is of: %v", err)
	}
	paper, err := c.restore("new1", place, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.restore("new1", place, nil, &paper); !errors.Is(err, ErrNotEmpty) {
		t.Errorf("twice: %v", err)
	}
	other := paper
	other.Statement.From.Size++
	if _, err := c.restore("new2", place, nil, &other); !errors.Is(err, ErrPaper) {
		t.Errorf("by the paper of another backup: %v", err)
	}
	if left := files(t, filepath.Join(c.dir, "new2")); len(left) > 0 {
		t.Errorf("a refusal leaves %v", left)
	}
	if err := os.WriteFile(filepath.Join(c.dir, "new2", restoringName), nil, 0o600); err != nil { // the power fails meanwhile
		t.Fatal(err)
	}
	o := c.options("new2")
	o.Peers = []Peer{{"new2", "new2"}}
	_, o.Transport = raft.NewInmemTransport("new2")
	if l, err := Open(o); err == nil || !strings.Contains(err.Error(), "run xyctl restore again") {
		t.Errorf("a node starts in a directory that was restored in part: %v, %v", l, err)
	}
	if _, err := c.restore("new2", place, nil, &paper); err != nil {
		t.Errorf("again, after it was interrupted: %v", err)
	}
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	c.keys = seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}, Key: key})
	if _, err := c.restore("new3", place, nil, nil); !errors.Is(err, ErrSecrets) {
		t.Errorf("with other secrets: %v", err)
	}
}
