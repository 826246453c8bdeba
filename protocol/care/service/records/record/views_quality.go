package record

import (
	"cmp"
	"fmt"
	"maps"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// QualityPage is what the drawing showed in a period: by doctor, by what is missing most, and the findings with their answers.
type QualityPage struct{ Doctors, Points, Findings screen.Table }

// tally is one doctor's.
type tally struct{ notes, drawn, waits, good, wanting, late int }

func figures() care.View {
	v := care.View{Name: "record.quality", Roles: []care.Role{care.Supervisor}, Purpose: care.ForCare, Place: care.InCounty, Personal: true}
	return care.Show(v, func(l *care.Look, in list.Sampled) (out QualityPage, _ error) {
		period, month, err := in.Period(AllReviews, l.Now())
		if err != nil {
			return out, err
		}
		by, missing, err := tallies(l, period)
		if err != nil {
			return out, err
		}
		worstFirst := sorting.SortedFunc(maps.Keys(by), func(a, b care.ID) int {
			return cmp.Or(by[b].late-by[a].late, by[b].wanting-by[a].wanting, cmp.Compare(a, b))
		})
		labels := []string{"医生", "病历数", "抽查数", "待评审", "都做到了", "要补充", "超期没答复"}
		out.Doctors, err = list.List[list.Values]{
			Title: "每位医生", Empty: "尚未抽查", Hint: "每周一抽查两周前的病历",
			Path: "/record/quality", Filters: month, Columns: list.Positional(labels, labels[1:]...),
			Rows: list.Mapped(list.Of(worstFirst), func(id care.ID) (list.Values, error) {
				t := by[id]
				name, err := doctorName(l, id)
				return list.Values{Cells: []any{name, t.notes, t.drawn, t.waits, t.good, t.wanting, t.late}}, err
			}),
		}.Show(l, in.Query)
		if err != nil {
			return out, err
		}
		out.Points = screen.Table{Caption: "常见缺陷", Columns: []screen.Column{{Label: "要求"}, {Label: "缺陷病历数", Numeric: true}}}
		for _, p := range points {
			if n := missing[p.name]; n > 0 {
				out.Points.Rows = append(out.Points.Rows, screen.Row{Cells: []screen.Cell{{Text: p.asks}, {Text: fmt.Sprint(n)}}})
			}
		}
		out.Findings, err = reviewFindings(l, period, in.Month).Show(l, in.Query)
		return out, err
	})
}

func reviewFindings(l *care.Look, period protocol.Query, month string) list.List[list.Values] {
	q := AllReviews.Since(period.From).Before(period.To).NewestFirst()
	return list.List[list.Values]{
		Name:    "findings",
		Title:   "整改情况",
		Empty:   "没有需要整改的病历",
		Path:    "/record/quality",
		Filters: []screen.Field{{Name: "month", Value: month}},
		Person:  (*list.Values).Patient,
		Columns: list.Positional([]string{"医生", "整改意见", "答复"}),
		Rows: list.From(l, q, func(f care.Found[Review]) (list.Values, bool) {
			v := &f.Value
			row := list.Values{Person: v.Person, Cells: []any{care.StaffLabel(l, v.By), v.Words, v.Answer}}
			return row, v.State == Wanting || v.State == Answered
		}),
	}
}

func tallies(r protocol.Reader, period protocol.Query) (by map[care.ID]*tally, missing map[string]int, err error) {
	by, missing = map[care.ID]*tally{}, map[string]int{}
	of := func(id care.ID) *tally {
		if by[id] == nil {
			by[id] = &tally{}
		}
		return by[id]
	}
	draws, err := care.All(r, DrawKind, AllDraws.Since(period.From).Before(period.To))
	if err != nil {
		return nil, nil, err
	}
	for i := range draws {
		if d := &draws[i].Value; d.By != "" {
			of(d.By).notes += d.Notes
			of(d.By).drawn += d.Drawn
		}
	}
	reviews, err := care.All(r, ReviewKind, AllReviews.Since(period.From).Before(period.To))
	for i := range reviews {
		v := &reviews[i].Value
		t := of(v.By)
		switch v.State {
		case Drawn:
			t.waits++
		case Good:
			t.good++
		default:
			t.wanting++
		}
		if v.State == Wanting && r.Now().After(v.Due) {
			t.late++
		}
		for _, name := range v.Missing {
			missing[name]++
		}
	}
	return by, missing, err
}
