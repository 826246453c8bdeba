package serviceregistry

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/referral"
)

// referrals connects the referral service to consultations and appointments.
func referrals() care.Service {
	s := referral.WithOrders[prescription.Order](referral.Ports{
		Link:  consult.LinkReferral,
		Slots: appointment.FreeSlots,
		Book:  appointment.BookReferred,
		Origin: func(r protocol.Reader, who care.Actor, id care.ID) (referral.Origin, error) {
			draft, err := consult.DraftReferral(r, who, id)
			return referral.Origin(draft), err
		},
		Reported: consult.ReportedAllergy,
		Attended: appointment.RecordAttendance,
		Release:  appointment.Release,
		Sent:     followup.Referred,
		Pending: func(r protocol.Reader, person care.ID) (referral.Origin, error) {
			draft, err := followup.DraftReferral(r, person)
			return referral.Origin(draft), err
		},
		Booking: func(r protocol.Reader, id care.ID) (referral.Booking, error) {
			id, a, err := appointment.Current(r, id)
			return referral.Booking{
				ID: id, Department: a.Department, Start: a.Start, Status: a.State.Mark(),
				Stands: a.Live() || a.Arrived(), Arrived: a.Arrived(),
			}, err
		},
	})
	// Signing a letter is a doctor's decision on the tasks that called for it.
	answered := []string{vitalsigns.TaskAlarm, followup.TaskReferral}
	for _, signing := range []protocol.ActionName{signature.Sign, signature.Attest} {
		s.Contributes = append(s.Contributes, care.TaskCloser{Action: signing, Reasons: answered})
	}
	return s
}
