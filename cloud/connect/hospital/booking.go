package hospital

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/codec/hl7"
)

// The trigger events of bookings.
const (
	book   = "S01"
	cancel = "S04"
)

// trigger is what a state of an appointment has to tell, or empty.
func trigger(s appointment.State) string {
	switch s {
	case appointment.Booked, appointment.Requested:
		return book
	case appointment.Cancelled, appointment.Rescheduled, appointment.Displaced, appointment.Declined:
		return cancel
	}
	return ""
}

// booking is SRM^S01 or S04 about one revision of an appointment.
type booking struct {
	h        *Hospital
	item     connect.Item
	event    string
	visit    appointment.Appointment
	slot     string // as the hospital knows it
	schedule string
	filler   string // its number of the booking
	before   bool   // the hospital acknowledged another revision of it
	message  *hl7.Message
}

func (h *Hospital) booking(r protocol.Reader, it connect.Item) (connect.Letter, error) {
	a, said, err := told(r, it)
	if err != nil || !said {
		return nil, err
	}
	dep, _, err := care.Read(r, care.DepartmentKind, a.Department)
	if err != nil || !dep.Hospital {
		return nil, err
	}
	b := &booking{h: h, item: it, event: trigger(a.State), visit: a.Appointment}
	var slot appointment.Slot
	if a.Slot != "" {
		if slot, err = care.ReadOrNone(r, appointment.SlotKind, a.Slot); err != nil {
			return nil, err
		}
	}
	if b.slot, b.schedule, err = slotIDs(r, a.Slot, &slot); err != nil {
		return nil, err
	}
	if b.filler, err = fillerNumber(r, it.Ref); err != nil {
		return nil, err
	}
	switch {
	case a.State == appointment.Requested && !it.Sent && !slot.AsksHospital():
		return nil, nil
	case a.State == appointment.Booked && a.previous == appointment.Requested && slot.RequestOnly:
		return &notification{answer: connect.Answer{Foreign: b.filler}}, nil // only the hospital's answer books such a slot
	}
	if b.before, err = known(r, it); err != nil {
		return nil, err
	}
	if b.message, err = h.srm(r, b, &dep); err != nil {
		return nil, err
	}
	return b, nil
}

// Cancels implements connect.Cancelling.
func (b *booking) Cancels() bool { return b.event == cancel }

// known reports whether the hospital acknowledged another revision.
func known(r protocol.Reader, it connect.Item) (bool, error) {
	all, err := deliveriesTo(r, care.Hospital, it.Ref)
	return slices.ContainsFunc(all, func(d care.Delivery) bool { return acknowledged(d) && d.Source != it.Rev.String() }), err
}

// bookingRevision is an appointment as of one revision, and its state before that.
type bookingRevision struct {
	appointment.Appointment
	previous appointment.State
}

// told reads the revision that an item is about. said is false for a booking or request that ended before it was sent,
// and for the end of a request that the hospital does not have.
func told(r protocol.Reader, it connect.Item) (a bookingRevision, said bool, err error) {
	history, err := r.History(it.Ref)
	if err != nil {
		return a, false, err
	}
	var parents []protocol.Rev
	states := map[protocol.Rev]appointment.State{}
	everBooked, answered := false, false
	for _, h := range history {
		var v appointment.Appointment
		if err := h.Decode(&v); err != nil {
			return a, false, err
		}
		if states[h.Rev] = v.State; h.Rev == it.Rev {
			a.Appointment, parents = v, h.Parents
		}
		everBooked, answered = everBooked || v.State == appointment.Booked, answered || v.State != appointment.Requested
	}
	if len(parents) > 0 {
		a.previous = states[parents[0]]
	}
	switch {
	case a.State == "":
		return a, false, fmt.Errorf("revision %s: %w", it.Rev, protocol.ErrNotFound)
	case a.State == appointment.Requested:
		return a, !answered || it.Sent, nil
	case a.WithdrawsMove() && everBooked: // the grant stands
		return a, false, nil
	case trigger(a.State) == cancel:
		sent, err := deliveriesTo(r, care.Hospital, it.Ref)
		return a, (everBooked || slices.ContainsFunc(sent, mayHaveArrived)) && a.Cause != appointment.CauseHospitalCancelled, err
	}
	held, err := holding(r, it.Ref)
	return a, held || it.Sent, err
}

// holding reports whether any head of an appointment still takes up its slot.
func holding(r protocol.Reader, ref protocol.Ref) (bool, error) {
	rec, err := r.Get(ref)
	for i := range rec.Heads {
		var v appointment.Appointment
		if err := rec.Heads[i].Decode(&v); err != nil {
			return false, err
		}
		if v.Holding() {
			return true, nil
		}
	}
	return false, err
}

// srm writes the message.
func (h *Hospital) srm(r protocol.Reader, b *booking, dep *care.Department) (*hl7.Message, error) {
	a := &b.visit
	patient, err := readPID(r, a.Person)
	if err != nil {
		return nil, err
	}
	m := h.header("SRM", b.event, "SRM_S01", b.item.Rev)
	m.Add(segmentOf("ARQ", map[int]hl7.Field{
		1:  hl7.Text(string(b.item.Ref.ID)),
		2:  hl7.Text(b.filler),
		5:  hl7.Text(b.schedule),
		11: hl7.Parts(localTime(a.Start), localTime(a.End)),
		15: hl7.Text(application),
		19: hl7.Text(application),
	}), patient, hl7.NewSegment("RGS", hl7.Text("1")))
	if b.slot != "" {
		m.Add(slotResource(b.slot))
	}
	m.Add(place(a.Department, dep.Name), hl7.NewSegment("AIP", hl7.Text("1"), nil, hl7.Text(string(a.Doctor))))
	return m, nil
}

