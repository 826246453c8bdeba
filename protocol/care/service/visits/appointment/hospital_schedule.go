package appointment

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// KindPublished is the kind of a slot in the hospital's own schedule. It stays in the county.
const KindPublished protocol.Kind = "hospital-slot"

// Published links one slot ID of the hospital to the county's slots, one for each place. A withdrawn slot never
// returns, because an offline station may have sold it: a place that opens again gets a new one.
type Published struct {
	SlotOffer
	Slots  []care.ID     `json:"slots,omitempty"`
	Sales  []string      `json:"sales,omitempty"` // digests of the counter's booking numbers
	Closed bool          `json:"closed,omitzero"`
	Stated time.Time     `json:"stated,omitzero"` // when the hospital last opened or closed it, by its clock
	At     time.Time     `json:"at"`              // of its latest event, likewise
	Rest   protocol.Rest `json:",unknown"`
}

var PublishedKind = care.Declare[Published](KindPublished, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Edits: care.EditedWhole, Decider: care.Scheduler})

// SlotOffer is what the hospital says of an open slot.
type SlotOffer struct {
	Schedule   string    `json:"schedule,omitempty"` // the hospital's ID of the session
	Doctor     care.ID   `json:"doctor,omitempty"`
	Department care.ID   `json:"department,omitempty"`
	Start      time.Time `json:"start,omitzero"`
	End        time.Time `json:"end,omitzero"`
	Places     *int      `json:"places,omitempty"` // still free under this ID; nil: the ID is one place
}

// PublishedRef names a slot by the hospital's ID.
func PublishedRef(foreign string) protocol.Ref {
	return PublishedKind.Ref(care.ID(digest(foreign)))
}

func digest(text string) string { return seal.Sum([]byte(text)).String()[:32] }

// ScheduleEvent is what happened to a slot at the hospital.
type ScheduleEvent string

// The events.
const (
	ScheduleOpened   ScheduleEvent = "opened"
	ScheduleClosed   ScheduleEvent = "closed"
	ScheduleSold     ScheduleEvent = "sold"     // at the counter
	ScheduleReturned ScheduleEvent = "returned" // that sale was cancelled
	ScheduleFull     ScheduleEvent = "full"     // no longer listed as open
)

// SyncSlot is the action that applies a ScheduleInput.
const SyncSlot protocol.ActionName = "appointment.sync-slot"

// ScheduleInput is one event of the hospital's schedule.
type ScheduleInput struct {
	Event   ScheduleEvent `json:"event"`
	Slot    string        `json:"slot"`              // the hospital's ID
	Booking string        `json:"booking,omitempty"` // its number of a sale
	At      time.Time     `json:"at"`
	Offer   SlotOffer     `json:"offer,omitzero"`
}

const (
	maxForeignID   = 64
	maxPublishDays = 90
	maxClockLead   = time.Hour // of the hospital's clock
)

// Check implements care.Checked.
func (in ScheduleInput) Check() error {
	switch o := in.Offer; {
	case in.Slot == "" || len(in.Slot) > maxForeignID || len(o.Schedule) > maxForeignID:
		return protocol.Refuse("slot-id", "医院的号源编号和排班编号应为 1 到 %d 个字节", maxForeignID)
	case in.Event != ScheduleOpened:
	case !o.End.After(o.Start) || o.End.Sub(o.Start) > 12*time.Hour:
		return protocol.Refuse("slot-time", "号源的结束时间应在开始后 12 小时以内")
	case o.Places != nil && (*o.Places < 0 || *o.Places > maxSlots):
		return protocol.Refuse("too-many-slots", "这次出诊最多 %d 个号", maxSlots)
	}
	return nil
}

var syncSlot = care.Do(care.Action{
	Name: SyncSlot, Title: "同步医院号源", Roles: []care.Role{care.System},
	Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, in ScheduleInput) error {
	p, err := care.ReadOrNone(d, PublishedKind, PublishedRef(in.Slot).ID)
	if err != nil {
		return err
	}
	if in.At.After(d.Now().Add(maxClockLead)) {
		in.At = d.Now() // or it would outdate every sale and closure that follows
	}
	if in.Event == ScheduleOpened && !p.End.IsZero() && p.End.Before(d.Now()) {
		p = Published{} // the hospital may use an ID again once its time has passed
	}
	places, free, err := p.places(d)
	if err != nil || p.outdates(in) {
		return err
	}
	change, err := p.apply(in, len(places), free)
	if err != nil {
		return err
	}
	for _, s := range places[:min(max(-change, 0), len(places))] {
		s.Value.State = SlotWithdrawn
		if err := take(d, &s.Record, s.Value, ""); err != nil {
			return err
		}
	}
	if change > 0 && p.Start.After(d.Now()) {
		if err := p.addPlaces(d, in.Slot, change); err != nil {
			return err
		}
	}
	if in.At.After(p.At) {
		p.At = in.At
	}
	return care.Put(d, PublishedKind, PublishedRef(in.Slot).ID, &p)
})

// outdates reports an event that arrives after a newer one which already accounts for it.
func (p *Published) outdates(in ScheduleInput) bool {
	return in.At.Before(p.Stated) || in.Event == ScheduleOpened && in.At.Before(p.At)
}

