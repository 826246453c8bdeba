package identity

import (
	"net/url"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

const timelineRows = 15

// Timeline is a page of a patient's records across services, newest first. A page ends on a whole second, so that
// simultaneous records are neither split nor repeated.
type Timeline struct {
	Rows       []ChartRow
	Filters    []screen.Option
	Kind       protocol.Kind
	Jump       screen.Field
	Older      string // link to the next page
	Focus      bool   // the viewer has filtered or paged
	Incomplete bool

	cutoff time.Time // of a full page: older records are on the next
	more   bool

	misdated []ChartRow // dated by a clock that was ahead; they follow the first page's other rows
}

func timelineOf(l *care.Look, in chartInput) (Timeline, error) {
	t := Timeline{Kind: in.Kind, Focus: in.Kind != "" || !in.Before.IsZero()}
	t.Jump = screen.Field{Name: "before", Label: "早于", Type: "date", Width: 14}
	path := chartPath(in.Person) + "?kind="
	all := in.Kind == "" || in.Kind == "all"
	t.Filters = []screen.Option{{Label: "全部记录", Value: "all", Checked: all}}
	for _, s := range care.Contributions[chart.TimelineSource](l.Roster()) {
		if !offeredTo(l, s.Roles) {
			continue
		}
		offered, err := hasEntries(l, &s, in.Person)
		if unavailable(err) {
			offered = true // unknown is not empty
		} else if err != nil {
			return t, err
		}
		if !offered && in.Kind != s.Kind {
			continue
		}
		t.Filters = append(t.Filters, screen.Option{Label: s.Label, Value: string(s.Kind), Checked: in.Kind == s.Kind})
		if !all && in.Kind != s.Kind {
			continue
		}
		if err := t.merge(l, &s, in); unavailable(err) {
			t.Incomplete = true
		} else if err != nil {
			return t, err
		}
	}
	sorting.SortStableFunc(t.misdated, newestFirst)
	t.Rows = append(t.Rows, t.misdated...)
	for i := range t.Rows {
		t.Rows[i].Item = visible(l, t.Rows[i].Item)
	}
	if t.more {
		t.Older = path + url.QueryEscape(string(in.Kind)) + "&before=" + t.cutoff.UTC().Format(time.RFC3339)
	}
	l.Saw(in.Person, len(t.Rows))
	return t, nil
}

func timelineQuery(s *chart.TimelineSource, person care.ID, before time.Time) protocol.Query {
	return care.ByPerson(s.Kind).For(person).Before(before).NewestFirst()
}

// hasEntries reports whether a source's filter would list anything, on any page.
func hasEntries(l *care.Look, s *chart.TimelineSource, person care.ID) (bool, error) {
	for rec, err := range care.Every(l, timelineQuery(s, person, time.Time{})) {
		if err != nil {
			return false, err
		}
		item, err := s.Item(l, &rec)
		if err != nil {
			return false, err
		}
		if item.Title != "" {
			return true, nil
		}
	}
	return false, nil
}

// merge reads a source only as far back as the page reaches.
func (t *Timeline) merge(l *care.Look, s *chart.TimelineSource, in chartInput) error {
	for rec, err := range care.Every(l, timelineQuery(s, in.Person, in.Before)) {
		if err != nil {
			return err
		}
		item, err := timelineItem(l, s, &rec)
		if err != nil {
			return err
		}
		if item.Title == "" {
			continue
		}
		row := ChartRow{Item: item, Source: s.Label, Icon: s.Icon}
		if !s.Planned && !item.DateOnly && chart.FutureDated(item.At, l.Now()) {
			t.addMisdated(row)
			continue
		}
		t.add(row)
		if item.At.Before(t.cutoff) {
			break
		}
	}
	return nil
}

func (t *Timeline) add(row ChartRow) {
	t.Rows = append(t.Rows, row)
	sorting.SortStableFunc(t.Rows, newestFirst)
	if n := len(t.Rows); n > timelineRows {
		t.cutoff = t.Rows[timelineRows-1].At.Truncate(time.Second)
		t.Rows = slices.DeleteFunc(t.Rows, func(r ChartRow) bool { return r.At.Before(t.cutoff) })
		t.more = t.more || len(t.Rows) < n
	}
}

// addMisdated marks the row, unless it already warns of something.
func (t *Timeline) addMisdated(row ChartRow) {
	if row.Level == chart.LevelPlain {
		row.Status, row.Level = "时间待核对", chart.LevelWarning
	}
	t.misdated = append(t.misdated, row)
}

func timelineItem(l *care.Look, s *chart.TimelineSource, rec *protocol.Record) (chart.Item, error) {
	item, err := s.Item(l, rec)
	item.Locked = item.Locked || care.Locked(rec)
	return item, err
}

func newestFirst(a, b ChartRow) int { return b.At.Compare(a.At) }
