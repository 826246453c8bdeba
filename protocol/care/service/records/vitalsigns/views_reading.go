package vitalsigns

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

// ReadingPage is one observation with its whole trace, for staff.
type ReadingPage struct {
	ID      care.ID
	Person  care.ID
	Name    string
	Result  Result
	Facts   []screen.SummaryRow
	Raw     []RawRow
	Fault   *observation.Fault
	FaultBy string // name
	MovedTo care.ID
	From    care.ID
	Trace   []Trace
	Alarmed bool   // an alarm waits to be attended to
	Review  string // zh-CN, why it waits for review; empty if it does not
	Attend  screen.Field
	Reason  screen.Field
	Search  screen.Field
	Asked   bool
	People  screen.Choices

	Unconsented []Unconsented // found, but not among People

	heldPath string // set alone, if the reading was held
}

// RedirectPath is the page of a held reading. An entry form cannot know beforehand whether its reading will be held.
func (p ReadingPage) RedirectPath() string { return p.heldPath }

// Unconsented is a resident to whom a reading can be moved once they consent.
type Unconsented struct {
	Name, Note string
	Ask        screen.Button
}

// RawRow is a value that was converted or could not be understood.
type RawRow struct{ Name, Raw, Unit, Kept, Doubt string }

// Trace is one revision of an observation.
type Trace struct {
	At     time.Time
	Site   protocol.Site
	Status observation.Status
	Place  string // name of Site
}

var attendField = screen.Field{Name: "note", Label: "处置记录", Type: "textarea", MaxLength: 200}

type readingInput struct {
	Observation care.ID `json:"observation"`
	Q           string  `json:"q,omitempty"`
}

func readingPage() care.View {
	return care.Show(care.View{Name: "exam.reading", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true},
		func(l *care.Look, in readingInput) (ReadingPage, error) {
			held, err := care.ReadOrNone(l, HeldKind, in.Observation)
			if err != nil {
				return ReadingPage{}, err
			}
			if held.State == Waiting && held.Site == l.Site() {
				return ReadingPage{heldPath: heldPath(in.Observation)}, nil
			}
			o, rec, err := find(l, in.Observation)
			if err != nil {
				return ReadingPage{}, err
			}
			alarmed, err := rings(l, in.Observation)
			if err == nil && !alarmed { // a life in danger waits for no form
				err = l.NeedConsent(o.Person, care.ConsentHealth)
			}
			if err != nil {
				return ReadingPage{}, err
			}
			out := ReadingPage{
				ID: in.Observation, Person: o.Person, Facts: namedFacts(l, &o), Raw: rawRows(&o), Fault: o.Fault, MovedTo: o.MovedTo, From: o.MovedFrom,
				Alarmed: alarmed, Search: searchField(in.Q), Asked: in.Q != "",
				Attend: attendField,
				Reason: screen.Field{Name: "reason", Label: "原因", Type: "text", MaxLength: 200},
			}
			return out, out.fill(l, &o, &rec, in.Q)
		})
}

// rings reports whether an alarm about a reading waits for somebody.
func rings(l *care.Look, id care.ID) (bool, error) {
	t, _, err := care.Read(l, care.TaskKind, alarmTask(id))
	if isNotFound(err) {
		return false, nil
	}
	return t.State == "open", err
}

// fill reads what stands beside an observation.
func (p *ReadingPage) fill(l *care.Look, o *observation.Observation, rec *protocol.Record, q string) error {
	var err error
	if p.Result, err = resultFor(l, p.ID); err != nil {
		return err
	}
	person, err := personOf(l, o.Person)
	if err != nil {
		return err
	}
	if person != nil {
		p.Name = person.Name
	}
	review, err := care.ReadOrNone(l, care.TaskKind, reviewTask(p.ID))
	if err != nil {
		return err
	}
	if review.State == "open" {
		p.Review = review.Words
	}
	p.Result.Path = "/exam/reading/" + string(p.ID)
	if p.Fault != nil {
		p.FaultBy = care.StaffLabel(l, p.Fault.By)
	}
	if p.Trace, err = traces(l, rec.Ref); err != nil {
		return err
	}
	if p.People, err = peopleChoices(l, q); err != nil {
		return err
	}
	return p.setAsideUnconsented(l)
}

// setAsideUnconsented asks for consent before the form is filled in, since exam.move refuses without it.
func (p *ReadingPage) setAsideUnconsented(l *care.Look) error {
	var choices []screen.Option
	for _, o := range p.People.Options {
		consented, err := care.Consented(l, care.ID(o.Value), care.ConsentHealth)
		if err != nil {
			return err
		}
		page := "/identity/person/" + o.Value + "/consent/health"
		if consented || !l.MayOpen(page) {
			choices = append(choices, o)
			continue
		}
		ask := screen.Button{Label: "登记同意", Href: page + "?ask=1&back=/exam/reading/" + string(p.ID)}
		p.Unconsented = append(p.Unconsented, Unconsented{o.Label, o.Note, ask})
	}
	p.People.Options = choices
	return nil
}

func traces(l *care.Look, ref protocol.Ref) ([]Trace, error) {
	revs, err := l.History(ref)
	var out []Trace
	for i := range revs {
		var o observation.Observation
		if err := revs[i].Decode(&o); err != nil {
			return nil, err
		}
		out = append(out, Trace{revs[i].HLC.Time(), revs[i].Site, o.Status, care.SiteLabel(l, revs[i].Site)})
	}
	return out, err
}
