package wst846

import (
	"cmp"
	"context"
	"strings"
	"time"

	"xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/connect/internal/soapcall"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/cda"
	"xiangyi/protocol/codec/hip"
	"xiangyi/protocol/codec/hl7"
)

// transport implements hospital.Transport.
type transport struct {
	*Config
	client *soapcall.Client
	mllp   hospital.Transport // for what WS/T 846 has no service for; may be nil
	now    func() time.Time
}

func newTransport(c *Config, h hospital.Config) *transport {
	t := &transport{Config: c, client: soapcall.New(httpTransport(h.TLS), h.Timeout, &c.SOAP), now: h.Now}
	if h.Addr != "" {
		t.mllp = hospital.MLLP(h)
	}
	return t
}

func (t *transport) Reach(ctx context.Context) error { return t.client.Reach(ctx, t.URL) }

func (t *transport) Close() {
	if t.client.Close(); t.mllp != nil {
		t.mllp.Close()
	}
}

func (t *transport) Call(ctx context.Context, m *hl7.Message) (*hl7.Message, error) {
	e := t.envelope(m.ControlID(), t.now())
	var request hip.Request
	var confirmation []hl7.Segment
	switch kind, event := m.Type(); {
	case kind == "SRM" && (event == "S01" || event == "S04"):
		request = e.Appointment(appointmentOf(m, event))
	case kind == "SQM":
		return t.findAppointment(ctx, m, e)
	case kind == "OML", kind == "OMG":
		o := orderOf(m, kind)
		control := map[bool]string{false: "OK", true: "CR"}[o.Cancelled]
		request, confirmation = e.Order(o), []hl7.Segment{segment("ORC", texts{1: control, 2: o.Number})}
	case t.mllp != nil && kind != "OSQ": // an order that left by SOAP may not be visible there yet
		_ = t.mllp.Reach(ctx) // drops a dead connection; Call reports a failure
		return t.mllp.Call(ctx, m)
	default:
		return t.refuse(m, hl7.UnsupportedMessage, "WS/T 846 没有对应的服务，请另设 hospital.addr 或人工办理"), nil
	}
	switch _, a, err := t.client.HIP(ctx, t.URL, e.ID, request); {
	case err != nil:
		return nil, err
	case t.Taken != "" && strings.Contains(a.Refusal, t.Taken):
		return t.refuse(m, hl7.DuplicateKey, a.Refusal), nil
	case !a.Accepted():
		return t.refuse(m, hl7.ApplicationInternal, a.Refusal), nil
	}
	return t.accept(m, confirmation...), nil
}

// findAppointment says "not found" only if the patient has no booking at all: the hospital may list ours under its own ID.
func (t *transport) findAppointment(ctx context.Context, m *hl7.Message, e hip.Envelope) (*hl7.Message, error) {
	response, _, err := t.client.HIP(ctx, t.URL, e.ID, e.Appointments(m.First("QRD").Text(8)))
	if err != nil {
		return nil, err
	}
	if hip.NothingFound(response) {
		return t.accept(m, segment("QAK", texts{2: "NF"})), nil
	}
	for _, a := range append(response.All("encounterAppointment"), response.All("encounterEvent")...) {
		if status := appointmentStatus(a, ""); idOf(a) == m.First("ARQ").Text(1) && status != "" {
			return t.accept(m, segment("QAK", texts{2: "OK"}), segment("SCH", texts{25: status})), nil
		}
	}
	return t.refuse(m, hl7.UnsupportedMessage, ""), nil
}

func (t *transport) accept(m *hl7.Message, segments ...hl7.Segment) *hl7.Message {
	ack := hl7.Ack(m, hl7.Accepted, m.ControlID(), t.now())
	ack.Add(segments...)
	return ack
}

func (t *transport) refuse(m *hl7.Message, code hl7.ErrorCode, text string) *hl7.Message {
	return hl7.Ack(m, hl7.Failed, m.ControlID(), t.now(), hl7.Problem{Code: code, Text: text})
}

func appointmentOf(m *hl7.Message, event string) *hip.Appointment {
	arq := m.First("ARQ")
	return &hip.Appointment{
		ID: arq.Text(1), Schedule: cmp.Or(arq.Text(5), m.First("AIG").Text(3)), Doctor: m.First("AIP").Text(3),
		Start: timeOf(arq.Text(11)), End: timeOf(arq.At(11, 1, 2, 1)), Patient: patientOf(m), Cancelled: event == "S04",
	}
}

func orderOf(m *hl7.Message, kind string) *hip.Order {
	orc, obr := m.First("ORC"), m.First("OBR")
	var notes []string
	for _, nte := range m.All("NTE") {
		notes = append(notes, nte.Text(3))
	}
	return &hip.Order{
		Number: orc.Text(2), Code: obr.Text(4), Name: obr.At(4, 1, 2, 1), Department: orc.Text(17),
		Note: strings.Join(notes, "；"), Laboratory: kind == "OML", Reinstated: orc.Text(1) == "RL",
		Cancelled: orc.Text(1) == "CA" || orc.Text(1) == "HD", // WS/T 846 has no hold
		Ordered:   timeOf(orc.Text(9)), Start: timeOf(m.First("TQ1").Text(7)), Patient: patientOf(m),
		Doctor: cda.Person{ID: orc.Text(12), Name: orc.At(12, 1, 2, 1)},
	}
}

func patientOf(m *hl7.Message) cda.Patient {
	pid := m.First("PID")
	p := cda.Patient{Name: pid.Text(5), Birth: timeOf(pid.Text(7)), Sex: map[string]string{"M": "1", "F": "2"}[pid.Text(8)]}
	for _, id := range pid.Field(3) {
		if id.Text(4) == countyAuthority {
			p.ID = id.Text(1)
		} else {
			p.Number = id.Text(1)
		}
	}
	return p
}

// timeOf is zero for what is no time.
func timeOf(stamp string) time.Time {
	at, _, _ := hl7.ParseTime(stamp, care.Zone)
	return at
}
