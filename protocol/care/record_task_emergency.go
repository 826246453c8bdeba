package care

import "xiangyi/protocol"

// OpenEmergency opens an urgent task about t.Person for the village doctor where they are. Raised in the county, as
// from a phone, it goes to their home station and any that they are visiting, and the county's doctors list it at once:
// a station may be offline. What a resident can repeat uses RaiseAlarm instead.
func (t Task) OpenEmergency(d *Deed, id ID) error {
	if err := t.routeEmergency(d); err != nil {
		return err
	}
	return t.Open(d, id, t.StationScopes()...)
}

func (t *Task) routeEmergency(d *Deed) error {
	d.Hurry()
	t.For, t.Site, t.Now = Doctor, d.Site(), true
	if t.Site != protocol.County {
		return nil
	}
	stations, err := UrgentStations(d, t.Person)
	if err != nil {
		return err
	}
	if len(stations) == 0 {
		t.For = CountyDoctor
		return nil
	}
	t.Site, t.Remote = stations[0], true
	if !t.IsDoubt() {
		t.Also = stations[1:]
	}
	return nil
}
