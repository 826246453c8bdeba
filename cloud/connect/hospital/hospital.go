package hospital

import (
	"context"
	"crypto/tls"
	"log/slog"
	"strconv"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/codec/hl7"
	"xiangyi/protocol/seal"
)

// Config of the outgoing join.
type Config struct {
	Addr    string        // the hospital's MLLP address
	TLS     *tls.Config   // nil: messages leave in clear, or through a tunnel
	Timeout time.Duration // for one answer; zero is 10 s
	Engine  *care.Engine  // as connect.Loop wants it: never passes on
	Store   protocol.Store
	Now     func() time.Time
	Log     *slog.Logger

	Organisation care.ID // which of our organisations it is

	Profiles  *profile.Set // nil: the default dialect
	Transport Transport    // nil: MLLP to Addr
	Invoices  Invoices     // nil: no charges are sent
}

// Hospital is the connector of outgoing messages. It implements
// connect.Connector.
type Hospital struct {
	Config
	line caller
	sent uint64
}

// New makes the connector. It connects when there is something to say.
func New(c Config) *Hospital {
	h := &Hospital{Config: c, line: newCaller(c)}
	h.line.transport = c.Transport
	return h
}

// Name implements connect.Connector.
func (h *Hospital) Name() string { return "hospital" }

// Reach implements connect.Connector.
func (h *Hospital) Reach(ctx context.Context) error { return h.line.reach(ctx) }

// Close implements connect.Connector.
func (h *Hospital) Close() { h.line.close() }

// Wants implements connect.Connector: appointments, orders, slots to reserve, and the feeds that a profile has switched on.
func (h *Hospital) Wants(c *protocol.Change) (out []int) {
	for n := range c.Writes {
		wanted := false
		switch w := &c.Writes[n]; w.Ref.Kind {
		case appointment.KindAppointment:
			var a appointment.Appointment
			wanted = w.Decode(&a) == nil && trigger(a.State) != ""
		case servicerequest.KindRequest:
			wanted = transmitsOrder(w)
		case appointment.KindSlot:
			var s appointment.Slot
			wanted = w.Decode(&s) == nil && s.State == appointment.SlotBlocking && !s.RequestOnly
		case billing.KindPayment, billing.KindRefund:
			wanted = h.Invoices != nil && h.line.receiver(profile.Charges) != nil
		case referral.KindProgress:
			wanted = h.line.receiver(profile.Referrals) != nil
		}
		if wanted {
			out = append(out, n)
		}
	}
	return out
}

// Letter implements connect.Connector.
func (h *Hospital) Letter(r protocol.Reader, it connect.Item) (connect.Letter, error) {
	switch it.Ref.Kind {
	case appointment.KindSlot:
		return h.keeping(r, it)
	case servicerequest.KindRequest:
		return h.orderLetter(r, it)
	case billing.KindPayment:
		return h.charge(r, it)
	case billing.KindRefund:
		return h.refund(r, it)
	case referral.KindProgress:
		return h.referral(r, it)
	}
	return h.booking(r, it)
}

// header begins a message. Its control id is new every time: what is repeated
// is known by the appointment, and the hospital must look at it again.
func (h *Hospital) header(message, event, structure string, rev protocol.Rev) *hl7.Message {
	h.sent++
	now := h.Now()
	d := seal.Sum([]byte(rev.String()), binaryOf(h.sent), binaryOf(uint64(now.UnixNano())))
	return hl7.New(hl7.Header{
		Sender: hl7.Party{Application: application, Facility: "COUNTY"}, Receiver: hl7.Party{Application: "HIS"},
		Time: now.In(care.Zone), Message: message, Event: event, Structure: structure, ControlID: "XY" + d.String()[:18],
	}, hl7.UTF8)
}

func binaryOf(n uint64) []byte { return strconv.AppendUint([]byte{0}, n, 10) }

// do runs an action that follows from the hospital's word. What the action
// refuses was overtaken by people; that is on record, and nothing to stop for.
func (h *Hospital) do(ctx context.Context, name protocol.ActionName, key string, in any) error {
	input, err := protocol.Encode(in)
	if err != nil {
		return err
	}
	_, err = h.Engine.Do(ctx, care.Request{Actor: machine, Name: name, Input: input, Key: key})
	if refusal, refused := protocol.AsRefusal(err); refused {
		h.Log.Info("hospital's word came too late", "action", string(name), "code", string(refusal.Code))
		return nil
	}
	return err
}

var machine = care.Machine("hospital")

// keyOf makes an idempotency key of at most 64 bytes.
func keyOf(what string, parts ...[]byte) string {
	var all [][]byte
	for _, p := range parts {
		all = append(all, binaryOf(uint64(len(p))), []byte{':'}, p)
	}
	return "hospital:" + what + seal.Sum(all...).String()[:40]
}
