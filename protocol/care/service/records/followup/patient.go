package followup

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// patient is a resident with what the rules need of their history.
type patient struct {
	care.Person
	id         care.ID
	today      string
	enrolments []Enrolment         // current ones, one a condition; none once the resident has died
	visits     []care.Found[Visit] // newest first, without voided ones
	calls      []care.Found[Call]  // newest first
}

const maxCalls = 12

// loadPatient reads a patient with their visits up to a day.
func loadPatient(r protocol.Reader, id care.ID, day string) (*patient, error) {
	return loadRegistered(r, id, day, false)
}

// loadRegistered is loadPatient. With beforeEnding, it gives them as they were before their death or move was recorded.
func loadRegistered(r protocol.Reader, id care.ID, day string, beforeEnding bool) (*patient, error) {
	p := &patient{today: day}
	var err error
	if p.id, err = care.Main(r, id); err != nil {
		return p, err
	}
	found, err := care.All(r, EnrolmentKind, EnrolmentsByPerson.For(p.id).NewestFirst())
	if err != nil || len(found) == 0 {
		return p, err
	}
	dead, err := care.Deceased(r, p.id)
	if err != nil {
		return p, err
	}
	if dead && !beforeEnding {
		return p, nil
	}
	for _, f := range slices.Backward(found) {
		movedSince := beforeEnding && f.Value.EndReason == "moved" && f.Value.Ended >= day
		if (f.Value.Ended == "" || movedSince) && !p.has(f.Value.Condition) {
			p.enrolments = append(p.enrolments, f.Value)
		}
	}
	sorting.SortFunc(p.enrolments, func(a, b Enrolment) int { return cmp.Compare(b.Condition, a.Condition) })
	if p.Person, err = care.ReadOrNone(r, care.ResidentKind, p.id); err != nil {
		return p, err
	}
	p.calls, _, err = care.First(r, CallKind, CallsByPerson.For(p.id).NewestFirst(), maxCalls) // only the latest calls are shown
	return p, cmp.Or(err, p.loadVisits(r))
}

// loadVisits reads a year and the face-to-face visit before it. Specially protected visits must count too, so they are
// unmasked: check care.NeedOpening before showing their free text.
func (p *patient) loadVisits(r protocol.Reader) error {
	q, yearAgo := VisitsByPerson.For(p.id).NewestFirst(), p.yearAgo()
	q.To = parseDay(addDays(p.today, 1))
	for f, err := range care.Each(care.Unmasked(r), VisitKind, q) {
		if err != nil {
			return err
		}
		if f.Value.Voided != "" {
			continue
		}
		if p.visits = append(p.visits, f); f.Value.Date < yearAgo && f.Value.faceToFace() {
			break
		}
	}
	sorting.SortStableFunc(p.visits, newestFirst)
	return nil
}

func newestFirst(a, b care.Found[Visit]) int {
	return cmp.Or(cmp.Compare(b.Value.Date, a.Value.Date), b.Value.At.Compare(a.Value.At))
}

func (p *patient) yearAgo() string { return addMonths(p.today, -12) }

func (p *patient) enrolment(condition string) *Enrolment {
	for i := range p.enrolments {
		if p.enrolments[i].Condition == condition {
			return &p.enrolments[i]
		}
	}
	return nil
}

func (p *patient) has(condition string) bool { return p.enrolment(condition) != nil }

func (p *patient) risks() (out []string) {
	for _, e := range p.enrolments {
		out = append(out, e.Risks...)
	}
	return out
}

// last is the newest matching visit for a condition, or nil. A nil match takes any.
func (p *patient) last(condition string, match func(*Visit) bool) *Visit {
	for i := range p.visits {
		if v := &p.visits[i].Value; v.Outcome(condition) != nil && (match == nil || match(v)) {
			return v
		}
	}
	return nil
}

func (p *patient) faceToFaceDue(condition string) string {
	if v := p.last(condition, (*Visit).faceToFace); v != nil {
		return addMonths(v.Date, rules.RoutineMonths)
	}
	// Somebody copied from an old paper register is due now, not lost.
	e := p.enrolment(condition)
	return max(e.Since, addMonths(dayOf(e.At), -rules.RoutineMonths))
}

