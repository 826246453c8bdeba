package care

import (
	"errors"
	"slices"

	"xiangyi/protocol"
)

// TaskInbox decides which tasks are one member of staff's. It serves one request, and reads each fact once.
//
// Routing orders work and locks nobody out: whoever holds the role may take a task that was routed to a colleague.
type TaskInbox struct {
	r       protocol.Reader
	types   TaskTypes
	who     Actor
	member  StaffMember
	station protocol.Site

	townships map[protocol.Site]ID
	staff     []Found[StaffMember] // on duty; read when first needed

	escalation *Escalation // in place of the stored one; see CountyAddressees
}

// NewTaskInbox reads where a member of staff works.
func NewTaskInbox(r protocol.Reader, types TaskTypes, who Actor) (*TaskInbox, error) {
	member, err := ReadOrNone(r, StaffKind, who.ID)
	if err != nil {
		return nil, err
	}
	in := &TaskInbox{r: r, types: types, who: who, member: member, station: r.Site(), townships: map[protocol.Site]ID{}}
	if r.Site() == protocol.County && who.Role == Doctor {
		in.station, err = StationOf(r, who.ID)
	}
	return in, err
}

// MayTake reports whether the task is for the viewer's role here. A county doctor may take a village's urgent task.
func (in *TaskInbox) MayTake(t Task) bool {
	if in.backsUp(t) {
		return true
	}
	if t.For != in.who.Role && !in.assists(t) || t.Except != "" && t.Except == in.who.ID {
		return false
	}
	if t.Organisation != "" && !ReachHere(in.r).Has(t.Organisation) { // as a referral is to the township that sent it
		return false
	}
	if in.r.Site() != protocol.County { // what the county asks came to a station because somebody there is meant
		return t.Site == "" || t.Site == protocol.County || t.Site == in.station || slices.Contains(t.Also, in.station)
	}
	return t.ListedAt(in.station) || in.coveredAsLocum(t)
}

// assists reports whether the viewer shares a task of the station's doctors: a nurse its alarms, a cashier its money.
func (in *TaskInbox) assists(t Task) bool {
	if t.For != Doctor || in.r.Site() == protocol.County {
		return false
	}
	if in.who.Role == Nurse {
		return in.types.Grade(t) == GradeAlarm
	}
	return in.who.Role == Cashier && registry.protections[t.About.Kind].Cashiers
}

func (in *TaskInbox) backsUp(t Task) bool {
	return in.who.Role == CountyDoctor && t.For == Doctor && t.Now
}

// Addressed reports whether the task is routed to the viewer, whether or not somebody has taken it. It goes to the
// narrowest of its person, department and township in which somebody is on duty, and otherwise to the whole role.
func (in *TaskInbox) Addressed(t Task) (bool, error) {
	if !in.MayTake(t) {
		return false, nil
	}
	left, err := in.leftToCashier(t)
	if err != nil {
		return false, err
	}
	if left {
		return false, nil
	}
	reach, err := in.reachOf(t)
	if err != nil {
		return false, err
	}
	if reach != reachCircle {
		return reach == reachViewer, nil
	}
	place, err := in.organisation(t)
	if err != nil {
		return false, err
	}
	assignee, err := in.assignee(t)
	if err != nil {
		return false, err
	}
	for _, c := range []circle{assignee, {department: t.Department}, {organisation: place}} {
		if c == (circle{}) {
			continue
		}
		if c.includes(in.who.ID, &in.member) {
			return true, nil
		}
		staffed, err := in.onDuty(in.who.Role, c)
		if err != nil {
			return false, err
		}
		if staffed {
			return false, nil
		}
	}
	return true, nil
}

// leftToCashier reports a doctor's task to collect or refund money at a station that has a cashier, until it is overdue.
func (in *TaskInbox) leftToCashier(t Task) (bool, error) {
	movesMoney := registry.protections[t.About.Kind].Cashiers && t.Fen > 0
	if in.who.Role != Doctor || !t.forStation() || !movesMoney || in.types.Overdue(t, in.r.Now()) {
		return false, nil
	}
	station, _, err := OrganisationAt(in.r, t.Site)
	if err != nil {
		return false, err
	}
	if station == "" {
		return false, nil
	}
	return in.onDuty(Cashier, circle{organisation: station})
}

// assignee is the one person whom a task names, until it is overdue or they leave its station.
func (in *TaskInbox) assignee(t Task) (circle, error) {
	switch {
	case t.Staff == "" || in.types.Overdue(t, in.r.Now()):
		return circle{}, nil
	case t.forStation():
		station, _, err := OrganisationAt(in.r, t.Site)
		return circle{staff: t.Staff, organisation: station}, err
	}
	return circle{staff: t.Staff}, nil
}

// circle is a part of a role. The zero circle is all of it.
type circle struct{ staff, department, organisation ID }

func (c circle) includes(id ID, s *StaffMember) bool {
	is := func(want, got ID) bool { return want == "" || want == got }
	return is(c.staff, id) && is(c.department, s.Department) && is(c.organisation, s.Organisation)
}

func (in *TaskInbox) organisation(t Task) (ID, error) {
	if in.who.Role == Doctor {
		return "", nil // their task is routed by its Site
	}
	if t.Organisation != "" || in.who.Role != CountyDoctor {
		return t.Organisation, nil
	}
	if township, read := in.townships[t.Site]; read {
		return township, nil
	}
	township, err := TownshipOf(in.r, t.Site)
	if err != nil {
		return "", err
	}
	in.townships[t.Site] = township
	return township, nil
}

// onDuty reports whether a circle has a member with an open account in a role.
func (in *TaskInbox) onDuty(role Role, c circle) (bool, error) {
	if in.staff == nil {
		all, err := All(in.r, StaffKind, AllStaff)
		if errors.Is(err, protocol.ErrNoIndex) {
			return false, nil // while it is built, the whole role sees the task
		}
		if err != nil {
			return false, err
		}
		in.staff = slices.DeleteFunc(all, func(f Found[StaffMember]) bool { return f.Value.Suspended })
	}
	for i := range in.staff {
		if s := &in.staff[i]; allowed(s.Value.Roles, role) && c.includes(s.Ref.ID, &s.Value) {
			return true, nil
		}
	}
	return false, nil
}

// TownshipOf is the health centre that runs a station or is responsible for it, or empty.
func TownshipOf(r protocol.Reader, site protocol.Site) (ID, error) {
	if site == "" || site == protocol.County {
		return "", nil
	}
	id, place, err := OrganisationAt(r, site)
	if place.IsTownship() {
		return id, err
	}
	return place.Township, err
}

// forStation reports whether the task is for the doctor of one station.
func (t Task) forStation() bool { return t.For == Doctor && t.Site != "" && t.Site != protocol.County }
