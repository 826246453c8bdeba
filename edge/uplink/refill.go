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
type damagedShelf struct{ *store.DB }

func (damagedShelf) Frozen() bool { return false }

// refillShelf is a damaged store's replacement. It stays frozen until it serves.
type refillShelf struct {
	*store.DB
	equal func()
}

func (s refillShelf) Thaw(context.Context) error {
	s.equal()
	return nil
}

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
