package appointment

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Each patient has their own quotas, whoever books for them.
var (
	openBookings = care.Quota{
		Most:  20,
		Words: "一个人同时最多有 %d 个预约，请先取消不去的，或请村医帮忙",
		Next:  "/appointment/mine",
		Used:  countBookings(func(a *Appointment, now time.Time) bool { return a.Live() && a.End.After(now) }),
	}
	dailyBookings = care.Quota{
		Most:  30,
		Words: "24 小时内最多预约或改约 %d 次，请明天再试，或请村医帮忙",
		Next:  "/appointment/mine",
		Used: countBookings(func(a *Appointment, now time.Time) bool {
			return a.ByRole == care.Resident && now.Sub(a.At) < 24*time.Hour
		}),
	}
)

func countBookings(counts func(*Appointment, time.Time) bool) func(protocol.Reader, care.ID) (int, error) {
	return func(r protocol.Reader, person care.ID) (n int, _ error) {
		// The index is by start. A booking of the last 24 hours may be for a session that had already begun.
		from := r.Now().Add(-48 * time.Hour)
		all, err := care.All(r, AppointmentKind, AppointmentsByPerson.For(person).Since(from))
		for i := range all {
			if counts(&all[i].Value, r.Now()) {
				n++
			}
		}
		return n, err
	}
}
