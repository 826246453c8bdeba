// Package reception is the queue of a station with a team: who has which number, and which doctor has called them.
// The visit service owns its record and pages. See docs/reference/booking.md#a-stations-queue.
package reception

import (
	"errors"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

// MaxRooms is the highest number of a room.
const MaxRooms = 30

// Terminal is where a room's instruments stand.
func Terminal(room int) care.ID { return care.ID("desk-" + strconv.Itoa(room)) }

// Desk is how a station receives its patients.
type Desk struct {
	Team     bool  // otherwise nobody gets a number
	Rooms    []int // from 1: one for each doctor, and up to the last with a monitor
	Monitors []int // the rooms that have an instrument

	Cashier, Pharmacist bool // the station employs one who is not also its doctor
}

// DeskOf reads it from the station's staff and instruments. A locum stands in for somebody, and makes no team.
func DeskOf(r protocol.Reader) (desk Desk, _ error) {
	if r.Site() == protocol.County {
		return desk, nil
	}
	station, place, err := care.OrganisationAt(r, r.Site())
	if err != nil {
		return desk, err
	}
	staff, err := allIfIndexed(r, care.StaffKind, care.StaffByOrganisation.For(station))
	if err != nil {
		return desk, err
	}
	members, doctors := 0, 0
	for _, s := range staff {
		has := func(role care.Role) bool { return !s.Value.Suspended && slices.Contains(s.Value.Roles, role) }
		if slices.ContainsFunc(care.Reception, has) {
			members++
		}
		if has(care.Doctor) {
			doctors++
		}
		desk.Cashier = desk.Cashier || worksBesideDoctor(&s.Value, care.Cashier)
		desk.Pharmacist = desk.Pharmacist || worksBesideDoctor(&s.Value, care.Pharmacist)
	}
	instruments, err := allIfIndexed(r, observation.InstrumentKind, observation.InstrumentsBySite.Where(string(r.Site())))
	last := min(doctors, MaxRooms)
	for room := 1; room <= MaxRooms; room++ {
		if slices.ContainsFunc(instruments, func(i care.Found[observation.Instrument]) bool { return i.Value.Terminal == Terminal(room) }) {
			desk.Monitors, last = append(desk.Monitors, room), max(last, room)
		}
	}
	for room := range last {
		desk.Rooms = append(desk.Rooms, room+1)
	}
	desk.Team = members > 1 || place.Queue == care.QueueAlways
	return desk, err
}

// HasCashier is Desk.Cashier of any station, at any site that has its staff.
func HasCashier(r protocol.Reader, site protocol.Site) (bool, error) {
	station, _, err := care.OrganisationAt(r, site)
	if err != nil {
		return false, err
	}
	staff, err := allIfIndexed(r, care.StaffKind, care.StaffByOrganisation.For(station))
	return slices.ContainsFunc(staff, func(s care.Found[care.StaffMember]) bool { return worksBesideDoctor(&s.Value, care.Cashier) }), err
}

func worksBesideDoctor(s *care.StaffMember, role care.Role) bool {
	return !s.Suspended && slices.Contains(s.Roles, role) && !slices.Contains(s.Roles, care.Doctor)
}

func allIfIndexed[T any](r protocol.Reader, c care.Collection[T], q protocol.Query) ([]care.Found[T], error) {
	found, err := care.All(r, c, q)
	return found, unlessNoIndex(err)
}

// unlessNoIndex lets care go on while an upgrade builds an index, and in a roster that lacks the kind.
func unlessNoIndex(err error) error {
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil
	}
	return err
}

// Patient is the person as this station's lists show them. Under a contested name that is only the name that was typed,
// since the record describes the holder of the number.
func Patient(r protocol.Reader, person care.ID) (care.Person, error) {
	p, err := care.ReadOrNone(r, care.ResidentKind, person)
	if err != nil {
		return p, err
	}
	if p.Home == r.Site() { // never contested, which spares most rows the reads
		return p, nil
	}
	typed, err := care.ContestedName(r, person)
	if typed != "" {
		p = care.Person{Name: typed}
	}
	return p, err
}

// Identify tells namesakes apart by today's number, sex and age. It leaves out what is unknown.
func Identify(r protocol.Reader, person care.ID) (screen.Cell, error) {
	p, err := Patient(r, person)
	if err != nil {
		return screen.Cell{}, err
	}
	c := screen.Cell{Text: p.Name, Note: care.SexWord(p.Sex)}
	if age := p.Age(r.Now()); age >= 0 {
		c.More = append(c.More, screen.Cell{Label: "年龄", Text: strconv.Itoa(age)})
	}
	a, err := Of(r, person)
	if a.Number > 0 {
		c.More = append(c.More, screen.Cell{Label: "候诊号", Text: strconv.Itoa(a.Number)})
	}
	return c, err
}
