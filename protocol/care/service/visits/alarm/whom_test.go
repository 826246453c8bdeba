package alarm_test

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// queueBehindAnother gives anna the number 2, and an alarm.
func (f *fixture) queueBehindAnother() {
	f.station.Do(nurse, "visit.check-in", in{"person": f.register("bert").ID})
	f.station.Do(nurse, "visit.check-in", in{"person": anna.ID})
	f.criticalReading()
}

func TestAnAlarmHasItsPatientsPlaceInTheQueue(t *testing.T) {
	f := newFixture(t)
	f.queueBehindAnother()
	expect := func(when string, room int, waiting bool) {
		t.Helper()
		if got := f.ringing(f.station, 1); got.Number != 2 || got.Room != room || got.Waiting != waiting {
			t.Errorf("%s: number %d, room %d, waiting %t", when, got.Number, got.Room, got.Waiting)
		}
	}
	expect("before the call", 0, true)
	f.station.Do(doctor, "visit.call", in{"person": anna.ID, "room": 1})
	expect("after the call", 1, false)
	f.visit(doctor)
	expect("after the visit", 0, false)
}

func TestAReportsAlarmSaysForWhomAndFromWhere(t *testing.T) {
	f := newFixture(t)
	f.criticalResult(1)
	if got := f.ringing(f.station, 1); !got.Unqueued || got.Issuer != "县医院" || got.Sign != mask.Call("Ms anna")+" 电解质" {
		t.Errorf("at home: unqueued %t, issuer %q, sign %q", got.Unqueued, got.Issuer, got.Sign)
	}
	f.station.Do(nurse, "visit.check-in", in{"person": anna.ID})
	if got := f.ringing(f.station, 1); got.Unqueued || got.Number != 1 || !got.Waiting || got.Sign != "电解质" {
		t.Errorf("in the queue: unqueued %t, number %d, waiting %t, sign %q", got.Unqueued, got.Number, got.Waiting, got.Sign)
	}
}

func TestAReportsAlarmNamesNobodyWithoutHealthConsent(t *testing.T) {
	f := newFixture(t)
	f.station.Seed(care.ConsentRef(anna.ID, care.ConsentHealth), anna.ID, &care.Consent{
		Person: anna.ID, Purpose: care.ConsentHealth, At: f.Now().Add(time.Second),
	})
	f.Settle()
	f.criticalResult(1)
	if got := f.ringing(f.station, 1); got.Sign != "电解质" {
		t.Errorf("the sign is %q", got.Sign)
	}
}

func TestABarAboveAnotherPatientSaysSo(t *testing.T) {
	inBothLanguages(t, func(f *fixture, first webtest.Tab, lang screen.Lang, pick func(zh, en string) string) {
		f.queueBehindAnother()
		other := says(".alarm", pick("其他患者", "Another patient"))
		desk := f.serve(first, pagetest.On(care.Desk, lang), doctor)
		desk.Await(says(".alarm", pick("2 号 · 候诊中", "No. 2 · waiting")) + " && !" + other)
		desk.Open("/record/summary/anna")
		desk.Await(says(".alarm", "225/130") + " && !" + other)
		desk.Open("/record/summary/bert")
		desk.Await(other)
		f.station.Do(doctor, "visit.call", in{"person": anna.ID, "room": 1})
		f.Advance(time.Minute)
		desk.Await(says(".alarm", pick("2 号 · 1 号诊室", "No. 2 · room 1")) + " && " + other)
		desk.Check("other", "", "")
	})
}

func TestThreeBarsLeaveThePatientInView(t *testing.T) {
	first, f := webtest.Browser(t, 1366, 768), newFixture(t)
	for _, id := range []care.ID{"bert", "carl", "dora"} {
		f.say(f.station, f.register(id), fit)
	}
	f.Settle()
	desk := f.serve(first, pagetest.On(care.Desk, screen.Chinese), doctor)
	desk.Open("/record/summary/anna")
	desk.Await(`(() => {
		document.querySelector('main').style.minHeight = '200vh';
		scrollTo(0, 400);
		const onTop = (e) => {
			const r = e.getBoundingClientRect();
			return [r.top + 2, r.bottom - 2].every((y) => e.contains(document.elementFromPoint(r.left + r.width / 2, y)));
		};
		const wanted = [...document.querySelectorAll('.alarm[data-rings], .patient-bar, .menu-find')];
		return scrollY === 400 && wanted.length === 5 && wanted.every(onTop);
	})()`)
	desk.Check("three", "", "")
}
