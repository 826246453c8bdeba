package vitalsigns

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/clinical"
)

// skip is a turn in which nothing arrives.
func (s *scene) skip(who care.ID, what observation.What) {
	s.start(who, what)
	s.Advance(time.Minute)
}

func TestUntimedReadingAfterAnEmptyTurn(t *testing.T) {
	skipped := func(s *scene) { s.skip(uncle, observation.Pressure) }
	arrives := func(s *scene) protocol.Ref { s.Advance(time.Second); return s.measure(pressure("120", "80", "70")...) }
	between := func(s *scene) protocol.Ref { skipped(s); s.Advance(SessionLasts); return arrives(s) }
	retried := func(s *scene) { skipped(s); s.start(uncle, observation.Pressure); arrives(s) }
	behind := func(s *scene) { skipped(s); s.start(baby, observation.Pressure); arrives(s) }
	for _, c := range []struct {
		name   string
		before func(*scene)
		change func(*Message, care.ID)
		held   bool
	}{
		{"another's empty turn", skipped, nil, true},
		{"another's empty turn an hour ago", func(s *scene) { skipped(s); s.Advance(time.Hour) }, nil, true},
		{"another device's turn between", func(s *scene) { skipped(s); s.took(baby, warmthOf("36.6")) }, nil, true},
		{"her own empty turn", func(s *scene) { s.skip(grandma, observation.Pressure) }, nil, false},
		{"an empty turn at another device", func(s *scene) { s.skip(uncle, observation.Temperature) }, nil, false},
		{"an answered turn since", retried, nil, true},
		{"an answered turn since, an hour ago", func(s *scene) { retried(s); s.Advance(time.Hour) }, nil, false},
		{"a device that is one reading behind", behind, nil, true},
		{"the same an hour ago", func(s *scene) { behind(s); s.Advance(time.Hour) }, nil, true},
		{"a reading came between the turns", func(s *scene) { between(s) }, nil, true},
		{"it came an hour ago", func(s *scene) { between(s); s.Advance(time.Hour) }, nil, false},
		{"it was assigned to him", func(s *scene) {
			s.station.Do(doctor, "exam.assign", assignForm{Reading: between(s).ID, Person: uncle})
		}, nil, false},
		{"with a time", skipped, func(m *Message, _ care.ID) { m.DeviceTime = m.Received }, false},
		{"with the session", skipped, func(m *Message, session care.ID) { m.Session = session }, false},
		{"not from a memory", skipped, func(m *Message, _ care.ID) { m.Live = true }, true},
	} {
		s := newScene(t)
		c.before(s)
		session := s.start(grandma, observation.Pressure)
		filed := false
		for range 3 {
			s.Advance(time.Second)
			m := s.message(pressure("130", "80", "70")...)
			if c.change != nil {
				c.change(&m, session)
			}
			filed = s.send(m) == observation.ObservationKind.Ref(session) || filed
		}
		if filed == c.held {
			t.Errorf("%s: filed is %t", c.name, filed)
		}
	}
}

func TestResidentConfirmsADoubtedReading(t *testing.T) {
	s := newScene(t)
	earlier := s.start(uncle, observation.Pressure)
	s.Advance(time.Minute)
	session := s.start(grandma, observation.Pressure)
	page := func() Wait { return caretest.Show[Wait](s.station, resident(grandma), Waits, sessionInput{session}) }
	his := s.measure(pressure("120", "80", "70")...)
	s.Advance(time.Minute)
	hers := s.measure(pressure("205", "125", "80")...)
	offer := page().Offer
	if offer == nil || offer.Reading != hers.ID || offer.Figures[0].Figure != "205/125" {
		t.Fatalf("offered %+v", offer)
	}
	caretest.PagesOf(t, Service()).Says("exam/wait", "-offer", page(),
		[]string{"205/125", "和您刚测出的数一样吗", `action="/do/exam.confirm"`}, []string{"Yes, I just measured this"})
	s.station.Refused("no-session", resident(uncle), Confirm, Confirmation{earlier, hers.ID})
	if _, err := s.station.Try(resident(uncle), Confirm, offer.Confirmation); err == nil {
		t.Error("somebody else confirmed it")
	}
	s.station.Do(resident(grandma), Confirm, offer.Confirmation)
	if r := page().Result; r == nil || r.ID != hers.ID {
		t.Errorf("the result is %+v", r)
	}
	if alarm := task(s.station, alarmTask(hers.ID)); !alarm.Now || alarm.Person != grandma {
		t.Errorf("her alarm is %+v", alarm)
	}
	if a, b := task(s.station, assignTask(hers.ID)), task(s.station, assignTask(his.ID)); a.State != "done" || b.State != "open" {
		t.Errorf("the task of her reading is %s, and that of his %s", a.State, b.State)
	}
	s.station.Refused("no-session", resident(grandma), Confirm, Confirmation{session, his.ID})

	session = s.start(grandma, observation.Pressure)
	unconfirmed := s.measure(pressure("130", "80", "70")...)
	s.Advance(SessionLasts)
	if w := page(); w.Offer != nil || w.Unsure() == nil {
		t.Errorf("three minutes later the page is %+v", w)
	}
	s.station.Refused("no-session", resident(grandma), Confirm, Confirmation{session, unconfirmed.ID})
}

