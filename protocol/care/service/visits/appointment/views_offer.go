package appointment

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

// Facts is what a visit is: when, where, who, how much.
type Facts struct {
	Start, End                            time.Time
	Org, Department, Route, Doctor, Title string
	Fee                                   *care.Fen // as the page says it; nil: nobody knows
	FeeNow                                *care.Fen // what it costs now, where that is something else
	Turn                                  string
}

// OfferPage is the page before anything is decided: check, then book, ask or
// move.
type OfferPage struct {
	Facts
	Slot   care.ID
	Offer  Offer
	Why    *screen.Notice // why it can only be asked for
	Person care.ID
	Move   care.ID
	Old    *Facts         // the visit that is moved
	Others string         // where to choose another time
	Head   *screen.Person // when staff act for somebody

	Doctors string // where to choose another day or doctor
	Profile string // the doctor's page

	Clashes []parts.Pending // the person's other bookings that leave too little time for this one

	sooner *OfferPage // proposed in its place while the station is online
	direct bool
}

// Frame names what is asked.
func (p OfferPage) Frame(c *screen.Chrome) {
	p = p.On(*c)
	c.Back, c.Person = p.Others, p.Head
	switch {
	case p.Move != "":
		c.Title = "请核对改约信息"
		if c.Patient != nil {
			c.Patient.Restart = "" // a booking cannot move to another patient
		}
	case p.direct && online(c):
		c.Title = "请核对预约信息"
	case p.Offer == OfferAsk:
		c.Title = "提交预约申请"
	}
}

// OfferInput names a slot and what somebody is about.
type OfferInput struct {
	Slot   care.ID `json:"slot"`
	Person care.ID `json:"person"`
	Move   care.ID `json:"move"`
}

// offer is for who signed in: the host sends visitors to sign in and back.
var offer = care.Show(care.View{
	Name: "appointment.offer", Roles: bookers, Purpose: care.ForBooking, Errand: care.ErrandBooking, Personal: true,
	Reads: 4, // the times of booked tests
}, propose)

func offerPage(l *care.Look, in OfferInput) (OfferPage, error) {
	if l.Actor.Role == care.Resident && in.Move == "" { // before the form, not after it
		if err := needNoAlarm(l, care.Self(l.Actor)); err != nil {
			return OfferPage{}, err
		}
	}
	s, session, err := slotAndSession(l, in.Slot)
	if err != nil {
		return OfferPage{}, err
	}
	w := way{in.Move, in.Person}
	out := OfferPage{Slot: in.Slot, Person: in.Person, Move: in.Move, Others: w.to("/appointment/session/" + string(s.Session))}
	out.Doctors = w.to("/appointment/departments/" + string(session.Department))
	out.Profile = w.to("/appointment/doctor/" + string(session.Doctor))
	if out.Facts, err = session.facts(l, s.Start, s.End); err != nil {
		return out, err
	}
	person := in.Person
	if l.Actor.Role == care.Resident {
		person = care.Self(l.Actor)
	}
	if err := needNotOwn(l, person, &s); err != nil {
		return out, err
	}
	if err := out.decide(l, &s, &session); err != nil {
		return out, err
	}
	if err := out.whose(l); err != nil {
		return out, err
	}
	if l.Actor.Role != care.Resident {
		person = out.Person
	}
	out.Clashes, err = parts.Clashes(l, person, session.Org, s.Start, "/appointment/mine/"+string(in.Move))
	return out, err
}

func (p *OfferPage) decide(l *care.Look, s *Slot, session *Session) error {
	err := sellable(l, p.Slot, s, session)
	switch {
	case err == nil:
		p.Offer = OfferBook
	case isToAsk(err):
		refusal, _ := protocol.AsRefusal(err)
		p.Offer, p.Why = OfferAsk, &screen.Notice{Kind: screen.Calm, Text: refusal.Words}
		p.direct = s.countySells(l)
		if l.Actor.Role == care.Resident { // custody, clocks and cut-offs are not their concern
			p.Why.Text = "这个时间要医院确认，确认了才算约上。"
		}
	default:
		return way{p.Move, p.Person}.stays(err)
	}
	return nil
}

// whose fills in for whom it is: the person, when staff act for somebody, and
// the visit that is moved.
func (p *OfferPage) whose(l *care.Look) error {
	if p.Move != "" {
		a, err := changeable(l, l.Actor, p.Move)
		if err != nil {
			return err
		}
		old, err := visitFacts(l, &a)
		if err != nil {
			return err
		}
		p.Old, p.Person = &old, a.Person
	}
	if l.Actor.Role == care.Resident {
		return nil
	}
	if p.Person == "" {
		return protocol.Refuse("person-missing", "请先选定就诊的人").Offer("/identity/find")
	}
	var err error
	p.Head, err = headOf(l, p.Person)
	l.Saw(p.Person, 1)
	return err
}

// facts are those of a time in a session that nobody has yet.
func (s *Session) facts(r protocol.Reader, start, end time.Time) (Facts, error) {
	fee, err := s.fee(r)
	if err != nil {
		return Facts{}, err
	}
	return factsOf(r, s.Org, s.Department, s.Doctor, start, end, fee)
}

func factsOf(r protocol.Reader, org, department, doctor care.ID, start, end time.Time, fee *care.Fen) (Facts, error) {
	n, err := lookUp(r, org, department, doctor)
	return Facts{Start: start, End: end, Org: n.Org, Department: n.Department, Route: n.Route, Doctor: n.Doctor, Title: n.Title, Fee: fee}, err
}

func visitFacts(r protocol.Reader, a *Appointment) (Facts, error) {
	f, err := factsOf(r, a.Org, a.Department, cmp.Or(a.SeenBy, a.Doctor), a.Start, a.End, a.Fee)
	f.Turn = turnText(a)
	return f, err
}

// AskAny asks for any time of a session that is full.
type AskAny struct {
	Facts
	Session care.ID
	Person  care.ID
}

// Frame leads back to the session.
func (p AskAny) Frame(c *screen.Chrome) { c.Back = "/appointment/session/" + string(p.Session) }

var askAny = care.Show(care.View{
	Name: "appointment.ask", Roles: bookers, Purpose: care.ForBooking, Errand: care.ErrandBooking,
}, func(l *care.Look, in ChooseInput) (AskAny, error) {
	s, err := readSession(l, in.Session)
	if err != nil {
		return AskAny{}, err
	}
	if s.State != SessionOpen {
		return AskAny{}, stopped(in.Session)
	}
	if l.Actor.Role != care.Resident && in.Person == "" {
		return AskAny{}, protocol.Refuse("person-missing", "请先选定就诊的人").Offer("/identity/find")
	}
	f, err := s.facts(l, s.From, s.To)
	return AskAny{f, in.Session, in.Person}, err
})
