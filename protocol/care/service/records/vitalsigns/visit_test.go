package vitalsigns

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

func TestMeasuredTodayListsTheFirstReadingOfTheLatestPeople(t *testing.T) {
	s := newScene(t)
	readings := 0
	measure := func(person care.ID, status observation.Status) time.Time {
		s.Advance(time.Second)
		readings++
		o := observation.Observation{Person: person, Site: "v01", ObservedAt: s.Now(), Received: s.Now(), Status: status}
		s.station.Seed(observation.ObservationKind.Ref(care.ID(fmt.Sprint("reading", readings))), person, &o)
		return o.ObservedAt
	}
	measure("too-early", observation.Final)
	for n := range maxMeasuredPeople - 1 {
		measure(care.ID(fmt.Sprint("person", n)), observation.Final)
	}
	measure(grandma, observation.EnteredInError)
	first := measure(grandma, observation.Final)
	measure(grandma, observation.Final)

	var list []observation.Observation
	s.station.Look(func(r protocol.Reader) (err error) {
		list, err = MeasuredToday(r)
		return err
	})
	if len(list) != maxMeasuredPeople {
		t.Fatalf("%d people are listed, want %d", len(list), maxMeasuredPeople)
	}
	if list[0].Person != "person0" {
		t.Errorf("the list begins with %s", list[0].Person)
	}
	if last := list[len(list)-1]; last.Person != grandma || !last.ObservedAt.Equal(first) {
		t.Errorf("the list ends with %s at %v, want %s at %v", last.Person, last.ObservedAt, grandma, first)
	}
}
