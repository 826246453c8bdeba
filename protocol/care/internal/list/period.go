package list

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/normal"
)

// Sampled is the input of a review's figures, which cover a month or else the last 13 weeks.
type Sampled struct {
	Query
	Month string `json:"month,omitempty"`
}

// Period limits a query to the period, and gives the list's filters.
func (in Sampled) Period(q protocol.Query, now time.Time) (protocol.Query, []screen.Field, error) {
	q.From = now.AddDate(0, 0, -13*7)
	if in.Month = Month(in.Month); in.Month != "" {
		first, err := time.ParseInLocation("2006-1", in.Month, care.Zone)
		if err != nil {
			return q, nil, protocol.Refuse("bad-month", "月份请写成 2030-01 的形式").OnField("month")
		}
		q.From, q.To = first, first.AddDate(0, 1, 0)
	}
	month := screen.Field{Name: "month", Label: "抽查月份", Hint: "如 2030-01；不填为近 13 周", Value: in.Month, Width: 12, Optional: true}
	return q, []screen.Field{month}, nil
}

// Month turns a typed 2027-1, 202701 or 2027年1月 into 2027-01, and a day likewise. Other text is left for the caller to refuse.
func Month(typed string) string {
	if date, err := normal.Date(typed); err == nil {
		return date.String()
	}
	return typed
}

// Recent is the input of a newest-first list across people. Before and After say where its page begins.
type Recent struct {
	Sampled
	Before time.Time `json:"before,omitzero"`
	After  string    `json:"after,omitempty"`
}

// ShowRecent is Show for the records of q, of which row makes the Rows. A page reads one care.Search, and its template
// links to Pager.Next. Totals, print and export read the whole month or history.
func ShowRecent[T any](
	l *care.Look, s List[T], in Recent, q protocol.Query, row func(*protocol.Record) (T, error),
) (t screen.Table, shown []T, err error) {
	month, filters, err := in.Period(q, l.Now())
	if err != nil {
		return t, nil, err
	}
	if in.Month != "" {
		q = month
	}
	filters[0].Label, filters[0].Hint = "月份", "如 2030-01"
	s.Filters, s.History, in.Page, in.List = append(s.Filters, filters...), true, 1, s.Name
	records, whole := care.Each(l, care.As[struct{}](q.Kind), q), in.Total || in.Print || in.Export
	var older Recent
	if !whole {
		size := pageRows + 1
		if in.Search != "" {
			size = maxSearched
		}
		q.To = cmp.Or(in.Before, q.To)
		var found []care.Found[struct{}]
		if found, older.After, older.Before, err = care.Search(l, care.As[struct{}](q.Kind), q, size, in.After); err != nil {
			return t, nil, err
		}
		records = Of(found)
	}
	var current, last protocol.Record
	s.Rows = func(yield func(T, error) bool) {
		records(func(f care.Found[struct{}], err error) bool {
			current = f.Record
			return yield(*new(T), err)
		})
	}
	s.Fill = func(made *T) (err error) {
		*made, err = row(&current)
		return err
	}
	u := untypedList(&s)
	u.onPage = func(made any) { shown, last = append(shown, *made.(*T)), current }
	if t, err = u.show(l, in.Query); t.Controls == nil {
		return t, nil, err
	}
	if t.Pager.Next != "" {
		older = Recent{After: care.PageAfter(&last)}
	} else if older != (Recent{}) {
		t.Controls.Warnings = []screen.Notice{{Kind: screen.Info, Text: "本页已达查找上限，更早的记录还没有查找"}}
		t.Empty.Title = "这一页没有您可查看的记录"
	}
	if older.After != "" {
		t.Pager = screen.Pager{Next: u.link(in.Query, "after", older.After)}
	} else if !older.Before.IsZero() {
		t.Pager = screen.Pager{Next: u.link(in.Query, "before", older.Before.UTC().Format(time.RFC3339Nano))}
	}
	if onePage := t.Pager.Next == "" && in.After == "" && in.Before.IsZero(); !whole && !onePage {
		t.Controls.Totals, t.Controls.Total = nil, u.link(in.Query, "total", "true")
	}
	return t, shown, nil
}
