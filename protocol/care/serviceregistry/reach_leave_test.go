package serviceregistry_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/appointment"
)

func TestTownshipSchedulerEntersAndSeesOnlyItsOwnDoctorsLeave(t *testing.T) {
	w := newTwoTownships(t)
	local := w.employ("local", care.StaffMember{Organisation: "t1", Roles: care.Roles(care.Scheduler)})
	chief := w.employ("chief", care.StaffMember{Organisation: "c1", Roles: care.Roles(care.Scheduler)})
	for _, employer := range []care.ID{"t1", "t2"} {
		w.employ("at-"+employer, care.StaffMember{Organisation: employer, Roles: care.Roles(care.CountyDoctor)})
	}
	county, today := w.County(), w.Now().In(care.Zone).Format("2006-01-02")
	leave := func(doctor string) map[string]string {
		return map[string]string{"doctor": doctor, "from": today, "to": today, "reason": "病假"}
	}
	county.Do(local, "appointment.add-leave", leave("at-t1"))
	county.Refused("other-employer", local, "appointment.add-leave", leave("at-t2"))
	other := appointment.ByID{ID: county.Do(chief, "appointment.add-leave", leave("at-t2")).About.ID}
	county.Refused("other-employer", local, "appointment.cancel-leave", other)
	county.ShowRefused("no-leave", local, "appointment.leave", other)
	if rows := caretest.Show[appointment.TablePage](county, local, "appointment.leaves", nil).Table.Rows; len(rows) != 1 {
		t.Errorf("the township sees %d leaves, want 1", len(rows))
	}
}
