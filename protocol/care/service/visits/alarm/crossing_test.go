package alarm_test

import (
	"testing"

	"xiangyi/protocol/care"
)

func (f *fixture) dispute(person care.ID) {
	f.Settle()
	f.county.StateReason(offDuty, person)
	f.station.Do(doctor, "taking.note", in{"person": person, "name": "氯沙坦", "dose": 50, "often": "qd"})
	f.county.Do(offDuty, "taking.note", in{"person": person, "name": "氯沙坦", "dose": 25, "often": "qd"})
	f.Settle()
}

func TestUntakenCrossingsShareAFewMessages(t *testing.T) {
	f := newFixture(t)
	f.dispute(anna.ID)
	f.dispute(f.register("berta").ID)
	f.wait(29)
	f.messaged()
	f.wait(1)
	f.messaged(doctorCell)
	f.wait(119)
	f.messaged(doctorCell)
	for range 6 {
		f.wait(120)
	}
	f.messaged(doctorCell, dutyCell, dutyCell, dutyCell)
	f.ringing(f.station, 0)
	f.ringing(f.county, 0)
}

func TestTakenCrossingAndOnlineAlertSendNothing(t *testing.T) {
	f := newFixture(t)
	f.dispute(anna.ID)
	f.station.Do(doctor, "today.take", in{"task": f.openTasks()[0].Ref.ID})
	f.station.Do(doctor, "record.state-allergy", in{"person": anna.ID, "allergen": "氯沙坦"})
	f.Settle()
	if n := len(f.openTasks()); n != 2 {
		t.Fatalf("%d tasks, want the dispute and the alert", n)
	}
	f.wait(60)
	f.messaged()
}
