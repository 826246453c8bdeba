package order

import (
	"cmp"
	"errors"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/servicerequest"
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
func ByNumber(r protocol.Reader, number string) (*servicerequest.ServiceRequest, error) {
	if !OwnNumber(number) {
		return nil, nil
	}
	q := servicerequest.RequestsByNumber.Where(plainNumber(number)).NewestFirst()
	found, err := care.All(r, servicerequest.RequestKind, q)
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil, nil // a roster without this service
	} else if len(found) == 0 {
		return nil, err
	}
	return load(r, found[0].Ref.ID)
}

func hospitalEvent(d *care.Deed, in EventInput) error {
	s, err := load(d, in.ID)
	if err != nil {
		return err
	}
	return updateRequest(d, s, func() error {
		s.Filler = cmp.Or(s.Filler, in.Filler)
		return applyEvent(d, s, in.Event)
	})
}

// applyEvent never moves an order backwards. What contradicts its status goes to a person.
func applyEvent(d *care.Deed, s *servicerequest.ServiceRequest, e Event) (err error) {
	switch {
	case e == EventAccepted:
		s.Accepted = cmp.Or(s.Accepted, d.Now())
	case e == EventCollected && s.Is(servicerequest.Active, servicerequest.Cancelling):
		if s.Cause == causeDeclined || s.Held() {
			err = raiseUnexpected(d, s)
		}
		s.Status, s.Collected, s.Cause = servicerequest.Collected, d.Now(), ""
	case e == EventCancelled && s.Is(servicerequest.Active, servicerequest.Cancelling):
		if s.Status == servicerequest.Active && d.Actor.Role == care.System {
			err = openTask(d, s, taskRefused)
		}
		return cmp.Or(err, endRequest(d, s, causeHospital))
	case e == EventNotCancelled && s.Status == servicerequest.Cancelling:
		return openTask(d, s, taskCancelling)
	case (e == EventCollected || e == EventNotCancelled) && s.Delivered(), e == EventCancelled && s.Status == servicerequest.Cancelled:
	default:
		return raiseUnexpected(d, s)
	}
	return err
}
