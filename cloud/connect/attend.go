package connect

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
)

// unfitTries is how often a letter is tried to be made of our own records
// before the item is left to a person.
const unfitTries = 5

// What staff read where the far side gave no words.
const (
	unfitWords = "县里的记录不完整，写不成要送出的内容。请联系运维人员"
	doubtWords = "发出后没有收到回音，对方也无法查询。请先核对，再决定是否重送"
)

// attend moves one item on; done means that nothing is left to do about it once its marks have committed.
func (l *Loop) attend(ctx context.Context, w *work) (done bool, err error) {
	if w.cause != nil && w.class == nil {
		return l.attendRelease(ctx, w)
	}
	if w.cause != nil {
		return l.reconcile(ctx, w)
	}
	state, letter, err := l.look(ctx, w)
	switch {
	case err != nil:
		return l.unfit(ctx, w, err)
	case settled(state):
		return true, nil
	case letter == nil:
		return true, l.nothingLeft(ctx, w, state)
	case w.withheld != "" && !w.lost:
		return true, l.withhold(ctx, w, state)
	}
	if err := l.reach(ctx); err != nil {
		return false, err
	}
	doubt, err := l.doubt(ctx, w, letter)
	if err != nil {
		return false, err
	}
	if (w.Sent || doubt) && !w.spared {
		// It went out before, or may have, and nobody heard the answer: ask before repeating.
		a, known, err := l.ask(ctx, w, letter)
		if errors.Is(err, ErrCannotAsk) {
			l.Log.Warn("delivery is in doubt", "to", l.Connector.Name(), "rev", w.Rev.String())
			return true, l.mark(ctx, w, delivery.Mark{State: care.DeliveryInDoubt, Reason: doubtWords})
		}
		if err != nil {
			return l.giveUp(ctx, w, err)
		}
		w.asked = true
		if known {
			return true, l.settle(ctx, w, letter, state, a)
		}
	}
	if w.withheld != "" {
		return true, l.withhold(ctx, w, state)
	}
	return l.deliver(ctx, w, letter, state)
}

// deliver sends a letter whose "sent" mark is durable, or stages that mark.
func (l *Loop) deliver(ctx context.Context, w *work, letter Letter, state care.DeliveryState) (done bool, err error) {
	sent := delivery.Mark{State: care.DeliverySent, Queried: w.asked}
	if identified, ok := letter.(Identified); ok {
		sent.SentAs = identified.SentAs()
	}
	if document, ok := letter.(Digested); ok {
		sent.Digest = document.Digest()
	}
	marked := w.spared && w.sentAs == sent.SentAs && w.digest == sent.Digest
	if !letter.Repeatable() && !marked {
		w.batched = l.mayAnnounce(ctx, w, letter)
		if err := l.mark(ctx, w, sent); err != nil {
			return false, err
		}
		if w.batched {
			w.letter, w.rendered = letter, time.Now()
			return false, nil
		}
		w.sentAs, w.digest = sent.SentAs, sent.Digest
	}
	w.announced, w.letter = false, nil
	a, err := l.send(ctx, w, letter)
	w.spared = errors.Is(err, ErrLater) || errors.Is(err, ErrAway)
	if err != nil {
		return l.giveUp(ctx, w, err)
	}
	l.answered++
	return true, l.settle(ctx, w, letter, state, a)
}

// reach makes sure that the external system may be given data, and can be spoken to.
func (l *Loop) reach(ctx context.Context) error {
	if err := l.allowed(ctx); err != nil {
		return err
	}
	if err := l.Connector.Reach(ctx); err != nil {
		return fmt.Errorf("%w: %w", ErrAway, err)
	}
	l.away = pause{}
	return nil
}

// allowed asks before each letter whether its far side may have people's data.
func (l *Loop) allowed(ctx context.Context) error {
	if l.Partner == "" {
		return nil
	}
	err := View(ctx, l.Store, l.Engine, func(r protocol.Reader) error { return care.MayGive(r, l.Partner) })
	if _, refused := protocol.AsRefusal(err); refused {
		l.Connector.Close() // nobody listens at a line over which nothing may go
		return unapproved{err}
	}
	return err
}

// unapproved is the county's own refusal to share. It waits like ErrAway, but does not blame the external system.
type unapproved struct{ refusal error }

func (u unapproved) Error() string   { return "the recipient is not approved: " + u.refusal.Error() }
func (u unapproved) Unwrap() []error { return []error{ErrAway, u.refusal} }

// doubt reports whether a county that was lost may have sent this letter.
func (l *Loop) doubt(ctx context.Context, w *work, letter Letter) (bool, error) {
	if l.Doubt == nil || w.Sent || w.spared || letter.Repeatable() {
		return false, nil
	}
	return l.Doubt(ctx, w.by)
}

