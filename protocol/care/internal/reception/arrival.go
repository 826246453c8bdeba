package reception

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// KindArrival is the kind of an Arrival.
const KindArrival protocol.Kind = "arrival"

// The states of an Arrival. That the patient has been seen is not stored: see Arrival.Seen.
const (
	Waiting   = "waiting"
	Called    = "called"
	Passed    = "passed" // did not come when called
	Left      = "left"
	Cancelled = "cancelled" // the wrong person was checked in
)

// Arrival is a patient's number at a station for one day. Only that station writes it.
type Arrival struct {
	ID        care.ID       `json:"-"`
	Person    care.ID       `json:"person"`
	Site      protocol.Site `json:"site"`
	Number    int           `json:"number"`
	At        time.Time     `json:"at"` // gives the place in the queue
	State     string        `json:"state"`
	Doctor    care.ID       `json:"doctor,omitempty"` // while Called
	Room      int           `json:"room,omitzero"`
	Claimed   time.Time     `json:"claimed,omitzero"`
	Announced time.Time     `json:"announced,omitzero"` // in the waiting room
	Returned  bool          `json:"returned,omitzero"`  // waits again, because their doctor called another without saving a note
	Rest      protocol.Rest `json:",unknown"`
}

// ArrivalKind declares the record.
var (
	ArrivalKind = care.Declare[Arrival](KindArrival, protocol.ClassPersonal, protocol.RetainOperational,
		care.Kind{Subject: "person", Decider: care.Doctor})
	ArrivalsBySite   = ArrivalKind.Index(protocol.Index{Name: "site", Fields: []string{"site"}, Time: "at"})
	ArrivalsByPerson = ArrivalKind.Index(protocol.Index{Name: "person", Fields: []string{"person", "site"}, Time: "at"})
)

// Today lists this station's arrivals, the earliest first.
func Today(r protocol.Reader) (out []Arrival, _ error) {
	found, err := care.All(r, ArrivalKind, care.QueryToday(r, ArrivalsBySite.Where(string(r.Site()))))
	for _, f := range found {
		f.Value.ID = f.Ref.ID
		out = append(out, f.Value)
	}
	slices.SortFunc(out, func(a, b Arrival) int { return cmp.Or(a.At.Compare(b.At), a.Number-b.Number) })
	return out, unlessNoIndex(err)
}

// Of finds a person's arrival of today. Its Number is zero if there is none.
func Of(r protocol.Reader, person care.ID) (Arrival, error) {
	f, _, err := care.One(r, ArrivalKind, care.QueryToday(r, ArrivalsByPerson.Where(string(person), string(r.Site()))))
	f.Value.ID = f.Ref.ID
	return f.Value, unlessNoIndex(err)
}

// Seen reports whether a note was saved since the claim. Deriving it keeps a note with an urgent reading from waiting for
// the queue's lane, and puts the patient back when a note is withdrawn.
func (a *Arrival) Seen(r protocol.Reader) (bool, error) {
	if a.Claimed.IsZero() {
		return false, nil
	}
	q := chart.VisitNotesByPerson.For(a.Person).Since(a.Claimed)
	notes, err := care.All(r, chart.VisitNoteKind, q)
	if err != nil {
		return false, err
	}
	for _, n := range notes {
		withdrawn, err := care.Retracted(r, n.Ref) // a chore's reader does not hide it
		if err != nil {
			return false, err
		}
		if n.Value.Site == a.Site && !withdrawn {
			return true, nil
		}
	}
	return false, nil
}

// maxInRoom is for how long after the claim a patient is taken to be with the doctor. Nothing records that they leave.
const maxInRoom = 30 * time.Minute

// Present reports whether the patient is known to be at the station. A claim that gave them their number, and was not
// announced, only shows that a doctor began a note.
func (a *Arrival) Present(now time.Time) bool {
	came := a.At.Before(a.Claimed) || !a.Announced.IsZero()
	return a.State == Waiting || a.State == Called && came && now.Sub(a.Claimed) <= maxInRoom
}

// Attends is Present however long ago a doctor took the patient.
func (a *Arrival) Attends() bool { return a.Present(a.Claimed) }

