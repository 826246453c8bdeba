package alarm_test

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/alarm"
)

func TestAnUntakenAlarmWidensItsCircle(t *testing.T) {
	f := newFixture(t)
	f.say(f.county, anna, fit) // from a phone
	f.ringing(f.station, 1)
	for _, step := range []struct {
		minutes int
		phones  []string
		portal  []care.ID
	}{
		{1, nil, []care.ID{"n01"}},
		{1, []string{doctorCell}, []care.ID{"n01"}},
		{4, []string{doctorCell}, []care.ID{"n01"}},
		{1, []string{doctorCell, doctorCell, dutyCell}, []care.ID{"d01", "n01"}},
		{10, []string{doctorCell, doctorCell, dutyCell, doctorCell, dutyCell}, []care.ID{"d01", "d02", "n01"}},
	} {
		f.say(f.county, anna, chestPain) // neither postpones a step nor repeats one
		f.wait(step.minutes)
		f.messaged(step.phones...)
		if got := slices.Sorted(slices.Values(f.ringing(f.county, 1).Clinicians)); !slices.Equal(got, step.portal) {
			t.Errorf("after %v it rings for %v, want %v", step.phones, got, step.portal)
		}
	}
	task := in{"task": f.ringing(f.county, 1).ID}
	f.county.Do(onDuty, "today.take", task)
	f.wait(29)
	f.ringing(f.station, 0)
	f.messaged(doctorCell, doctorCell, dutyCell, doctorCell, dutyCell)
	f.county.Do(onDuty, "today.give-back", task)
	f.wait(0)
	f.ringing(f.station, 1)
	f.messaged(doctorCell, doctorCell, dutyCell, doctorCell, dutyCell, doctorCell, dutyCell)
}

func TestTheDutyListStandsInForADoctorWhoCannotBeReached(t *testing.T) {
	f := newFixture(t)
	f.withoutPhone(doctor.ID)
	f.say(f.station, anna, fit)
	f.wait(2)
	f.messaged(dutyCell)

	f = newFixture(t)
	f.say(f.station, anna, fit)
	f.wait(2)
	n := f.messaged(doctorCell)[0]
	f.county.Seed(protocol.Ref{Kind: care.KindDelivery, ID: "refused"}, "", care.Delivery{
		To: "sms", About: care.NoticeRef(n.About, n.Reason), State: care.DeliveryParked, At: f.Now(),
	})
	f.wait(0)
	f.messaged(doctorCell, dutyCell)
}

func TestWithoutADutyListCountyDoctorsHearIt(t *testing.T) {
	f := newFixture(t)
	f.withoutPhone(onDuty.ID)
	f.say(f.station, anna, fit)
	f.wait(2)
	f.wait(5)
	if got := f.ringing(f.county, 1).Clinicians; !slices.Contains(got, offDuty.ID) {
		t.Errorf("it rings for %v", got)
	}
	f.county.Look(func(r protocol.Reader) error {
		gaps, err := alarm.ReadGaps(r)
		if want := (alarm.Gaps{NoDuty: true, NoAddress: true, NoPhone: 3}); gaps != want {
			t.Errorf("gaps %+v, want %+v", gaps, want)
		}
		return err
	})
}

func TestALocumIsCalledWhateverThePatientAgreedTo(t *testing.T) {
	f := newFixture(t)
	today := f.Now().Format(time.DateOnly)
	f.county.Seed(care.LocumRef("v01", neighbour.ID), "", care.Locum{
		Doctor: neighbour.ID, Site: "v01", Periods: []care.LocumPeriod{{From: today, Until: today}},
	})
	f.county.Do(supervisor, "alarm.set-contact", alarm.Contact{Staff: neighbour.ID, Phone: "+86 138 0000 0912"})
	ben := f.station.Register("ben", care.Person{Name: "Ben"})
	f.station.Do(care.Machine("alarm"), care.RaiseAlarmAction, care.AlarmReport{Person: ben.ID, Flag: "RF01"})
	f.Settle()
	f.wait(2)
	f.messaged(doctorCell, "13800000912")
	f.county.Do(neighbour, "today.take", in{"task": f.ringing(f.county, 1).ID})
	caretest.Show[any](f.county, neighbour, "appointment.person", in{"person": ben.ID})
}

