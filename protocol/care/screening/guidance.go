package screening

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/triage"
)

// Guidance tells a resident to see a doctor today, and where. It is the dot of the template "ui/today".
type Guidance struct {
	Confirm   string        // the page of an open question
	Questions []triage.Text // for staff, who have no page to answer on: any yes is an emergency
	Reasons   []triage.Text
	Advice    triage.Text
	Suspected string // the red flag that the complaint may hide
	Alerted   bool   // a doctor's task is open
	Ordinary  bool   // only the danger screen is open, and nothing says "today"
	Places    []care.Organisation
	Source    string // on a page about something else: the page that names the complaint
}

// PlacesToday lists where a person can be seen without a booking: the village station where they are or live, then the
// county's hospitals. Person may be empty.
func PlacesToday(r protocol.Reader, person care.ID) (out []care.Organisation, _ error) {
	const maxHospitals = 2
	site := r.Site()
	if site == protocol.County && person != "" {
		p, err := care.ReadOrNone(r, care.ResidentKind, person)
		if err != nil {
			return nil, err
		}
		site = p.Home
	}
	all, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	if errors.Is(err, protocol.ErrNoIndex) { // the page still gives 120
		return nil, nil
	}
	var hospitals []care.Organisation
	for _, o := range all {
		if o.Value.Site != "" && o.Value.Site == site {
			out = append(out, o.Value)
		} else if o.Value.Type == "county-hospital" && len(hospitals) < maxHospitals {
			hospitals = append(hospitals, o.Value)
		}
	}
	return append(out, hospitals...), err
}

// GuidanceToday repeats "see a doctor today" on a page that is not about the complaint, or gives nil. It opens no
// health record.
func GuidanceToday(l *care.Look) (*Guidance, error) {
	if l.Actor.Role != care.Resident {
		return nil, nil
	}
	q := ScreeningsByOutcome.Where(string(care.Self(l.Actor)), StateToday).Since(l.Now().Add(-screeningLasts))
	latest, told, err := care.One(l, ScreeningKind, q.NewestFirst().Unopened())
	if !told || err != nil {
		return nil, err
	}
	places, err := PlacesToday(l, care.Self(l.Actor))
	return &Guidance{Places: places, Source: ConfirmPath(latest.Ref.ID)}, err
}

// GuidanceFor gives the guidance of the viewer's latest screening about a record, or nil if there is none to give.
func GuidanceFor(l *care.Look, about protocol.Ref) (*Guidance, error) {
	if l.Actor.Role != care.Resident {
		return nil, nil
	}
	all, err := Recent(l, care.Self(l.Actor))
	if err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(f care.Found[Screening]) bool {
		own := f.Value.By == l.Actor.ID || l.Actor.ID == care.Self(l.Actor)
		return !own || f.Value.About != about || f.Value.Unscreened()
	})
	at := slices.IndexFunc(all, func(f care.Found[Screening]) bool { return f.Value.Urgency == triage.Urgent })
	if at < 0 {
		if len(all) > 0 && all[0].Value.Question != "" {
			return &Guidance{Confirm: ConfirmPath(all[0].Ref.ID), Ordinary: true}, nil
		}
		return nil, nil
	}
	s := &all[at].Value
	g := Guidance{Reasons: s.Reasons, Advice: s.Advice, Suspected: s.Flag, Alerted: !s.Alerted.IsZero()}
	if s.Question != "" {
		g.Confirm = ConfirmPath(all[at].Ref.ID)
	}
	g.Places, err = PlacesToday(l, care.Self(l.Actor))
	return &g, err
}

// AnonymousGuidance is the guidance for a complaint of which nothing is stored, or nil if it is not urgent.
func AnonymousGuidance(r protocol.Reader, c Complaint, result triage.Result) (*Guidance, error) {
	if result.Urgency != triage.Urgent {
		return nil, nil
	}
	s := Screening{Complaint: c}
	s.show(result)
	g := Guidance{Reasons: s.Reasons, Advice: s.Advice, Suspected: s.Flag}
	if result.Confirm {
		g.Questions = []triage.Text{result.Next.Text}
	}
	var err error
	g.Places, err = PlacesToday(r, "")
	return &g, err
}

// EndToday stops repeating "see a doctor today" for a record that was entered in error. It is a care.AfterRetraction.
func EndToday(d *care.Deed, t *care.Retraction) error {
	all, err := Recent(d, t.Person)
	if err != nil {
		return err
	}
	for i := range all {
		s := &all[i].Value
		if s.About != t.About || s.State != StateToday {
			continue
		}
		s.State, s.Question = StateSettled, ""
		if err := s.write(d, all[i].Ref.ID); err != nil {
			return err
		}
	}
	return nil
}
