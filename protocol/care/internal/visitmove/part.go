// Package visitmove is what services share in order to move a visit that was written on the wrong patient. A move is a
// withdrawal and a new writing: no record changes its subject. Each service contributes a Part, and package correction
// runs them. See docs/reference/privacy.md#withdraw-a-record.
package visitmove

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

// Stage orders the parts, so that each finds what it builds on.
type Stage int

// The stages. Those before StageCare run in the doctor's own Change, as far as it has room.
const (
	StageNote     Stage = iota
	StageFacts          // readings, results and history, which the checks of the next stages use
	StageDecision       // about medicines in use
	StageOrder          // prescriptions with their hand-outs, and treatments
	StageTest           // skin tests, which a withdrawal's questions are about
	StageCare           // doses
	StageMoney
)

// Part is the Contribution that moves the records of one kind.
type Part struct {
	care.Contribution // nil; it only marks the type

	Kind  protocol.Kind
	Stage Stage
	// Owns picks the part's records, if a later part shares its kind. It may be nil.
	Owns func(r protocol.Reader, id care.ID) (bool, error)

	// Items lists what the visit wrote. It may list a record of another part's kind that belongs to one of its own.
	Items func(r protocol.Reader, v *Visit) ([]Item, error)
	// Move undoes a record on the wrong chart and, if the step Moves, writes it for the right patient. It may run after
	// the note was withdrawn, so it reads the record with Original.
	Move func(d *care.Deed, m *Move, s Step) error
	// Unquote gives a note's physical examination without the records that do not move. It may be nil.
	Unquote func(d *care.Deed, m *Move, old *chart.Note) (string, error)
	// Alerts lists the right patient's alerts. after is the records as a rehearsal of the move left them. It may be nil.
	Alerts func(after protocol.Reader, m *Move) ([]Alert, error)
}

// Alert is a finding of the right patient's checks.
type Alert struct {
	Kind  screen.Kind
	About string // the medicines' names
	care.Sentence
}

// Item is one thing that a visit wrote.
type Item struct {
	Ref   protocol.Ref
	Label string // zh-CN
	Text  string // as it was recorded

	Link Link
	// Likely ticks an Unlinked item. See Visit.During.
	Likely bool
	// Blocked says, in zh-CN, why it cannot be written for the right patient.
	Blocked string

	Site   protocol.Site // the only one that may move it; empty: any
	Writes int           // an estimate of the most that moving it takes; zero: a few

	Supply *Supply // set if medicine went out
	Plan   string  // the line by which the right patient's note states it
}

// Link is how an item belongs to its visit.
type Link uint8

// The links.
const (
	Fixed    Link = iota // it always goes with the note
	Optional             // it is withdrawn with the note, and the doctor decides whether the right patient gets it
	Unlinked             // it is only of the same day, and stays on the chart unless the doctor ticks it
	Supplied             // it follows the medicine, so it stays if the person on the chart got that
)

// Supply describes medicine that was handed out.
type Supply struct {
	Returnable bool // this site gave it over its counter, and no dose of it was given
}

// Visit is a note whose items are being listed.
type Visit struct {
	Note      care.ID
	Person    care.ID
	Site      protocol.Site
	By        care.ID
	At        time.Time
	Diagnosis string
	To        care.ID // empty while the right patient is unknown

	others []time.Time // the patient's other visits of the day
}

// visitSpan is how long before and after the note a doctor's entry is taken to be part of the visit.
const visitSpan = time.Hour

// Read reads a visit that has not been withdrawn.
func Read(r protocol.Reader, note, to care.ID) (*Visit, error) {
	visit, _, err := care.Read(care.Unmasked(r), chart.VisitNoteKind, note)
	if err != nil {
		return nil, err
	}
	return visitOf(r, note, &visit, to)
}

// ReadWithdrawn reads a visit as it was before its withdrawal.
func ReadWithdrawn(r protocol.Reader, note care.ID) (*Visit, error) {
	visit, _, err := Original(r, chart.VisitNoteKind, note)
	if err != nil {
		return nil, err
	}
	return visitOf(r, note, &visit, "")
}

// WrongPatient reports whether a record was withdrawn because it is somebody else's.
func WrongPatient(t *care.Retraction) bool {
	return t.Refiled || strings.HasPrefix(t.Reason, Reason)
}

func visitOf(r protocol.Reader, note care.ID, visit *chart.Note, to care.ID) (*Visit, error) {
	v := &Visit{Note: note, Person: visit.Person, Site: visit.Site, By: visit.By, At: visit.At, Diagnosis: visit.Diagnosis, To: to}
	sameDay, err := care.All(care.Unmasked(r), chart.VisitNoteKind, v.Day(chart.VisitNotesByPerson))
	for _, f := range sameDay {
		if f.Ref.ID != note {
			v.others = append(v.others, f.Value.At)
		}
	}
	return v, err
}

// Day selects the patient's records of the visit's day, from an index on the person.
func (v *Visit) Day(byPerson protocol.Query) protocol.Query {
	return byPerson.For(v.Person).Since(v.DayStart()).Before(v.dayEnd())
}

// DayStart is the midnight before the visit, or the start of its span if that is earlier.
func (v *Visit) DayStart() time.Time {
	return slices.MinFunc([]time.Time{care.StartOfDay(v.At), v.At.Add(-visitSpan)}, time.Time.Compare)
}

func (v *Visit) dayEnd() time.Time {
	return slices.MaxFunc([]time.Time{care.StartOfDay(v.At).AddDate(0, 0, 1), v.At.Add(visitSpan)}, time.Time.Compare)
}

// Near reports whether the visit's doctor or station wrote something on its day. site may be unknown.
func (v *Visit) Near(by care.ID, site protocol.Site, at time.Time) bool {
	ofStation := site == v.Site && site != protocol.County
	return (by == v.By || ofStation) && !at.Before(v.DayStart()) && at.Before(v.dayEnd())
}

// During reports whether the visit's doctor wrote something during it, and not closer to another visit of the patient.
func (v *Visit) During(by care.ID, at time.Time) bool {
	distance := at.Sub(v.At).Abs()
	closer := func(other time.Time) bool { return at.Sub(other).Abs() < distance }
	return by == v.By && distance <= visitSpan && !slices.ContainsFunc(v.others, closer)
}
