package appointment

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// rosterChanged is what residents read about a session that a pattern cancelled. Only such a session is reopened by a
// later pattern: one that a scheduler stopped stays so.
const rosterChanged = "排班调整"

func (s *Session) removedByPattern() bool {
	return s.State == SessionStopped && s.Reason == rosterChanged
}

// What a pattern does to one session.
var (
	opens        = screen.Mark{Kind: screen.Good, Text: "新增||session"}
	alters       = screen.Mark{Kind: screen.Info, Text: "调整||session"}
	cancels      = screen.Mark{Kind: screen.Warn, Text: "取消||session"}
	staysOpen    = screen.Mark{Kind: screen.Calm, Text: "已放号，仍按原安排"}
	staysStopped = screen.Mark{Kind: screen.Calm, Text: "已停诊，不恢复"}
	onLeave      = screen.Mark{Kind: screen.Calm, Text: "请假不出诊"}
	onHoliday    = screen.Mark{Kind: screen.Calm, Text: "节假日不出诊"}
)

type sessionChange struct {
	rosterEntry
	effect   screen.Mark
	bookings int // of a cancelled session
}

// patternDiff is shown by the preview and applied by the action, so the two cannot disagree.
type patternDiff struct {
	From, Until              string // the days compared
	OpenEnded                bool
	Opens, Cancels, Bookings int
	changes                  []sessionChange
}

// diffPattern compares the roster with and without a pattern. Of an open-ended one it takes the first month, which
// includes every session that the roster can have opened.
func diffPattern(r protocol.Reader, doctor care.ID, p *pattern) (patternDiff, error) {
	first, _ := onDay(p.First, "00:00") // parse has checked it
	out := patternDiff{From: p.First, Until: cmp.Or(p.Last, day(first.AddDate(0, 1, -1))), OpenEnded: p.Last == ""}
	before, err := readRoster(r)
	if err != nil {
		return out, err
	}
	after := before
	after.patterns = map[care.ID][]pattern{doctor: slices.Concat(before.patterns[doctor], []pattern{*p})}
	for at := first; day(at) <= out.Until; at = at.AddDate(0, 0, 1) {
		was, will := before.due(doctor, at, r.Now()), after.due(doctor, at, r.Now())
		for _, e := range was {
			kept := slices.ContainsFunc(will, func(w rosterEntry) bool { return w.id == e.id })
			if kept || e.absence != "" {
				continue
			}
			if err := out.remove(r, e); err != nil {
				return out, err
			}
		}
		for _, e := range will {
			if err := out.add(r, e, was); err != nil {
				return out, err
			}
		}
	}
	return out, out.needFees(r, before.priced[doctor])
}

// needFees refuses a new session that would open without a fee because the doctor's typed fees differ.
func (d *patternDiff) needFees(r protocol.Reader, priced []Template) error {
	for _, c := range d.changes {
		added := (c.effect == opens || c.effect == alters) && c.State == sessionPlanned
		typedHere := slices.ContainsFunc(priced, func(t Template) bool { return t.Department == c.Department })
		if !added || !typedHere {
			continue
		}
		fee, err := c.fee(r)
		if err != nil {
			return err
		}
		if fee == nil {
			const words = "这位医生原来的每周排班有几种挂号费，新增的半天无法沿用。请先让管理员在收费标准里登记挂号费"
			return protocol.Refuse("fee-unclear", words).OnField(c.Half + ".weekdays")
		}
	}
	return nil
}

// remove leaves a session alone that is stopped already, or that a substitute has taken.
func (d *patternDiff) remove(r protocol.Reader, e rosterEntry) error {
	s, stored, err := storedSession(r, e.id)
	if err != nil {
		return err
	}
	if stored && (s.State != SessionOpen || s.Instead != "") {
		return nil
	}
	booked, err := bookedIn(r, e.id)
	n := len(slices.DeleteFunc(booked, func(a care.Found[Appointment]) bool { return !a.Value.Live() }))
	e.Session = either(stored, s, e.Session)
	d.changes = append(d.changes, sessionChange{e, cancels, n})
	d.Cancels++
	d.Bookings += n
	return err
}

func (d *patternDiff) add(r protocol.Reader, e rosterEntry, was []rosterEntry) error {
	s, stored, err := storedSession(r, e.id)
	i := slices.IndexFunc(was, func(w rosterEntry) bool { return w.id == e.id })
	unchanged := i >= 0 && e.sameHours(&was[i].Session) && e.places == was[i].places && e.slots == was[i].slots
	c := sessionChange{rosterEntry: e, effect: alters}
	c.Session = either(stored, s, e.Session)
	switch {
	case err != nil, unchanged:
		return err
	case e.absence == doctorOnLeave:
		c.effect = onLeave
	case e.absence != "":
		c.effect = onHoliday
	case s.removedByPattern(), !stored && i < 0:
		c.effect = opens
		d.Opens++
	case s.State == SessionStopped:
		c.effect = staysStopped
	case stored:
		c.effect = staysOpen // its slots may be sold, or held by a station
	}
	d.changes = append(d.changes, c)
	return nil
}

func (s *Session) sameHours(o *Session) bool {
	return s.Department == o.Department && s.From.Equal(o.From) && s.To.Equal(o.To) && s.Minutes == o.Minutes
}
