package ledger

import (
	"context"
	"crypto/rand"
	"testing"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication"
	"xiangyi/replication/store"
)

// hears has a station begin anew, and hear all there is, before it sends anything.
func (b *box) hears() {
	b.Helper()
	for range 5 {
		if _, err := b.down.Step(b.Context()); err != nil {
			b.Fatal(err)
		}
	}
}

// backup keeps what the county holds when both stations are level with it.
func (c *cluster) backup(boxes ...*box) archive.Place {
	c.Helper()
	place := archive.Folder(c.TempDir())
	for _, b := range boxes {
		b.sync()
	}
	if _, err := c.leader().BackupTo(c.Context(), place, time.Now(), 2); err != nil {
		c.Fatal(err)
	}
	return place
}

// The new county does not know yet whom a station follows since the backup, and has news of them
// meanwhile: the station hears it all the same, without an alarm.
func TestNewsOfWhoIsFollowedSinceTheBackupIsHeard(t *testing.T) {
	t.Parallel()
	c := drilled(t)
	a, b := c.box("v01"), c.box("v02")
	place := c.backup(a, b)
	value, err := protocol.Encode(protocol.Follow{Site: "v01", Scope: "campus/c2"})
	if err != nil {
		t.Fatal(err)
	}
	_, err = a.db.Do(t.Context(), protocol.Order{Action: "drill.follow", Lane: protocol.Clinical}, func(tx protocol.Tx) error {
		_, err := tx.Put(protocol.Draft{Ref: protocol.Ref{Kind: protocol.KindFollow, ID: "v01.c2"}, Value: value, Scopes: []protocol.Scope{protocol.SiteScope("v01")}})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	a.sync()
	c.burn(place, nil)
	b.sync()
	news := c.write(b.db, note("allergy"), "of somebody whom v01 looks after", func(d *protocol.Draft) { d.Scopes = []protocol.Scope{"campus/c2"} })
	b.sync()
	a.hears()
	a.sync()
	if err := a.db.Snapshot(t.Context(), func(s *store.Snapshot) error { _, err := s.Change(news); return err }); err != nil {
		t.Errorf("v01 does not know what v02 wrote: %v", err)
	}
}

// A station says what it has to send, and then that name turns out to be another box's too. What it
// journals again is awaited under the new name, and nothing under the old one.
func TestACountyAwaitsWhatIsJournaledAgain(t *testing.T) {
	t.Parallel()
	c := drilled(t)
	a, b := c.box("v01"), c.box("v02")
	place := c.backup(a, b)
	c.write(a.db, note("held"), "the lost county had it")
	a.sync()
	c.burn(place, nil)
	b.sync()
	a.hears()
	a.db.Dispute(a.db.Incarnation())
	a.hears()
	if !c.leader().clockState().Frozen {
		t.Error("the county does not wait for what is journaled again")
	}
	a.sync()
	if c.leader().clockState().Frozen {
		t.Error("the county waits for what will never come")
	}
}

// A station's box breaks after it said what it has to send. The one in its place comes level.
func TestABoxInThePlaceOfOneThatWasGivenUpComesLevel(t *testing.T) {
	t.Parallel()
	c := drilled(t)
	a, b := c.box("v01"), c.box("v02")
	place := c.backup(a, b)
	c.write(b.db, note("own"), "nobody else was told", nowhere)
	b.sync()
	c.burn(place, nil)
	a.sync()
	b.hears()
	if did, err := c.leader().GiveUp("v02"); err != nil || !did {
		t.Fatalf("given up: %v, %v", did, err)
	}
	c.box("v02").sync()
}

// Two boxes have one name and wrote under one position. The county that held the one's word burns down, gets it
// back from a neighbour, and hears the other box first: both are kept, and the second box goes on.
func TestASecondBoxLosesNothingToWhatOthersGaveBack(t *testing.T) {
	t.Parallel()
	c := drilled(t)
	disk := store.NewDisk()
	a, b := c.boxOn("v01", disk), c.box("v02")
	c.write(a.db, note("shared"), "before there were two")
	place := c.backup(a, b)
	twin := c.boxOn("v01", disk.Copy())
	one := c.write(a.db, note("one"), "of the first box")
	a.sync()
	b.sync()
	another := c.write(twin.db, note("another"), "of the second")
	if one != another {
		t.Fatalf("%s and %s: want one position", one, another)
	}
	c.burn(place, nil)
	b.sync()
	twin.sync()
	for _, ref := range []protocol.Ref{note("one"), note("another")} {
		if err := c.leader().Snapshot(t.Context(), func(s *store.Snapshot) error { _, err := s.Get(ref); return err }); err != nil {
			t.Errorf("the county does not hold %s: %v", ref, err)
		}
	}
}

// A station that was stolen gives back, in the lost county's name, an order to destroy what others hold.
func TestAReturnedOrderDestroysNothing(t *testing.T) {
	t.Parallel()
	c := drilled(t)
	a, b := c.box("v01"), c.box("v02")
	kept := c.write(b.db, note("kept"), "somebody's last visit was long ago")
	place := c.backup(a, b)
	value, err := protocol.Encode(&protocol.Destroyed{Revisions: []string{protocol.Rev{Position: kept}.String()}})
	if err != nil {
		t.Fatal(err)
	}
	forged := protocol.Change{Position: protocol.Position{Site: protocol.County, Incarnation: 77, Lane: protocol.Clinical, Seq: 1},
		HLC: protocol.MakeHLC(time.Now().AddDate(50, 0, 0), 0), Action: "privacy.carry-on", Outcome: protocol.Done, Writes: []protocol.Write{{
			Ref: protocol.Ref{Kind: protocol.KindDestroyed, ID: "forged"}, Class: protocol.ClassInternal, Retention: protocol.RetainAudit, Scopes: []protocol.Scope{campus}, Value: value}}}
	protocol.CommitAll(c.keys, &forged)
	c.burn(place, nil)
	packed, err := replication.PackAnswer(c.keys, rand.Reader, "v01", seal.LineDay(c.keys.Box(), 1), &replication.Answer{Changes: []protocol.Change{forged}, More: true})
	if err != nil {
		t.Fatal(err)
	}
	if err := c.leader().Return("v01", packed); err != nil {
		t.Fatal(err)
	}
	if err := c.leader().View(t.Context(), func(r protocol.Reader) error { _, err := r.Get(note("kept")); return err }); err != nil {
		t.Errorf("what others hold is gone: %v", err)
	}
}

// reportingLine has the leader judge each pull for a loss, as a node does.
type reportingLine struct{ *box }

func (l reportingLine) Pull(ctx context.Context, request []byte) ([]byte, error) {
	_, question, err := replication.Answering{}.Hear(request)
	if err != nil {
		return nil, err
	}
	if replication.IsCompare(question) {
		return l.box.Pull(ctx, request)
	}
	p, err := replication.DecodePull(question)
	if err != nil {
		return nil, err
	}
	p.Site = l.site
	if err := l.leader().ReportLoss(ctx, LossReportOf(&p), nil); err != nil {
		return nil, err
	}
	return l.box.Pull(ctx, request)
}

func TestLateReturnIsReportedAndStoredInTheNextEpoch(t *testing.T) {
	t.Parallel()
	c := drilled(t)
	former, neighbour := c.box("v01"), c.box("v02")
	if err := c.leader().Raise(t.Context(), rollbackLevel); err != nil {
		t.Fatal(err)
	}
	place := c.backup(former, neighbour)
	c.write(neighbour.db, note("allergy"), "its own host is lost with the county")
	neighbour.sync()
	present := c.box("v01")
	present.sync()
	c.burn(place, nil)
	former.sync()
	c.box("v02").sync()
	expect := func(reported, stored bool) {
		t.Helper()
		if loss, err := c.leader().SuspectedLoss(); err != nil || (loss != nil) != reported {
			t.Fatalf("suspected loss %+v, %v; want reported = %v", loss, err, reported)
		}
		err := c.leader().View(t.Context(), func(r protocol.Reader) error {
			_, err := r.Get(note("allergy"))
			return err
		})
		if (err == nil) != stored {
			t.Fatalf("read the note: %v; want stored = %v", err, stored)
		}
	}
	expect(false, false)
	present.down.Alarm = func(context.Context, replication.Difference) {}
	present.hears()
	expect(true, false)

	c.leader().losses.claims = nil // as on a new leader
	expect(false, false)
	present.down.Line = reportingLine{present}
	for range 3 { // the host looks for the difference every ten minutes
		present.now = present.now.Add(10 * time.Minute)
		present.hears()
	}
	expect(true, false)
	if err := c.leader().BeginEpoch(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	present.hears()
	expect(false, true)
}
