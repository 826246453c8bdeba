package appointment

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// HospitalAccept is the action that books a request which the hospital's own system has confirmed.
const HospitalAccept protocol.ActionName = "appointment.hospital-accept"

// AsksHospital reports whether a request for the slot goes to the hospital's system, not to a scheduler.
func (s *Slot) AsksHospital() bool {
	return s.State == SlotBlocking || s.RequestOnly || s.State == SlotWithdrawn && s.Foreign != ""
}

// vacant is the state of the slot without its appointment. One that was never reserved does not go on sale.
func (s *Slot) vacant() SlotState {
	if s.RequestOnly {
		return SlotBlocking
	}
	return SlotFree
}

// hospitalAccept changes nothing if the request has ended meanwhile: that ending is on its way to the hospital.
var hospitalAccept = care.Do(care.Action{
	Name: HospitalAccept, Title: "医院确认预约申请", Roles: []care.Role{care.System},
	Purpose: care.ForBooking, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, in ByAppointment) error {
	a, _, err := readAppointment(d, d.Actor, in.Appointment)
	if err != nil || a.State != Requested {
		return err
	}
	s, session, err := slotAndSession(d, a.Slot)
	if err != nil {
		return err
	}
	unsold := func(s *Slot) bool { return s.Holder == d.Site() && (s.State == SlotBlocking || s.State == SlotFree) }
	if !unsold(&s) && s.Foreign != "" { // another place under the same ID is as good
		p, err := care.ReadOrNone(d, PublishedKind, PublishedRef(s.Foreign).ID)
		if err != nil {
			return err
		}
		places, _, err := p.places(d)
		if err != nil {
			return err
		}
		if i := slices.IndexFunc(places, func(f care.Found[Slot]) bool {
			return unsold(&f.Value) && f.Value.Session == s.Session && f.Value.Start.Equal(s.Start)
		}); i >= 0 {
			a.Slot, s = places[i].Ref.ID, places[i].Value
		}
	}
	if !unsold(&s) {
		return displaceAppointment(d, DisplaceInput{in.Appointment, CauseClash})
	}
	a.takes(a.Slot, &s, &session)
	a.become(d, Booked, "")
	s.RequestOnly = s.State == SlotBlocking
	if a.Replaces != "" {
		return a.takeOver(d, in.Appointment, &s)
	}
	if err := writeAppointment(d, in.Appointment, &a); err != nil {
		return err
	}
	if err := fill(d, a.Slot, &s, in.Appointment); err != nil {
		return err
	}
	return tell(d, in.Appointment, &a, "accepted")
})
