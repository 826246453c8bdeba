package vitalsigns

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

// Row is one observation in a table.
type Row struct {
	ID        care.ID
	Person    care.ID
	Name      string // of the person; empty when this site does not know them
	Site      protocol.Site
	Place     string // name of Site
	At        time.Time
	Figures   []Figure
	Mark      screen.Mark
	By        observation.Method
	Technique string
	Device    string
	Receipt   screen.Receipt
	Withdrawn bool
	Href      string
}

// TypedSource is the zh-CN source of a row that was typed in.
func (r Row) TypedSource() string { return typedSource(r.Technique) }

// Readings is a list of observations, newest first.
type Readings struct {
	Site       protocol.Site   // only this station's; empty: all
	Stations   []screen.Option // to filter by
	Alarms     []Row           // that nobody attended to
	Reviews    []Row           // that the program could not assess
	Unreadable int             // messages without a usable reading
	Held       int             // readings of nobody
	Rows       []Row
	Older      string       // path of the next ones, or ""
	Table      screen.Table // of Rows
}

type readingsInput struct {
	list.Recent
	Site protocol.Site `json:"site,omitempty"`
}

// readings is the list at the desk (this station's) and in the portal.
func readings() care.View {
	return care.Show(care.View{Name: "exam.readings", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true},
		func(l *care.Look, in readingsInput) (out Readings, err error) {
			if l.Actor.Role == care.Doctor && in.Site == "" {
				in.Site = l.Site()
				if in.Site == protocol.County { // nothing is measured there
					if in.Site, err = care.StationOf(l, l.Actor.ID); err != nil {
						return out, err
					}
				}
			}
			out.Site = in.Site
			if err := out.addRecent(l, in.Recent); err != nil {
				return out, err
			}
			if out.Alarms, err = withOpenTask(l, in.Site, TaskAlarm); err != nil {
				return out, err
			}
			if out.Reviews, err = withOpenTask(l, in.Site, TaskReview); err != nil {
				return out, err
			}
			held, err := heldAt(l, l.Site())
			for i := range held {
				if held[i].Value.Why == heldUnreadable {
					out.Unreadable++
				}
			}
			out.Held = len(held) - out.Unreadable
			return out, err
		})
}

func (r *Readings) addRecent(l *care.Look, in list.Recent) (err error) {
	recent := list.List[Row]{Title: "最近的读数", Path: "/exam", Empty: r.None().Title, Columns: readingColumns}
	recent.Person = func(row *Row) care.ID { return row.Person }
	if l.Site() == protocol.County {
		for place, err := range care.Each(l, care.OrganisationKind, care.AllOrganisations) {
			if err != nil {
				return err
			}
			if p := &place.Value; p.Site != "" {
				r.Stations = append(r.Stations, screen.Option{Value: string(p.Site), Label: p.Name})
			}
		}
		recent.Filters = []screen.Field{r.Filter()}
	}
	q, known := observation.AllObservations.NewestFirst(), map[care.ID]who{}
	if r.Site != "" {
		q = observation.ObservationsBySite.Where(string(r.Site)).NewestFirst()
	}
	r.Table, r.Rows, err = list.ShowRecent(l, recent, in, q, func(rec *protocol.Record) (Row, error) {
		o, err := current(rec)
		if err != nil {
			return Row{}, err
		}
		return staffRow(l, known, &past{rec.Ref.ID, o, *rec})
	})
	r.Older = r.Table.Pager.Next
	return err
}

var readingColumns = []list.Column[Row]{
	{Label: "时间", Value: func(r *Row) any { return r.At }, Link: func(r *Row) string { return r.Href }},
	{Label: "居民", Value: func(r *Row) any {
		return screen.Cell{Text: cmp.Or(r.Name, "未同步的居民"), Recorded: r.Name != "", Href: "/exam/person/" + string(r.Person)}
	}},
	{Label: "测量项目", Value: func(r *Row) any {
		return list.Lines(r.Figures, func(f Figure) screen.Cell { return screen.Cell{Text: f.Name} })
	}},
	{Label: "结果", Value: func(r *Row) any {
		return list.Lines(r.Figures, func(f Figure) screen.Cell { return screen.Cell{Text: f.Figure, Note: f.Unit} })
	}},
	{Label: "说明", Value: func(r *Row) any {
		if r.Withdrawn {
			return screen.Mark{Kind: screen.Warn, Text: "已作废"}
		}
		return r.Mark
	}},
	{Label: "来源", Value: func(r *Row) any {
		if r.By == observation.ByHand {
			return screen.Cell{Text: r.Place, Note: r.TypedSource()}
		}
		return screen.Cell{Text: r.Place, Note: r.Device}
	}},
	{Label: "保存", PageOnly: true, Value: func(r *Row) any { return screen.Cell{Receipt: &r.Receipt} }},
}

