package appointment

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

// Visit is one appointment as a page shows it.
type Visit struct {
	Facts
	ID      care.ID
	Name    string // where several people's visits stand in one list
	Number  string
	State   State
	Reason  string
	Receipt screen.Receipt
	Level   string // the receipt in words
	Href    string

	Moving   bool   // a request to move a booking, not yet answered
	Note     string // what to do next, a sentence a line
	PastYear bool   // a list then names the year
}

// Short is the end of the number, which is enough to say at a counter. Messages use it too.
func (v Visit) Short() string { return v.Number[strings.LastIndexByte(v.Number, '-')+1:] }

// Notes is Note as a list.
func (v Visit) Notes() []string { return parts.CareStep{Note: v.Note}.Notes() }

// Changed reports whether more has happened than Level says. A live region then names the state, since the page's title
// is not repainted.
func (v Visit) Changed() bool { return v.State != Booked && v.State != Requested }

func visitOf(r protocol.Reader, id care.ID, a *Appointment, rec *protocol.Record) (Visit, error) {
	f, err := visitFacts(r, a)
	if err != nil {
		return Visit{}, err
	}
	level, err := levelOf(r, rec)
	v := Visit{Facts: f, ID: id, Number: a.Number, State: a.State, Reason: a.Reason,
		Receipt: screen.Receipt{Level: screen.Level(level) + 1, To: "医院"}, Level: a.levelText(level),
		Href: "/appointment/mine/" + string(id)}
	if a.reassigned() {
		v.Level = changedWords
	}
	v.Note, v.Moving = strings.Join(a.notes(), "\n"), a.awaitsMove()
	v.PastYear = a.Start.In(care.Zone).Year() < r.Now().In(care.Zone).Year()
	return v, err
}

// Mine is a person's list, what is ahead first.
type Mine struct{ List List[Visit] }

var mine = care.Show(care.View{
	Name: "appointment.mine", Roles: []care.Role{care.Resident}, Purpose: care.ForBooking, Errand: care.ErrandBooking, Personal: true,
}, func(l *care.Look, in Paged) (Mine, error) {
	all, err := visitsOf(l, care.Self(l.Actor))
	l.Saw(care.Self(l.Actor), len(all))
	return Mine{List[Visit]{all, in.Page, "/appointment/mine"}}, err
})

// shownBack is for how long past visits stay in the list.
const shownBack = 90 * 24 * time.Hour

// visitsOf lists a person's visits: those ahead from the next one on, then those
// that are over, the newest first.
func visitsOf(r protocol.Reader, person care.ID) ([]Visit, error) {
	all, err := care.All(r, AppointmentKind, AppointmentsByPerson.For(person).Since(r.Now().Add(-shownBack)))
	if err != nil {
		return nil, err
	}
	var ahead, over []Visit
	for _, f := range all {
		a := f.Value
		v, err := visitOf(r, f.Ref.ID, &a, &f.Record)
		if err != nil {
			return nil, err
		}
		if a.Live() && r.Now().Before(a.End.Add(endAfter)) || a.State == Displaced {
			ahead = append(ahead, v)
		} else {
			over = append([]Visit{v}, over...)
		}
	}
	return append(ahead, over...), nil
}

// One is the page of one visit, with what can be done about it.
type One struct {
	Visit
	Person     *screen.Person // for staff
	Pay        *billing.PayPrompt
	CanMove    bool
	CanCancel  bool
	CanCheckIn bool
	CanPrint   bool
	Form       bool // the department asks something before the visit
	Answered   int
	Questions  int
	MoveHref   string
	Next       string         // the visit that took its place
	Ahead      int            // people before them, once checked in
	From, To   int            // estimated minutes
	Board      string         // where the queue is shown
	Answers    screen.Summary // for clinicians
	Flags      []string       // red flags of the answers
	Alarm      *Alarm         // that stands, for clinicians
	Who        care.ID        // whose visit it is, for staff

	CheckInFrom time.Time // zero once check-in is open

	Encounter string // for clinicians: the visit's form, once the patient has arrived
}

// PageTitle says how the visit stands.
func (p One) PageTitle() string { return p.State.Mark().Text }

// Frame puts the person on top for staff.
func (p One) Frame(c *screen.Chrome) {
	c.Person = p.Person
	if p.Person != nil {
		c.Back = "/appointment/person/" + string(p.Who)
	}
}

