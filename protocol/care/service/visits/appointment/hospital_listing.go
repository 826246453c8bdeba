package appointment

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// ScheduleChanges compares a department's open slots, as the hospital lists them, with the county's, and returns the
// events that make them agree. A complete list also withdraws the unsold places that it omits. A slot with an
// unanswered request is left alone: the hospital may have just booked it for that request.
func ScheduleChanges(r protocol.Reader, department care.ID, until time.Time, listed []ScheduleInput, complete bool,
) (out []ScheduleInput, err error) {
	sessions, err := sessionsIn(r, SessionsByDepartment.For(department).Since(care.StartOfDay(r.Now())).Before(until))
	if err != nil {
		return nil, err
	}
	free, booked, asked := map[string]int{}, map[string]int{}, map[string]bool{}
	for _, session := range sessions {
		slots, slotsErr := slotsOf(r, session.Ref.ID)
		visits, err := bookedIn(r, session.Ref.ID)
		if err := cmp.Or(slotsErr, err); err != nil {
			return nil, err
		}
		foreign := map[care.ID]string{}
		for _, f := range slots {
			switch s := &f.Value; {
			case s.Foreign == "", s.State == SlotWithdrawn, !s.Start.After(r.Now()), !s.Start.Before(until):
			case s.State == SlotBlocking:
				free[s.Foreign]++
			default:
				booked[s.Foreign]++
			}
			foreign[f.Ref.ID] = f.Value.Foreign
		}
		for _, a := range visits {
			if a.Value.State == Requested {
				asked[foreign[a.Value.Slot]] = true
			}
		}
	}
	moved, err := movedSlots(r, listed)
	if err != nil {
		return nil, err
	}
	for _, in := range listed {
		if moved[in.Slot] && free[in.Slot] > 0 && !asked[in.Slot] {
			out, free[in.Slot] = append(out, ScheduleInput{Event: ScheduleFull, Slot: in.Slot}), 0
		}
		o, want := in.Offer, max(1-booked[in.Slot], 0)
		if o.Places != nil {
			want = *o.Places
		}
		if free[in.Slot] != want && !asked[in.Slot] && o.Department == department && o.Start.After(r.Now()) && o.Start.Before(until) {
			out = append(out, in)
		}
		delete(free, in.Slot)
	}
	for slot := range free {
		if complete && !asked[slot] {
			out = append(out, ScheduleInput{Event: ScheduleFull, Slot: slot})
		}
	}
	return out, nil
}

// movedSlots finds the IDs that are no longer listed with the time and doctor that the county has for them.
func movedSlots(r protocol.Reader, listed []ScheduleInput) (map[string]bool, error) {
	moved := map[string]bool{}
	for _, in := range listed {
		p, err := care.ReadOrNone(r, PublishedKind, PublishedRef(in.Slot).ID)
		if err != nil {
			return nil, err
		}
		if soFar, seen := moved[in.Slot]; soFar || !seen {
			moved[in.Slot] = !p.Start.Equal(in.Offer.Start) || p.Doctor != in.Offer.Doctor
		}
	}
	return moved, nil
}
