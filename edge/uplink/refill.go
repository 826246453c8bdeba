package uplink

import (
	"context"
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/replication"
	"xiangyi/replication/store"
)

// damagedShelf is a store that has lost rows. Equal digests must not thaw it, since they are kept sums, and walking
// its scopes again would mend nothing.
type damagedShelf struct {
	*store.DB
	resend *resend
}

func (damagedShelf) Frozen() bool { return false }

// AllLines promises a restored county nothing that this store has already failed to send.
func (s damagedShelf) AllLines() ([]store.Line, error) {
	if s.resend.stalled.Load() {
		return nil, nil
	}
	return s.DB.AllLines()
}

// refillShelf is a damaged store's replacement. It stays frozen until it serves.
type refillShelf struct {
	*store.DB
	equal func()
}

func (s refillShelf) Thaw(context.Context) error {
	s.equal()
	return nil
}

// AllLines promises a restored county nothing. A replacement does not send until it serves, and it serves only after
// a comparison, which the county withholds while a promised Change is missing.
func (refillShelf) AllLines() ([]store.Line, error) { return nil, nil }

// Refill pulls the station's scopes into a second store, beside the one that serves and sends. It calls equal each
// time that store's digests equal the county's, and returns when the context ends or that store fails.
func (u *Uplink) Refill(ctx context.Context, into *store.DB, equal func()) error {
	down := &replication.Downlink{
		Site:   u.Site,
		Shelf:  refillShelf{into, equal},
		Line:   u.second,
		Keys:   u.Keys,
		Rand:   u.Rand,
		Log:    u.Log,
		Budget: u.down.Budget,

		AlreadyReturned: u.resend.await,
	}
	return down.Run(ctx)
}

// despiteDamage starts a loop again that has met lost rows, so that it does not end the others.
func (u *Uplink) despiteDamage(loop func(context.Context) error) func(context.Context) error {
	if !u.Damaged {
		return loop
	}
	return func(ctx context.Context) error {
		for {
			err := loop(ctx)
			if !errors.Is(err, store.ErrDamaged) {
				return err
			}
			u.Log.Warn("replication met lost rows", "err", err)
			if err := protocol.Pause(ctx, 15*time.Second); err != nil {
				return err
			}
		}
	}
}
