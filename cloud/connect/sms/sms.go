package sms

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/codec/idnumber"
)

// MessageID names a message for ever: the identifier of its notice.
type MessageID string

// Message is one short message. It prints without number and text.
type Message struct {
	ID    MessageID
	Phone string // 11 digits
	Text  string // with the signature in front, as carriers want it
}

// String keeps personal data out of logs.
func (m Message) String() string { return "message " + string(m.ID) }

// Messenger is a carrier. Its methods are called by one goroutine.
type Messenger interface {
	// Reach makes sure that the carrier can be spoken to.
	Reach(ctx context.Context) error
	// Send hands one message over and gives the carrier's number for it. An
	// error that is *Refused is the carrier's no; connect.ErrLater asks for
	// patience; after any other error nobody knows.
	Send(ctx context.Context, m Message) (foreign string, err error)
	// Query asks whether a message was taken before. A carrier that cannot tell
	// gives connect.ErrCannotAsk.
	Query(ctx context.Context, id MessageID) (foreign string, known bool, err error)
	// Close hangs up. It may be reached again.
	Close()
}

// Refused is a carrier's no to one message.
type Refused struct {
	Code  string
	Words string // zh-CN, for staff
	text  string // the provider's own, which may quote the number or a parameter
}

func (r *Refused) Error() string { return fmt.Sprintf("carrier refused: %s", r.Code) }

// Config of the connector.
type Config struct {
	Messenger Messenger
	Signature string   // "【…】", as it was registered with the carrier
	Gateway   *Gateway // a template-based provider, in place of Messenger and Signature
}

// Connector implements connect.Connector.
type Connector struct{ Config }

// New makes the connector.
func New(c Config) *Connector { return &Connector{c} }

// Name implements connect.Connector.
func (c *Connector) Name() string { return "sms" }

// Independent implements connect.Independent: an urgent text must not wait for an unanswered reminder.
func (*Connector) Independent() {}

// Reach implements connect.Connector.
func (c *Connector) Reach(ctx context.Context) error {
	if c.Gateway != nil {
		return nil // it keeps no connection
	}
	return c.Messenger.Reach(ctx)
}

// Close implements connect.Connector.
func (c *Connector) Close() {
	if c.Gateway == nil {
		c.Messenger.Close()
	}
}

// Wants implements connect.Connector: notices as they are first written. Later
// revisions say that one was read.
func (c *Connector) Wants(change *protocol.Change) []int {
	var out []int
	for i := range change.Writes {
		w := &change.Writes[i]
		var n care.Notice
		if w.Ref.Kind == care.KindNotice && len(w.Parents) == 0 && w.Decode(&n) == nil && n.SMS {
			out = append(out, i)
		}
	}
	return out
}

// Letter implements connect.Connector. A person who no longer wants messages,
// or who is gone, gets none; a notice with a number of its own does not depend on their wishes.
func (c *Connector) Letter(r protocol.Reader, it connect.Item) (connect.Letter, error) {
	n, _, err := care.Read(r, care.NoticeKind, it.Ref.ID)
	if err != nil {
		return nil, err
	}
	twin, err := sentAsTwin(r, it)
	if err != nil || twin {
		return nil, err
	}
	if !it.Sent {
		if lapsed, err := n.RightLapsed(r); lapsed || err != nil {
			return nil, err
		}
		if paused, err := n.Paused(r); paused || err != nil {
			return nil, err
		}
	}
	answered, err := alarmAnswered(r, &n)
	if err != nil {
		return nil, err
	}
	if answered {
		return nil, nil
	}
	stale := !n.Stale.IsZero() && !r.Now().Before(n.Stale)
	p, err := recipient(r, n.Person)
	switch {
	case errors.Is(err, protocol.ErrNotFound):
		return nil, nil
	case err != nil:
		return nil, err
	case !it.Sent && (p.Died != "" || n.Phone == "" && (p.Phone == "" || !p.Notices.SMS && n.Until.IsZero())):
		return nil, nil
	case !n.Until.IsZero() && !r.Now().Before(n.Until):
		return nil, nil // a code that opens nothing any more
	case stale && it.Sent && n.About.Kind == care.KindEscalation:
		return nil, protocol.Refuse("alarm-expired", "警报短信到期仍未交给短信平台，医生没有收到")
	case stale:
		return nil, nil // a reminder that would have somebody take a dose twice
	}
	if n.Text, err = n.SMSText(r); err != nil {
		return nil, err
	}
	m := Message{ID: MessageID(it.Ref.ID), Text: c.Signature + n.Text}
	if number, err := idnumber.ParsePhone(cmp.Or(n.Phone, p.Phone)); err == nil {
		m.Phone = string(number)
	}
	if c.Gateway != nil {
		return c.Gateway.letter(r, it, n, m.Phone)
	}
	return &letter{c.Messenger, m}, nil
}

// recipient is empty for a notice to a duty number, which is about nobody.
func recipient(r protocol.Reader, person care.ID) (care.Person, error) {
	if person == "" {
		return care.Person{}, nil
	}
	return care.PersonOf(r, person)
}

// sentAsTwin reports whether another first revision of the same notice went on
// its way.
func sentAsTwin(r protocol.Reader, it connect.Item) (bool, error) {
	all, err := care.Deliveries(r, it.Ref)
	return slices.ContainsFunc(all, func(d care.Delivery) bool {
		return d.To == "sms" && d.Source != it.Rev.String() && d.State != delivery.Overtaken
	}), err
}

var invalidPhone = connect.Answer{Refusal: "手机号码不对，请改正后重送", Code: "phone"}

type letter struct {
	messenger Messenger
	message   Message
}

// Repeatable implements connect.Letter.
func (l *letter) Repeatable() bool { return false }

// Send implements connect.Letter.
func (l *letter) Send(ctx context.Context) (connect.Answer, error) {
	if l.message.Phone == "" {
		return invalidPhone, nil
	}
	foreign, err := l.messenger.Send(ctx, l.message)
	var no *Refused
	if errors.As(err, &no) {
		return connect.Answer{Refusal: no.Words, Code: no.Code}, nil
	}
	return connect.Answer{Foreign: foreign}, err
}

// Ask implements connect.Letter.
func (l *letter) Ask(ctx context.Context) (connect.Answer, bool, error) {
	foreign, known, err := l.messenger.Query(ctx, l.message.ID)
	return connect.Answer{Foreign: foreign}, known, err
}

// Settle implements connect.Letter. The receipt is all.
func (l *letter) Settle(context.Context, connect.Answer) error { return nil }
