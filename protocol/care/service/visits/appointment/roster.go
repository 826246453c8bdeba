package appointment

import (
	"maps"
	"regexp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// roster says which sessions are due on any day. Sessions are stored only once they open for booking or are stopped,
// so planning far ahead creates no slots.
type roster struct {
	weekly      map[care.ID][]Template // by doctor
	priced      map[care.ID][]Template // those with a typed fee, also if ended
	patterns    map[care.ID][]pattern
	substitutes map[care.ID]care.ID // by session
	doctors     []care.ID
	holidays    []care.Found[Holiday]
	leaves      leaves
}

// plannedShift is a doctor's half day by the roster.
type plannedShift struct {
	Template
	slots int // as in OpenInput
}

// rosterEntry is a session that is stored or due.
type rosterEntry struct {
	Session
	id      care.ID
	places  int    // people a slot; unknown for a stored session
	slots   int    // as in OpenInput; likewise
	absence string // what suppresses it: the name of a holiday, or doctorOnLeave
}

func readRoster(r protocol.Reader) (roster, error) {
	out := roster{weekly: map[care.ID][]Template{}, priced: map[care.ID][]Template{}, patterns: map[care.ID][]pattern{}}
	out.substitutes = map[care.ID]care.ID{}
	weekly, err := care.All(r, TemplateKind, everyTemplate)
	if err != nil {
		return out, err
	}
	dated, err := care.All(r, patternsKind, allPatterns)
	if err != nil {
		return out, err
	}
	for _, t := range weekly {
		doctor := t.Value.Doctor
		if t.Value.Fee != nil {
			out.priced[doctor] = append(out.priced[doctor], t.Value)
		}
		if !t.Value.Ended {
			out.weekly[doctor] = append(out.weekly[doctor], t.Value)
			out.patterns[doctor] = nil
		}
	}
	for _, d := range dated {
		doctor, err := care.ReadOrNone(r, care.StaffKind, d.Ref.ID)
		if err != nil {
			return out, err
		}
		for _, s := range d.Value.Substitutes {
			out.substitutes[s.Session] = s.Doctor
		}
		if !doctor.Departed() { // templateCommitments ends the undated schedules
			out.patterns[d.Ref.ID] = d.Value.Patterns
		}
	}
	out.doctors = sorting.Sorted(maps.Keys(out.patterns))
	if out.leaves, err = currentLeaves(r); err != nil {
		return out, err
	}
	out.holidays, err = holidays(r)
	return out, err
}

// shift resolves a doctor's half day. Within its dates, a later pattern takes the half days that it names and frees the
// others of its department, unless it only adds. An empty date applies every pattern.
func (r *roster) shift(doctor care.ID, date string, weekday int, halfDay string) (t plannedShift, works bool) {
	for _, w := range r.weekly[doctor] {
		if w.Weekday == weekday && half(w.From) == halfDay {
			t, works = plannedShift{Template: w}, true
		}
	}
	for _, p := range r.patterns[doctor] {
		if date != "" && !p.covers(date) {
			continue
		}
		if named, ok := p.shift(weekday, halfDay); ok {
			t, works = named, true
			t.Fee = r.inheritedFee(doctor, p.Department, weekday, halfDay)
		} else if t.Department == p.Department && !p.Adds {
			works = false
		}
	}
	return t, works
}

// inheritedFee is the fee that was typed into a doctor's weekly schedule in a department: that of the same half day, or
// else the one on which all agree. It counts only where the price list has none; see Session.fee.
func (r *roster) inheritedFee(doctor, department care.ID, weekday int, halfDay string) *care.Fen {
	var fees []care.Fen
	for _, w := range r.priced[doctor] {
		if w.Department != department {
			continue
		}
		if w.Weekday == weekday && half(w.From) == halfDay {
			return w.Fee
		}
		fees = append(fees, *w.Fee)
	}
	if fees = slices.Compact(fees); len(fees) != 1 {
		return nil
	}
	return &fees[0]
}

// due lists a doctor's sessions on the day that begins at a midnight, without those that have begun.
func (r *roster) due(doctor care.ID, at, now time.Time) (out []rosterEntry) {
	date := day(at)
	for _, halfDay := range halfDays {
		t, works := r.shift(doctor, date, weekday(at), halfDay)
		if !works {
			continue
		}
		from, _ := onDay(date, t.From) // Hours.Check has parsed both
		to, _ := onDay(date, t.To)
		e := rosterEntry{id: SessionID(doctor, from, t.Org), places: t.Places, slots: t.slots}
		e.Session = Session{Doctor: doctor, Department: t.Department, Org: t.Org, Date: date, Half: halfDay,
			From: from, To: to, Minutes: t.Minutes, Fee: t.Fee, State: sessionPlanned}
		if substitute := r.substitutes[e.id]; substitute != "" {
			e.handTo(substitute)
		}
		if h, closed := closedOn(r.holidays, t.Org, date); closed {
			e.absence = h.Name
		} else if r.leaves.cover(e.Doctor, date) {
			e.absence = doctorOnLeave
		}
		if from.After(now) {
			out = append(out, e)
		}
	}
	return out
}

// has reports whether the roster foresees a stored session, and nothing suppresses it.
func (r *roster) has(id care.ID, s *Session) bool {
	return slices.ContainsFunc(r.due(s.Doctor, care.StartOfDay(s.From), time.Time{}), func(e rosterEntry) bool {
		return e.id == id && e.absence == ""
	})
}

var sessionIDParts = regexp.MustCompile(`^(.+)\.(\d{8})\.[ap]m\.`)

// readOrPlanned is readSession that also finds a session which the roster has not opened yet.
func readOrPlanned(r protocol.Reader, id care.ID) (Session, error) {
	parts := sessionIDParts.FindStringSubmatch(string(id))
	if parts == nil || !id.Valid() {
		return readSession(r, id)
	}
	s, stored, err := storedSession(r, id)
	if stored || err != nil {
		return s, err
	}
	plan, err := readRoster(r)
	if err != nil {
		return s, err
	}
	at, _ := time.ParseInLocation("20060102", parts[2], care.Zone) // nothing is due at the zero time
	for _, e := range plan.due(care.ID(parts[1]), at, r.Now()) {
		if e.id == id && e.absence == "" {
			return e.Session, nil
		}
	}
	return s, protocol.Refuse("no-session", "没有找到这次出诊，请重新选择").Offer("/appointment/schedules")
}
