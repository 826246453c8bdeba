package prescription

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/encounter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

// VisitState is the most pressing thing that is open on a visit. Its words are zh-CN, and name no medicine.
type VisitState struct {
	Mark screen.Mark // 已完成 only if nothing is owed either way or left to do
	Fen  care.Fen    // the amount that Mark speaks of
	Next string      // what the doctor can do now; empty: nothing

	Plain string  // the same for the resident; empty: their page says it already, or it is not their concern
	Order care.ID // whose money is open
}

// VisitReading is all that lists and the visit's page say of a visit's state. It converts to visit.Progress, which
// describes the fields.
type VisitReading struct {
	Status                        screen.Mark
	Next                          string
	Medicines                     []string // shared
	Fen                           care.Fen
	ForAuthor, Dispenses, Charged bool
	Revenue, Due, VisitFee        care.Fen
	AlsoOwed, Uncharged           bool
}

// Signed reports whether a revision has a signature.
type Signed func(protocol.Reader, *protocol.Head) (bool, error)

// ReadVisit gives a visit's state for staff, and refuses a note that they may not read. Only a doctor's view needs the
// judge. The caller checks consent before it shows the medicines.
func ReadVisit(l *care.Look, judge chart.CheckMedicines, signed Signed, person, note care.ID) (VisitReading, error) {
	written, _, err := care.Read(l, chart.VisitNoteKind, note)
	if err != nil {
		return VisitReading{}, err
	}
	q := visitQuery{visitKey{person, note, l.Actor.Role}, &safety.Checker{Judge: judge, Roster: l.Roster()}, signed}
	var f *visitFacts
	if ofToday := !written.At.Before(care.Midnight(l)); ofToday { // a month's register would displace all else
		if f, err = care.Derived(l, q.visitKey, (*visitFacts).bytes, q.unlessPending); err != nil {
			return VisitReading{}, err
		}
	}
	if f == nil {
		if f, err = q.read(care.Unmasked(l)); err != nil {
			return VisitReading{}, err
		}
	}
	v, out := f.at(l.Now()), f.reading
	next := v.Next()
	out.Status, out.Fen, out.Next, out.ForAuthor = next.Mark, next.Fen, next.Button, next.By == status.Author
	out.AlsoOwed, out.Dispenses = v.AlsoOwed(), next.Dispenses()
	return out, nil
}

// StateOf is the next step of ReadVisit, as if the note were signed. A resident gets the step that concerns them, if any.
func StateOf(l *care.Look, judge chart.CheckMedicines, person, note care.ID) (VisitState, error) {
	q := visitQuery{visitKey: visitKey{person, note, l.Actor.Role}, checker: &safety.Checker{Judge: judge, Roster: l.Roster()}}
	f, err := q.read(care.Unmasked(l))
	if err != nil {
		return VisitState{}, err
	}
	v := f.at(l.Now())
	s := v.NextForResident()
	if l.Actor.Role != care.Resident || s.ToDo == "" {
		s = v.Next()
	}
	return VisitState{Mark: s.Mark, Fen: s.Fen, Next: s.Button, Plain: s.ToDo, Order: s.Order}, nil
}

// visitFacts is what decides a visit's state on one day. All viewers of one role share it, so it has no record.
type visitFacts struct {
	status  status.Visit // without Courses
	courses []administration.Course
	reading VisitReading // without what the next step decides
}

// at applies the clock.
func (f *visitFacts) at(now time.Time) *status.Visit {
	v := f.status
	for i := range f.courses {
		v.Courses = append(v.Courses, f.courses[i].At(now))
	}
	return &v
}

func (f *visitFacts) bytes() int {
	if f == nil {
		return 0
	}
	return 512 + 512*len(f.status.Orders) + 256*len(f.courses) + 64*len(f.reading.Medicines)
}

type visitKey struct {
	person, note care.ID
	viewer       care.Role
}

// visitQuery reads a visit's facts. Its readers are unmasked, since no state names a protected medicine.
type visitQuery struct {
	visitKey
	checker *safety.Checker
	signed  Signed // nil: the note counts as signed
}

// unlessPending gives nil while the facts depend on receipts and the clock's health, which no derived value follows.
func (q *visitQuery) unlessPending(r protocol.Reader) (*visitFacts, error) {
	cases, err := rx.OfNote(r, q.person, q.note)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(cases, func(c rx.Case) bool { return c.Pending() }) {
		return nil, nil
	}
	return q.read(r)
}

