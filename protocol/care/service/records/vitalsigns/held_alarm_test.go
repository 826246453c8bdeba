package vitalsigns

import (
	"fmt"
	"iter"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/observation"
)

func (s *scene) heldTasks(want int) (tasks []care.Found[care.Task]) {
	s.t.Helper()
	s.station.Look(func(r protocol.Reader) (err error) {
		tasks, err = care.TaskType{Reason: TaskAssign, For: []care.Role{care.Doctor}}.List(r, "v01")
		return err
	})
	if len(tasks) != want {
		s.t.Fatalf("%d tasks are open, want %d", len(tasks), want)
	}
	return tasks
}

func (s *scene) holdLater(readings ...Reading) care.ID {
	s.Advance(time.Minute)
	return s.measure(readings...).ID
}

func TestACriticalReadingRingsWithItsValues(t *testing.T) {
	s := newScene(t)
	for want, readings := range map[string][]Reading{
		"血压 205/80 mmHg": pressure("205", "80", "70"),
		"体温 33.5 ℃":      append(pressure("120", "80", "70"), warmthOf("33.5")),
	} {
		if got := task(s.station, alarmTask(s.took(grandma, readings...))); got.Sign() != want || got.Alarm.At.IsZero() {
			t.Errorf("%+v, want the sign %s", got, want)
		}
	}
}

func TestHeldAlarmsOfOneDeviceShareATaskUntilTheLastIsDone(t *testing.T) {
	s := newScene(t)
	s.station.Cut()
	first, second := s.holdLater(warmthOf("31.0")), s.holdLater(warmthOf("33.5"))
	repeat := s.holdLater(warmthOf("33.5"))
	got := s.heldTasks(1)[0].Value
	if got.Sign() != "体温 33.5 ℃ | 体温 31.0 ℃" || got.Alarm.Renewals != 1 || got.Path != heldPath(second) {
		t.Errorf("a new value rings again, and its repeat does not: %+v", got)
	}
	s.station.Do(doctor, "exam.discard", Discard{Reading: first, Reason: "试机"})
	s.station.Do(doctor, "exam.assign", Assign{repeat, grandma})
	left := s.heldTasks(1)[0]
	if left.Ref.ID != assignTask(second) || left.Value.Path != heldPath(second) || left.Value.Sign() != "体温 33.5 ℃" {
		t.Errorf("for the reading that is left: %+v", left.Value)
	}
	last := s.holdLater(warmthOf("41.0"))
	items, err := s.station.Next(t.Context(), s.station.Last()-1, 1, nil)
	if err != nil {
		t.Fatal(err)
	}
	if lane := items[0].Change.Lane; lane != protocol.Urgent {
		t.Errorf("the next alarm leaves in lane %d", lane)
	}
	elsewhere := s.message(warmthOf("41.0"))
	elsewhere.Device = "thermo"
	other := s.send(elsewhere).ID
	for i, id := range []care.ID{other, last, second} {
		s.heldTasks([]int{2, 1, 1}[i])
		s.station.Do(doctor, "exam.discard", Discard{Reading: id, Reason: "试机"})
	}
	s.heldTasks(0)
}

func TestOnlyListedCriticalReadingsAreDiscardedTogether(t *testing.T) {
	s := newScene(t)
	var newest care.ID
	for i := range maxListed + 3 {
		newest = s.holdLater(warmthOf(protocol.Decimal(fmt.Sprintf("%.1f", 26+float64(i)/10))))
	}
	page := caretest.Show[AssignPage](s.station, doctor, "exam.assigning", assignInput{Reading: newest})
	if len(page.Critical) != maxListed || page.MoreCritical != 2 {
		t.Fatalf("%d are listed and %d announced", len(page.Critical), page.MoreCritical)
	}
	s.holdLater(warmthOf("34.0"))
	s.station.Do(doctor, "exam.discard", discardForm{Reading: newest, Reason: "室温", Listed: page.Listed()})
	if got := s.heldTasks(1)[0].Value.Sign(); got != "体温 34.0 ℃ | 体温 26.1 ℃ | 体温 26.0 ℃" {
		t.Errorf("left: %s", got)
	}
}

