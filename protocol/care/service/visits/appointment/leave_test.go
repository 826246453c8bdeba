package appointment

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// rosteredAtHospital gives the doctors an employer, to which their leaves belong.
func rosteredAtHospital(t *testing.T) *county {
	c := rostered(t)
	for _, id := range []care.ID{"d05", "d06"} {
		var doctor care.StaffMember
		c.office.Look(func(r protocol.Reader) (err error) {
			doctor, _, err = care.Read(r, care.StaffKind, id)
			return err
		})
		doctor.Organisation = "c1"
		c.office.Seed(care.StaffKind.Ref(id), "", &doctor)
	}
	return c
}

func (c *county) takeLeave(doctor care.ID, from, to string) care.ID {
	id := c.office.Do(planner, "appointment.add-leave", leaveInput{doctor, from, to, "病假"}).About.ID
	c.Settle()
	return id
}

func TestLeaveListsItsPatientsAndSurvivesPatterns(t *testing.T) {
	c := rosteredAtHospital(t)
	for person, date := range map[care.ID]string{"p01": "2030-01-15", "p02": "2030-01-16", "p03": "2030-01-09"} {
		c.office.Do(planner, "appointment.book", Booking{Person: person, Slot: slotAt(sessionOn(date), "0830")})
	}
	id := c.office.Do(planner, "appointment.add-leave", leaveInput{"d05", "2030-01-15", "2030-01-22", "病假"}).About.ID
	c.Settle()
	page := caretest.Show[leavePage](c.office, planner, "appointment.leave", ByID{id})
	if len(page.Told.Rows) != 2 || page.Pending != 0 {
		t.Errorf("%d patients to move and %d pending, want 2 and 0", len(page.Told.Rows), page.Pending)
	}
	c.v01.Look(func(r protocol.Reader) error {
		s, err := readSession(r, sessionOn("2030-01-15"))
		if s.Reason != doctorOnLeave {
			t.Errorf("residents read %q", s.Reason)
		}
		return err
	})
	c.save(mornings("2030-01-14", "", "234"))
	c.wantMonth(t, "2030-01-01", "8am:open 9am:open 15am:stopped 16am:stopped 17am:holiday 22am:holiday "+
		"23am:planned 24am:planned 29am:planned 30am:planned 31am:planned")
	c.goTo("2030-01-22")
	if last, after := freeSlots(c.office, sessionOn("2030-01-22")), freeSlots(c.office, sessionOn("2030-01-23")); last != 0 || after != 4 {
		t.Errorf("%d slots on the last day of the leave and %d on the next, want 0 and 4", last, after)
	}
}

func TestCancellingALeaveReopensOnlyWhatTheRosterStillHas(t *testing.T) {
	c := rosteredAtHospital(t)
	c.office.Do(planner, "appointment.stop", StopInput{sessionOn("2030-01-08"), "停电"})
	id := c.takeLeave("d05", "2030-01-08", "2030-01-22")
	c.takeLeave("d05", "2030-01-09", "2030-01-09")
	c.save(mornings("2030-01-14", "2030-01-20", "24")) // Thursday in place of Wednesday
	c.office.Do(planner, "appointment.cancel-leave", ByID{id})
	c.Settle()
	c.wantMonth(t, "2030-01-01", "8am:stopped 9am:stopped 15am:open 16am:stopped 17am:open "+
		"22am:planned 23am:planned 29am:planned 30am:planned")
}

func TestNoSessionOpensDuringALeave(t *testing.T) {
	c := rosteredAtHospital(t)
	c.takeLeave("d05", "2030-01-14", "2030-01-15")
	c.takeLeave("d06", "2030-01-16", "2030-01-16")
	c.office.Refused("doctor-on-leave", planner, "appointment.open", clinic())
	c.office.Refused("doctor-on-leave", planner, "appointment.reopen", BySession{sessionOn("2030-01-15")})
	c.office.Refused("doctor-on-leave", planner, "appointment.substitute", SubstituteInput{sessionOn("2030-01-16"), "d06"})
}

func TestLeaveRefusesBadInput(t *testing.T) {
	c := rosteredAtHospital(t)
	for _, tc := range []struct {
		code protocol.Code
		in   leaveInput
	}{
		{"doctor-missing", leaveInput{"", "2030-01-14", "2030-01-15", "病假"}},
		{"no-doctor", leaveInput{"nobody", "2030-01-14", "2030-01-15", "病假"}},
		{"to-wrong", leaveInput{"d05", "2030-01-14", "2030-01-13", "病假"}},
		{"to-wrong", leaveInput{"d05", "2030-01-14", "2031-01-15", "病假"}},
		{"to-wrong", leaveInput{"d05", "2029-01-14", "2029-01-15", "病假"}},
		{"reason-missing", leaveInput{"d05", "2030-01-14", "2030-01-15", " "}},
	} {
		c.office.Refused(tc.code, planner, "appointment.add-leave", tc.in)
	}
}
