package vitalsigns

import (
	"slices"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestThePortalListsAVillageDoctorsOwnStation(t *testing.T) {
	people := village()
	for _, k := range caretest.People().Kinds {
		if !slices.ContainsFunc(people.Kinds, func(own care.Kind) bool { return own.Kind == k.Kind }) {
			people.Kinds = append(people.Kinds, k)
		}
	}
	w := caretest.New(t, people, Service())
	s := &scene{World: w, t: t, station: w.Station("v01")}
	s.station.Do(care.Machine("clerk"), "village.settle", villager{grandma, care.Person{Name: "石大妹", Birth: "1958-03-02"}, true})
	s.station.Do(care.Machine("clerk"), "village.agree", wish{grandma, true})
	id := s.took(grandma, pressure("190", "112", "90")...)
	s.Settle()
	s.County().Employ(doctor, "v01")
	list := caretest.Show[Readings](s.County(), doctor, "exam.readings", readingsInput{})
	if list.Site != "v01" || len(list.Alarms) != 1 || list.Alarms[0].ID != id {
		t.Errorf("the portal shows %q with the alarms %+v", list.Site, list.Alarms)
	}
}
