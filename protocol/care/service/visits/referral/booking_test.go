package referral_test

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/care/service/visits/staffhome"
)

func (f *fixture) decline() error {
	return f.try(internist, "decline", form{"text": "请转上级医院"})
}

func (f *fixture) checkedIn() *fixture {
	f.At(f.sheet(scheduler).Booking.Start)
	f.county.Do(scheduler, "appointment.checkin", form{"appointment": f.bookingID()})
	f.Settle()
	return f
}

func (f *fixture) displaced() *fixture {
	f.county.Do(scheduler, "appointment.displace", form{"appointment": f.bookingID(), "cause": appointment.CauseStopped})
	return f.toldByPhone()
}

func (f *fixture) toldByPhone() *fixture {
	f.county.Do(scheduler, "appointment.record-call", form{"appointment": f.bookingID(), "reached": true})
	f.Settle()
	return f
}

// expectBookings checks the states of the patient's appointments, how many slots they take, and that none awaits rebooking.
func (f *fixture) expectBookings(slots int, want ...appointment.State) {
	f.t.Helper()
	f.county.Look(func(r protocol.Reader) error {
		all, err := caretest.Collect[appointment.Appointment](r, appointment.AppointmentsByPerson.For(patient.ID))
		f.must(err)
		var got []appointment.State
		for _, a := range all {
			got = append(got, a.Value.State)
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			f.t.Errorf("appointments %v, want %v", got, want)
		}
		for _, id := range []care.ID{"a", "b"} {
			slot, _, err := care.Read(r, appointment.SlotKind, id)
			if f.must(err); slot.State == appointment.SlotBooked {
				slots--
			}
		}
		rebook, err := care.TaskType{Reason: "rebook", For: care.Roles(care.Scheduler)}.List(r, "")
		if slots != 0 || len(rebook) > 0 {
			f.t.Errorf("%d slots too few are taken, and %d rebooking tasks are open", slots, len(rebook))
		}
		return err
	})
}

func TestBookingEndsWithItsReferral(t *testing.T) {
	for name, end := range map[string]func(*fixture) error{
		"summary":    func(f *fixture) error { return f.must(f.summarise(internist, 0)).sign(internist, referral.KindSummary) },
		"refusal":    (*fixture).decline,
		"withdrawal": (*fixture).withdraw,
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t).booked()
			f.must(end(f)).expectBookings(0, appointment.Cancelled)
		})
		t.Run(name+" after displacement", func(t *testing.T) {
			f := setUp(t).booked().displaced()
			f.must(end(f)).expectBookings(0, appointment.Cancelled)
		})
	}
}

func TestBookingThatTheHospitalCancelsIsATaskUntilItIsReplaced(t *testing.T) {
	f := setUp(t).booked()
	cancelled := appointment.DisplaceInput{Appointment: f.bookingID(), Cause: appointment.CauseHospitalCancelled}
	f.county.Do(care.Machine("hospital"), "appointment.displace", cancelled)
	f.Settle()
	if f.read().Booking.Stands || f.sheet(referrer).State != referral.Accepted {
		t.Errorf("the patient reads %+v", f.read())
	}
	f.county.Look(func(r protocol.Reader) error {
		open, err := care.TaskType{Reason: "rebook", For: care.Roles(care.Scheduler)}.List(r, "")
		if len(open) != 1 {
			t.Errorf("%d rebooking tasks are open", len(open))
		}
		return err
	})
	f.must(f.toldByPhone().book(scheduler, "b")).expectBookings(1, appointment.Booked, appointment.Rescheduled)
}

func TestWithdrawalCrossesABooking(t *testing.T) {
	f := setUp(t).sent(nil)
	f.station.Cut()
	f.must(f.withdraw()).must(f.book(internist, "a"))
	f.station.Restore()
	f.Settle()
	f.expect(referral.Withdrawn, "")
	f.expectBookings(0, appointment.Cancelled)
}

func TestWithdrawalCrossesACheckIn(t *testing.T) {
	f := setUp(t).booked()
	f.station.Cut()
	f.must(f.withdraw()).checkedIn()
	f.station.Restore()
	f.Settle()
	f.expect(referral.Accepted, "未能撤回")
	f.expectBookings(1, appointment.CheckedIn)
}

func TestDisplacedBookingIsReplacedOnce(t *testing.T) {
	onReferral := func(f *fixture, _ care.ID, slot string) error { return f.book(scheduler, slot) }
	onBooking := func(f *fixture, first care.ID, slot string) error {
		defer f.Settle()
		_, err := f.county.Try(scheduler, "appointment.reschedule", form{"appointment": first, "slot": slot})
		return err
	}
	for _, c := range []struct {
		first, second func(*fixture, care.ID, string) error
		refusal       protocol.Code
	}{
		{onReferral, onBooking, "already-moved"},
		{onBooking, onReferral, "booked"},
	} {
		f := setUp(t).booked().displaced()
		first := f.bookingID()
		f.must(c.first(f, first, "b"))
		if refusal, ok := protocol.AsRefusal(c.second(f, first, "a")); !ok || refusal.Code != c.refusal {
			t.Errorf("booking again: %v, want %s", refusal, c.refusal)
		}
		f.expectBookings(1, appointment.Booked, appointment.Rescheduled)
		if b := f.sheet(referrer).Booking; b.ID == first || !b.Stands {
			t.Errorf("the referral has %+v", b)
		}
	}
}

func TestEmergencyAcceptanceCancelsADisplacedBooking(t *testing.T) {
	f := setUp(t).sent(form{"illness": "现在胸口疼得厉害"})
	f.must(f.book(scheduler, "a")).displaced()
	f.must(f.book(scheduler, "")).expectBookings(0, appointment.Cancelled)
}

func TestReferralBookedForALaterDayIsNotWaitingWork(t *testing.T) {
	f := setUp(t).sent(nil)
	expectRows := func(when string, want, badge int) {
		t.Helper()
		home := caretest.Show[*staffhome.Page](f.county, internist, "today.waiting", nil)
		frame := screen.Chrome{Nav: []screen.NavItem{{Href: "/referral/list"}}}
		home.Frame(&frame)
		if got := len(home.Tasks.Rows); got != want || frame.Nav[0].Count != badge {
			t.Errorf("%s: %d rows and the badge %d, want %d and %d", when, got, frame.Nav[0].Count, want, badge)
		}
	}
	expectRows("unanswered", 1, 1)
	f.must(f.book(scheduler, "a"))
	expectRows("booked", 0, 0)
	f.Advance(48 * time.Hour)
	expectRows("on the day", 1, 0)
}