func TestASkippedMeasurementCostsOnePress(t *testing.T) {
	s := newScene(t)
	s.skip(uncle, observation.Pressure)
	session := s.start(grandma, observation.Pressure)
	held := s.measure(pressure("130", "80", "70")...)
	if caretest.Show[Wait](s.station, resident(grandma), Waits, sessionInput{session}).Offer == nil {
		t.Error("the kiosk does not say that a reading came")
	}

	people := caretest.Show[AssignPage](s.station, doctor, "exam.assigning", assignInput{Reading: held.ID}).People.Options
	if len(people) != 2 || people[0].Value != string(grandma) || !people[0].Checked || people[1].Value != string(uncle) {
		t.Fatalf("offered %+v", people)
	}
	s.station.Do(doctor, "exam.assign", assignForm{Reading: held.ID, Person: grandma})
	if got := task(s.station, assignTask(held.ID)); got.State != "done" {
		t.Errorf("the task is %s", got.State)
	}
	s.Advance(time.Minute)
	s.took(uncle, pressure("120", "80", "70")...) // her turn has its reading, so the doubt does not pass on
}

func TestHeldReadingIsAssessedForThePeopleOfItsTurns(t *testing.T) {
	for _, c := range []struct {
		name  string
		turns func(*scene)
		rings bool
	}{
		{"an infant's turn for something else", func(s *scene) { s.start(baby, observation.Temperature) }, true},
		{"an infant's turn after an empty one", func(s *scene) { s.skip(uncle, observation.Pulse); s.start(baby, observation.Pulse) }, true},
		{"an infant's empty turn before", func(s *scene) { s.skip(baby, observation.Pulse); s.start(uncle, observation.Pulse) }, true},
		{"an infant's turn that just ran out", func(s *scene) { s.skip(baby, observation.Pulse); s.Advance(SessionLasts) }, true},
		{"an infant's turn an hour ago", func(s *scene) { s.skip(baby, observation.Pulse); s.Advance(time.Hour) }, false},
		{"an adult's turn", func(s *scene) { s.start(uncle, observation.Temperature) }, false},
	} {
		s := newScene(t)
		c.turns(s)
		held := s.measure(Reading{Code: observation.CodePulse, Value: "70", Unit: "/min"})
		if held.Kind != KindHeld {
			t.Errorf("%s: the reading was filed", c.name)
			continue
		}
		if got := task(s.station, assignTask(held.ID)); got.Now != c.rings || c.rings && !strings.Contains(got.Subject, "70") {
			t.Errorf("%s: urgent %v, with the sign %q", c.name, got.Now, got.Subject)
		}
	}
}

func TestChestPainAfterACriticalReadingTakesOneTap(t *testing.T) {
	s := newScene(t)
	id := s.start(grandma, observation.Pressure)
	s.measure(pressure("205", "125", "80")...)
	in := observationInput{Observation: id}
	page := caretest.Show[Result](s.station, resident(grandma), "exam.urgent", in)
	if !strings.Contains(strings.Join(page.Alarm.Lines, ""), "胸痛") || page.Alarm.ChestPain.Action != "/do/exam.report-chest-pain" {
		t.Errorf("the page has %+v", page.Alarm)
	}
	if _, err := s.station.Try(resident(uncle), reportChestPain.Name, in); err == nil {
		t.Error("somebody else reported it")
	}
	s.station.Do(resident(grandma), reportChestPain.Name, in)
	s.station.Look(func(r protocol.Reader) error {
		alarms, err := care.OpenAlarms(r, grandma)
		if len(alarms) != 1 || !strings.Contains(alarms[0].Value.Sign(), "胸痛") || !strings.Contains(alarms[0].Value.Sign(), "205/125") {
			t.Errorf("alarms: %+v", alarms)
		}
		return err
	})
}

func TestHeldReadingCountsInTheChecksOfThePeopleOfItsTurns(t *testing.T) {
	s := newScene(t)
	s.skip(uncle, observation.Pressure)
	s.start(grandma, observation.Pressure)
	s.Advance(time.Second)
	held := s.measure(pressure("80", "45", "70")...)
	expect := func(when string, person care.ID, want int) {
		t.Helper()
		s.station.Look(func(r protocol.Reader) error {
			facts, err := chart.FactsOf(r, []care.Service{Service()}, person)
			if got := facts.HeldVitals[clinical.VitalSystolic]; len(got) != want || want > 0 && got[0].Value != 80 {
				t.Errorf("%s, %s has the held pressures %+v", when, person, got)
			}
			return err
		})
	}
	expect("while it is held", grandma, 1)
	expect("while it is held", uncle, 1)
	expect("while it is held", baby, 0)
	s.station.Do(doctor, "exam.assign", assignForm{Reading: held.ID, Person: grandma})
	expect("once it is hers", uncle, 0)
}
