package prescription

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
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

	by status.Actor
}

// ForAuthor reports whether only the visit's author can take the next step. Any doctor of the station takes the others.
func (s *VisitState) ForAuthor() bool { return s.by == status.Author }

func stateOf(s status.Step) VisitState {
	return VisitState{Mark: s.Mark, Fen: s.Fen, Next: s.Button, Plain: s.ToDo, Order: s.Order, by: s.By}
}

// VisitReading is all that lists and the visit's page say of a visit's state.
type VisitReading struct {
	State    VisitState
	AlsoOwed bool     // a debt or refund is open, although State is about something more pressing
	Due      care.Fen // what the checkout proposes
	VisitFee care.Fen // its part of Due, until any of the patient's visits of the day is charged
	Progress Progress

	Dispenses bool // the next step is a checkout with medicines
	Uncharged bool // fees are due, or a prescription has yet to have its first checkout here
}

// ReadVisit loads a visit's prescriptions, skin tests, doses, treatments and account. signed is whether its note is.
// Only a doctor's view needs the judge. The caller checks consent before it shows the lines.
func ReadVisit(l *care.Look, judge chart.CheckMedicines, person, note care.ID, signed bool) (VisitReading, error) {
	v, err := loadVisit(l, judge, person, note)
	if err != nil {
		return VisitReading{}, err
	}
	v.NoteUnsigned = !signed
	next := v.Next()
	out := VisitReading{State: stateOf(next), AlsoOwed: v.AlsoOwed(), Due: v.due, VisitFee: min(v.visitFee, v.due)}
	out.Uncharged, out.Dispenses = v.uncharged, next.Dispenses()
	out.Progress, err = progressOf(l, v.cases, v.Orders)
	return out, err
}

// StateOf is the State of ReadVisit. A resident gets the step that concerns them, if there is one.
func StateOf(l *care.Look, judge chart.CheckMedicines, person, note care.ID, signed bool) (VisitState, error) {
	v, err := loadVisit(l, judge, person, note)
	if err != nil {
		return VisitState{}, err
	}
	v.NoteUnsigned = !signed
	if own := v.NextForResident(); l.Actor.Role == care.Resident && own.ToDo != "" {
		return stateOf(own), nil
	}
	return stateOf(v.Next()), nil
}

// loadedVisit is a visit's facts, with the prescription behind each of its Orders.
type loadedVisit struct {
	status.Visit
	cases     []rx.Case
	due       care.Fen
	visitFee  care.Fen
	uncharged bool
}

// loadVisit reads unmasked, since no state names a medicine.
func loadVisit(l *care.Look, judge chart.CheckMedicines, person, note care.ID) (v loadedVisit, err error) {
	r := care.Unmasked(l)
	if v.cases, err = rx.OfNote(r, person, note); err != nil {
		return v, err
	}
	if v.Orders, err = readOrders(r, v.cases); err != nil {
		return v, err
	}
	if v.Courses, err = administration.ReadCourses(r, v.cases); err != nil {
		return v, err
	}
	account, err := billing.ReadAccount(r, l.Roster(), note)
	if err != nil {
		return v, err
	}
	if v.Money, err = moneySteps(r, account, v.cases); err != nil {
		return v, err
	}
	if v.Treatments, v.Unused, err = administration.OpenTreatments(r, note, account); err != nil {
		return v, err
	}
	if v.TestAwaited, v.ResultUnread, err = administration.TestsOf(l, note, account); err != nil {
		return v, err
	}
	if v.Stops, err = administration.Stops(l, person, note); err != nil {
		return v, err
	}
	if l.Actor.Role == care.Resident { // what is not charged yet is no step of theirs
		return v, nil
	}
	k := &safety.Checker{Judge: judge, Roster: l.Roster()}
	open, err := counter.ReadUnbilled(r, k, note, account.Sales, v.cases)
	v.due, v.Fees, v.Estimate = open.Next, open.FeesNow, open.Estimate
	v.visitFee, v.uncharged = open.VisitFee, open.FeesNow > 0
	for i := range v.cases {
		if open.Next > 0 && !v.Orders[i].Away && !slices.Contains([]medicationrequest.State{medicationrequest.Handed, medicationrequest.Stopped, medicationrequest.Void}, v.cases[i].State) {
			v.uncharged = true
		}
		v.Orders[i].MayIssue = slices.Contains(open.Ready, v.cases[i].ID)
		if care.Locked(&v.cases[i].Rec) { // a price hints at the medicine
			v.due = 0
		}
	}
	return v, err
}

func readOrders(r protocol.Reader, cases []rx.Case) (out []status.Order, _ error) {
	for i := range cases {
		facts, err := rx.ReadStatus(r, &cases[i])
		if err != nil {
			return nil, err
		}
		away, err := counter.CollectedElsewhere(r, &cases[i], r.Site())
		if err != nil {
			return nil, err
		}
		out = append(out, status.Order{Prescription: *facts, Away: away})
	}
	return out, nil
}

// moneySteps includes a prescription's own order, which is no part of the account if another place sold it, or nobody did.
func moneySteps(r protocol.Reader, account *billing.VisitAccount, cases []rx.Case) ([]billing.MoneyStep, error) {
	steps := []billing.MoneyStep{account.Step()}
	for i := range cases {
		if !slices.Contains([]medicationrequest.State{medicationrequest.Handed, medicationrequest.Stopped, medicationrequest.Void}, cases[i].State) {
			continue
		}
		order, err := counter.OwnOrder(r, cases[i].ID)
		if err != nil {
			return nil, err
		}
		steps = append(steps, order.Step())
	}
	return steps, nil
}

// residentState is the state of the prescription's visit, if that is news to the resident.
func residentState(l *care.Look, c *rx.Case) (*VisitState, error) {
	s, err := StateOf(l, nil, c.Person, c.Note, true)
	if s.Plain == "" {
		return nil, forms.UnlessRefusal(err) // a relative may not read all of the visit
	}
	return &s, nil
}
