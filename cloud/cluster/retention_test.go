package cluster

import (
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/archive/copies"
	"xiangyi/cloud/connect/traffic"
	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attachment"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
)

// agingCounty is a real ledger with its backups, and a clock that skips days.
type agingCounty struct {
	*testing.T
	days   atomic.Int64
	log    *slog.Logger
	trust  ledger.Trust
	roster []care.Service
	backup archive.Place
	ledger *ledger.Ledger
	engine *care.Engine
	stop   func()
	media  map[care.ID]blobs.Ref // by patient
}

var soleNode = []ledger.Peer{{ID: "n1", Addr: "n1"}}

func newAgingCounty(t *testing.T) *agingCounty {
	c := &agingCounty{
		T: t, log: slog.New(slog.DiscardHandler), roster: serviceregistry.Services(), backup: archive.Folder(t.TempDir()),
		media: map[care.ID]blobs.Ref{},
	}
	key, err := seal.NewPrivateKey(rand.Reader)
	c.must(err)
	keys := seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}, Key: key})
	c.trust = ledger.Trust{Keys: keys, County: key.Public(), Rand: rand.Reader}
	c.start(t.TempDir())
	return c
}

func (c *agingCounty) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c *agingCounty) now() time.Time { return time.Now().AddDate(0, 0, int(c.days.Load())) }

func (c *agingCounty) until(what string, done func() bool) {
	c.Helper()
	for end := time.Now().Add(time.Minute); !done(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(end) {
			c.Fatal("timed out: ", what)
		}
	}
}

func (c *agingCounty) background(run func(context.Context) error) (stop func()) {
	ctx, cancel := context.WithCancel(c.Context())
	var work sync.WaitGroup
	work.Go(func() {
		if err := run(ctx); !errors.Is(err, context.Canceled) {
			c.Error(err)
		}
	})
	return func() { cancel(); work.Wait() }
}

func (c *agingCounty) start(dir string) {
	_, wire := raft.NewInmemTransport("n1")
	l, err := ledger.Open(ledger.Options{
		Node: "n1", Dir: dir, Peers: soleNode, Transport: wire, Keys: c.trust.Keys, Kinds: care.Kinds(c.roster),
		Rand: rand.Reader, Now: c.now, Log: c.log, Small: true, Timeouts: ledger.Timeouts{Heartbeat: 50 * time.Millisecond},
	})
	c.must(err)
	stop := c.background(l.Run)
	c.ledger, c.stop = l, sync.OnceFunc(func() { stop(); c.must(l.Close()) })
	c.Cleanup(c.stop)
	c.engine, err = care.NewEngine(l, care.InCounty, nil, c.roster)
	c.must(err)
	c.until("a leader", l.IsLeader)
}

func (c *agingCounty) restore(chain ledger.Chain) {
	c.stop()
	dir := c.TempDir()
	_, err := ledger.Restore(c.Context(), ledger.Restoring{
		Trust: c.trust, From: c.backup, Chain: chain, Dir: dir, Peers: soleNode, Now: c.now(), AuditFirst: true,
	})
	c.must(err)
	c.start(dir)
}

func (c *agingCounty) auditAndBackUp() {
	c.must(c.ledger.Audit(c.Context(), nil, c.trust.County))
	_, err := c.ledger.BackupTo(c.Context(), c.backup, c.now(), 5)
	c.must(err)
}

func (c *agingCounty) newDisk() *copies.Copies {
	s, err := blobs.Open(blobs.Options{Dir: c.TempDir(), Keys: c.trust.Keys, Rand: rand.Reader, Now: c.now, Log: c.log, Keeps: true})
	c.must(err)
	return &copies.Copies{To: c.backup, Blobs: s, Keys: c.trust.Keys, Now: c.now, Log: c.log}
}

func (c *agingCounty) put(kind protocol.Kind, person care.ID, record any) {
	_, err := c.ledger.Do(c.Context(), protocol.Order{Action: "test.seed"}, func(tx protocol.Tx) error {
		_, err := care.Write(tx, care.As[any](kind), protocol.Draft{Ref: protocol.Ref{Kind: kind, ID: person}, Subject: person}, &record)
		return err
	})
	c.must(err)
}

