package order

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/normal"
)

// Event is what the hospital says of an order.
type Event string

// The events.
const (
	EventAccepted     Event = "accepted"
	EventCollected    Event = "collected"
	EventCancelled    Event = "cancelled" // or refused
	EventNotCancelled Event = "not-cancelled"
	EventUnknown      Event = "unknown"
)

// EventInput is the input of ActEvent, and of order.record for staff.
type EventInput struct {
	ByID
	Event  Event  `json:"event"`
	Filler string `json:"filler,omitempty"`
}

func plainNumber(number string) string { return strings.ToUpper(normal.Text(number)) }

// OwnNumber reports whether a placer order number has this system's prefix.
func OwnNumber(number string) bool { return strings.HasPrefix(plainNumber(number), NumberPrefix) }

// ByNumber finds an order by its placer order number, or returns nil.
func ByNumber(r protocol.Reader, number string) (*ServiceRequest, error) {
	if !OwnNumber(number) {
		return nil, nil
	}
	found, err := find(r, "number", plainNumber(number))
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil, nil // a roster without this service
	} else if len(found) == 0 {
		return nil, err
	}
	return load(r, found[0].Ref.ID)
}

// IsFor reports whether the order is a person's, under any of their linked records.
func (s *ServiceRequest) IsFor(r protocol.Reader, person care.ID) (bool, error) {
	names, err := care.Names(r, s.Person)
	return person == s.Person || slices.Contains(names, person), err
}

func hospitalEvent(d *care.Deed, in EventInput) error {
	s, err := load(d, in.ID)
	if err != nil {
		return err
	}
	return s.update(d, func() error {
		s.Filler = cmp.Or(s.Filler, in.Filler)
		return s.apply(d, in.Event)
	})
}

// apply never moves an order backwards. What contradicts its status goes to a person.
func (s *ServiceRequest) apply(d *care.Deed, e Event) (err error) {
	switch {
	case e == EventAccepted:
		s.Accepted = cmp.Or(s.Accepted, d.Now())
	case e == EventCollected && s.is(Active, Cancelling):
		if s.Cause == causeDeclined || s.held() {
			err = s.raiseUnexpected(d)
		}
		s.Status, s.Collected, s.Cause = Collected, d.Now(), ""
	case e == EventCancelled && s.is(Active, Cancelling):
		if s.Status == Active && d.Actor.Role == care.System {
			err = s.openTask(d, taskRefused)
		}
		return cmp.Or(err, s.end(d, causeHospital))
	case e == EventNotCancelled && s.Status == Cancelling:
		return s.openTask(d, taskCancelling)
	case (e == EventCollected || e == EventNotCancelled) && s.delivered(), e == EventCancelled && s.Status == Cancelled:
	default:
		return s.raiseUnexpected(d)
	}
	return err
}
