package hospital

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/records/servicerequest"
	orders "xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/codec/hl7"
)

// Order control codes (ORC-1, table 0119) that the county sends.
const (
	controlNew     = "NW"
	controlCancel  = "CA"
	controlHold    = "HD"
	controlRelease = "RL"
)

// orderMessage places, holds, releases or cancels a ServiceRequest: OML^O21 for the laboratory, else OMG^O19.
type orderMessage struct {
	h       *Hospital
	rev     protocol.Rev
	request servicerequest.ServiceRequest
	control string
	group   string // ORC-4: the first placer number of several tests that were ordered together
	message *hl7.Message
	event   orders.Event // what the hospital's answer means for the order; may be empty
}

func transmitsOrder(w *protocol.Write) bool {
	var s servicerequest.ServiceRequest
	return w.Decode(&s) == nil && s.Transmit
}

func (h *Hospital) orderLetter(r protocol.Reader, it connect.Item) (connect.Letter, error) {
	history, readErr := r.History(it.Ref)
	s, _, err := care.Read(r, servicerequest.RequestKind, it.Ref.ID)
	at := slices.IndexFunc(history, func(h protocol.Head) bool { return h.Rev == it.Rev })
	if err := cmp.Or(readErr, err); err != nil || at < 0 {
		return nil, cmp.Or(err, protocol.ErrNotFound)
	}
	var then servicerequest.ServiceRequest
	if err := history[at].Decode(&then); err != nil {
		return nil, err
	}
	o := &orderMessage{h: h, rev: it.Rev, request: s, control: controlNew}
	wanted := s.Accepted.IsZero() && (s.Status == servicerequest.Active || s.Status == servicerequest.Cancelling)
	if then.Status == servicerequest.Cancelling {
		o.control, wanted = controlCancel, s.Status == servicerequest.Cancelling || s.Status == servicerequest.Cancelled
	}
	if control := holdControl(history[:at], &then); control != "" {
		o.control, wanted = control, s.Status == servicerequest.Active
	}
	if !wanted && !it.Sent {
		return nil, nil
	}
	if h.Organisation != "" && s.Org != h.Organisation {
		return nil, protocol.Refuse("no-interface", "这家机构没有接口，请改为在本系统登记")
	}
	if len(s.Requisition) > 0 {
		o.group = string(billing.PaymentNumber(r, orders.NumberPrefix, s.Requisition[0]))
	}
	person, readErr := care.PersonOf(r, s.Person)
	doctor, err := care.ReadOrNone(r, care.StaffKind, cmp.Or(s.Signer, s.Doctor))
	o.compose(&person, doctor.Name)
	return o, cmp.Or(readErr, err)
}

// holdControl is empty unless a revision holds or releases an order that was active before.
func holdControl(earlier []protocol.Head, then *servicerequest.ServiceRequest) string {
	active := func(h protocol.Head) bool {
		return care.DecodeOrZero[servicerequest.ServiceRequest](h.Value).Status == servicerequest.Active
	}
	switch {
	case then.Status != servicerequest.Active || !slices.ContainsFunc(earlier, active):
		return ""
	case then.OnHold():
		return controlHold
	}
	return controlRelease
}

// serviceSections gives OBR-24 (table 0074).
var serviceSections = map[servicerequest.Category]string{
	servicerequest.Laboratory: "LAB", servicerequest.ECG: "EC", servicerequest.Ultrasound: "RUS", servicerequest.Imaging: "RAD", servicerequest.Checkup: "PHY",
}

func (o *orderMessage) compose(person *care.Person, doctor string) {
	s := &o.request
	kind, event, system := "OMG", "O19", "L"
	if s.Category == servicerequest.Laboratory {
		kind, event = "OML", "O21"
	}
	if s.LOINC {
		system = "LN"
	}
	placer, filler := hl7.Text(s.Number), hl7.Text(s.Filler)
	provider := hl7.Parts(string(cmp.Or(s.Signer, s.Doctor)), doctor)
	orc := hl7.NewSegment("ORC", hl7.Text(o.control), placer, filler)
	orc.Set(4, hl7.Text(o.group))
	orc.Set(6, hl7.Text("F")) // asks for an explicit confirmation
	orc.Set(9, hl7.Text(localTime(s.Changed)))
	orc.Set(12, provider)
	orc.Set(17, hl7.Text(string(s.Department)))
	timing := hl7.NewSegment("TQ1", hl7.Text("1"))
	timing.Set(7, hl7.Text(localTime(s.Start)))
	timing.Set(9, hl7.Text("R"))
	obr := hl7.NewSegment("OBR", hl7.Text("1"), placer, filler, hl7.Parts(s.Code, s.Name, system))
	obr.Set(16, provider)
	obr.Set(24, hl7.Text(serviceSections[s.Category]))
	o.message = o.h.header(kind, event, kind+"_"+event, o.rev)
	o.message.Add(pid(s.Person, person), hl7.NewSegment("PV1", hl7.Text("1"), hl7.Text("O")), orc, timing, obr)
	notes := slices.Clone(s.Items)
	for _, remark := range append(slices.Clone(s.Concerns), s.Assessment) {
		notes = append(notes, disclosure.Screen(remark))
	}
	for i, note := range notes {
		if note != "" && o.control != controlCancel {
			o.message.Add(hl7.NewSegment("NTE", hl7.Text(strconv.Itoa(i+1)), hl7.Text("P"), hl7.Text(note)))
		}
	}
}

