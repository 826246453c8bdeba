package hospital

import (
	"context"
	"slices"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/hl7"
)

// notification is a letter from which only its receipt follows. HL7 has no query for these messages, so after a lost
// answer a cancellation is repeated, and anything else is left in doubt for staff.
type notification struct {
	h        *Hospital
	messages []*hl7.Message
	cancels  bool
	digest   string         // set if it withdraws a document
	answer   connect.Answer // if there are no messages: what the hospital has said already
}

func (n *notification) Digest() string                             { return n.digest }
func (n *notification) Cancels() bool                              { return n.cancels || len(n.messages) == 0 }
func (*notification) Repeatable() bool                             { return false }
func (*notification) Settle(context.Context, connect.Answer) error { return nil }

func (n *notification) Send(ctx context.Context) (connect.Answer, error) {
	for _, m := range n.messages {
		answer, err := n.h.line.call(ctx, m)
		if err != nil {
			return connect.Answer{}, err
		}
		switch a, err := reply(answer); {
		case notSpoken(answer):
			return connect.Answer{Refusal: "医院的系统不接收这类消息，请电话告知医院", Code: refused(answer).Code}, nil
		case n.cancels && a.Code == unknownKey: // it never had what is cancelled
		case err != nil || !a.Accepted():
			return a, err
		case !n.cancels && code(answer.First("RF1"), 1) == "R":
			return connect.Answer{Refusal: "医院的系统没有接收这个转诊，请电话联系医院"}, nil
		}
		n.answer.Foreign = answer.First("RF1").Text(11)
	}
	return n.answer, nil
}

func (n *notification) Ask(context.Context) (connect.Answer, bool, error) {
	if n.cancels || len(n.messages) == 0 {
		return connect.Answer{}, false, nil
	}
	return connect.Answer{}, false, connect.ErrCannotAsk
}

func deliveriesTo(r protocol.Reader, to care.ID, about protocol.Ref) ([]care.Delivery, error) {
	all, err := care.Deliveries(r, about)
	return slices.DeleteFunc(all, func(d care.Delivery) bool { return d.To != string(to) }), err
}

func acknowledged(d care.Delivery) bool { return d.State == care.DeliveryAcknowledged }

// mayHaveArrived includes a parked delivery that was sent more than once: only its last try is known to have failed.
func mayHaveArrived(d care.Delivery) bool {
	return acknowledged(d) || d.Tries > 1 || d.Tries == 1 && d.State != care.DeliveryParked
}

// firstRevision reads an item if it is the first revision of its record to meet a condition.
func firstRevision[T any](r protocol.Reader, it connect.Item, meets func(*T) bool) (*T, error) {
	history, err := r.History(it.Ref)
	for _, h := range history {
		v := new(T)
		if err := h.Decode(v); err != nil {
			return nil, err
		}
		if !meets(v) {
			continue
		}
		if h.Rev != it.Rev {
			break
		}
		return v, nil
	}
	return nil, err
}

func noOrganisation() error {
	return protocol.Refuse("no-organisation", "配置里没有写 hospital.organisation，请联系运维人员")
}
