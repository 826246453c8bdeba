package appointment

import (
	"cmp"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// kindPatterns holds a doctor's dated patterns, which stay in the county. ID: the doctor's.
const kindPatterns protocol.Kind = "schedule-patterns"

type doctorPatterns struct {
	Patterns    []pattern           `json:"patterns"` // oldest first
	Substitutes []plannedSubstitute `json:"substitutes,omitempty"`
	Rest        protocol.Rest       `json:",unknown"`
}

var (
	patternsKind = care.Declare[doctorPatterns](kindPatterns, protocol.ClassPublic, protocol.RetainOperational,
		care.Kind{Edits: care.EditedWhole, Decider: care.Scheduler})
	allPatterns = patternsKind.Index(protocol.Index{Name: "all"})
)

// pattern is a doctor's week in one department between two dates. See roster.shift for how patterns combine.
type pattern struct {
	Department care.ID       `json:"department"`
	Org        care.ID       `json:"org"`
	First      string        `json:"first"`
	Last       string        `json:"last,omitempty"` // empty: until further notice
	AM         shifts        `json:"am"`
	PM         shifts        `json:"pm"`
	Minutes    int           `json:"minutes"`
	Places     int           `json:"places"`
	Adds       bool          `json:"adds,omitzero"` // the half days that it does not name stay as they were
	Rest       protocol.Rest `json:",unknown"`
}

// shifts are the mornings or the afternoons of a pattern.
type shifts struct {
	Weekdays []string `json:"weekdays,omitempty"` // "1" Monday to "7" Sunday
	From     string   `json:"from"`
	To       string   `json:"to"`
	Slots    string   `json:"slots,omitempty"` // of each session, in place of pattern.Minutes; empty: as many as fit
}

// hours are those of each session, with its number of slots, or zero if none is set.
func (s *shifts) hours(p *pattern) (Hours, int) {
	slots, _ := strconv.Atoi(s.Slots)
	return Hours{s.From, s.To, p.Minutes, p.Places}.spread(slots), slots
}

var halfDays = []string{"am", "pm"}

func (p *pattern) endsBefore(date string) bool { return p.Last != "" && p.Last < date }

func (p *pattern) covers(date string) bool { return p.First <= date && !p.endsBefore(date) }

func (p *pattern) shift(weekday int, halfDay string) (plannedShift, bool) {
	s := either(halfDay == "am", &p.AM, &p.PM)
	h, slots := s.hours(p)
	t := Template{Department: p.Department, Org: p.Org, From: h.From, To: h.To, Minutes: h.Minutes, Places: h.Places}
	return plannedShift{t, slots}, slices.Contains(s.Weekdays, strconv.Itoa(weekday))
}

// patternInput keeps every value as typed, so that the preview can show a refused form again.
type patternInput struct {
	Doctor     care.ID `json:"doctor"`
	Department care.ID `json:"department"`
	First      string  `json:"first"` // empty: today
	Last       string  `json:"last"`
	AM         shifts  `json:"am"`
	PM         shifts  `json:"pm"`
	Minutes    string  `json:"minutes"`
	Places     string  `json:"places"`
	Adds       bool    `json:"adds,omitzero"`
	Affected   int     `json:"affected"` // cancelled sessions plus their bookings, as previewed
}

func (in patternInput) parse(r protocol.Reader) (pattern, error) {
	for _, f := range []struct {
		name, format string
		text         *string
	}{
		{"first", "day", &in.First}, {"last", "day", &in.Last},
		{"am.from", "clock", &in.AM.From}, {"am.to", "clock", &in.AM.To},
		{"pm.from", "clock", &in.PM.From}, {"pm.to", "clock", &in.PM.To},
		{"minutes", "int", &in.Minutes}, {"places", "int", &in.Places},
		{"am.slots", "int", &in.AM.Slots}, {"pm.slots", "int", &in.PM.Slots},
	} {
		var refusal *protocol.Refusal
		if *f.text, refusal = care.Normalize(f.format, *f.text); refusal != nil {
			return pattern{}, refusal.OnField(f.name)
		}
	}
	p := pattern{Department: in.Department, First: cmp.Or(in.First, day(r.Now())), Last: in.Last, AM: in.AM, PM: in.PM}
	p.Adds = in.Adds
	p.Minutes, _ = strconv.Atoi(in.Minutes) // Hours.Check refuses zero
	p.Places, _ = strconv.Atoi(in.Places)
	first, _ := onDay(p.First, "00:00")
	switch {
	case !in.Doctor.Valid():
		return p, protocol.Refuse("doctor-missing", "请选择医生").OnField("doctor")
	case p.First < day(r.Now()):
		return p, protocol.Refuse("first-wrong", "开始日期不能早于今天").OnField("first")
	case p.endsBefore(p.First), p.Last > day(first.AddDate(1, 0, 0)):
		return p, protocol.Refuse("last-wrong", "结束日期不能早于开始日期，最长一年").OnField("last")
	}
	for i, s := range []shifts{p.AM, p.PM} {
		if err := s.check(halfDays[i], &p); err != nil {
			return p, err
		}
	}
	dep, err := readDepartment(r, in.Department)
	p.Org = dep.Org
	return p, err
}

func (s shifts) check(halfDay string, p *pattern) error {
	if len(s.Weekdays) == 0 {
		return nil
	}
	if slices.ContainsFunc(s.Weekdays, func(w string) bool { return len(w) != 1 || w < "1" || w > "7" }) {
		return protocol.Refuse("weekday-wrong", "请选择星期几").OnField(halfDay + ".weekdays")
	}
	if half(s.From) != halfDay {
		return protocol.Refuse("from-wrong", "上午的出诊在 12:00 之前开始，下午的从 12:00 起").OnField(halfDay + ".from")
	}
	h, slots := s.hours(p)
	if s.Slots != "" && (slots < 1 || slots > maxSlots) {
		return protocol.Refuse("slots-wrong", "号源数应为 1 到 %d 个", maxSlots).OnField(halfDay + ".slots")
	}
	err := h.check(slots)
	switch refusal, refused := protocol.AsRefusal(err); {
	case !refused:
	case refusal.Field == "from" || refusal.Field == "to":
		return refusal.OnField(halfDay + "." + refusal.Field)
	case refusal.Field == "minutes" && slots > 0:
		return protocol.Refuse("slots-wrong", "这段时间排不下这么多号，请减少号源数或增加每时段人数").OnField(halfDay + ".slots")
	}
	return err
}

// setPattern stores a pattern, and stops or reopens the stored sessions that its preview listed. Reactions tell who is
// booked and open what is due within the booking horizon.
var setPattern = care.Do(care.Action{
	Name: "appointment.set-pattern", Title: "保存排班", Roles: planners,
	Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, in patternInput) error {
	p, err := in.parse(d)
	if err != nil {
		return err
	}
	diff, err := diffPattern(d, in.Doctor, &p)
	if err != nil {
		return err
	}
	if diff.Cancels+diff.Bookings > in.Affected {
		return protocol.Refuse("preview-outdated", "预览之后又有新的预约或出诊，排班没有保存。请重新核对")
	}
	all, err := care.ReadOrNone(d, patternsKind, in.Doctor)
	if err != nil {
		return err
	}
	all.Patterns = append(slices.DeleteFunc(all.Patterns, func(p pattern) bool { return p.endsBefore(day(d.Now())) }), p)
	if err := care.Put(d, patternsKind, in.Doctor, &all); err != nil {
		return err
	}
	for _, c := range diff.changes {
		switch {
		case c.effect == cancels && c.State == SessionOpen:
			c.State, c.Reason = SessionStopped, rosterChanged
		case c.effect == opens && c.State == SessionStopped:
			c.resume()
		default:
			continue
		}
		if err := writeSession(d, c.id, &c.Session); err != nil {
			return err
		}
	}
	return nil
})
