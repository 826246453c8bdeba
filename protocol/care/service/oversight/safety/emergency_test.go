package safety

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/appointment"
)

func TestDoctorClosesComplaintEmergencyOffline(t *testing.T) {
	w := caretest.New(t, caretest.People(), Service(nobody), appointment.Service())
	county, v01 := w.County(), w.Station("v01")
	me := v01.Register("p01", care.Person{Name: "测试甲"})
	offered := func() bool {
		page := caretest.Show[appointment.PersonPage](v01, doctor, "appointment.person", care.AboutPerson{Person: me.ID})
		return page.Alarm != nil
	}
	for round := range 3 { // a closed task must not swallow the next emergency of the day
		v01.Cut()
		v01.Do(me, "safety.complain", Grievance{Title: "其他", Words: "胸口疼得厉害"})
		if !offered() {
			t.Fatalf("round %d: the doctor has no form", round)
		}
		v01.Do(doctor, "appointment.clear-alarm", appointment.ClearInput{Person: me.ID, Finding: "已上门查看"})
		v01.Restore()
		w.Settle()
		if open := minute(w, county, care.Doctor); len(open) > 0 || offered() {
			t.Fatalf("round %d: still open: %q", round, open)
		}
	}
}
