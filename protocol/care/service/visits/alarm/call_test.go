package alarm_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/alarm"
)

func (f *fixture) call(who care.Actor) {
	who.Terminal = "kiosk"
	f.station.Do(who, "identity.call", nil)
	f.Settle()
}

func TestACallSharesItsPatientsAlarm(t *testing.T) {
	visitor := care.Actor{Role: care.Visitor}
	atKiosk := func(f *fixture) {
		f.station.Do(care.Machine("alarm"), alarm.ActAtKiosk, care.KioskDanger{Terminal: "kiosk", Flag: "RF02"})
		f.Settle()
	}
	reported := func(f *fixture) { f.say(f.station, anna, fit) }
	calls := func(f *fixture) { f.call(anna) }
	for name, steps := range map[string][2]func(*fixture){
		"alarm first": {reported, calls},
		"call first":  {calls, reported},
		"a visitor":   {atKiosk, func(f *fixture) { f.call(visitor) }},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			steps[0](f)
			f.wait(1)
			steps[1](f)
			f.wait(1)
			f.messaged(doctorCell)
			f.wait(4)
			f.messaged(doctorCell)
			f.station.Do(doctor, "today.take", in{"task": f.ringing(f.station, 2).ID})
			f.Settle()
			f.ringing(f.station, 0)
			f.wait(10)
			f.messaged(doctorCell)
			state, err := identity.State(t.Context(), f.station.Engine, "kiosk")
			if err != nil {
				t.Fatal(err)
			}
			if state.Call == identity.BellRinging {
				t.Error("the kiosk still says that it rings")
			}
		})
	}
}

func TestTheDutyDoctorTakesACallWithItsAlarm(t *testing.T) {
	f := newFixture(t)
	f.say(f.station, anna, fit)
	f.call(anna)
	f.wait(2)
	f.wait(5)
	f.county.Do(onDuty, "today.take", in{"task": f.ringing(f.county, 2).ID})
	f.Settle()
	f.wait(1)
	f.ringing(f.station, 0)
	f.messaged(doctorCell, doctorCell, dutyCell)
}

func TestACallThatMayBeSomebodyElsesRingsByItself(t *testing.T) {
	for _, annaToo := range []bool{false, true} {
		f := newFixture(t)
		f.say(f.station, anna, fit)
		f.call(f.register("berta"))
		if annaToo {
			f.call(anna)
		}
		f.wait(2)
		f.messaged(doctorCell, doctorCell)
		f.station.Do(doctor, "today.take", in{"task": f.ringing(f.station, 2).ID})
		f.ringing(f.station, 1)
	}
}

func TestTakingACallLeavesItsPatientsAlarmRinging(t *testing.T) {
	f := newFixture(t)
	f.say(f.station, anna, fit)
	f.call(anna)
	f.station.Do(doctor, "identity.answer", in{"terminal": "kiosk"})
	f.Settle()
	f.ringing(f.station, 1)
	f.wait(2)
	f.messaged(doctorCell)
}

func TestAnotherSignAtAKioskLeavesTheEarlierAlarm(t *testing.T) {
	f := newFixture(t)
	raise := func(flag string) {
		f.station.Do(care.Machine("alarm"), alarm.ActAtKiosk, care.KioskDanger{Terminal: "kiosk", Flag: flag})
		f.Settle()
	}
	raise("RF02")
	raise("RF03")
	f.station.Do(doctor, "today.take", in{"task": f.ringing(f.station, 2).ID})
	f.Settle()
	f.ringing(f.station, 1)
}
