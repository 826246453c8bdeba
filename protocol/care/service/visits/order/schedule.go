package order

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/servicerequest"
)

// Schedule is the quota that a hospital sets aside for one category. ID: organisation.category.
type Schedule struct {
	Weekdays   []string      `json:"weekdays,omitempty"` // "0" is Sunday
	Times      []string      `json:"times,omitempty"`    // hh:mm, ascending
	Closed     []string      `json:"closed,omitempty"`   // yyyy-mm-dd
	Capacity   int           `json:"capacity"`           // orders a slot
	Interfaced bool          `json:"interfaced,omitzero"`
	Rest       protocol.Rest `json:",unknown"`
}

var ScheduleKind = care.Declare[Schedule](KindSchedule, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Decider: care.Supervisor, Stands: true})

// Slot counts the orders that hold one time of a schedule. Only the county writes it, after reading it by name, so
// concurrent orders cannot both take the last place.
type Slot struct {
	Taken int           `json:"taken"`
	Rest  protocol.Rest `json:",unknown"`
}

var SlotKind = care.Declare[Slot](KindSlot, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})

// ScheduleInput is the input of order.set-schedule. Times and Closed are lists separated by commas or spaces.
type ScheduleInput struct {
	Org        care.ID                 `json:"org"`
	Category   servicerequest.Category `json:"category"`
	Weekdays   []string                `json:"weekdays,omitempty"`
	Times      string                  `json:"times"`
	Closed     string                  `json:"closed,omitempty"`
	Capacity   int                     `json:"capacity"`
	Interfaced bool                    `json:"interfaced,omitzero"`
}

const (
	day         = 24 * time.Hour
	horizonDays = 14
	maxListed   = 48 // times, and closed days, of a schedule
)

func scheduleID(org care.ID, c servicerequest.Category) care.ID {
	return org + "." + care.ID(c)
}

func slotIDOf(t *servicerequest.Test, start time.Time) care.ID {
	return scheduleID(t.Org, t.Category) + care.ID(start.In(care.Zone).Format("-200601021504"))
}

func parseList(field, format, text string) ([]string, error) {
	out := splitAt(text, ",，、;； \u3000\t\r\n")
	if len(out) > maxListed {
		return nil, protocol.Refuse("too-many", "最多填 %d 个", maxListed).OnField(field)
	}
	for i := range out {
		var refusal *protocol.Refusal
		if out[i], refusal = care.Normalize(format, out[i]); refusal != nil {
			return nil, refusal.OnField(field)
		}
	}
	sorting.Sort(out)
	return slices.Compact(out), nil
}

func setSchedule(d *care.Deed, in ScheduleInput) error {
	times, timesErr := parseList("times", "clock", in.Times)
	closed, err := parseList("closed", "day", in.Closed)
	if err := cmp.Or(needStaffOf(d, d.Actor, in.Org), needCode("category", categories, string(in.Category)),
		needCode("weekdays", weekdays, in.Weekdays...), needText("times", in.Times, maxText), timesErr, err,
		needRange("capacity", in.Capacity, 1, 500)); err != nil {
		return err
	}
	return publish(d, ScheduleKind, scheduleID(in.Org, in.Category), &Schedule{
		Weekdays: in.Weekdays, Times: times, Closed: closed, Capacity: in.Capacity, Interfaced: in.Interfaced,
	})
}

func dateOf(t time.Time) string { return t.In(care.Zone).Format(time.DateOnly) }

// startsOn lists the slots on the day of t.
func (s *Schedule) startsOn(t time.Time) (out []time.Time) {
	weekday := strconv.Itoa(int(t.In(care.Zone).Weekday()))
	if !slices.Contains(s.Weekdays, weekday) || slices.Contains(s.Closed, dateOf(t)) {
		return nil
	}
	for _, clock := range s.Times {
		if start, err := time.ParseInLocation("2006-01-02 15:04", dateOf(t)+" "+clock, care.Zone); err == nil {
			out = append(out, start)
		}
	}
	return out
}

// freeSlots lists what this site knows to be free. It begins tomorrow, which leaves time to prepare.
func freeSlots(r protocol.Reader, t *servicerequest.Test) (out []time.Time, err error) {
	s, err := care.ReadOrNone(r, ScheduleKind, scheduleID(t.Org, t.Category))
	for n := 1; n <= horizonDays; n++ {
		for _, start := range s.startsOn(r.Now().AddDate(0, 0, n)) {
			slot, err := care.ReadOrNone(r, SlotKind, slotIDOf(t, start))
			if err != nil {
				return nil, err
			}
			if slot.Taken < s.Capacity {
				out = append(out, start)
			}
		}
	}
	return out, err
}

// slotShared reports whether another test of the requisition holds the place, also one that is being withdrawn.
func slotShared(r protocol.Reader, s *servicerequest.ServiceRequest) (shared bool, err error) {
	err = each(r, s.Requisition, func(m *servicerequest.ServiceRequest) error {
		shared = shared || m.ID != s.ID && !m.Is(servicerequest.Requested, servicerequest.Cancelled)
		return nil
	})
	return shared, err
}

func takeSlot(d *care.Deed, s *servicerequest.ServiceRequest) (bool, error) {
	schedule, readErr := care.ReadOrNone(d, ScheduleKind, scheduleID(s.Org, s.Category))
	s.Interfaced = schedule.Interfaced
	if shared, err := slotShared(d, s); shared || err != nil {
		return shared, cmp.Or(readErr, err)
	}
	slot, err := care.ReadOrNone(d, SlotKind, slotIDOf(&s.Test, s.Start))
	listed := slices.ContainsFunc(schedule.startsOn(s.Start), s.Start.Equal)
	if err := cmp.Or(readErr, err); err != nil || !listed || !s.Start.After(d.Now()) || slot.Taken >= schedule.Capacity {
		return false, err
	}
	slot.Taken++
	return true, publish(d, SlotKind, slotIDOf(&s.Test, s.Start), &slot)
}

// releaseSlot leaves the place taken while a restored county awaits its stations: they may return a later count,
// with which this one would conflict.
func releaseSlot(d *care.Deed, s *servicerequest.ServiceRequest) error {
	if shared, err := slotShared(d, s); shared || err != nil {
		return err
	}
	slot, err := care.ReadOrNone(d, SlotKind, slotIDOf(&s.Test, s.Start))
	if err != nil || slot.Taken == 0 || d.Clock().Frozen {
		return err
	}
	slot.Taken--
	return publish(d, SlotKind, slotIDOf(&s.Test, s.Start), &slot)
}
