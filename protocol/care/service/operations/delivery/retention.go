package delivery

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const (
	sweepAction protocol.ActionName = "delivery.sweep"

	sweepInterval = 24 * time.Hour
	sweepPage     = 500 // entries examined in one run of the chores
)

const kindSweep protocol.Kind = "interface-sweep"

var sweepRef = protocol.Ref{Kind: kindSweep, ID: "county"}

// sweepCursor lets the sweep pass over old entries that must stay.
type sweepCursor struct {
	From time.Time     `json:"from,omitzero"` // of the next page
	Next time.Time     `json:"next,omitzero"` // when the next round starts, once this one is over
	Rest protocol.Rest `json:",unknown"`
}

var sweepKind = care.Declare[sweepCursor](kindSweep, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{})

// sweepInput names entries to destroy, or else moves the cursor.
type sweepInput struct {
	Messages []care.ID   `json:"messages,omitempty"`
	Cursor   sweepCursor `json:"cursor,omitzero"`
}

type sweeper struct {
	onHold func(protocol.Reader, care.ID) (bool, error)
}

// WithRetention is Service with a sweep that destroys entries of the message log three years after their last change.
// onHold reports whether a patient is under a legal hold.
func WithRetention(onHold func(r protocol.Reader, person care.ID) (bool, error)) care.Service {
	s, sweep := Service(), sweeper{onHold}
	s.Chores = sweep.chores
	s.Kinds = append(s.Kinds, sweepKind.Kind())
	s.Actions = append(s.Actions, care.Do(care.Action{
		Name: sweepAction, Title: "销毁满 3 年的接口消息", Roles: []care.Role{care.System},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
	}, sweep.apply))
	return s
}

func (s sweeper) chores(r protocol.Reader) (out []care.Request, err error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	steps, err := s.plan(r)
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil, nil // it is still being built after an upgrade
	}
	for _, step := range steps {
		input, err := protocol.Encode(step)
		if err != nil {
			return nil, err
		}
		out = append(out, care.Request{Actor: care.Machine("delivery"), Name: sweepAction, Input: input})
	}
	return out, err
}

// plan divides the expired entries of one page into Changes, and then moves on. Whatever fails waits for the next round.
func (s sweeper) plan(r protocol.Reader) (steps []sweepInput, err error) {
	cursor, err := care.ReadOrNone(r, sweepKind, sweepRef.ID)
	if err != nil || care.NextRunPending(r.Now(), cursor.Next, sweepInterval) {
		return nil, err
	}
	page, more, err := care.First(r, MessageKind, AllMessages.Since(cursor.From).Before(r.Now().AddDate(-protocol.RetainOperational.Years(), 0, 0)), sweepPage)
	if err != nil || len(page) == 0 && cursor.From.IsZero() {
		return nil, err
	}
	var owners []care.ID // one for each revision
	for _, f := range page {
		revisions, err := s.expired(r, f.Ref.ID)
		if err != nil {
			return nil, err
		}
		owners = append(owners, slices.Repeat([]care.ID{f.Ref.ID}, len(revisions))...)
	}
	for batch := range slices.Chunk(owners, protocol.MostDestroyed) {
		steps = append(steps, sweepInput{Messages: slices.Compact(batch)})
	}
	next := sweepCursor{Next: r.Now().Add(sweepInterval)}
	if more {
		next = sweepCursor{From: page[sweepPage-1].Value.At}
		if len(steps) == 0 && next.From.Sub(cursor.From) < time.Microsecond { // a whole page of one instant stays
			next.From = next.From.Add(time.Microsecond)
		}
	}
	return append(steps, sweepInput{Cursor: next}), nil
}

// apply checks each entry again, since a hold or a replay may have come after the plan.
func (s sweeper) apply(d *care.Deed, in sweepInput) error {
	if len(in.Messages) == 0 {
		return care.Put(d, sweepKind, sweepRef.ID, &in.Cursor)
	}
	var all []string
	for _, id := range in.Messages {
		revisions, err := s.expired(d, id)
		if err != nil {
			return err
		}
		all = append(all, revisions...)
	}
	if len(all) == 0 {
		return nil
	}
	draft := protocol.Draft{Ref: care.DestroyedKind.Ref(d.NewID())}
	_, err := care.Write(d, care.DestroyedKind, draft, &protocol.Destroyed{Revisions: all[:min(len(all), protocol.MostDestroyed)]})
	return err
}

// expired lists all revisions of an entry and its content, or none if any must stay. They may need several Changes, so
// the order keeps the rest reachable: the last chunk first, the entry last, and each record's oldest revision first.
func (s sweeper) expired(r protocol.Reader, id care.ID) (revisions []string, err error) {
	if needed, err := s.needed(r, id); needed || err != nil {
		return nil, err
	}
	later, err := laterChunks(r, id)
	if err != nil {
		return nil, err
	}
	refs := append([]protocol.Ref{MessageKind.Ref(id), contentRef(id, 0)}, later...)
	for _, ref := range slices.Backward(refs) {
		history, err := r.History(ref)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return nil, err
		}
		for _, h := range history {
			if h.Retention.KeptUntil(h.HLC.Time()).After(r.Now()) {
				return nil, nil
			}
			revisions = append(revisions, h.Rev.String())
		}
	}
	return revisions, nil
}

// needed reports whether an entry is unresolved or under a legal hold.
func (s sweeper) needed(r protocol.Reader, id care.ID) (bool, error) {
	m, err := care.ReadOrNone(r, MessageKind, id)
	if err != nil || m.Outcome == Refused || m.Outcome == Replaying {
		return true, err
	}
	c, err := care.ReadOrNone(r, ContentKind, contentID(id, 0))
	if err != nil {
		return true, err
	}
	if !c.About.IsZero() {
		deliveries, err := care.Deliveries(r, c.About)
		if err != nil || slices.ContainsFunc(deliveries, func(d care.Delivery) bool {
			return d.To == string(m.System) && (d.State == care.DeliveryParked || d.State == care.DeliveryInDoubt)
		}) {
			return true, err
		}
	}
	if c.Person == "" {
		return false, nil
	}
	return s.onHold(r, c.Person)
}
