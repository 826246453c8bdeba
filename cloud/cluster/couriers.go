package cluster

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/care/service/records/media"
	reports "xiangyi/protocol/care/service/records/report"
	"xiangyi/replication/blobs"
)

// couriers carry large bytes between the nodes.
type couriers struct {
	store protocol.Store
	blobs *blobs.Store
	peers func() []blobs.Line
	spare func(context.Context, blobs.Ref) error // what no node has; nil: nobody has it
	now   func() time.Time
	log   *slog.Logger

	level   atomic.Bool // this node has everything of late that it knows of
	through atomic.Bool // it looked for all photos that there ever were

	recordingsBehind atomic.Bool
}

// whole reports whether this node has what another one may rely on.
func (c *couriers) whole() bool {
	return c.level.Load() && c.through.Load() && !c.recordingsBehind.Load()
}

func (n *Node) couriers() *couriers {
	return &couriers{
		store: n.ledger, blobs: n.blobs, peers: n.peers, spare: n.spare, now: n.Now, log: n.Log,
	}
}

// newest brings to this node what the others hold: a majority had it when the
// county said so, and every node should.
func (c *couriers) newest(ctx context.Context) error {
	cursor := c.store.Last()
	return c.fetch(ctx, func(r protocol.Reader) ([]media.Errand, error) {
		cursor = c.store.Last()
		errands, err := media.Errands(r, "")
		if err != nil {
			return nil, err
		}
		images, _, err := reports.ImageBlobs(r, time.Time{})
		if err != nil {
			return nil, err
		}
		shared, err := sharedBlobs(r)
		if err != nil {
			return nil, err
		}
		bundles, err := stations.ReadyBundles(r)
		for _, ref := range slices.Concat(shared, images, bundles) {
			errands = append(errands, media.Errand{Ref: ref})
		}
		return errands, err
	}, func(ctx context.Context, fails int) error {
		if fails > 0 {
			return backOff(ctx, fails)
		}
		c.level.Store(true)
		defer c.level.Store(false)
		_, err := protocol.News(ctx, c.store, cursor, func(made *protocol.Change) bool {
			return made.Site == protocol.County && media.WrittenBy(made) || addsSharedBlob(made) || made.Action == reports.StoreImages ||
				made.Action == stations.HoldDiagnostics
		})
		return err
	})
}

// older goes through all photos that the county ever held: this node may have
// lost its disk, or a part of it, and then another node is the next to lose one.
func (c *couriers) older(ctx context.Context) error {
	var before, next time.Time
	var page []media.Errand
	var missed []blobs.Ref
	return c.fetch(ctx, func(r protocol.Reader) (errands []media.Errand, err error) {
		if before.IsZero() {
			before = c.now().AddDate(1, 0, 0) // clocks may have been wrong
		}
		if errands, next, err = media.Older(r, before); err != nil {
			return nil, err
		}
		images, more, err := reports.ImageBlobs(r, before)
		for _, ref := range images {
			errands = append(errands, media.Errand{Ref: ref})
		}
		if more.After(next) { // go on where neither list has a gap
			next = more
		}
		page = errands
		return errands, err
	}, func(ctx context.Context, fails int) error {
		if fails > 0 { // and on: what nobody has must not hold up the others
			missed = append(missed, c.lacking(page)...)
		}
		if before = next; !before.IsZero() {
			return ctx.Err()
		}
		c.through.Store(true)
		c.retry(ctx, missed)
		missed = nil
		<-ctx.Done() // damage ends this wait; otherwise the background checks take over
		return ctx.Err()
	})
}

// lacking picks the blobs that are not whole here.
func (c *couriers) lacking(errands []media.Errand) (refs []blobs.Ref) {
	for _, e := range errands {
		if ref, err := blobs.ParseRef(e.Ref); err == nil && !c.blobs.Whole(ref) {
			refs = append(refs, ref)
		}
	}
	return refs
}

// lookAgain is the pause between two attempts at the blobs that could not be fetched.
const lookAgain = 10 * time.Minute

// retry returns when all blobs are whole here, or the context ends.
func (c *couriers) retry(ctx context.Context, missed []blobs.Ref) {
	for len(missed) > 0 && protocol.Pause(ctx, lookAgain) == nil {
		_ = c.complete(ctx, missed, false) // it fails only with the context
		missed = slices.DeleteFunc(missed, c.blobs.Whole)
	}
}

var errOneRound = errors.New("the courier has made its round")

// complete fetches the blobs that are not whole here. With read it verifies those that seem to be.
func (c *couriers) complete(ctx context.Context, refs []blobs.Ref, read bool) error {
	errands := make([]blobs.Errand, len(refs))
	for i, ref := range refs {
		errands[i].Ref = ref.String()
	}
	courier := c.courier()
	courier.Look = func(ctx context.Context) ([]blobs.Errand, error) { return errands, ctx.Err() }
	courier.Scrub = func(blobs.Ref) bool { return read && ctx.Err() == nil }
	courier.Wait = func(context.Context, int) error { return errOneRound }
	if err := courier.Run(ctx); !errors.Is(err, errOneRound) {
		return err
	}
	return ctx.Err()
}

func (c *couriers) courier() blobs.Courier {
	mover := blobs.Mover{Store: c.blobs, Line: others(c.peers), Quiet: func(ctx context.Context) error { return ctx.Err() }}
	return blobs.Courier{Mover: mover, Spare: c.spare, Log: c.log}
}

// fetch runs a courier between the nodes.
func (c *couriers) fetch(ctx context.Context, list func(protocol.Reader) ([]media.Errand, error), wait func(context.Context, int) error) error {
	courier := c.courier()
	courier.Wait = wait
	courier.Look = func(ctx context.Context) (out []blobs.Errand, err error) {
		err = c.store.View(ctx, func(r protocol.Reader) error {
			errands, err := list(r)
			for _, e := range errands {
				out = append(out, blobs.Errand(e))
			}
			return err
		})
		return out, err
	}
	for {
		// A node that is new, or behind, does not know the index of photos yet.
		if err := courier.Run(ctx); ctx.Err() == nil {
			c.log.Info("blobs begin again", "err", err)
		}
		if err := backOff(ctx, carryAgain); err != nil {
			return err
		}
	}
}

const carryAgain = 4 // a second and a half

// others asks each of several nodes until one has an answer.
type others func() []blobs.Line

func (o others) Ask(ctx context.Context, request []byte) ([]byte, error) {
	err := errors.New("there is no other node")
	reply := []byte(nil)
	for _, l := range o() {
		b, failed := l.Ask(ctx, request)
		if failed == nil && !blobs.IsUnknown(b) {
			return b, nil
		}
		if failed == nil {
			reply = b
		}
		err = failed
	}
	if reply != nil {
		return reply, nil
	}
	return nil, err
}