var one = care.Show(care.View{
	Name: "appointment.one", Roles: readers, Purpose: care.ForBooking, Errand: care.ErrandBooking, Personal: true,
}, func(l *care.Look, in ByAppointment) (One, error) {
	a, rec, err := readAppointment(l, l.Actor, in.Appointment)
	if err != nil {
		return One{}, err
	}
	l.Saw(a.Person, 1)
	v, err := visitOf(l, in.Appointment, &a, &rec)
	if err != nil {
		return One{}, err
	}
	out := One{Visit: v, CanCancel: a.Changeable(l.Now()), CanPrint: a.Live() || a.State == Displaced,
		MoveHref: way{Move: in.Appointment}.to("/appointment/departments/" + string(a.Department)), Board: "/appointment/board/" + string(a.Session)}
	if !slices.Contains(bookers, l.Actor.Role) { // a supervisor only reads
		out.CanCancel, out.CanPrint = false, false
	}
	out.CanMove = out.CanCancel && a.State != Requested
	if a.Next != "" {
		out.Next = "/appointment/mine/" + string(a.Next)
	}
	if out.Pay, err = payPrompt(l, in.Appointment); err != nil {
		return out, err
	}
	if err := out.onTheDay(l, in.Appointment, &a); err != nil {
		return out, err
	}
	if err := out.answers(l, in.Appointment, &a); err != nil {
		return out, err
	}
	if a.State == CheckedIn || a.State == Called {
		if out.Encounter, err = encounterPath(l, a.Person); err != nil {
			return out, err
		}
	}
	if l.Actor.Role == care.Resident {
		return out, nil
	}
	out.Who = a.Person
	if out.Person, err = headOf(l, a.Person); err != nil {
		return out, err
	}
	if l.Actor.Role == care.Supervisor && care.ReachHere(l) != nil {
		out.Person.Href = "" // a township's booking may be that of a resident beyond its supervisor's reach
	}
	return out, nil
})

// onTheDay adds what matters on the day of the visit.
func (p *One) onTheDay(l *care.Look, id care.ID, a *Appointment) error {
	session, err := readSession(l, a.Session)
	if err != nil {
		return err
	}
	if a.State == Displaced && session.State == SessionStopped {
		p.Reason = session.Reason // in the words of who stopped it
	}
	if a.Live() {
		now, err := session.fee(l)
		if err != nil {
			return err
		}
		if now != nil && (a.Fee == nil || *now != *a.Fee) {
			p.FeeNow = now
		}
	}
	p.CanCheckIn = (a.State == Booked || a.State == Missed) && day(l.Now()) == session.Date && session.State == SessionOpen && !l.Now().Before(session.From.Add(-earliest))
	if opens := session.From.Add(-earliest); a.State == Booked && l.Now().Before(opens) {
		p.CheckInFrom = opens
	}
	if a.State != CheckedIn {
		return nil
	}
	q, err := readQueue(l, a.Session)
	for i, w := range q.Waiting() {
		if w.Appointment == id {
			p.Ahead = i
			p.From, p.To = wait(i, session.Minutes)
		}
	}
	return err
}

// answers adds the form before the visit: how far it is filled in, and for
// clinicians what was answered.
func (p *One) answers(l *care.Look, id care.ID, a *Appointment) error {
	dep, err := readDepartment(l, a.Department)
	if err != nil || dep.Form == "" {
		return err
	}
	form, err := readForm(l, dep.Form)
	if err != nil {
		return err
	}
	given, _, err := readPrevisit(l, id)
	if err != nil {
		return err
	}
	p.Answered, p.Questions = len(given.Answers), len(form.Questions)
	p.Form = a.Live() && l.Actor.Role != care.Scheduler
	if l.Actor.Role != care.Doctor && l.Actor.Role != care.CountyDoctor {
		return nil
	}
	p.Flags = given.flags() // an emergency shows whatever was withdrawn
	err = care.NotWithdrawn(l, l.Actor, a.Person, care.ConsentHealth)
	if err == nil {
		p.Answers = summary(&form, &given)
	} else if _, refused := protocol.AsRefusal(err); !refused {
		return err
	}
	alarm, there, err := readAlarm(l, a.Person)
	if there && alarm.Cleared.Before(alarm.At) {
		p.Alarm = &alarm
	}
	return err
}

// headOf is the person on top of a page for staff: enough to know that it is
// the right one.
func headOf(r protocol.Reader, person care.ID) (*screen.Person, error) {
	p, _, err := find(r, care.ResidentKind, person, "no-person", "没有找到这位居民", "/identity/find")
	if err != nil {
		return nil, err
	}
	return &screen.Person{Name: p.Name, Sex: sexWords[p.Sex], Age: ageText(p.Age(r.Now())), ID: p.Document.Masked(),
		Href: "/identity/person/" + string(person)}, nil
}

