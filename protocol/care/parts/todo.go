package parts

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// ToDoDays is how far back a resident's to-do list looks.
const ToDoDays = 60

// Pending is an open step of a resident, as a home page shows it.
type Pending struct {
	CareStep
	Place string // the name of Org, as a bystander may read it
	Clash bool   // another booking is too close in time

	Route string `json:",omitempty"` // the way inside Place, one part a line, on the result of a payment
}

// Waiting is the content of WaitingView.
type Waiting struct {
	Steps []Pending
}

// WaitingView is the view with which the residents' home page begins.
const WaitingView protocol.ActionName = "triage.waiting"

// StepsOf collects the services' care steps, and adds one for each charge on them that is payable or paid.
func StepsOf(l *care.Look, person care.ID, since time.Time) (out []CareStep, err error) {
	for _, list := range care.Contributions[CareSteps](l.Roster()) {
		steps, err := list(l, person, since)
		if err != nil {
			return nil, err
		}
		out = append(out, steps...)
	}
	for _, billable := range care.Contributions[billing.Billable](l.Roster()) {
		for _, step := range out {
			if step.About.Kind != billable.Kind {
				continue
			}
			charge, err := billable.Charge(l, step.About.ID)
			if errors.Is(err, protocol.ErrNotFound) {
				continue
			} else if err != nil {
				return nil, err
			}
			if err := care.MayStandFor(l, l.Actor, care.Roles(care.Resident), charge.Errand); err != nil {
				if _, refused := protocol.AsRefusal(err); refused {
					continue
				}
				return nil, err
			}
			prompt, err := billing.PayPromptFor(l, charge)
			if err != nil {
				return nil, err
			}
			if prompt != nil && (prompt.Due > 0 || prompt.Paid > 0) {
				step.Stage, step.Done, step.About, step.Note = StageCashier, prompt.Due == 0, protocol.Ref{}, ""
				step.ToDo = care.ToDo{
					Label: "有费用还没有缴", Icon: "wallet", Path: prompt.Href, Due: step.Due, Subject: charge.Title, Fen: prompt.Due,
				}
				out = append(out, step)
			}
		}
	}
	return out, nil
}

// ToDosOf lists what a resident still has to do, soonest first.
func ToDosOf(l *care.Look, person care.ID) (out []Pending, err error) {
	steps, err := StepsOf(l, person, l.Now().AddDate(0, 0, -ToDoDays))
	if err != nil {
		return nil, err
	}
	for _, list := range care.Contributions[care.ToDoList](l.Roster()) {
		toDos, err := list(l, person)
		if err != nil {
			return nil, err
		}
		for _, toDo := range toDos {
			if toDo.Fen > 0 && care.ActsForAnother(l.Actor) { // the lists do not know which orders a proxy is entrusted with
				toDo.Subject, toDo.Fen = "", 0
			}
			steps = append(steps, CareStep{ToDo: toDo})
		}
	}
	listed := map[string]bool{}
	for i := range steps {
		s := &steps[i]
		if s.Done || listed[s.Path+s.Label] {
			continue
		}
		listed[s.Path+s.Label] = true
		if care.ActsForAnother(l.Actor) && !l.MayOpen(s.Path) {
			continue
		}
		p := Pending{CareStep: *s, Clash: slices.ContainsFunc(steps, func(o CareStep) bool { return s.clashes(&o) })}
		if s.Address != "" {
			p.Place = s.Address
		} else if s.Booked || s.Stage == StagePharmacy {
			if p.Place, err = discreetPlace(l, s.Org); err != nil {
				return nil, err
			}
		}
		out = append(out, p)
	}
	slices.SortStableFunc(out, func(a, b Pending) int {
		return cmp.Or(a.Due, l.Now()).Compare(cmp.Or(b.Due, l.Now())) // what has no date can be done now
	})
	return out, nil
}

func discreetPlace(r protocol.Reader, org care.ID) (string, error) {
	if !org.Valid() {
		return "", nil
	}
	o, err := care.ReadOrNone(r, care.OrganisationKind, org)
	if o.Name == "" {
		return "", err
	}
	return care.Discreet(o.Name), err
}

// Bookings gives the steps of a service that books times. Those marked Booked are compared for clashes.
type Bookings func(r protocol.Reader, person care.ID, since time.Time) ([]CareStep, error)

func (Bookings) IsContribution() {}

// Two bookings clash when they start closer together than this. The longer gap allows for the way between two towns.
const (
	gapInOnePlace = 30 * time.Minute
	gapBetween    = 2 * time.Hour
)

func (s *CareStep) clashes(o *CareStep) bool {
	gap := gapBetween
	if s.Org == o.Org {
		gap = gapInOnePlace
	}
	return s.Booked && o.Booked && !o.Done && s.Path != o.Path && s.Due.Sub(o.Due).Abs() < gap
}

// Clashes lists a person's bookings that are too close to a time at an organisation. It leaves out the booking whose
// page is except, and services whose records the viewer may not read.
func Clashes(l *care.Look, person, org care.ID, start time.Time, except string) (out []Pending, err error) {
	wanted := CareStep{ToDo: care.ToDo{Path: except, Due: start, Booked: true}, Org: org}
	for _, list := range care.Contributions[Bookings](l.Roster()) {
		steps, err := list(l, person, l.Now().AddDate(0, 0, -ToDoDays))
		if _, refused := protocol.AsRefusal(err); refused {
			continue
		} else if err != nil {
			return nil, err
		}
		for i := range steps {
			if wanted.clashes(&steps[i]) {
				place, err := discreetPlace(l, steps[i].Org)
				if err != nil {
					return nil, err
				}
				out = append(out, Pending{CareStep: steps[i], Place: place, Clash: true})
			}
		}
	}
	return out, nil
}