func (q *visitQuery) read(r protocol.Reader) (*visitFacts, error) {
	v, err := encounter.Load(r, q.checker.Roster, q.person, q.note)
	if err != nil {
		return nil, err
	}
	f := &visitFacts{
		status:  status.Visit{Money: []billing.MoneyStep{v.Account.Step()}},
		reading: VisitReading{Charged: len(v.Account.Sales) > 0, Revenue: v.Account.RevenueAt(r.Site())},
	}
	for i := range v.Orders {
		if err := f.addOrder(r, &v.Orders[i]); err != nil {
			return nil, err
		}
	}
	if err := q.addTasks(r, &v, &f.status); err != nil {
		return nil, err
	}
	if q.viewer == care.Resident { // what is not charged yet is no step of theirs
		return f, nil
	}
	return f, f.addUnbilled(r, q.checker, &v)
}

// concluded reports whether a prescription has had its first hand-out, or will have none.
func concluded(c *rx.Case) bool {
	return c.State == medicationrequest.Handed || c.State == medicationrequest.Stopped || c.State == medicationrequest.Void
}

func (f *visitFacts) addOrder(r protocol.Reader, o *administration.Order) error {
	facts, err := o.ReadStatus(r)
	if err != nil {
		return err
	}
	away, err := counter.CollectedElsewhere(r, o.Case, r.Site())
	if err != nil {
		return err
	}
	f.status.Orders = append(f.status.Orders, status.Order{Prescription: *facts, Away: away})
	for i := range o.Regimens {
		f.courses = append(f.courses, o.Regimens[i].Course(o.Case, care.Midnight(r)))
	}
	if concluded(o.Case) { // its own order is no part of the account if another place sold it, or nobody did
		own, err := counter.OwnOrder(r, o.ID)
		if err != nil {
			return err
		}
		f.status.Money = append(f.status.Money, own.Step())
	}
	shown, err := showable(r, o.Case)
	if err != nil {
		return err
	}
	signed := o.State != medicationrequest.Draft && o.State != medicationrequest.Returned
	for i := range o.Lines {
		if shown && signed && !facts.BroughtBack(i) {
			f.reading.Medicines = append(f.reading.Medicines, o.Lines[i].Name)
		}
	}
	return nil
}

// addTasks adds the treatments, and what waits for a doctor.
func (q *visitQuery) addTasks(r protocol.Reader, v *encounter.Visit, to *status.Visit) error {
	open, err := v.Treatments.ReadOpen(r, v.Account)
	if err != nil {
		return err
	}
	to.Treatments, to.Unused, to.TestAwaited = open.Waiting, open.Refund, open.TestAwaited
	if q.viewer == care.Doctor {
		if to.ResultUnread, err = open.ResultUnread(r); err != nil {
			return err
		}
	}
	stops, err := administration.Stops(r, q.viewer, q.person, q.note)
	if err != nil {
		return err
	}
	for i := range stops {
		to.Stops = append(to.Stops, stops[i].Value.About.Kind)
	}
	if q.signed == nil {
		return nil
	}
	note, err := r.Get(chart.VisitNoteKind.Ref(q.note))
	if err != nil {
		return err
	}
	signed, err := q.signed(r, note.Head())
	to.NoteUnsigned = !signed
	return err
}

func (f *visitFacts) addUnbilled(r protocol.Reader, k *safety.Checker, v *encounter.Visit) error {
	open, err := counter.ReadUnbilled(r, k, v)
	if err != nil {
		return err
	}
	out := &f.reading
	out.Due, out.Uncharged, f.status.Fees = open.Next, open.FeesNow > 0, open.FeesNow
	for i := range v.Orders {
		c, order := v.Orders[i].Case, &f.status.Orders[i]
		if open.Next > 0 && !order.Away && !concluded(c) {
			out.Uncharged = true
		}
		order.MayIssue = slices.Contains(open.Ready, c.ID)
		if care.Locked(&c.Rec) { // a price hints at the medicine
			out.Due = 0
		}
	}
	out.VisitFee = min(open.VisitFee, out.Due)
	estimate, err := billing.ReadEstimate(r, v.ID)
	f.status.Estimate = estimate != nil
	return err
}

// residentState is the state of the prescription's visit, if that is news to the resident.
func residentState(l *care.Look, c *rx.Case) (*VisitState, error) {
	s, err := StateOf(l, nil, c.Person, c.Note)
	if s.Plain == "" {
		return nil, forms.UnlessRefusal(err) // a relative may not read all of the visit
	}
	return &s, nil
}