var sexWords = map[string]string{"1": "男", "2": "女"}

// Done is the page after booking, asking or moving.
type Done struct {
	Visit
	Pay      *billing.PayPrompt
	Previous string // the number that counts no more
	Form     bool   // there are questions to answer before the visit
	Direct   bool   // the county answers within moments, so the whole page is live
	Others   string // the session's other times
	List     string // of displaced bookings, if a scheduler moved one of them

	SMS *care.SMSOffer // while the hospital has not answered
}

// Frame says what happened, and never more than is true.
func (p Done) Frame(c *screen.Chrome) {
	switch {
	case p.State == Requested && p.Direct:
		c.Title = "预约结果" // the title is not repainted
	case p.State == Requested:
		c.Title = "申请已提交"
	case p.State != Booked:
		c.Title = p.State.Mark().Text
	case p.Previous != "":
		c.Title = "改约成功"
	}
}

var done = care.Show(care.View{
	Name: "appointment.done", Roles: bookers, Purpose: care.ForBooking, Errand: care.ErrandBooking, Personal: true,
}, func(l *care.Look, in ByAppointment) (Done, error) {
	a, rec, err := readAppointment(l, l.Actor, in.Appointment)
	if err != nil {
		return Done{}, err
	}
	l.Saw(a.Person, 1)
	v, err := visitOf(l, in.Appointment, &a, &rec)
	if err != nil {
		return Done{}, err
	}
	w := wayOf(l.Actor, a.Person)
	w.Move = a.Replaces
	out := Done{Visit: v, Direct: a.Direct, Others: w.to("/appointment/session/" + string(a.Session))}
	if out.Pay, err = payPrompt(l, in.Appointment); err != nil {
		return out, err
	}
	if a.State == Requested {
		if out.SMS, err = l.PromiseSMS("/appointment/done/" + string(in.Appointment)); err != nil {
			return out, err
		}
	}
	dep, err := readDepartment(l, a.Department)
	if err != nil {
		return out, err
	}
	if dep.Form != "" {
		form, err := readForm(l, dep.Form)
		if err != nil {
			return out, err
		}
		given, _, err := readPrevisit(l, in.Appointment)
		if err != nil {
			return out, err
		}
		out.Form = len(given.Answers) < len(form.Questions) && l.Actor.Role != care.Scheduler
	}
	if a.Previous == "" {
		return out, nil
	}
	old, _, err := readAppointment(l, l.Actor, a.Previous)
	if old.Cause != "" && l.Actor.Role == care.Scheduler {
		out.List = displacedPath
	}
	if out.Previous = old.Number; l.Actor.Role == care.Resident {
		out.Previous = Visit{Number: old.Number}.Short()
	}
	return out, err
})

// CancelPage asks once more before a visit is called off.
type CancelPage struct {
	Visit
	Refund, ToInsurer care.Fen // what was paid, and the insurer's part of it
}

// Frame leads back to the visit.
func (p CancelPage) Frame(c *screen.Chrome) { c.Back = p.Href }

var cancelPage = care.Show(care.View{
	Name: "appointment.cancel-page", Roles: bookers, Purpose: care.ForBooking, Errand: care.ErrandBooking, Personal: true,
}, func(l *care.Look, in ByAppointment) (CancelPage, error) {
	a, rec, err := readAppointment(l, l.Actor, in.Appointment)
	if err != nil {
		return CancelPage{}, err
	}
	if a.State == Cancelled {
		return CancelPage{}, protocol.Refuse(care.AlreadyDone, "这个预约已经取消了").Offer("/appointment/mine/" + string(in.Appointment))
	}
	if !a.Changeable(l.Now()) {
		return CancelPage{}, protocol.Refuse("not-changeable", "这个预约已经不能取消或改约").Offer("/appointment/mine/" + string(in.Appointment))
	}
	l.Saw(a.Person, 1)
	v, err := visitOf(l, in.Appointment, &a, &rec)
	if err != nil {
		return CancelPage{}, err
	}
	out := CancelPage{Visit: v}
	pay, err := payPrompt(l, in.Appointment)
	if pay != nil {
		out.Refund, out.ToInsurer = pay.Paid, pay.ToInsurer
	}
	return out, err
})
