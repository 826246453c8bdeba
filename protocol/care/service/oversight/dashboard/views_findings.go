package dashboard

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// findings lists the selected site's open findings of any month by due date, then the month's closed ones.
func (p *report) findings(r protocol.Reader) list.List[care.Found[finding]] {
	type row = care.Found[finding]
	open := findingsByState.Where(stateOpen)
	ofMonth := findingsByMonth.Where(p.Month)
	return list.List[row]{
		Title: "整改任务", Empty: "暂无整改任务", Path: "/dashboard/findings", Filters: p.filters(r.Now()),
		Rows: list.Join(care.Each(r, findingKind, open), list.From(r, ofMonth, func(f row) (row, bool) { return f, f.Value.State != stateOpen })),
		Keep: func(f *row) bool { return p.Site == "" || f.Value.Site == p.Site },
		Columns: []list.Column[row]{
			{Label: "发现的问题", Value: func(f *row) any { return screen.Cell{Text: f.Value.Title, Recorded: true, Href: findingPath(f.Ref.ID)} }},
			{Label: "月份", Value: func(f *row) any { return f.Value.Month }},
			{Label: "站点", Value: func(f *row) any { return list.Word(siteName(r, f.Value.Site)) }},
			{Label: "负责人", Value: func(f *row) any { return care.StaffLabel(r, f.Value.Owner) }},
			{Label: "期限", Value: func(f *row) any { return f.Value.Due }},
			{Label: "状态", Value: func(f *row) any { return f.Value.mark(r.Now()) }},
			{Label: "整改结果", Value: func(f *row) any { return f.Value.Result }},
		},
	}
}

type listInput struct {
	list.Query
	Month string        `json:"month,omitempty"`
	Site  protocol.Site `json:"site,omitempty"`
}

func (f *finding) mark(now time.Time) screen.Mark {
	switch {
	case f.overdue(now):
		return screen.Mark{Kind: screen.Bad, Text: "超过期限"}
	case f.State == stateOpen:
		return screen.Mark{Kind: screen.Calm, Text: "整改中"}
	}
	return screen.Mark{Kind: screen.Good, Text: "已整改"}
}

func siteName(r protocol.Reader, site protocol.Site) string {
	return cmp.Or(care.SiteLabel(r, site), "全县合计")
}

// FindingList is the findings of a Selection, and the form for another.
type FindingList struct {
	Selection
	Filters, Fields []screen.Field
	Table           screen.Table
}

func showFindings(l *care.Look, in listInput) (FindingList, error) {
	p, err := loadReport(l, Selection{Month: in.Month, Site: in.Site})
	if err != nil {
		return FindingList{}, err
	}
	owner, err := ownerField(l)
	if err != nil {
		return FindingList{}, err
	}
	out := FindingList{Selection: p.Selection, Filters: p.filters(l.Now()), Fields: []screen.Field{
		{Name: "title", Label: "发现的问题", Hint: "一句话，不写姓名和号码", MaxLength: maxTitle},
		owner,
		{Name: "due", Label: "期限", Type: "date", Value: dateOf(l.Now().AddDate(0, 0, 14))},
	}}
	out.Table, err = p.findings(l).Show(l, in.Query)
	return out, err
}

func ownerField(r protocol.Reader) (screen.Field, error) {
	field := screen.Field{Name: "owner", Label: "负责人", Type: "select", Options: []screen.Option{{Label: "请选择"}}}
	staff, err := care.All(r, care.StaffKind, care.AllStaff)
	for i := range staff {
		if s := &staff[i].Value; ownerRole(s) != "" {
			field.Options = append(field.Options, screen.Option{Value: string(staff[i].Ref.ID), Label: s.Name})
		}
	}
	return field, err
}

// FindingPage is one finding.
type FindingPage struct {
	ID     care.ID
	Facts  screen.Summary
	Mark   screen.Mark
	Fields []screen.Field // for those who may resolve it
}

func showFinding(l *care.Look, in findingInput) (FindingPage, error) {
	f, err := readFinding(l, in.ID)
	if err != nil {
		return FindingPage{}, err
	}
	out := FindingPage{ID: in.ID, Mark: f.mark(l.Now()), Facts: screen.Summary{Title: f.Title, Rows: []screen.SummaryRow{
		{Key: "月份", Value: f.Month},
		{Key: "站点", Value: siteName(l, f.Site)},
		{Key: "负责人", Value: care.StaffLabel(l, f.Owner)},
		{Key: "期限", Value: f.Due},
		{Key: "下达人", Value: care.StaffLabel(l, f.By) + " · " + dateOf(f.At)},
	}}}
	if f.State != stateOpen {
		out.Facts.Rows = append(out.Facts.Rows, screen.SummaryRow{Key: "整改结果", Value: f.Result},
			screen.SummaryRow{Key: "处理人", Value: care.StaffLabel(l, f.ClosedBy) + " · " + dateOf(f.Closed)})
	} else if f.mayResolve(l.Actor) {
		out.Fields = []screen.Field{{Name: "result", Label: "整改结果", Type: "textarea", MaxLength: maxResult}}
	}
	return out, nil
}
