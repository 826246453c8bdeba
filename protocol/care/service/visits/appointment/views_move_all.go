package appointment

import (
	"net/url"
	"slices"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

const (
	displacedPath = "/appointment/displaced"
	moveAllPath   = displacedPath + "/move"

	// moveNotice is the least time in which a patient can be called, and can travel.
	moveNotice = 3 * time.Hour
)

// moveAllHref leads to the displaced bookings of one doctor, if the list has only those.
func moveAllHref(found []care.Found[Appointment]) string {
	var doctors []care.ID
	for _, f := range found {
		if toRebook(&f.Value) {
			doctors = append(doctors, f.Value.Doctor)
		}
	}
	if len(doctors) < 2 {
		return ""
	}
	if len(slices.Compact(doctors)) > 1 {
		return moveAllPath
	}
	return moveAllPath + "?doctor=" + url.QueryEscape(string(doctors[0]))
}

// moveRow is a displaced booking with the slots that are proposed for it, the earliest first.
type moveRow struct {
	Visit
	Slots []proposedSlot
}

type proposedSlot struct {
	Facts
	Input string // a care.BatchRow
}

// moveAll only proposes. Each move is an ordinary reschedule, which checks the slot again.
var moveAll = care.Show(care.View{
	Name: "appointment.move-all", Roles: []care.Role{care.Scheduler}, Purpose: care.ForBooking, Personal: true,
	Reads: 4, // the times of booked tests
}, func(l *care.Look, in OneDoctor) (rows []moveRow, _ error) {
	found, err := inState(l, Displaced)
	if err != nil {
		return nil, err
	}
	found = slices.DeleteFunc(found, func(f care.Found[Appointment]) bool { return in.Doctor != "" && f.Value.Doctor != in.Doctor })
	visits, err := named(l, found)
	if err != nil {
		return nil, err
	}
	listed(l, found)
	finder := slotFinder{Look: l, free: map[care.ID][]care.Found[Slot]{}}
	for i, v := range visits {
		slots, err := finder.propose(&v, &found[i].Value)
		if err != nil {
			return nil, err
		}
		rows = append(rows, moveRow{Visit: v, Slots: slots})
	}
	return rows, nil
})

// slotFinder proposes each slot for one booking only.
type slotFinder struct {
	*care.Look
	free map[care.ID][]care.Found[Slot] // by session: those not yet proposed
}

// propose gives the department's first slot with the same doctor, and its first with another. Neither is before the old time.
func (f slotFinder) propose(v *Visit, a *Appointment) (out []proposedSlot, _ error) {
	from := later(a.Start, f.Now().Add(moveNotice))
	sessions, err := sessionsIn(f.Look, SessionsByDepartment.For(a.Department).Since(care.StartOfDay(from)))
	if err != nil {
		return nil, err
	}
	proposed := map[bool]bool{} // by whether the doctor is the same
	for i := range sessions {
		s := &sessions[i].Value
		if s.State != SessionOpen || proposed[s.Doctor == a.Doctor] {
			continue
		}
		slot, err := f.take(&sessions[i], v, a.Person, from)
		if err != nil {
			return nil, err
		}
		if slot == nil {
			continue
		}
		facts, err := s.facts(f.Look, slot.Value.Start, slot.Value.End)
		if err != nil {
			return nil, err
		}
		input := url.Values{"appointment": {string(v.ID)}, "slot": {string(slot.Ref.ID)}, "unasked": {"true"}}
		out, proposed[s.Doctor == a.Doctor] = append(out, proposedSlot{Facts: facts, Input: care.BatchRow(v.Name, input)}), true
	}
	slices.SortStableFunc(out, func(x, y proposedSlot) int { return x.Start.Compare(y.Start) })
	return out, nil
}

// take is nil if the session has no slot that the county can sell and the person can keep.
func (f slotFinder) take(session *care.Found[Session], v *Visit, person care.ID, from time.Time) (*care.Found[Slot], error) {
	id := session.Ref.ID
	if err := needUnclaimed(f.Look, person, id); err != nil {
		return nil, unlessRefused(err)
	}
	if _, read := f.free[id]; !read {
		slots, err := slotsOf(f.Look, id)
		if err != nil {
			return nil, err
		}
		f.free[id] = slots
	}
	for i, slot := range f.free[id] {
		if slot.Value.State != SlotFree || slot.Value.Start.Before(from) {
			continue
		}
		sells, err := canSell(f.Look, slot.Ref.ID, &slot.Value, &session.Value)
		if err != nil {
			return nil, err
		}
		if !sells {
			continue
		}
		clashes, err := parts.Clashes(f.Look, person, session.Value.Org, slot.Value.Start, v.Href)
		if err != nil {
			return nil, err
		}
		if len(clashes) == 0 {
			f.free[id] = slices.Delete(f.free[id], i, i+1)
			return &slot, nil
		}
	}
	return nil, nil
}
