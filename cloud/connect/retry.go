package connect

import (
	"context"
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
)

// ErrUnreadable means that a response came which is no acknowledgement of this message.
var ErrUnreadable = errors.New("unreadable response")

// Failure adds the external system's own words to an error. They may name a patient: staff see them, logs do not.
type Failure struct {
	Err    error
	Reason string
}

func (f *Failure) Error() string { return f.Err.Error() }
func (f *Failure) Unwrap() error { return f.Err }

// Independent is a Connector whose items have different destinations or urgencies. They are ordered per record, not
// per patient, and one item's success says nothing about another's failure.
type Independent interface{ Independent() }

const (
	maxUnreadable = 6  // responses to one item
	maxIsolated   = 10 // failures of one item after the system has answered another

	unreadableWords = "对方的回复多次无法识别。请先核对，再决定是否重送"
	isolatedWords   = "对方能处理其他内容，这一条却多次失败。请先核对，再决定是否重送"
)

// attempts tells a message that a system cannot process from an outage, during which nothing is parked.
type attempts struct {
	reached    bool // the current attempt got as far as the external system
	failed     bool
	answered   int // Loop.answered at the first failure
	isolated   int
	unreadable int
}

// queue names the items that must leave in order with this one.
func (l *Loop) queue(w *work) protocol.Ref {
	if _, independent := l.Connector.(Independent); independent || w.Subject == "" {
		return w.Ref
	}
	return care.ResidentKind.Ref(w.Subject)
}

// giveUp counts a failed exchange, and leaves the item to a person once more attempts are pointless.
func (l *Loop) giveUp(ctx context.Context, w *work, cause error) (done bool, err error) {
	w.reached = true
	if !w.failed {
		w.failed, w.answered = true, l.answered
	}
	if _, independent := l.Connector.(Independent); !independent && l.answered > w.answered {
		w.isolated++
	}
	m := delivery.Mark{State: care.DeliveryInDoubt, Reason: isolatedWords}
	if errors.Is(cause, ErrUnreadable) {
		w.unreadable++
		m.Reason = unreadableWords
	}
	if ctx.Err() != nil || w.unreadable < maxUnreadable && w.isolated < maxIsolated {
		return false, cause
	}
	if w.spared {
		m.State = care.DeliveryParked
	}
	if f, ok := errors.AsType[*Failure](cause); ok && f.Reason != "" {
		m.Reason = clip(f.Reason, 200)
	}
	l.Log.Warn("delivery keeps failing", "to", l.Connector.Name(), "rev", w.Rev.String(), "state", m.State, "err", cause)
	return true, l.mark(ctx, w, m)
}
