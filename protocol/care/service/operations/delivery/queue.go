package delivery

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindQueue is the kind of Queue.
const KindQueue protocol.Kind = "interface-queue"

// ReportQueue is the action by which the leader stores a Queue that is new, or whose Reason has changed.
const ReportQueue protocol.ActionName = "delivery.report-queue"

// RegisterPath is the register of recipients. A refusal that offers it is for want of an approval, and no failure.
const RegisterPath = "/privacy/register"

// Queue is the state of one of the leader's jobs for an external system. It shows what has no receipt yet.
type Queue struct {
	ID      care.ID       `json:"id"`
	System  care.ID       `json:"system"`
	Title   string        `json:"title,omitempty"` // of a system that is no registered recipient
	Waiting int           `json:"waiting,omitzero"`
	More    bool          `json:"more,omitzero"` // counting stopped at Waiting
	Oldest  time.Time     `json:"oldest,omitzero"`
	Reason  string        `json:"reason,omitempty"` // empty while nothing fails
	Detail  string        `json:"detail,omitempty"`
	Paused  bool          `json:"paused,omitzero"` // Reason is the county's own: the recipient is not approved
	Rest    protocol.Rest `json:",unknown"`
}

var (
	QueueKind = care.Declare[Queue](KindQueue, protocol.ClassInternal, protocol.RetainOperational, care.Kind{})
	AllQueues = QueueKind.Index(protocol.Index{Name: "all"})
)

func reportQueue(d *care.Deed, in Queue) error {
	if !in.ID.Valid() || !in.System.Valid() {
		return incomplete()
	}
	return care.Put(d, QueueKind, in.ID, &in)
}

// Queues lists them all.
func Queues(r protocol.Reader) (out []Queue, err error) {
	found, err := care.All(r, QueueKind, AllQueues)
	for _, f := range found {
		out = append(out, f.Value)
	}
	return out, err
}
