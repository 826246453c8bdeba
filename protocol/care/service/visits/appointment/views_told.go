package appointment

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/contact"
	"xiangyi/protocol/internal/merge"
)

// kindPhoneCall is the latest call to a person whose appointment cannot be kept. ID: the appointment's. It is a record
// of its own, because the hospital's connector follows every revision of an appointment.
const kindPhoneCall protocol.Kind = "rebooking-call"

type phoneCall struct {
	Reached bool          `json:"reached"`
	Owed    bool          `json:"owed,omitzero"` // a scheduler moved or cancelled the booking before the person knew
	By      care.ID       `json:"by"`
	At      time.Time     `json:"at"`
	Rest    protocol.Rest `json:",unknown"`
}

var phoneCallKind = care.Declare[phoneCall](kindPhoneCall, protocol.ClassPersonal, protocol.RetainOperational,
	care.Kind{Merge: merge.Latest("at"), Decider: care.Scheduler})

type phoneCallInput struct {
	Appointment care.ID `json:"appointment"`
	Reached     bool    `json:"reached"`
}

var recordCall = care.Do(care.Action{
	Name: "appointment.record-call", Title: "记录电话通知", Roles: []care.Role{care.Scheduler},
	Purpose: care.ForBooking, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, in phoneCallInput) error {
	a, _, err := readAppointment(d, d.Actor, in.Appointment)
	if err != nil {
		return err
	}
	call, err := care.ReadOrNone(d, phoneCallKind, in.Appointment)
	if err != nil {
		return err
	}
	if a.State != Displaced && (!call.Owed || call.Reached) {
		return protocol.Refuse("not-open", "这个预约不用再安排")
	}
	call.Reached, call.By, call.At = in.Reached, d.Actor.ID, d.Now()
	_, err = care.Write(d, phoneCallKind, protocol.Draft{Ref: phoneCallKind.Ref(in.Appointment), Subject: a.Person}, &call)
	return err
})

// oweCall keeps a person on the list when a scheduler ends a displaced booking of which they have not heard. They
// would otherwise come on the old day. After a move that they were not asked about, nothing that they heard before counts.
func oweCall(d *care.Deed, id care.ID, a *Appointment, unasked bool) (err error) {
	if a.State != Displaced || d.Actor.Role != care.Scheduler || d.Site() != protocol.County {
		return nil
	}
	row := toldRow{Visit: Visit{ID: id}}
	if row.Call, err = care.ReadOrNone(d, phoneCallKind, id); err != nil {
		return err
	}
	told, _, err := row.receipt(d, &care.Person{})
	if err != nil {
		return err
	}
	if told && !unasked {
		return nil
	}
	if row.Call.Reached {
		row.Call.Reached, row.Call.By = false, ""
	}
	if row.Call.Owed = true; row.Call.By == "" {
		row.Call.At = d.Now()
	}
	_, err = care.Write(d, phoneCallKind, protocol.Draft{Ref: phoneCallKind.Ref(id), Subject: a.Person}, &row.Call)
	return err
}

// callOwed reports whether oweCall still holds. Who has come to the new booking knows of it.
func callOwed(r protocol.Reader, id care.ID, a *Appointment) (bool, error) {
	if a.Cause == "" || a.State != Rescheduled && a.State != Cancelled {
		return false, nil
	}
	call, err := care.ReadOrNone(r, phoneCallKind, id)
	if !call.Owed || call.Reached || a.Next == "" {
		return call.Owed && !call.Reached, err
	}
	next, _, err := settled(r, a.Next)
	return !slices.Contains([]State{CheckedIn, Called, Seen}, next.State), err
}

// toContact keeps the bookings that are displaced, or whose person is owed a call.
func toContact(r protocol.Reader, all []care.Found[Appointment]) (out []care.Found[Appointment], _ error) {
	for _, f := range all {
		owed, err := callOwed(r, f.Ref.ID, &f.Value)
		if err != nil {
			return nil, err
		}
		if owed || f.Value.State == Displaced {
			out = append(out, f)
		}
	}
	return out, nil
}

