package appointment

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// A visit makes a doctor and their department somebody's for some time before and after it.
const (
	caredBefore = 60 * 24 * time.Hour
	caredAfter  = 90 * 24 * time.Hour
)

// cares tells whether somebody is or was lately to be seen by a doctor or their department, or is at home at the doctor's station.
func cares(r protocol.Reader, who protocol.Actor, person care.ID) (bool, error) {
	s, err := care.ReadOrNone(r, care.StaffKind, who.ID)
	if err != nil {
		return false, err
	}
	if s.Organisation != "" {
		o, err := care.ReadOrNone(r, care.OrganisationKind, s.Organisation)
		if err != nil {
			return false, err
		}
		p, err := care.ReadOrNone(r, care.ResidentKind, person)
		if err != nil || o.Site != "" && o.Site == p.Home {
			return err == nil, err
		}
	}
	q := AppointmentsByPerson.For(person).Since(r.Now().Add(-caredAfter)).Before(r.Now().Add(caredBefore))
	found, err := care.All(r, AppointmentKind, q)
	for i := range found {
		a := &found[i].Value
		if a.State != Cancelled && (a.Doctor == who.ID || a.Department != "" && a.Department == s.Department) {
			return true, nil
		}
	}
	return false, err
}
