package appointment

import (
	"cmp"

	"xiangyi/protocol/internal/merge"
)

// strength orders the states for a merge: of two that were reached apart the
// stronger stays.
var strength = map[State]int{
	Requested: 0, Booked: 1, NoShow: 2, Declined: 3, Displaced: 4, Rescheduled: 5, Cancelled: 6,
	CheckedIn: 7, Called: 8, Missed: 9, Seen: 10,
}

// mergeAppointment decides what two places did to one appointment apart.
//
//   - A cancellation wins over a reschedule, and over everything that was still
//     ahead: nobody is sent to a visit that the patient called off. What the
//     reschedule made is kept in Next, and follow.go calls that off too.
//   - A granted move wins over the withdrawal of its request, or the patient
//     would be left with neither booking.
//   - Somebody who stands in the building wins over a no-show and over a
//     displacement that came too late.
//   - A person decides when somebody cancelled or moved a visit at which the
//     patient appeared.
//   - Of two reschedules the later is what the patient wants. follow.go cancels
//     what the other made.
var mergeAppointment = merge.Decoded(func(x, y *Appointment) (*Appointment, bool) {
	if x.WithdrawsMove() && y.Previous != "" {
		return y, true
	}
	if y.WithdrawsMove() && x.Previous != "" {
		return x, true
	}
	if strength[y.State] > strength[x.State] || x.State == y.State && laterThan(y, x) {
		x, y = y, x
	}
	calledOff := y.State == Cancelled || y.State == Rescheduled
	x.Next = cmp.Or(x.Next, y.Next)
	x.Previous = cmp.Or(x.Previous, y.Previous)
	x.Slot = cmp.Or(x.Slot, y.Slot)
	x.Numbers = cmp.Or(x.Numbers, y.Numbers)
	return x, !(x.Arrived() && calledOff)
})

// laterThan is for two revisions in the same state: the newer account of it
// stays.
func laterThan(a, b *Appointment) bool {
	return cmp.Or(a.Changed.Compare(b.Changed), cmp.Compare(a.Next, b.Next)) > 0
}
