package exam

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// skip is a turn in which nothing arrives.
func (s *scene) skip(who care.ID, what What) {
	s.start(who, what)
	s.Advance(time.Minute)
}

func TestUntimedReadingAfterAnEmptyTurn(t *testing.T) {
	skipped := func(s *scene) { s.skip(uncle, Pressure) }
	for _, c := range []struct {
		name   string
		before func(*scene)
		change func(*Message, care.ID)
		held   int // of three readings in a row
	}{
		{"another's empty turn", skipped, nil, 1},
		{"two empty turns", func(s *scene) { skipped(s); s.skip(baby, Pressure) }, nil, 2},
		{"another device's turn between", func(s *scene) { skipped(s); s.took(baby, warmthOf("36.6")) }, nil, 1},
		{"her own empty turn", func(s *scene) { s.skip(grandma, Pressure) }, nil, 0},
		{"an empty turn at another device", func(s *scene) { s.skip(uncle, Temperature) }, nil, 0},
		{"an answered turn since", func(s *scene) { skipped(s); s.took(uncle, pressure("120", "80", "70")...) }, nil, 0},
		{"its reading came between the turns", func(s *scene) {
			skipped(s)
			s.Advance(SessionLasts)
			s.measure(pressure("120", "80", "70")...)
			s.Advance(time.Minute)
		}, nil, 0},
		{"with a time", skipped, func(m *Message, _ care.ID) { m.DeviceTime = m.Received }, 0},
		{"with the session", skipped, func(m *Message, session care.ID) { m.Session = session }, 0},
		{"not from a memory", skipped, func(m *Message, _ care.ID) { m.Live = true }, 1},
	} {
		s := newScene(t)
		c.before(s)
		session := s.start(grandma, Pressure)
		held := 0
		for ; held < 3; held++ {
			s.Advance(time.Second)
			m := s.message(pressure("130", "80", "70")...)
			if c.change != nil {
				c.change(&m, session)
			}
			if s.send(m) == Ref(session) {
				break
			}
		}
		if held != c.held {
			t.Errorf("%s: %d held, want %d", c.name, held, c.held)
		}
	}
}

func TestASkippedMeasurementCostsOnePress(t *testing.T) {
	s := newScene(t)
	s.skip(uncle, Pressure)
	session := s.start(grandma, Pressure)
	held := s.measure(pressure("130", "80", "70")...)
	if caretest.Show[Wait](s.station, resident(grandma), Waits, sessionInput{session}).Unsure() == nil {
		t.Error("the kiosk does not say that a reading came")
	}
	s.Advance(time.Minute)
	s.took(uncle, pressure("120", "80", "70")...) // the doubt does not pass to the next turn

	people := caretest.Show[AssignPage](s.station, doctor, "exam.assigning", assignInput{Reading: held.ID}).People.Options
	if len(people) != 2 || people[0].Value != string(grandma) || !people[0].Checked || people[1].Value != string(uncle) {
		t.Fatalf("offered %+v", people)
	}
	s.station.Do(doctor, "exam.assign", assignForm{Reading: held.ID, Person: grandma})
	if got := task(s.station, assignTask(held.ID)); got.State != "done" {
		t.Errorf("the task is %s", got.State)
	}
}

func TestHeldReadingIsAssessedForThePeopleOfItsTurns(t *testing.T) {
	for _, c := range []struct {
		name  string
		turns func(*scene)
		rings bool
	}{
		{"an infant's turn for something else", func(s *scene) { s.start(baby, Temperature) }, true},
		{"an infant's turn after an empty one", func(s *scene) { s.skip(uncle, Pulse); s.start(baby, Pulse) }, true},
		{"an infant's empty turn before", func(s *scene) { s.skip(baby, Pulse); s.start(uncle, Pulse) }, true},
		{"an infant's turn that just ran out", func(s *scene) { s.skip(baby, Pulse); s.Advance(SessionLasts) }, true},
		{"an infant's turn an hour ago", func(s *scene) { s.skip(baby, Pulse); s.Advance(time.Hour) }, false},
		{"an adult's turn", func(s *scene) { s.start(uncle, Temperature) }, false},
	} {
		s := newScene(t)
		c.turns(s)
		held := s.measure(Reading{Code: codePulse, Value: "70", Unit: "/min"})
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
	id := s.start(grandma, Pressure)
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
