package hospital

import (
	"context"
	"errors"
	"net"

	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/hl7"
)

// Received is an incoming message and what became of it.
type Received struct {
	Raw       []byte // as it arrived; valid only during Journal.Record
	Sender    string // MSH-3
	Type      string // "ORU^R01"
	ControlID string
	Profile   string
	Code      hl7.AckCode // AA, AE or AR, whatever the acknowledgement mode
	Problem   hl7.Problem // of AE and AR
	NotFiled  notFiled    // of AA

	read *hl7.Message // in the default dialect; nil if unreadable or ignored
	held []care.ID    // the worklist entries that its refusal opened
}

// heldKey is the context key of the *[]care.ID that collects Received.held.
type heldKey struct{}

// Journal keeps incoming messages. Record runs before the answer; if it fails, the sender is told to try again.
type Journal interface {
	Record(ctx context.Context, r Received) error
}

// NewInbox makes an inbox without a listener, for Hear and Replay.
func NewInbox(c InboxConfig) *Inbox { return &Inbox{InboxConfig: c, conns: map[net.Conn]bool{}} }

// Hear commits a message or batch that arrived by another transport, and returns the acknowledgements.
func (in *Inbox) Hear(ctx context.Context, frame []byte) []*hl7.Message { return in.hear(ctx, frame) }

// Replay processes a kept message under the current profiles, without passing it to the Journal. The engine remembers
// refusals, so each attempt needs a name of its own.
func (in *Inbox) Replay(ctx context.Context, raw []byte, attempt string) Received {
	_, r := in.receive(ctx, raw, attempt)
	return r
}

var tryLater = hl7.Problem{Code: hl7.ApplicationInternal, Text: "县里暂时不能保存，请稍后用原消息重发"}

// receive translates and commits one message. It also returns the message to which the answer is addressed.
func (in *Inbox) receive(ctx context.Context, raw []byte, attempt string) (*hl7.Message, Received) {
	var read *hl7.Message
	var held []care.ID
	ctx = context.WithValue(ctx, heldKey{}, &held)
	p := current(in.Profiles, in.Log).Sender(raw)
	m, err := p.Decode(raw)
	switch {
	case err != nil:
		m, err = hl7.SalvageHeader(raw), in.noteUnreadable(ctx, raw, err)
	case !p.Ignores(m):
		key := identity(m, raw)
		if p != nil || attempt != "" { // under another mapping it is another message
			key = append(key, []byte(p.Digest()), []byte(attempt))
		}
		read = p.Read(m)
		err = in.act(ctx, read, p, keyOf("", key...))
	}
	p.SetAckMode(m)
	r := outcome(m, err)
	r.Raw, r.Profile, r.read, r.held = raw, p.Title(), read, held
	log := in.Log.Info
	if r.Code != hl7.Accepted {
		log = in.Log.Warn
	}
	log("hospital's message", "type", r.Type, "control", r.ControlID, "profile", r.Profile, "answer", string(r.Code), "err", err)
	return m, r
}

func outcome(m *hl7.Message, err error) Received {
	kind, event := m.Type()
	r := Received{Sender: m.First("MSH").Text(3), Type: kind + "^" + event, ControlID: m.ControlID(), Code: hl7.Accepted}
	var f *fault
	switch {
	case errors.As(err, &r.NotFiled):
	case errors.As(err, &f):
		r.Code, r.Problem = hl7.Failed, f.Problem
	case err != nil:
		r.Code, r.Problem = hl7.Rejected, tryLater
	}
	return r
}

func (in *Inbox) hearOne(ctx context.Context, raw []byte) []*hl7.Message {
	m, r := in.receive(ctx, raw, "")
	if in.Journal != nil && r.Code != hl7.Rejected && !keepAlive(raw) {
		if err := in.Journal.Record(ctx, r); err != nil {
			in.Log.Warn("hospital's message was not journalled", "control", r.ControlID, "err", err)
			r.Code, r.Problem = hl7.Rejected, tryLater
		}
	}
	if r.Code == hl7.Accepted {
		return r.NotFiled.addTo(in.answers(m, r.Code, nil))
	}
	return in.answers(m, r.Code, []hl7.Problem{r.Problem})
}