// apply records an event and returns how many places to add, or to withdraw if negative.
func (p *Published) apply(in ScheduleInput, places, free int) (change int, err error) {
	sale := slices.Index(p.Sales, digest(in.Booking))
	switch o := in.Offer; {
	case in.Event == ScheduleOpened:
		if places > 0 && (!o.Start.Equal(p.Start) || o.Doctor != p.Doctor || o.Department != p.Department) {
			return 0, protocol.Refuse("slot-reused", "这个号源编号已用于其他时间、科室或医生，请先关闭原号源")
		}
		if p.SlotOffer, p.Closed, p.Stated = o, false, in.At; o.Places != nil {
			return *o.Places - free, nil
		}
		p.Sales = nil
		return max(1-places, -free), nil
	case in.Event == ScheduleClosed:
		p.Closed, p.Sales, p.Stated = true, nil, in.At
		return -places, nil
	case in.Event == ScheduleFull:
		return -free, nil
	case in.Event == ScheduleSold && (sale < 0 || in.Booking == ""):
		if p.Sales = append(p.Sales, digest(in.Booking)); p.Places != nil && free == 0 {
			return 0, nil // an extra place in a shared period displaces nobody
		}
		return -1, nil
	case in.Event == ScheduleReturned && sale >= 0:
		p.Sales = slices.Delete(p.Sales, sale, sale+1)
		if !p.Closed && (p.Places != nil || places+len(p.Sales) == 0) {
			return 1, nil
		}
	}
	return 0, nil
}

// places lists the slots that are not withdrawn. The first free of them are unsold, the newest first.
func (p *Published) places(r protocol.Reader) (out []care.Found[Slot], free int, err error) {
	for _, id := range p.Slots {
		s, rec, err := readSlot(r, id)
		switch found := (care.Found[Slot]{Record: rec, Value: s}); {
		case err != nil:
			return nil, 0, err
		case s.State == SlotBooked:
			out = append(out, found)
		case s.State != SlotWithdrawn:
			out, free = slices.Insert(out, 0, found), free+1
		}
	}
	return out, free, nil
}

func (p *Published) addPlaces(d *care.Deed, foreign string, count int) error {
	dep, err := readDepartment(d, p.Department)
	if err != nil {
		return err
	}
	id := SessionID(p.Doctor, p.Start, dep.Org)
	session, err := p.session(d, id, &dep)
	if err != nil {
		return err
	}
	all, err := slotsOf(d, id)
	if err != nil {
		return err
	}
	turn, live := 0, 0
	for _, s := range all {
		if s.Value.State != SlotWithdrawn {
			live++
		} else if s.Value.Foreign == foreign && p.Places == nil {
			turn = s.Value.Turn // a reopened slot keeps its place in the queue
		}
	}
	if live+count > maxSlots {
		return protocol.Refuse("too-many-slots", "这次出诊最多 %d 个号", maxSlots)
	}
	for range count {
		s := newSlot(&session, id, p.Start, &dep)
		s.End, s.Foreign, s.Turn = p.End, foreign, cmp.Or(turn, s.Turn)
		s.RequestOnly = p.Places != nil // a reservation could not say which of the places it means
		name, err := freeName(d, &s)
		if err != nil {
			return err
		}
		if err := writeSlot(d, name, &s); err != nil {
			return err
		}
		p.Slots = append(p.Slots, name)
	}
	return writeSession(d, id, &session)
}

// session finds or begins the doctor's half day, and widens it to hold the slot.
func (p *Published) session(d *care.Deed, id care.ID, dep *care.Department) (Session, error) {
	s, there, err := storedSession(d, id)
	switch {
	case err != nil:
		return s, err
	case !dep.Hospital:
		return s, protocol.Refuse("not-hospital", "这个科室在县里没有设为由医院系统管号")
	case p.Start.After(d.Now().AddDate(0, 0, maxPublishDays)):
		return s, protocol.Refuse("date-far", "最多提前 %d 天同步号源", maxPublishDays)
	case there && s.Department != p.Department:
		return s, protocol.Refuse("other-session", "这位医生这半天已在其他科室出诊")
	case !there:
		at := p.Start.In(care.Zone)
		s = Session{
			Doctor: p.Doctor, Department: p.Department, Org: dep.Org, State: SessionOpen, From: p.Start,
			Date: at.Format(time.DateOnly), Half: half(at.Format("15:04")), Minutes: max(1, int(p.End.Sub(p.Start).Minutes())),
		}
		if err := s.needDoctorNotOnLeave(d); err != nil {
			return s, err
		}
		if s.Fee, err = s.fee(d); err != nil {
			return s, err
		}
	}
	if p.Start.Before(s.From) {
		s.From = p.Start
	}
	if p.End.After(s.To) {
		s.To = p.End
	}
	return s, s.qualified(d)
}

// tellWithdrawn displaces whoever was booked in a slot that a Change withdrew.
func tellWithdrawn(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
	for _, w := range c.Writes {
		if w.Ref.Kind != KindSlot {
			continue
		}
		s, _, err := readSlot(r, w.Ref.ID)
		if err != nil {
			return nil, err
		}
		if s.State == SlotWithdrawn && s.Appointment != "" {
			out = append(out, ask("appointment.displace", DisplaceInput{s.Appointment, CauseHospital}))
		}
	}
	return out, nil
}