// pageOf reads one page of observations, as care.List does.
func pageOf(r protocol.Reader, q protocol.Query, size int, after string) (page []past, next string, err error) {
	found, next, err := care.List(r, care.As[struct{}](observation.KindObservation), q, size, after)
	page = make([]past, 0, len(found))
	for i := range found {
		o, err := current(&found[i].Record)
		if err != nil {
			return nil, "", err
		}
		page = append(page, past{found[i].Ref.ID, o, found[i].Record})
	}
	return page, next, err
}

// rows tells observations to staff, and puts on record that they were seen.
func rows(l *care.Look, found []past) (out []Row, _ error) {
	known := map[care.ID]who{}
	for i := range found {
		row, err := staffRow(l, known, &found[i])
		if err != nil {
			return nil, err
		}
		out = append(out, row)
		l.Saw(row.Person, 1)
	}
	return out, nil
}

// staffRow leaves out the values of people who did not agree and of other doctors' patients, unless they alarm.
func staffRow(l *care.Look, known map[care.ID]who, reading *past) (Row, error) {
	p, err := whoIs(l, known, reading.Obs.Person)
	if err != nil {
		return Row{}, err
	}
	row, err := rowOf(l, reading)
	row.Name = p.name
	if p.closed != "" && !reading.Obs.Flag.Alarming() {
		row.Figures, row.Mark = nil, screen.Mark{Kind: screen.Info, Text: p.closed}
	}
	return row, err
}

func rowOf(l *care.Look, p *past) (Row, error) {
	o := &p.Obs
	level, err := care.LevelOf(l, &p.Rec)
	return Row{
		ID: p.ID, Person: o.Person, Site: o.Site, Place: care.SiteLabel(l, o.Site), At: o.ObservedAt, Figures: brief(o),
		Mark: overallMark(o), By: o.Method, Technique: o.Technique, Device: string(o.Device), Withdrawn: !o.Counts(),
		Receipt: screen.Receipt{Level: screen.Level(level) + 1}, Href: "/exam/reading/" + string(p.ID),
	}, err
}

// who is what a list needs to know of a person.
type who struct {
	name   string
	closed string // zh-CN, why their values are not shown; empty: they are
}

func whoIs(l *care.Look, known map[care.ID]who, id care.ID) (who, error) {
	if w, ok := known[id]; ok {
		return w, nil
	}
	p, err := personOf(l, id)
	if err != nil {
		return who{}, err
	}
	w := who{}
	err = l.NeedConsent(id, care.ConsentHealth)
	switch refusal, refused := protocol.AsRefusal(err); {
	case refused && refusal.Code == "no-tie":
		w.closed, err = "写明原因后可看", nil
	case refused:
		w.closed, err = "本人没有同意", nil
	}
	if p != nil {
		w.name = p.Name
	}
	known[id] = w
	return w, err
}

// withOpenTask lists the readings that have an open task of one reason, oldest first.
func withOpenTask(l *care.Look, site protocol.Site, reason string) ([]Row, error) {
	tasks, err := care.TaskType{Reason: reason, For: care.Roles(care.Doctor)}.List(l, site)
	if err != nil {
		return nil, err
	}
	var found []past
	for _, t := range tasks {
		o, rec, err := find(l, t.Value.About.ID)
		if _, refused := protocol.AsRefusal(err); refused {
			continue // the task came before its reading
		}
		if err != nil {
			return nil, err
		}
		found = append(found, past{t.Value.About.ID, o, rec})
	}
	return rows(l, found)
}
