package replication

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"sync"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// Alarms is what a station's host knows about its records, and replication does not.
type Alarms struct {
	// Ringing lists the Changes that last wrote an alarm which waits for a doctor.
	Ringing func(protocol.Reader) ([]protocol.Position, error)
	// Linked lists all IDs of a person.
	Linked func(protocol.Reader, protocol.ID) ([]protocol.ID, error)
}

// Snapshots is what an Overtaker needs of a station's store. store.DB is one.
type Snapshots interface {
	Snapshot(context.Context, func(*store.Snapshot) error) error
	Changed() <-chan struct{}
}

// Overtaker sends an alarm that stands behind a backlog ahead of the journal, with what it needs of its own patient. The
// journal follows whole and earns the receipts, so a request that fails costs only time.
type Overtaker struct {
	Site   protocol.Site
	Store  Snapshots
	Alarms Alarms
	Keys   seal.Keyring
	Rand   io.Reader
	// MinPassed is how many Changes an alarm must pass to be worth a request.
	MinPassed int

	mu    sync.Mutex
	asked map[protocol.Position]bool // the alarms whose request is under way, or was answered
}

// Overtaking is one request. Its outcome goes to Overtaker.Answered.
type Overtaking struct {
	Request []byte
	alarm   protocol.Position
}

// Due returns a request for each alarm that has none yet.
func (o *Overtaker) Due(ctx context.Context) (due []Overtaking, err error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	err = o.Store.Snapshot(ctx, func(s *store.Snapshot) error {
		backlog, err := s.Backlog()
		if err != nil {
			return err
		}
		maps.DeleteFunc(o.asked, func(at protocol.Position, _ bool) bool { return !backlog.Has(at) })
		if backlog.Count(protocol.Media) <= o.MinPassed {
			return nil
		}
		ringing, err := o.Alarms.Ringing(s)
		if err != nil {
			return err
		}
		ringing = slices.DeleteFunc(ringing, func(at protocol.Position) bool { return !backlog.Has(at) })
		due, err = o.requests(s, backlog, ringing)
		return err
	})
	if err != nil {
		return due, fmt.Errorf("overtake: %w", err)
	}
	return due, nil
}

func (o *Overtaker) requests(s *store.Snapshot, backlog store.Backlog, alarms []protocol.Position) (due []Overtaking, _ error) {
	if o.asked == nil {
		o.asked = map[protocol.Position]bool{}
	}
	for _, alarm := range alarms {
		if o.asked[alarm] || backlog.Count(alarm.Lane) <= o.MinPassed {
			continue
		}
		o.asked[alarm] = true
		changes, err := backlog.Needs(alarm, func(id protocol.ID) ([]protocol.ID, error) { return o.Alarms.Linked(s, id) })
		if err != nil {
			return due, err
		}
		if len(changes) == 0 || backlog.Count(alarm.Lane)-len(changes) < o.MinPassed {
			continue
		}
		day := lineDay(o.Keys.Box(), changes[0].HLC.Time())
		packed, err := PackAnswer(o.Keys, o.Rand, o.Site, day, &Answer{Changes: changes})
		if err != nil {
			return due, err
		}
		question := AppendCompare(nil, &Compare{Site: o.Site, What: AskOvertake, Offer: packed})
		due = append(due, Overtaking{Request: fromBox(o.Keys, question), alarm: alarm})
	}
	return due, nil
}

// Answered takes the county's answer to a request, and reports whether that is settled. Otherwise it is due again.
func (o *Overtaker) Answered(x Overtaking, answer []byte, err error) (settled bool) {
	var a Compared
	if err == nil {
		a, err = DecodeCompared(answer)
	}
	if err == nil && a.Status == CompareOK {
		return true
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	delete(o.asked, x.alarm)
	return false
}