// Set changes the state. Called gives the patient to the actor, and any other state frees them. The last call
// then stays on record, or the board would show the room's call before it again.
func (a *Arrival) Set(d *care.Deed, state string) {
	a.State, a.Doctor, a.Claimed, a.Returned = state, "", time.Time{}, false
	if state == Called {
		a.Doctor, a.Claimed, a.Room, a.Announced = d.Actor.ID, d.Now(), 0, time.Time{}
	}
}

// HeldAgainst reports whether another doctor has the patient, or has just seen them.
func (a *Arrival) HeldAgainst(staff care.ID) bool { return a.State == Called && a.Doctor != staff }

// Save writes the arrival, and opens the chart of somebody who is here.
func (a *Arrival) Save(d *care.Deed) error {
	ref, here := ArrivalKind.Ref(a.ID), []protocol.Scope{protocol.SiteScope(a.Site)}
	if _, err := care.Write(d, ArrivalKind, protocol.Draft{Ref: ref, Subject: a.Person, Scopes: here}, a); err != nil {
		return err
	}
	switch a.State {
	case Waiting, Called:
		return care.OpenChartOnCheckIn(d, a.Person)
	case Cancelled:
		return closeChart(d, a.Person)
	}
	return nil
}

func closeChart(d *care.Deed, person care.ID) error {
	names, err := care.Names(d, person)
	for _, id := range names {
		f, err := care.FollowOf(d, d.Site(), id)
		if err != nil {
			return err
		}
		if f.Has(care.FollowCheckIn, d.Now()) {
			f.Drop(care.FollowCheckIn)
			return f.Save(d, d.Site(), id)
		}
	}
	return err
}

// Numbered is a person's arrival, or an unsaved one with the day's next number.
func Numbered(d *care.Deed, person care.ID) (Arrival, error) {
	a, err := Of(d, person)
	if err != nil {
		return a, err
	}
	if a.Number > 0 {
		return a, nil
	}
	a = Arrival{ID: d.NewID(), Person: person, Site: d.Site(), Number: 1, At: d.Now()}
	others, err := care.All(d, ArrivalKind, care.QueryToday(d, ArrivalsBySite.Where(string(d.Site()))))
	for _, other := range others {
		a.Number = max(a.Number, other.Value.Number+1)
	}
	return a, err
}

// CheckIn puts a person in the queue, unless they are in it. One who missed their call keeps their place.
func CheckIn(d *care.Deed, person care.ID) error {
	a, err := Numbered(d, person)
	if err != nil {
		return err
	}
	seen, err := a.Seen(d)
	if err != nil {
		return err
	}
	if a.State == Waiting || a.State == Called && !seen {
		return nil
	}
	if a.State != Passed {
		a.At = d.Now()
	}
	a.Set(d, Waiting)
	return a.Save(d)
}

// ReturnUnsaved puts back in the queue, at their old place, whom the actor called before next and wrote no note for.
func ReturnUnsaved(d *care.Deed, next care.ID) error {
	arrivals, err := Today(d)
	if err != nil {
		return err
	}
	for _, a := range arrivals {
		if a.State != Called || a.Doctor != d.Actor.ID || a.ID == next {
			continue
		}
		seen, err := a.Seen(d)
		if err != nil {
			return err
		}
		if seen {
			continue
		}
		a.Set(d, Waiting)
		a.Returned = true
		if err := a.Save(d); err != nil {
			return err
		}
	}
	return nil
}

// OnRegistration checks a new patient in, where there is a queue.
func OnRegistration(d *care.Deed, person care.ID) error {
	desk, err := DeskOf(d)
	if !desk.Team {
		return err
	}
	return unlessNoIndex(CheckIn(d, person))
}

// OnNote refuses the note of a doctor whose patient a colleague has, and claims a patient whom nobody has.
func OnNote(d *care.Deed, person care.ID) error {
	a, err := Of(d, person)
	switch {
	case err != nil:
		return err
	case a.HeldAgainst(d.Actor.ID):
		return protocol.Refuse("claimed", "这位患者已由%s接诊。确需另写病历，请先按“接手”", care.StaffLabel(d, a.Doctor))
	case a.Number == 0, a.State == Called:
		return nil
	}
	a.Set(d, Called)
	return a.Save(d)
}
