package billing

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Topic is what a notice is about. The stored text also goes out by SMS, so it names nothing; a page adds this to it.
type Topic struct {
	Title string   // zh-CN: the kind of charge
	Name  string   // of the first medicine or test; empty if it is protected
	Fen   care.Fen // that was paid or refunded
}

// TopicOf describes a record that costs money, or a payment or refund of one. It is zero for any other record,
// for one that the viewer may not read, and for a relative who only runs errands.
func TopicOf(l *care.Look, about protocol.Ref) (Topic, error) {
	t, err := topicOf(l, about)
	if _, refused := protocol.AsRefusal(err); refused || errors.Is(err, protocol.ErrNotFound) {
		return Topic{Fen: t.Fen}, nil
	}
	return t, err
}

func topicOf(l *care.Look, about protocol.Ref) (t Topic, err error) {
	if decides, err := l.Decides(); err != nil || !decides {
		return t, err
	}
	switch about.Kind {
	case KindPayment:
		p, _, err := care.Read(l, PaymentKind, about.ID)
		if err != nil {
			return t, err
		}
		t.Fen, about = p.Fen, care.OrderSource(p.Order)
	case KindRefund:
		r, _, err := care.Read(l, RefundKind, about.ID)
		if err != nil {
			return t, err
		}
		t.Fen, about = r.Fen, care.OrderSource(r.Order)
	}
	for _, billable := range care.Contributions[Billable](l.Roster()) {
		if billable.Kind != about.Kind {
			continue
		}
		charge, err := billable.Charge(l, about.ID)
		if err != nil {
			return t, err
		}
		locked, err := care.LockedRef(l, about)
		if t.Title = charge.Title; !locked && len(charge.Items) > 0 && charge.Items[0].Name != charge.Title {
			t.Name = care.Nameable(charge.Items[0].Name)
		}
		return t, err
	}
	return t, nil
}
