package hospital

import (
	"errors"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/codec/hl7"
)

// answeredBy makes a booking at a hospital that answers everything with the given messages.
func answeredBy(t *testing.T, messages ...string) (*county, *booking) {
	c := newCounty(t)
	_, frames, _ := strings.Cut(strings.Join(messages, "\x1c\r\v"), "\r") // the clerk writes the first header itself
	k := newClerk(t, func(m *hl7.Message) string { return strings.ReplaceAll(frames, "{control}", m.ControlID()) })
	return c, c.letter(t, c.join(t, k.addr), appointment.AppointmentKind.Ref(c.book("0830")), false).(*booking)
}

func TestReceiptDoesNotConfirmABooking(t *testing.T) {
	answers := sample(t, "20-commit-then-refusal")
	c, b := answeredBy(t, answers...)
	a, err := b.Send(t.Context())
	if err != nil || !strings.Contains(a.Refusal, "这个号窗口已经挂出") {
		t.Fatalf("%+v, %v", a, err)
	}
	if err := b.Settle(t.Context(), a); err != nil || c.visit(b.item.Ref.ID).State != appointment.Displaced {
		t.Errorf("the booking stands: %v", err)
	}
	_, b = answeredBy(t, answers[0])
	b.h.line.timeout = 200 * time.Millisecond
	if _, err := b.Send(t.Context()); !errors.Is(err, connect.ErrLost) {
		t.Errorf("a receipt alone: %v", err)
	}
}

func TestOnlyNotFoundAllowsBookingAgain(t *testing.T) {
	bare := sample(t, "23-bare-answer")[0] + "\r"
	for answer, want := range map[string]error{
		sample(t, "22-no-query")[0]:                   connect.ErrCannotAsk,
		sample(t, "22-no-query", "|AR|", "|AE|")[0]:   connect.ErrCannotAsk,
		sample(t, "22-no-query", "|200^", "|207^")[0]: connect.ErrLater,
		bare:              connect.ErrCannotAsk,
		bare + "QAK|q|AE": connect.ErrCannotAsk,
		bare + "QAK|q|NF": nil,
	} {
		_, b := answeredBy(t, answer)
		if _, known, err := b.Ask(t.Context()); known || !errors.Is(err, want) {
			t.Errorf("%q: known %v, %v", answer, known, err)
		}
	}
}

func TestHospitalCancelsABooking(t *testing.T) {
	for _, how := range []string{"by our number", "by its own number", "as an echo"} {
		c := newCounty(t)
		id := c.book("0830")
		ref, placer := appointment.AppointmentKind.Ref(id), string(id)
		c.Do(machine, delivery.Record, delivery.Mark{
			To: "hospital", Source: c.revision(id).String(), About: ref, State: care.DeliveryAcknowledged, Foreign: "YY5501",
		})
		visit, slot := appointment.Displaced, appointment.SlotWithdrawn
		switch how {
		case "by its own number":
			placer = ""
		case "as an echo":
			c.cancel(id)
			visit, slot = appointment.Cancelled, appointment.SlotFree
		}
		message := sample(t, "21-hospital-cancels", "{appointment}", placer, "{slot}", string(c.slotID("0830")))[0]
		got := said(dial(t, c.inbox(t)).ask([]byte(message)))
		c.world.Settle()
		if got != "AA M00061" || c.visit(id).State != visit || c.slot("0830").State != slot {
			t.Errorf("%s: answered %s, visit %s, slot %s", how, got, c.visit(id).State, c.slot("0830").State)
		}
		if visit != appointment.Displaced {
			continue
		}
		if c.letter(t, c.join(t, ""), ref, false) != nil {
			t.Errorf("%s: the cancellation is sent back", how)
		}
		c.Look(func(r protocol.Reader) error {
			_, err := r.Get(care.NoticeRef(ref, "displaced"))
			return err
		})
	}
}
