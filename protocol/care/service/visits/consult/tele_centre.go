package consult

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

// CentreRow is an open teleconsultation in a list.
type CentreRow struct {
	CaseRow
	Station string
	Start   time.Time
}

// CentrePage lists the open teleconsultations of a hospital, an expert or a station.
type CentrePage struct {
	Rows      []CentreRow
	MayInvite bool
}

// centrePath is the viewer's page of a teleconsultation, or empty if it does not concern them.
func centrePath(l *care.Look, c *consultation.Case, employer care.ID) (string, error) {
	if l.Actor.Role == care.Scheduler && employer == c.Organisation {
		return "/consult/schedule/" + string(c.ID), nil
	}
	if admitsActor(l, c, l.Actor) == nil {
		return c.Path(), nil
	}
	s, err := care.ReadOrNone(l, ScheduleKind, c.ID)
	if slices.Contains(s.Experts, l.Actor.ID) {
		return "/consult/attend/" + string(c.ID), err
	}
	return "", err
}

// listedTeleconsult is an open teleconsultation that concerns the viewer.
type listedTeleconsult struct {
	*consultation.Case
	path string
}

func centreCases(l *care.Look) (out []listedTeleconsult, _ error) {
	employer, err := care.WorkplaceOf(l, l.Actor.ID)
	if err != nil {
		return nil, err
	}
	for _, state := range []consultation.State{consultation.Queued, consultation.Active} {
		cases, err := findCases(l, consultation.CasesByType.Where(string(consultation.Teleconsult), string(state)))
		if err != nil {
			return nil, err
		}
		for _, c := range cases {
			path, err := centrePath(l, c, employer)
			if err != nil {
				return nil, err
			}
			if path != "" && c.State != consultation.Closed {
				out = append(out, listedTeleconsult{c, path})
			}
		}
	}
	return out, nil
}

func centreRow(l *care.Look, c listedTeleconsult) (row CentreRow, err error) {
	v, readErr := invitationOf(l, c.Case)
	s, scheduleErr := care.ReadOrNone(l, ScheduleKind, c.ID)
	row.CaseRow, err = caseRow(l, c.Case)
	row.Station, row.Start, row.Href = v.Inviting, s.Start, c.path
	return row, cmp.Or(readErr, scheduleErr, err)
}

func centreRows(l *care.Look) (out []CentreRow, _ error) {
	cases, err := centreCases(l)
	if err != nil {
		return nil, err
	}
	for _, c := range cases {
		row, err := centreRow(l, c)
		if err != nil {
			return nil, err
		}
		out = append(out, row)
	}
	sorting.SortStableFunc(out, func(a, b CentreRow) int {
		return cmp.Or(consultation.TrueFirst(a.Urgent, b.Urgent), a.Start.Compare(b.Start))
	})
	return out, nil
}

func mayInvite(l *care.Look) (bool, error) {
	if l.Actor.Role != care.Doctor {
		return false, nil
	}
	_, _, err := invitingStation(l, l.Actor.ID)
	if isRefusal(err) {
		return false, nil
	}
	return err == nil, err
}

func centreView() care.View {
	v := careView("consult.centre", care.Everywhere, care.Roles(care.Clinicians, centreStaff))
	return care.Show(v, func(l *care.Look, _ struct{}) (p CentrePage, err error) {
		if p.Rows, err = centreRows(l); err == nil {
			p.MayInvite, err = mayInvite(l)
		}
		for _, row := range p.Rows {
			l.Listed(row.Person)
		}
		return p, err
	})
}

// teleCount tells experts of their invitations, and is the entry of a station that offers teleconsultation.
func teleCount(l *care.Look) ([]care.Count, error) {
	if !slices.Contains(care.Clinicians, l.Actor.Role) {
		return nil, nil
	}
	cases, readErr := centreCases(l)
	enabled, err := mayInvite(l)
	if err := cmp.Or(readErr, err); err != nil || len(cases) == 0 && !enabled {
		return nil, err
	}
	return []care.Count{{Label: "基层医院会诊", Icon: "users", Path: "/consult/centre", Count: len(cases)}}, nil
}

type centreForm struct {
	Case    *consultation.Case
	Panels  []*Panel
	Fields  []screen.Field
	Experts screen.Choices
	Reason  screen.Field
	Again   *screen.Again
}

// Frame leads back to the list.
func (centreForm) Frame(c *screen.Chrome) { c.Back = "/consult/centre" }

func scheduleView() care.View {
	v := careView("consult.schedule-form", care.InCounty, centreStaff)
	return care.Show(v, func(l *care.Look, in ByCase) (p centreForm, err error) {
		c, s, err := centreCase(l, l.Actor, in.Case)
		if p.Case = c; err != nil {
			return p, err
		}
		l.Saw(c.Person, 1)
		sources := []panelSource{arrangementPanel}
		consented, consentErr := l.MayShow(c.Person, care.ConsentHealth)
		if consented { // without consent the centre can still reject the request
			sources = append(sources, dossierPanel)
		}
		if p.Panels, err = casePanels(l, c, sources...); err != nil {
			return p, err
		}
		lead := selectField("doctor", "主会诊专家")
		lead.Value, p.Experts = string(c.Doctor), screen.Choices{Name: "experts", Legend: "其他受邀专家", Many: true}
		doctors, err := availableAt(l, c.Organisation)
		for i := range doctors {
			d := &doctors[i]
			lead.Options = append(lead.Options, screen.Option{Value: string(d.ID), Label: d.Name + " · " + d.Specialty})
			p.Experts.Options = append(p.Experts.Options, screen.Option{
				Value: string(d.ID), Label: d.Name, Note: d.Specialty, Checked: slices.Contains(s.Experts, d.ID),
			})
		}
		start := cmp.Or(s.Start, l.Now()).In(care.Zone).Format("2006-01-02 15:04")
		p.Fields = []screen.Field{lead, {Name: "start", Label: "会诊时间", Value: start}, teleModeField(c.Mode)}
		if s.Version > 0 {
			p.Fields = append(p.Fields, screen.Field{Name: "text", Label: "改派或改期的原因"})
		}
		p.Reason = doctorTools{}.Reason("reject")
		return p, cmp.Or(consentErr, err)
	})
}

func attendView() care.View {
	v := careView("consult.attend-form", care.InCounty, countyDoctor)
	return care.Show(v, func(l *care.Look, in ByCase) (p centreForm, err error) {
		if p.Case, _, err = invitedCase(l, l.Actor, in.Case); err != nil {
			return p, err
		}
		l.Offers(p.Case.Person)
		again := screen.AskAgain(string(l.Actor.ID), "consult.attend", l.Now())
		p.Again = &again
		p.Panels, err = casePanels(l, p.Case, arrangementPanel)
		return p, err
	})
}