func place(id care.ID, name string) hl7.Segment {
	return hl7.NewSegment("AIL", hl7.Text("1"), nil, hl7.Parts(string(id), "", "", "", "", "", "", "", name))
}

// pid names the person by the resident identity number and by ours. Sex is
// GB/T 2261.1 here, table 0001 there.
func pid(id care.ID, p *care.Person) hl7.Segment {
	ids := hl7.Parts(string(id), "", "", authority, "PI")
	if p.Document.Type == residentCard && p.Document.Number != "" {
		ids = hl7.Repeats(hl7.Parts(p.Document.Number, "", "", "MPS", "NI"), ids)
	}
	sex := map[string]string{"1": "M", "2": "F"}[p.Sex]
	return hl7.NewSegment("PID", hl7.Text("1"), nil, ids, nil, hl7.Text(p.Name), nil, hl7.Text(strings.ReplaceAll(p.KnownBirth(), "-", "")), hl7.Text(sex))
}

const (
	authority    = "XY" // who gives out our person identifiers, in PID-3.4
	residentCard = "01" // CV02.01.101
	passportType = "03"
	officerCard  = "04"
)

// Repeatable implements connect.Letter: many hospitals book what they hear.
func (b *booking) Repeatable() bool { return false }

// Send implements connect.Letter. A booking that the hospital has from an
// earlier revision (the doctor changed since) is looked up, not booked again: a
// hospital that refuses doubles would seem to refuse the visit.
func (b *booking) Send(ctx context.Context) (connect.Answer, error) {
	if b.before && b.event == book {
		if a, known, err := b.Ask(ctx); err != nil || known {
			return a, err
		}
	}
	m, err := b.h.line.call(ctx, b.message)
	if err != nil {
		return connect.Answer{}, err
	}
	a, err := reply(m)
	switch {
	case err != nil && notSpoken(m):
		return refused(m), nil
	case err != nil:
		return a, err
	case b.visit.State == appointment.Requested && a.Accepted() && !onlyReceipt(m):
		return b.requestAnswer(m, a), nil
	case onlyReceipt(m), a.Accepted() && undecided(m):
		return connect.Answer{}, fmt.Errorf("%w: hospital has received the request but not decided", connect.ErrLost)
	case b.event == cancel && a.Code == unknownKey:
		return connect.Answer{}, nil // it holds nothing that could be called off
	case b.event == book && a.Accepted() && cancelled(m):
		return calledOff, nil
	}
	return a, nil
}

// Ask implements connect.Letter.
func (b *booking) Ask(ctx context.Context) (connect.Answer, bool, error) {
	m := b.h.header("SQM", "S25", "SQM_S25", b.item.Rev)
	m.Add(b.h.query(m, b.visit.Person, "SBK", string(b.item.Ref.ID)), *b.message.First("ARQ"), *b.message.First("RGS"))
	answer, err := b.h.line.call(ctx, m)
	if err != nil {
		return connect.Answer{}, false, err
	}
	a, found, err := queryReply(answer)
	switch {
	case err != nil || !found:
		return a, false, err
	case b.visit.State == appointment.Requested:
		return b.requestAnswer(answer, a), true, nil
	case b.event == book && undecided(answer):
		return a, false, connect.ErrCannotAsk
	case b.event == cancel:
		return a, cancelled(answer), nil
	case cancelled(answer):
		return calledOff, true, nil
	}
	slot := answer.First("AIG").Text(3)
	return a, slot == "" || slot == b.slot, nil
}

// Codes of a request that was delivered but is no booking.
const (
	requestPending = "pending" // the hospital will answer by SIU
	requestMoved   = "moved"   // it booked another time
)

func (b *booking) requestAnswer(m *hl7.Message, a connect.Answer) connect.Answer {
	switch {
	case cancelled(m):
		return calledOff
	case !confirmed(m):
		a.Code = requestPending
	case movedTo(startOf(m), &b.visit):
		a.Code = requestMoved
	}
	return a
}

// cancelled reads SCH-25.
func cancelled(m *hl7.Message) bool {
	return slices.Contains([]string{"CANCELLED", "CANCELED", "DELETED", "DC"}, code(m.First("SCH"), 25))
}

// confirmed reports a filler status that turns a request into a booking. An unknown one does not.
func confirmed(m *hl7.Message) bool {
	return slices.Contains([]string{"", "BOOKED", "OVERBOOK"}, code(m.First("SCH"), 25))
}

// undecided reports a filler status that is not yet a booking.
func undecided(m *hl7.Message) bool {
	return slices.Contains([]string{"PENDING", "WAITLIST"}, code(m.First("SCH"), 25))
}

// Settle implements connect.Letter: a booking that the hospital cannot keep is
// made good, never dropped. A refusal for another reason (a field that it wants
// and did not get) is for people to mend and send again.
func (b *booking) Settle(ctx context.Context, a connect.Answer) error {
	if b.visit.State == appointment.Requested && a.Accepted() && a.Code == "" {
		return b.h.do(ctx, appointment.HospitalAccept, keyOf("accept:", []byte(b.item.Rev.String())),
			appointment.ByAppointment{Appointment: b.item.Ref.ID})
	}
	if b.event != book || a.Code != unknownKey && a.Code != taken && a.Code != requestMoved {
		return nil
	}
	return b.h.do(ctx, "appointment.displace", keyOf("displace:", []byte(b.item.Rev.String())),
		appointment.DisplaceInput{Appointment: b.item.Ref.ID, Cause: appointment.CauseHospital})
}
