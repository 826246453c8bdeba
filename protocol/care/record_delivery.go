package care

import (
	"cmp"
	"time"

	"xiangyi/protocol"
)

// KindDelivery is the kind of A2 receipts: what a far side said of one Change.
const KindDelivery protocol.Kind = "delivery"

// DeliveryState is how far a far side has taken something.
type DeliveryState string

// The states. Only acknowledged may be shown as delivered.
const (
	DeliveryPending      DeliveryState = "pending"
	DeliverySent         DeliveryState = "sent" // under way, not answered: never shown as delivered
	DeliveryAcknowledged DeliveryState = "acknowledged"
	DeliveryInDoubt      DeliveryState = "in-doubt" // may have acted; cannot be asked
	DeliveryParked       DeliveryState = "parked"   // refused; a person must look
)

// Delivery is the content of such a record. ID: DeliveryRef.
type Delivery struct {
	To      string        `json:"to"`     // "hospital", "sms"
	Source  string        `json:"source"` // the revision that was delivered, as text
	About   protocol.Ref  `json:"about"`  // the record that it concerns
	State   DeliveryState `json:"state"`
	Foreign string        `json:"foreign,omitempty"` // the far side's number for it
	Reason  string        `json:"reason,omitempty"`  // why parked, in words for staff
	Control string        `json:"control,omitempty"` // the ID of the refused or unanswered message in the log
	Tries   int           `json:"tries,omitzero"`
	Queried bool          `json:"queried,omitzero"` // asked before repeating
	At      time.Time     `json:"at"`

	SentAs SentIdentity `json:"sentAs,omitzero"`
	// Misfiled means that SentAs proved wrong. Two more deliveries follow, whose Source is only a unique number.
	Misfiled bool   `json:"misfiled,omitzero"`
	Retracts string `json:"retracts,omitempty"` // the Source of the misfiled delivery
	Resends  string `json:"resends,omitempty"`  // the revision that is sent again

	// Digest identifies the content of a DocumentClass's document. Some receipts have none; see package delivery.
	Digest string `json:"digest,omitempty"`

	Rest protocol.Rest `json:",unknown"`
}

// DigestWithdrawn is the Digest of every notice of withdrawal.
const DigestWithdrawn = "withdrawn"

// Content is the revision whose content it carries.
func (d *Delivery) Content() string { return cmp.Or(d.Resends, d.Source) }

// DeliveryRef names the delivery of one revision to a far side.
func DeliveryRef(to string, rev protocol.Rev) protocol.Ref {
	return DeliveryKind.Ref(ID(to) + "-" + rev.ID())
}

var (
	DeliveryKind      = Declare[Delivery](KindDelivery, protocol.ClassInternal, protocol.RetainOperational, Kind{})
	DeliveriesByAbout = DeliveryKind.Index(protocol.Index{Name: "about", Fields: []string{"about.id"}, Time: "at"})
	DeliveriesByState = DeliveryKind.Index(protocol.Index{Name: "state", Fields: []string{"to", "state"}, Time: "at"})
)

// Deliveries lists what far sides said about a record, oldest first.
func Deliveries(r protocol.Reader, about protocol.Ref) ([]Delivery, error) {
	found, err := All(r, DeliveryKind, DeliveriesByAbout.For(about.ID))
	var out []Delivery
	for _, f := range found {
		if f.Value.About == about {
			out = append(out, f.Value)
		}
	}
	return out, err
}

// LevelOf is the receipt to show for a record: delivered when its newest
// delivery was acknowledged, else what the store holds for its newest head.
func LevelOf(r protocol.Reader, rec *protocol.Record) (protocol.Level, error) {
	head := rec.Head()
	if head.Level == protocol.SavedHere { // nobody delivers what the county does not hold
		return head.Level, nil
	}
	all, err := Deliveries(r, rec.Ref)
	if err != nil {
		return protocol.SavedHere, err
	}
	for _, d := range all {
		stands := d.State == DeliveryAcknowledged && !d.Misfiled && d.Digest != DigestWithdrawn
		if stands && d.Content() == head.Rev.String() {
			return protocol.Delivered, nil
		}
	}
	return head.Level, nil
}