func TestALateReadingLeavesTheTurnOpenAndTheDoctorChoosesItsTime(t *testing.T) {
	for _, useArrival := range []bool{false, true} {
		s := newScene(t)
		turn := s.start(grandma, observation.Pressure)
		late := s.message(pressure("114", "74", "70")...)
		late.DeviceTime, late.OffsetMS = s.Now().Add(-25*time.Minute), new(int64)
		held := s.send(late)
		if got := s.measure(pressure("196", "118", "70")...); got != observation.ObservationKind.Ref(turn) {
			t.Fatalf("her own reading became %v", got)
		}
		s.station.Do(doctor, "exam.assign", assignForm{Reading: held.ID, Person: uncle, UseArrivalTime: useArrival})
		want := map[bool]time.Time{false: late.DeviceTime, true: late.Received}[useArrival]
		if got := observationAt(s.station, held.ID).ObservedAt; !got.Equal(want) {
			t.Errorf("dated %v, want %v", got, want)
		}
	}
}

func TestALateReadingIsHeldWhileTheStationDoubtsItsClock(t *testing.T) {
	s := newScene(t)
	s.station.SetClock(protocol.ClockState{Suspect: true})
	s.start(grandma, observation.Pressure)
	late := s.message(pressure("114", "74", "70")...)
	late.DeviceTime, late.OffsetMS = s.Now().Add(-time.Minute), new(int64)
	if got := s.send(late); got.Kind != KindHeld {
		t.Errorf("became a %s", got.Kind)
	}
}

func TestAssigningATakenAlarmDoesNotRingAgain(t *testing.T) {
	for taker, want := range map[care.ID]care.ID{doctor.ID: doctor.ID, "d-other": "", "": ""} {
		s := newScene(t)
		id := s.holdLater(warmthOf("33.5"))
		held := s.heldTasks(1)[0]
		held.Value.TakenBy = taker
		s.station.Seed(held.Ref, "", &held.Value)
		s.station.Do(doctor, "exam.assign", Assign{id, grandma})
		if got := task(s.station, alarmTask(id)); got.State != "open" || got.TakenBy != want {
			t.Errorf("taken by %q while held: %+v", taker, got)
		}
	}
}

func TestAResidentWithoutATemperatureIsWarnedOfHypothermia(t *testing.T) {
	for what, want := range map[observation.What]bool{observation.Temperature: true, observation.Pressure: false} {
		s := newScene(t)
		page := caretest.Show[Wait](s.station, resident(grandma), Waits, sessionInput{s.start(grandma, what)})
		if got := page.NoResult() != nil; got != want {
			t.Errorf("%s: warned %t", what, got)
		}
	}
}

// scanCounter counts the records that scans yield.
type scanCounter struct {
	protocol.Reader
	records int
}

func (c *scanCounter) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		for rec, err := range c.Reader.Scan(q) {
			if c.records++; !yield(rec, err) {
				return
			}
		}
	}
}

func TestAFloodOfCriticalReadingsReadsABoundedNumberEach(t *testing.T) {
	s := newScene(t)
	var last care.ID
	for range 3 * maxCompared {
		s.Advance(time.Second)
		last = s.measure(warmthOf("41.0")).ID
	}
	if task := s.heldTasks(1)[0].Value; task.Alarm.Renewals != 0 {
		t.Errorf("a repeated value rang %d more times", task.Alarm.Renewals)
	}
	s.station.Look(func(r protocol.Reader) error {
		h, _, err := care.Read(r, HeldKind, last)
		if err != nil {
			return err
		}
		counter := &scanCounter{Reader: r}
		repeated, err := repeatsAlarm(counter, last, &h)
		if !repeated || counter.records > maxCompared+1 {
			t.Errorf("repeated is %v after %d records", repeated, counter.records)
		}
		return err
	})
}