func TestAVisitorsAlarmIsOneTaskAtTwoStations(t *testing.T) {
	f := newFixture(t)
	visited := f.Station("v02")
	f.county.Do(supervisor, "alarm.set-contact", alarm.Contact{Staff: neighbour.ID, Phone: "13800000912"})
	f.say(f.county, anna, fit)
	item := f.ringing(f.county, 1)
	item.Task.Also = []protocol.Site{"v02"}
	f.county.Seed(protocol.Ref{Kind: care.KindTask, ID: item.ID}, "", item.Task)
	f.wait(2)
	f.messaged(doctorCell, "13800000912")
	visited.Do(neighbour, "today.take", in{"task": f.ringing(visited, 1).ID})
	f.Settle()
	f.ringing(f.station, 0)
}

func TestAnAlarmFromAnotherStationIsKnownToBeInTheCounty(t *testing.T) {
	f := newFixture(t)
	visited := f.Station("v02")
	f.station.Cut()
	f.say(f.station, anna, fit)
	if item := f.ringing(f.station, 1); item.InCounty() {
		t.Error("the county has an alarm that was not sent")
	}
	f.station.Restore()
	f.Settle()
	item := f.ringing(f.county, 1)
	item.Task.Also = []protocol.Site{"v02"}
	f.county.Seed(care.TaskKind.Ref(item.ID), "", item.Task)
	f.Settle()
	if item := f.ringing(visited, 1); !item.Relayed || !item.InCounty() {
		t.Errorf("the other station takes it for unsent: %+v", item)
	}
}

func TestAnAlarmTakenOfflineReachesNoPhone(t *testing.T) {
	f := newFixture(t)
	f.station.Cut()
	f.say(f.station, anna, fit)
	f.station.Do(doctor, "today.take", in{"task": f.ringing(f.station, 1).ID})
	f.wait(50)
	f.station.Do(doctor, "today.take", in{"task": f.ringing(f.station, 1).ID}) // still with the patient
	f.wait(10)
	f.station.Restore()
	f.Settle()
	f.wait(10)
	f.messaged()
}

func TestAnUpgradeRingsForNoOldTask(t *testing.T) {
	f := newFixture(t)
	f.BeforeUpgrade(func() {
		f.storeAsReleased("old-1", f.Now())
		f.storeAsReleased("old-2", f.Now()) // the county joins the two
	})
	f.wait(10)
	f.FinishUpgrade()
	f.wait(10)
	f.ringing(f.station, 0)
	f.ringing(f.county, 0)
	f.messaged()
	if open := f.openTasks(); len(open) != 1 {
		t.Fatalf("the old alarms are in %d tasks", len(open))
	}
	f.storeAsReleased("new", f.Now().AddDate(1, 0, 0)) // that station's clock is a year ahead
	f.wait(1)
	f.wait(1)
	f.messaged(doctorCell)
}

func TestBadSettingsAreRefused(t *testing.T) {
	f := newFixture(t)
	for code, timing := range map[protocol.Code]alarm.Timing{
		"bad-minutes": {Doctor: 1, Duty: 61, Repeat: 1},
		"bad-address": {Doctor: 1, Duty: 1, Repeat: 1, Address: "https://county.example/a"},
	} {
		f.county.Refused(code, supervisor, "alarm.set-timing", timing)
	}
	for code, contact := range map[protocol.Code]alarm.Contact{
		"no-staff":          {Phone: dutyCell},
		"bad-phone":         {Staff: offDuty.ID, Phone: "5550301", OnDuty: true},
		"phone-missing":     {Staff: doctor.ID},
		"not-county-doctor": {Staff: doctor.ID, Phone: doctorCell, OnDuty: true},
	} {
		f.county.Refused(code, supervisor, "alarm.set-contact", contact)
	}
}

func TestAParkedMessageDoesNotEndTheRounds(t *testing.T) {
	f := newFixture(t)
	f.withoutPhone(doctor.ID)
	f.say(f.station, anna, fit)
	f.wait(2)
	phones := []string{dutyCell}
	for round := range 4 {
		for _, n := range f.messaged(phones...) {
			f.county.Seed(protocol.Ref{Kind: care.KindDelivery, ID: care.ID(n.Reason)}, "", care.Delivery{
				To: "sms", About: care.NoticeRef(n.About, n.Reason), State: care.DeliveryParked, At: f.Now(),
			})
		}
		f.wait(min(round, 1) * 10)
		phones = append(phones, dutyCell)
	}
	f.messaged(phones...)
}