// toRebook reports whether a listed booking needs a new time. One that still stands is about to be displaced.
func toRebook(a *Appointment) bool { return a.State == Displaced || a.Live() }

// toldList says of each displaced person whether they know.
type toldList struct {
	Rows    []toldRow // those not told first
	Untold  int
	Unmoved int    // the others were moved or cancelled, and have yet to hear of it
	Here    string // where its buttons return to
	MayCall bool
	MoveAll string // the page that moves them together; empty unless several are displaced
}

type toldRow struct {
	Visit
	Told    bool
	Why     string // the receipt, or why there is none
	Call    phoneCall
	Caller  string
	Contact contact.Number
	New     *Visit // the booking that the person has yet to hear of
}

func toldListOf(l *care.Look, found []care.Found[Appointment], here string) (toldList, error) {
	out := toldList{Here: here, MayCall: l.Actor.Role == care.Scheduler}
	visits, err := named(l, found)
	if err != nil {
		return out, err
	}
	listed(l, found)
	if out.MayCall {
		out.MoveAll = moveAllHref(found)
	}
	for i, v := range visits {
		row, id := toldRow{Visit: v}, found[i].Value.Person
		person, err := care.ReadOrNone(l, care.ResidentKind, id)
		if err != nil {
			return out, err
		}
		if row.Call, err = care.ReadOrNone(l, phoneCallKind, v.ID); err != nil {
			return out, err
		}
		if row.Told, row.Why, err = row.receipt(l, &person); err != nil {
			return out, err
		}
		if row.Call.Owed { // a later receipt of the first notice says nothing of what became of the booking
			row.Told, row.Why = false, either(found[i].Value.State == Cancelled, "已取消，尚未告知本人", "已改约，尚未告知本人")
		}
		if row.New, err = replacement(l, &found[i].Value); err != nil {
			return out, err
		}
		row.Contact, err = contact.Of(l, id, &person, care.ErrandBooking)
		if err != nil {
			return out, err
		}
		if row.Call.By != "" {
			row.Caller = care.StaffLabel(l, row.Call.By)
		}
		if toRebook(&found[i].Value) {
			out.Unmoved++
		}
		if row.Told {
			out.Rows = append(out.Rows, row)
			continue
		}
		out.Rows = slices.Insert(out.Rows, out.Untold, row)
		out.Untold++
	}
	return out, nil
}

// replacement follows a booking's moves to the last. It is nil unless that one stands.
func replacement(r protocol.Reader, a *Appointment) (*Visit, error) {
	if a.Next == "" {
		return nil, nil
	}
	next, found, err := settled(r, a.Next)
	if err != nil {
		return nil, err
	}
	if !found || !next.Live() {
		return replacement(r, &next)
	}
	facts, err := visitFacts(r, &next)
	return &Visit{Facts: facts, Href: "/appointment/mine/" + string(a.Next)}, err
}

// receipt counts only evidence that the news reached the person. A provider's acceptance of an SMS is none.
func (row *toldRow) receipt(r protocol.Reader, person *care.Person) (told bool, why string, _ error) {
	ref := care.NoticeRef(AppointmentKind.Ref(row.ID), "displaced")
	notice, written, err := optional(r, care.NoticeKind, ref.ID)
	if err != nil {
		return false, "", err
	}
	deliveries, err := care.Deliveries(r, ref)
	sms := func(state care.DeliveryState) bool {
		return slices.ContainsFunc(deliveries, func(d care.Delivery) bool { return d.State == state })
	}
	switch {
	case row.Call.Reached:
		return true, "已电话告知", err
	case !notice.Read.IsZero():
		return true, "本人已读通知", err
	case sms(care.DeliveryAcknowledged):
		return true, "短信已送达", err
	case sms(care.DeliveryParked):
		return false, "短信发送失败", err
	case notice.SMS:
		return false, "短信没有送达回执", err
	case person.Phone == "":
		return false, "没有手机号，未发短信", err
	case !person.Notices.SMS:
		return false, "未同意接收短信", err
	}
	return false, either(written, "未发短信", "通知尚未发出"), err
}