// patient registers somebody with a recorded segment and a logged message of two chunks.
func (c *agingCounty) patient(disk *copies.Copies, id care.ID) {
	ref, err := disk.Blobs.Put("video/webm", []byte(id))
	c.must(err)
	c.media[id] = ref
	c.put(care.KindResident, id, care.Person{Name: string(id), Registered: c.now()})
	c.put(consult.KindCallSegment, id, consult.CallSegment{Call: id, Blob: care.Blob{Ref: ref.String()}, At: c.now()})
	for _, outcome := range []delivery.Outcome{delivery.Refused, delivery.Succeeded} {
		c.must(traffic.New(c.engine, c.ledger, c.now, c.log).Commit(c.Context(), traffic.Entry{
			Message: delivery.Message{System: care.Hospital, Direction: delivery.Inbound, Outcome: outcome},
			Content: delivery.Content{Person: id, Data: make([]byte, delivery.ChunkBytes+1)},
			Key:     string(id),
		}))
	}
}

// sweep runs meanwhile between planning and destroying.
func (c *agingCounty) sweep(meanwhile func()) {
	var steps []care.Request
	for _, s := range c.roster {
		if s.Name == "privacy" || s.Name == "delivery" {
			c.must(c.ledger.View(c.Context(), func(r protocol.Reader) error {
				due, err := s.Chores(r)
				steps = append(steps, due...)
				return err
			}))
		}
	}
	meanwhile()
	for _, step := range steps {
		_, err := c.engine.Do(c.Context(), step)
		c.must(err)
	}
}

func (c *agingCounty) node(disk *copies.Copies) *Node {
	return &Node{Config: Config{Node: "n1", Now: c.now, Log: c.log}, ledger: c.ledger, blobs: disk.Blobs, copies: disk}
}

// expectMedia lets a node fetch what it lacks and free what it may.
func (c *agingCounty) expectMedia(disk *copies.Copies, missing ...care.ID) {
	c.Helper()
	carry := c.node(disk).couriers()
	carry.recordingsBehind.Store(true)
	stop := c.background(carry.recordings)
	c.until("a pass over the recordings", func() bool { return !carry.recordingsBehind.Load() })
	stop()
	c.must(freeAll(c.Context(), c.node(disk)))
	for id, ref := range c.media {
		if here := disk.Blobs.Whole(ref); here == slices.Contains(missing, id) {
			c.Errorf("the recording of %s is on disk: %t", id, here)
		}
	}
}

// expectMessages reads the feed, which also has the revisions that no record leads to. Each entry has three: one
// written before its chunks, the refusal and the success.
func (c *agingCounty) expectMessages(want int) {
	c.Helper()
	values := map[protocol.Kind]int{}
	for at := protocol.Cursor(0); at < c.ledger.Last(); {
		items, err := c.ledger.Next(c.Context(), at, 256, protocol.AllValues)
		c.must(err)
		for _, item := range items {
			at = item.Cursor
			for _, w := range item.Change.Writes {
				if w.Value != nil {
					values[w.Ref.Kind]++
				}
			}
		}
	}
	if m, chunks := values[delivery.KindMessage], values[delivery.KindContent]; m != 3*want || chunks != 2*want {
		c.Errorf("%d revisions of entries and %d chunks are readable, want %d and %d", m, chunks, 3*want, 2*want)
	}
}

func TestRetentionFreesRecordingsAndMessagesAndBackupsStillRestore(t *testing.T) {
	if testing.Short() {
		t.Skip("restores a ledger twice")
	}
	c := newAgingCounty(t)
	running, stopped := c.newDisk(), c.newDisk()
	for _, id := range []care.ID{"expired", "held", "duplicate", "held-late"} {
		c.patient(running, id)
	}
	c.put(privacy.KindHold, "held", privacy.Hold{On: true})
	c.put(care.KindSame, "duplicate", care.Same{Person: "held", Other: "duplicate", On: true, At: c.now()})
	c.auditAndBackUp()
	c.days.Add(100)
	c.patient(running, "recent")
	c.must(running.Round(t.Context(), 0))
	c.expectMedia(stopped)
	c.expectMessages(5)

	c.days.Add(1000)
	c.expectMedia(running)
	c.sweep(func() { c.put(privacy.KindHold, "held-late", privacy.Hold{On: true}) })
	c.days.Add(2)
	c.expectMedia(running, "expired")
	c.expectMedia(stopped, "expired")
	c.expectMessages(4)
	c.must(running.Round(t.Context(), 0))
	c.auditAndBackUp()

	chains, err := ledger.Chains(t.Context(), c.backup, "")
	c.must(err)
	c.restore(chains[1])
	c.expectMedia(c.newDisk(), "expired")
	c.expectMessages(4)

	// The older ledger has never heard of "recent", which must stay, and brings "expired" back until the next sweep.
	c.restore(chains[0])
	c.expectMedia(running)
	c.sweep(func() {})
	c.days.Add(2)
	c.expectMedia(running, "expired", "held-late")
	c.expectMessages(2)
	c.auditAndBackUp()
}

