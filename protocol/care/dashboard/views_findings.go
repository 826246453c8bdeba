package dashboard

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// findings lists the selected site's open findings of any month by due date, then the month's closed ones.
func (p *report) findings(r protocol.Reader) ([]care.Found[finding], error) {
	open, openErr := findingsBy(r, "state", stateOpen)
	closed, err := findingsBy(r, "month", p.Month)
	closed = slices.DeleteFunc(closed, func(f care.Found[finding]) bool { return f.Value.State == stateOpen })
	elsewhere := func(f care.Found[finding]) bool { return p.Site != "" && f.Value.Site != p.Site }
	return slices.DeleteFunc(append(open, closed...), elsewhere), cmp.Or(openErr, err)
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
	return cmp.Or(care.SiteLabel(r, site), allSites)
}

// FindingList is the findings of a Selection, and the form for another.
type FindingList struct {
	Selection
	Filters, Fields []screen.Field
	Table           screen.Table
}

func showFindings(l *care.Look, in Selection) (FindingList, error) {
	p, err := loadReport(l, in)
	if err != nil {
		return FindingList{}, err
	}
	owner, ownerErr := ownerField(l)
	out := FindingList{Selection: p.Selection, Filters: p.filters(l.Now()), Fields: []screen.Field{
		{Name: "title", Label: "发现的问题", Hint: "一句话，不写姓名和号码", MaxLength: maxTitle},
		owner,
		{Name: "due", Label: "期限", Type: "date", Value: dateOf(l.Now().AddDate(0, 0, 14))},
	}, Table: screen.Table{
		Caption: "所选月份的任务，和其他未完成的任务", Empty: &screen.Empty{Icon: "list-checks", Title: "暂无整改任务"},
		Columns: []screen.Column{{Label: "发现的问题"}, {Label: "月份"}, {Label: "站点"}, {Label: "负责人"}, {Label: "期限"}, {Label: "状态"}},
	}}
	found, err := p.findings(l)
	found, out.Table.Pager = screen.Window(found, rowsPerPage, in.Page, func(n int) string {
		return fmt.Sprintf("%s&page=%d", link("/dashboard/findings", p.Month, p.Site), n)
	})
	for i := range found {
		f := &found[i].Value
		mark := f.mark(l.Now())
		out.Table.Rows = append(out.Table.Rows, screen.Row{Cells: []screen.Cell{
			{Text: f.Title, Href: findingPath(found[i].Ref.ID)}, {Text: f.Month}, {Text: siteName(l, f.Site)},
			{Text: care.StaffLabel(l, f.Owner)}, {Text: f.Due}, {Mark: &mark},
		}})
	}
	return out, cmp.Or(ownerErr, err)
}

func ownerField(r protocol.Reader) (screen.Field, error) {
	field := screen.Field{Name: "owner", Label: "负责人", Type: "select", Options: []screen.Option{{Label: "请选择"}}}
	staff, err := care.All[care.StaffMember](r, protocol.Query{Kind: care.KindStaff, Index: "all"})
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