// Cancels implements connect.Cancelling.
func (o *orderMessage) Cancels() bool { return o.control == controlCancel }

// Repeatable implements connect.Letter.
func (o *orderMessage) Repeatable() bool { return o.changesHold() }

func (o *orderMessage) changesHold() bool {
	return o.control == controlHold || o.control == controlRelease
}

// Send implements connect.Letter. Money follows a cancellation, so a bare AA does not confirm one.
func (o *orderMessage) Send(ctx context.Context) (connect.Answer, error) {
	m, err := o.h.line.call(ctx, o.message)
	if err != nil {
		return connect.Answer{}, err
	}
	a, err := reply(m)
	orc := o.ownControl(m)
	control, event := code(orc, 1), orderEvent(orc)
	if o.changesHold() { // the answer changes nothing here, and a refusal is parked for a person
		if control == "UH" || control == "UR" {
			return refused(m), nil
		}
		return a, err
	}
	switch a.Foreign = orc.Text(3); {
	case err != nil && !notSpoken(m) && control != "UA" && control != "UC":
		return a, err
	case onlyReceipt(m), orc == nil && m.First("ORC") != nil:
		return a, fmt.Errorf("%w: hospital has not answered this order", connect.ErrLost)
	case o.control == controlCancel && a.Code == unknownKey && o.request.Accepted.IsZero():
		o.event = orders.EventCancelled // it never had the order
		return connect.Answer{}, nil
	case err == nil && a.Accepted() && control != "UA" && control != "UC":
		if o.event = event; orc == nil {
			o.event = orders.EventAccepted
		}
		if o.control == controlCancel && o.event == orders.EventAccepted {
			return a, fmt.Errorf("%w: hospital has not decided the cancellation", connect.ErrLost)
		}
		return a, nil
	}
	a = refused(m)
	if why := cmp.Or(m.First("ERR").Text(8), text(orc.Field(16))); why != "" {
		a.Refusal = why // without the wording for bookings
	}
	switch {
	case o.control == controlNew && a.Code == taken: // a duplicate: it may well have the order
	case control == "UC" && event != orders.EventNotCancelled:
		o.event = event // the status settles it, and nothing is left to resend
		return connect.Answer{Foreign: orc.Text(3)}, nil
	case o.control == controlCancel:
		o.event = orders.EventNotCancelled
	case control == "UA":
		o.event = event
	}
	return a, nil
}

// ownControl finds this order's ORC in an answer, or nil.
func (o *orderMessage) ownControl(m *hl7.Message) *hl7.Segment {
	for i := range m.Segments {
		if s := &m.Segments[i]; s.Name == "ORC" && code(s, 2) == o.request.Number {
			return s
		}
	}
	return nil
}

func (o *orderMessage) statusQuery() *hl7.Message {
	m := o.h.header("OSQ", "Q06", "OSQ_Q06", o.rev)
	m.Add(o.h.query(m, o.request.Person, "STA", o.request.Number))
	return m
}

// Ask implements connect.Letter. Only an OSR^Q06 without any order proves that the hospital does not have it.
func (o *orderMessage) Ask(ctx context.Context) (connect.Answer, bool, error) {
	m, err := o.h.line.call(ctx, o.statusQuery())
	if err != nil {
		return connect.Answer{}, false, err
	}
	if _, _, err := queryReply(m); errors.Is(err, connect.ErrLater) {
		return connect.Answer{}, false, err
	}
	kind, _ := m.Type()
	orc := o.ownControl(m)
	switch event := orderEvent(orc); {
	case kind != "OSR" || ackCode(m) != hl7.Accepted:
	case m.First("ORC") == nil && o.request.Accepted.IsZero() && o.control == controlCancel:
		o.event = orders.EventCancelled
		return connect.Answer{}, true, nil
	case m.First("ORC") == nil && o.request.Accepted.IsZero() && o.request.Status == servicerequest.Active:
		return connect.Answer{}, false, nil
	case event == orders.EventCollected, event == orders.EventCancelled, event == orders.EventAccepted && o.control == controlNew:
		o.event = event
		return connect.Answer{Foreign: orc.Text(3)}, true, nil
	}
	return connect.Answer{}, false, connect.ErrCannotAsk
}

// Settle implements connect.Letter.
func (o *orderMessage) Settle(ctx context.Context, a connect.Answer) error {
	if o.event == "" {
		return nil
	}
	return o.h.do(ctx, orders.ActEvent, keyOf("order:", []byte(o.rev.String()), []byte(o.event)),
		eventInput(o.request.ID, o.event, a.Foreign))
}
