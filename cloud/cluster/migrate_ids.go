package cluster

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/conflict"
	"xiangyi/replication/collision"
	"xiangyi/replication/store"
)

var idSeparation = care.MigrationNamed("collision.separate")

// collisionPause lets the frames of one rejournaled tail gather between rounds, and spaces retries.
const collisionPause = 500 * time.Millisecond

// snapshotStore is what a separator needs of the ledger.
type snapshotStore interface {
	protocol.Store
	Snapshot(context.Context, func(*store.Snapshot) error) error
}

// separator separates records to which a restored or cloned station of release 0.1 or 0.2 gave the same ID, and opens a
// task about them. Such Changes can still arrive years later, from a station's new program. It runs on the leader, and
// begins with all that is stored.
type separator struct {
	ledger  snapshotStore
	log     *slog.Logger
	due     []store.Lane                  // journals to examine
	watched map[protocol.Ref][]store.Lane // records that they affect
}

func (s *separator) run(ctx context.Context) {
	s.log = s.log.With("migration", idSeparation.Name)
	s.watched = map[protocol.Ref][]store.Lane{}
	for ctx.Err() == nil {
		if err := s.follow(ctx); ctx.Err() == nil {
			s.log.Warn("the search for colliding IDs begins again", "err", err)
			protocol.Pause(ctx, 10*collisionPause)
		}
	}
}

func (s *separator) follow(ctx context.Context) error {
	var cursor protocol.Cursor
	err := s.ledger.Snapshot(ctx, func(sn *store.Snapshot) (err error) {
		cursor = sn.Last()
		s.due, err = sn.Rejournaled()
		return err
	})
	if err != nil {
		return err
	}
	for {
		for ; len(s.due) > 0; s.due = s.due[1:] {
			if err := s.examine(ctx, s.due[0]); err != nil {
				return err
			}
		}
		if cursor, err = s.await(ctx, cursor); err != nil {
			return err
		}
	}
}

// await reads the feed until a journal is due, and then to its end, so that one round serves many frames.
func (s *separator) await(ctx context.Context, cursor protocol.Cursor) (protocol.Cursor, error) {
	for end := cursor; len(s.due) == 0 || cursor < end; {
		idle := len(s.due) == 0
		items, err := s.ledger.Next(ctx, cursor, 256, nil)
		if err != nil {
			return cursor, err
		}
		for i := range items {
			s.notice(&items[i].Change)
			cursor = items[i].Cursor
		}
		if idle && len(s.due) > 0 {
			protocol.Pause(ctx, collisionPause)
			end = s.ledger.Last()
		}
	}
	return cursor, nil
}

// notice marks the journals that a Change bears on.
func (s *separator) notice(c *protocol.Change) {
	if !c.Was.IsZero() {
		s.due = addLane(s.due, store.Lane{Site: c.Site, Incarnation: c.Incarnation})
	}
	for i := range c.Writes {
		for _, journal := range s.watched[c.Writes[i].Ref] {
			s.due = addLane(s.due, journal)
		}
	}
}

func addLane(all []store.Lane, l store.Lane) []store.Lane {
	if slices.Contains(all, l) {
		return all
	}
	return append(all, l)
}

func (s *separator) examine(ctx context.Context, journal store.Lane) error {
	var plan collision.Plan
	err := s.ledger.Snapshot(ctx, func(sn *store.Snapshot) (err error) {
		plan, err = collision.Find(sn, journal.Site, journal.Incarnation)
		return err
	})
	if err != nil {
		return err
	}
	for _, ref := range plan.Records {
		s.watched[ref] = addLane(s.watched[ref], journal)
	}
	var failed error
	for i := range plan.Repairs {
		repair := &plan.Repairs[i]
		_, err := s.ledger.Do(ctx, repair.Order(), repair.Apply)
		if errors.Is(err, protocol.ErrNotLeader) || errors.Is(err, protocol.ErrUnknown) || ctx.Err() != nil {
			return err
		}
		failed = errors.Join(failed, err)
	}
	if failed != nil {
		s.log.Error("records with the same ID could not be separated", "site", string(journal.Site), "err", failed)
	}
	for _, c := range plan.Collisions {
		found := conflict.Collision{
			Site:        journal.Site,
			Incarnation: journal.Incarnation,
			About:       c.Ref,
			First:       c.First,
			Second:      c.Second,
			Separated:   failed == nil,
		}
		if err := found.Report(ctx, s.ledger, care.Machine("collisions")); err != nil {
			return err
		}
	}
	return nil
}