func TestBlobsLeaveNodesAndBackupsOnlyWhenNoRecordNamesThem(t *testing.T) {
	c := newAgingCounty(t)
	disk := c.newDisk()
	store := func(text string) blobs.Ref {
		ref, err := disk.Blobs.Put("image/jpeg", []byte(text))
		c.must(err)
		return ref
	}
	c.patient(disk, "expired")
	orphan, otherKind := store("a failed form's"), store("named by a kind that declares no blob")
	c.put(care.KindResident, "other", care.Person{Name: otherKind.String(), Registered: c.now()})
	late, err := blobs.MakeManifest("image/jpeg", []byte("arrives after its record"))
	c.must(err)
	c.put(attachment.KindMedia, "late", attachment.Media{Person: "late", Blob: care.Blob{Ref: late.Ref().String()}, At: c.now(), State: attachment.Waiting})
	c.must(freeAll(t.Context(), c.node(disk)))
	store("arrives after its record")
	c.must(disk.Round(t.Context(), 0))

	after := func(days int64, offNode, offBackup []blobs.Ref) {
		t.Helper()
		c.days.Add(days)
		c.must(freeAll(t.Context(), c.node(disk)))
		for i, ref := range []blobs.Ref{orphan, c.media["expired"], otherKind, late.Ref()} {
			here, copied := disk.Blobs.Whole(ref), copies.Prove(t.Context(), c.backup, c.trust.Keys, ref) == nil
			if here == slices.Contains(offNode, ref) || copied == slices.Contains(offBackup, ref) {
				t.Fatalf("day %d, blob %d: on the node %t, in the backup %t", c.days.Load(), i, here, copied)
			}
		}
	}
	gone := []blobs.Ref{orphan, c.media["expired"]}
	after(29, nil, nil)
	after(2, gone[:1], nil)
	after(1100, gone[:1], gone[:1])
	c.sweep(func() {})
	after(0, gone, gone[:1])
	after(31, gone, gone)
}

// leaderFarAhead has acknowledged a thousand commands.
type leaderFarAhead struct{}

func (*leaderFarAhead) Ask(context.Context, string, []byte) ([]byte, error) {
	return []byte("1000"), nil
}

func TestANodeThatIsBehindFreesNoBlobs(t *testing.T) {
	c := newAgingCounty(t)
	_, wire := raft.NewInmemTransport("n1")
	follower, err := ledger.Open(ledger.Options{
		Node: "n1", Dir: t.TempDir(), Peers: []ledger.Peer{{ID: "n1", Addr: "n1"}, {ID: "n2", Addr: "n2"}}, Transport: wire,
		Keys: c.trust.Keys, Kinds: care.Kinds(c.roster), Rand: rand.Reader, Now: c.now, Log: c.log, Small: true,
	})
	c.must(err)
	defer func() { c.must(follower.Close()) }()
	n := c.node(c.newDisk())
	n.ledger, n.leader = follower, &forwarder{gate: &leaderFarAhead{}, term: follower.Term}
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if err := freeAll(ctx, n); err == nil || !strings.Contains(err.Error(), "behind the leader") {
		t.Errorf("it went on without the leader's records: %v", err)
	}
}

// freeAll makes one pass over a node's blobs, a shard at a time.
func freeAll(ctx context.Context, n *Node) error {
	for after := ""; ; {
		span, err := n.blobs.SpanAfter(after, 1)
		if err == nil {
			err = n.freeBlobs(ctx, span)
		}
		if after = span.Through; after == "" || err != nil {
			return err
		}
	}
}
