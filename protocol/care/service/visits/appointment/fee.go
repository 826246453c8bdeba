package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// fee is what a visit of a session costs as of now; nil: nobody said, and then no page says a number. The list of the place
// goes first. Without one it is as when the session was opened, which a station may have read before the list reached it.
func (s *Session) fee(r protocol.Reader) (*care.Fen, error) {
	dep, err := care.ReadOrNone(r, care.DepartmentKind, s.Department)
	if err != nil {
		return nil, err
	}
	doctor, err := care.ReadOrNone(r, care.StaffKind, s.Doctor)
	if err != nil {
		return nil, err
	}
	if fee, err := billing.VisitFee(r, s.Org, dep.Charge, doctor.Title); fee != nil || err != nil {
		return fee, err
	}
	return s.Fee, nil
}

// typedFee reads OpenInput.Fee; nil if there is none.
func typedFee(d protocol.Decimal) (*care.Fen, error) {
	if d == "" {
		return nil, nil
	}
	if fen, ok := care.ParseYuan(string(d)); ok && fen <= maxFee {
		return &fen, nil
	}
	return nil, protocol.Refuse("fee-wrong", "挂号费有误，请填写 0 到 1000 元，最多两位小数").OnField("fee")
}

// maxFee bounds a typing error: no visit costs more.
const maxFee care.Fen = 1000_00

// tellDearerAt is the hour at which people hear that tomorrow's visit costs more than they were told.
const tellDearerAt = 16

// dearer lists the visits of tomorrow that cost more now than was said when they were made. What stands on a slip stays there.
// Who would bring too little money is told while there is time to get more; that something became cheaper can wait for the visit.
func dearer(r protocol.Reader) ([]care.Request, error) {
	if r.Now().In(care.Zone).Hour() != tellDearerAt {
		return nil, nil
	}
	tomorrow := care.StartOfDay(r.Now()).AddDate(0, 0, 1)
	sessions, err := sessionsIn(r, AllSessions.Since(tomorrow).Before(tomorrow.AddDate(0, 0, 1)))
	if err != nil {
		return nil, err
	}
	var out []care.Request
	for _, s := range sessions {
		fee, err := s.Value.fee(r)
		if err != nil {
			return nil, err
		}
		booked, err := bookedIn(r, s.Ref.ID)
		if err != nil {
			return nil, err
		}
		for _, a := range booked {
			if a.Value.costsMore(fee) {
				out = append(out, askOnce("appointment.dearer:"+string(a.Ref.ID), "appointment.dearer", ByAppointment{a.Ref.ID}))
			}
		}
	}
	return out, nil
}

// costsMore reports whether somebody who still comes was told less than it costs now.
func (a *Appointment) costsMore(now *care.Fen) bool {
	return a.State == Booked && a.Fee != nil && now != nil && *now > *a.Fee
}

var tellDearer = care.Do(care.Action{
	Name: "appointment.dearer", Title: "告知挂号费上调", Roles: []care.Role{care.System},
	Purpose: care.ForBooking, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, in ByAppointment) error {
	a, _, err := readAppointment(d, d.Actor, in.Appointment)
	if err != nil {
		return err
	}
	session, err := readSession(d, a.Session)
	if err != nil {
		return err
	}
	fee, err := session.fee(d)
	if err != nil || !a.costsMore(fee) {
		return err
	}
	a.Fee = fee // for the message alone
	return tell(d, in.Appointment, &a, "dearer")
})
