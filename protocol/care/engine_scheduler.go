package care

import (
	"context"
	"log/slog"
	"slices"
	"time"

	"xiangyi/protocol"
)

// Clerk does what the passing of time makes due: each service lists it, under
// keys that make a second asking harmless. One runs at each station, and one in
// the county where the leader is. While the site's time is in doubt, it runs only
// the actions that set DespiteClockDoubt; the others are still due afterwards.
type Clerk struct {
	Engine *Engine
	Store  protocol.Store
	Roster []Service
	Pause  func(ctx context.Context) error // until it is time to look again, about a minute
	Log    *slog.Logger

	Release string // of this program; empty if unknown
}

// Run looks again and again until the context ends. What cannot be done now is
// due at the next look too.
func (c *Clerk) Run(ctx context.Context) error {
	begun := map[string]bool{}
	for {
		for _, s := range c.Roster {
			if s.Start != nil && !begun[s.Name] {
				begun[s.Name] = c.do(ctx, s.Name, func(r protocol.Reader) ([]Request, error) { return s.Start(c.Roster, r.Site(), c.Release), nil })
			}
			if s.Chores != nil {
				c.do(ctx, s.Name, c.permitted(s.Chores))
			}
		}
		if err := c.Pause(ctx); err != nil {
			return err
		}
	}
}

// permitted drops the chores that must wait for a trusted time. The list and the verdict on the clock come from the
// same reader.
func (c *Clerk) permitted(list func(protocol.Reader) ([]Request, error)) func(protocol.Reader) ([]Request, error) {
	return func(r protocol.Reader) ([]Request, error) {
		due, err := list(r)
		if clock := r.Clock(); clock.Suspect || clock.Unconfirmed {
			due = slices.DeleteFunc(due, func(q Request) bool { return !c.Engine.actions[q.Name].DespiteClockDoubt })
		}
		return due, err
	}
}

// DespiteClockDoubt sets the field of that name, for an action that a service's own helper describes.
func DespiteClockDoubt(a Action) Action {
	a.DespiteClockDoubt = true
	return a
}

// NextRunPending reports whether a chore that runs once an interval must still wait for its stored next run. A date
// well beyond one interval was stored under a wrong clock, and counts as due.
func NextRunPending(now, next time.Time, interval time.Duration) bool {
	const slack = 10 * time.Minute // the next leader's clock may be a little behind
	return now.Before(next) && next.Sub(now) <= interval+slack
}

// do reports whether all that is due was answered, if only by a refusal.
func (c *Clerk) do(ctx context.Context, service string, list func(protocol.Reader) ([]Request, error)) bool {
	var due []Request
	err := c.Store.View(ctx, func(r protocol.Reader) (err error) {
		due, err = list(c.Engine.Linked(r))
		return err
	})
	for _, q := range due {
		_, doErr := c.Engine.Do(ctx, q)
		if refusal, refused := protocol.AsRefusal(doErr); refused {
			c.Log.Info("chore refused", "action", string(q.Name), "code", string(refusal.Code))
		} else if doErr != nil {
			err = doErr
		}
	}
	if err != nil {
		c.Log.Warn("chores will be tried again", "service", service, "err", err)
	}
	return err == nil
}