// settled reports whether a state is one that only a person, a consent or a delivery report moves on from.
func settled(s care.DeliveryState) bool {
	switch s {
	case care.DeliveryAcknowledged, care.DeliveryParked, care.DeliveryInDoubt, delivery.Overtaken, delivery.Accepted,
		delivery.Withheld:
		return true
	}
	return false
}

// look reads how an item stands writes its letter and asks the disclosure rule, all from one view.
func (l *Loop) look(ctx context.Context, w *work) (state care.DeliveryState, letter Letter, err error) {
	err = View(ctx, l.Store, l.Engine, func(r protocol.Reader) error {
		d, _, err := care.Read(r, care.DeliveryKind, care.DeliveryRef(l.Connector.Name(), w.Rev).ID)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return err
		}
		if state = d.State; w.released && state == delivery.Withheld {
			state = care.DeliveryPending
		}
		if settled(state) {
			return nil
		}
		if w.batched, err = l.mayBatch(r, w); err != nil {
			return err
		}
		w.Sent = state == care.DeliverySent
		w.lost = w.lost || w.Sent && !w.spared
		if w.announced && time.Since(w.rendered) < letterAge {
			letter = w.letter
			if w.withheld, err = l.screen(r, w.Item, letter); err != nil {
				return err
			}
			if w.withheld == "" { // otherwise a withdrawal may be due in its place
				return nil
			}
		}
		if letter, err = l.Connector.Letter(r, w.Item); err != nil {
			return err
		}
		if letter != nil {
			w.withheld, err = l.screen(r, w.Item, letter)
		}
		return err
	})
	return state, letter, err
}

// unfit parks an item of which no letter can be made. The first failures may be
// the disk's; a refusal says what somebody has to mend first.
func (l *Loop) unfit(ctx context.Context, w *work, why error) (done bool, err error) {
	if refusal, refused := protocol.AsRefusal(why); refused {
		return true, l.mark(ctx, w, delivery.Mark{State: care.DeliveryParked, Reason: refusal.Words})
	}
	w.unfit++
	if ctx.Err() != nil || w.unfit < unfitTries {
		return false, why
	}
	l.Log.Error("delivery is parked: no message can be built from the record", "to", l.Connector.Name(), "rev", w.Rev.String(), "err", why)
	return true, l.mark(ctx, w, delivery.Mark{State: care.DeliveryParked, Reason: unfitWords})
}

// nothingLeft takes an item off the list that people see, if it is on it: what
// it was about has moved on.
func (l *Loop) nothingLeft(ctx context.Context, w *work, state care.DeliveryState) error {
	if state == "" {
		return nil
	}
	return l.mark(ctx, w, delivery.Mark{State: delivery.Overtaken})
}

// settle acts on the far side's word, then writes it down.
func (l *Loop) settle(ctx context.Context, w *work, letter Letter, state care.DeliveryState, a Answer) error {
	if err := letter.Settle(ctx, a); err != nil {
		return err
	}
	if letter.Repeatable() && a.Accepted() && state == "" {
		return nil
	}
	m := delivery.Mark{State: care.DeliveryAcknowledged, Foreign: clip(a.Foreign, 64), Queried: w.asked}
	if a.Provisional {
		m.State = delivery.Accepted
	}
	if !a.Accepted() {
		m.State, m.Reason = care.DeliveryParked, clip(a.Refusal, 200)
		l.Log.Warn("delivery is parked", "to", l.Connector.Name(), "rev", w.Rev.String(), "code", a.Code)
	}
	return l.mark(ctx, w, m)
}

// clip keeps a far side's words from making a record that cannot be stored.
func clip(s string, most int) string {
	runes := []rune(strings.ToValidUTF8(s, "�"))
	return string(runes[:min(len(runes), most)])
}

// mark writes an item's new state, or stages it. A failure is written at once: it may open a task.
func (l *Loop) mark(ctx context.Context, w *work, m delivery.Mark) error {
	m.To, m.Source, m.About, m.Person = l.Connector.Name(), w.Rev.String(), w.Ref, w.Subject
	m.Unsent = w.announced
	if m.State == care.DeliveryParked || m.State == care.DeliveryInDoubt {
		m.Control, w.batched = w.control, false
	}
	if w.batched {
		w.staged, w.stagedAt = &m, time.Now()
		return nil
	}
	return l.do(ctx, delivery.Record, m)
}

func (l *Loop) do(ctx context.Context, action protocol.ActionName, in any) error {
	input, err := protocol.Encode(in)
	if err != nil {
		return err
	}
	_, err = l.Engine.Do(ctx, care.Request{Actor: care.Machine(care.ID(l.Connector.Name())), Name: action, Input: input})
	return err
}