// due is the next visit for a condition. After a telephone visit it is computed anew, since an earlier face-to-face
// visit may have been entered or voided since.
func (p *patient) due(condition string) string {
	v := p.last(condition, nil)
	switch {
	case v == nil:
		return p.faceToFaceDue(condition)
	case v.faceToFace():
		return min(p.faceToFaceDue(condition), v.Outcome(condition).Next)
	}
	return p.nextAfter(v, v.Outcome(condition))
}

// isLatest reports whether a visit is the one that sets the due date of a current register.
func (p *patient) isLatest(visit care.ID, condition string) bool {
	at := slices.IndexFunc(p.visits, func(f care.Found[Visit]) bool { return f.Value.Outcome(condition) != nil })
	return p.has(condition) && at >= 0 && p.visits[at].Ref.ID == visit
}

// withDueDates gives a visit as forms print it: the latest has the due date, an earlier one the date that it set then.
func (p *patient) withDueDates(f care.Found[Visit]) care.Found[Visit] {
	f.Value.Outcomes = slices.Clone(f.Value.Outcomes)
	for i := range f.Value.Outcomes {
		if o := &f.Value.Outcomes[i]; p.isLatest(f.Ref.ID, o.Condition) {
			o.Next = p.due(o.Condition)
		}
	}
	return f
}

// nextDue is the earliest due date of a registered patient.
func (p *patient) nextDue() string {
	due := p.due(p.enrolments[0].Condition)
	for _, e := range p.enrolments[1:] {
		due = min(due, p.due(e.Condition))
	}
	return due
}

func (p *patient) daysLate() int {
	return int(parseDay(p.today).Sub(parseDay(p.nextDue())) / (24 * time.Hour))
}

// examinationDue is a year after the last examination, or after joining the first register.
func (p *patient) examinationDue() string {
	since, examined := p.today, ""
	for _, e := range p.enrolments {
		since = min(since, e.Since)
	}
	for i := range p.visits {
		examined = max(examined, p.visits[i].Value.Examined)
	}
	return addMonths(cmp.Or(examined, since), 12)
}

// pendingCall is the last call, unless a visit followed it.
func (p *patient) pendingCall() *Call {
	if len(p.calls) == 0 || slices.ContainsFunc(p.visits, p.calls[0].Value.precedes) {
		return nil
	}
	return &p.calls[0].Value
}

func (c *Call) precedes(v care.Found[Visit]) bool {
	return v.Value.Date >= dayOf(c.At) && !v.Value.At.Before(c.At)
}

// worklist names the list that a registered patient is on, or is empty if nothing is due soon.
func (p *patient) worklist() string {
	late, call := p.daysLate(), p.pendingCall()
	switch {
	case late < -rules.UpcomingDays:
		return ""
	case late <= 0:
		return "upcoming"
	case call == nil && late > rules.LostDays:
		return "lost"
	case call == nil || call.Result == "restored":
		return "overdue"
	case rules.HiddenDays[call.Result] == 0:
		return "lost"
	case p.today < addDays(dayOf(call.At), rules.HiddenDays[call.Result]):
		return "called"
	}
	return "overdue"
}

// Risk groups, in rising order.
const (
	riskRoutine = iota
	riskUnknown
	riskUncontrolled
	riskReferred
	riskHigh
)

func (p *patient) risk() (risk int) {
	raise := func(to int, applies bool) {
		if applies {
			risk = max(risk, to)
		}
	}
	for _, e := range p.enrolments {
		v := p.last(e.Condition, nil)
		if raise(riskUnknown, v == nil || !v.measured(e.Condition)); v == nil {
			continue
		}
		raise(riskReferred, len(v.Refer) > 0)
		raise(riskUncontrolled, v.hasSideEffect(e.Condition))
		m := cmp.Or(p.last(e.Condition, func(v *Visit) bool { return v.measured(e.Condition) }), v)
		raise(riskUncontrolled, m.Outcome(e.Condition).Control == Uncontrolled)
		raise(riskHigh, p.daysLate() >= rules.RiskDays && (m.Urgent || m.pressureRaised() && len(p.risks()) > 0 ||
			num(m.Glucose) >= rules.RiskGlucose || num(m.HbA1c) >= rules.RiskHbA1c))
	}
	return risk
}
