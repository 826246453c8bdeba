package report

import (
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Course is one item over time.
type Course struct {
	Name  string
	Trend *screen.Trend // nil with fewer than two values that can be drawn
	Rows  []Value
	Back  string
}

// Value is one value of a Course.
type Value struct {
	At                 time.Time
	Value, Unit, Range string
	Mark               *screen.Mark
}

type itemInput struct {
	Report care.ID `json:"report"`
	Code   string  `json:"code"`
}

func course() care.View {
	return care.Show(care.View{Name: "report.item", Roles: care.Roles(care.Resident, care.Clinicians), Purpose: care.ForCare, Errand: care.ErrandResults, Personal: true},
		func(l *care.Look, in itemInput) (Course, error) {
			r, _, _, err := visible(l, l.Actor, in.Report)
			if err != nil {
				return Course{}, err
			}
			if err := staffNeedConsent(l, r.Person); err != nil {
				return Course{}, err
			}
			out := Course{Back: pathOf(l.Actor, in.Report)}
			all, err := theirs(l, r.Person, depth)
			if err != nil {
				return out, err
			}
			if err := out.collect(l, pastItems(all), in.Code); err != nil {
				return out, err
			}
			l.Saw(r.Person, len(out.Rows))
			return out, nil
		})
}

// staffNeedConsent lets staff look at a person's reports only with consent.
func staffNeedConsent(l *care.Look, person care.ID) error {
	if l.Actor.Role == care.Resident {
		return nil
	}
	return l.NeedConsent(person, care.ConsentHealth)
}

// collect takes the item's values, latest first. Those that convert to the latest one's unit are drawn.
func (c *Course) collect(l *care.Look, all []pastItem, code string) error {
	series := screen.Series{}
	all = slices.DeleteFunc(all, func(p pastItem) bool { return p.Code != code })
	for _, p := range all {
		if err := p.report.LoadPatient(l); err != nil {
			return err
		}
		r := p.in.assess(*p.Item, p.report.Patient)
		v := Value{At: r.at, Value: r.Value, Unit: unitWords(r.Unit), Range: r.Range, Mark: r.mark()}
		c.Name, c.Rows = all[0].Name, append(c.Rows, v)
		if f, ok := p.Exact(all[0].Unit); ok {
			if own, _ := p.Exact(p.Unit); own != f {
				v.Value = strconv.FormatFloat(f, 'f', -1, 64)
			}
			series.Points = append(series.Points, screen.Point{At: v.At, Value: f, Text: v.Value, Mark: v.Mark})
		}
	}
	slices.Reverse(series.Points)
	if len(series.Points) > 1 {
		series.Name = c.Name
		c.Trend = &screen.Trend{ID: "course", Title: c.Name, Unit: c.Rows[0].Unit, Series: []screen.Series{series}, Bands: band(c.Rows[0].Range)}
	}
	return nil
}
