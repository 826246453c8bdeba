package care

import "xiangyi/protocol"

// OpenEmergency opens an urgent task about t.Person for the village doctor where they are. Raised in the county, as
// from a phone, it goes to their home station, and the county's doctors see it at once: that station may be offline.
// What a resident can repeat uses RaiseAlarm instead.
func (t Task) OpenEmergency(d *Deed, id ID) error {
	if err := t.routeEmergency(d); err != nil {
		return err
	}
	if t.Site == protocol.County {
		return t.Open(d, id)
	}
	return t.Open(d, id, protocol.SiteScope(t.Site))
}

func (t *Task) routeEmergency(d *Deed) error {
	d.Hurry()
	t.For, t.Site, t.Now = Doctor, d.Site(), true
	if t.Site != protocol.County {
		return nil
	}
	p, err := ReadOrNone[Person](d, ResidentRef(t.Person))
	if err != nil {
		return err
	}
	if p.Home == "" || p.Home == protocol.County {
		t.For = CountyDoctor
	} else {
		t.Site, t.Remote = p.Home, true
	}
	return nil
}
