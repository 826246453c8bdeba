package payment

import (
	"cmp"
	"iter"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

const (
	monthPath       = "/payment/month"
	monthRowsPath   = "/payment/month/rows"
	monthExportPath = "/payment/month/export"

	dayTitle = "收费日报"
)

// monthPage is the table of a month or day, or the rows of one of its figures.
type monthPage struct {
	Month    string
	Through  time.Time
	Buttons  []screen.Button
	Warnings []screen.Notice
	Summary  screen.Summary
	Table    screen.Table
}

// Daily reports that Month is a date.
func (p monthPage) Daily() bool { return isDay(p.Month) }

// PageTitle is empty for a month, which keeps the page's own title.
func (p monthPage) PageTitle() string { return map[bool]string{true: dayTitle}[p.Daily()] }

type monthInput struct {
	monthFigure
	list.Query
}

func methodName(m billing.PayMethod) string { return cmp.Or(methodNames[m], "合计") }

func showMonth(l *care.Look, in monthInput) (monthPage, error) {
	m, err := readMonth(l, in.Month)
	if err != nil {
		return monthPage{}, err
	}
	whole, late := monthFigure{Month: monthOf(m.period.from)}, monthFigure{Month: m.month, Late: true}
	p := monthPage{Month: m.month, Through: m.through, Warnings: m.warnings, Buttons: monthButtons(l, m.period, monthPath)}
	p.Buttons = append(p.Buttons, screen.Button{Label: "查看日报", Href: monthFigure{Month: dayOf(l.Now())}.link(monthPath)})
	p.Buttons = append(p.Buttons, screen.Button{Label: "收入和欠款", Href: whole.link(revenuePath)})
	p.Buttons = append(p.Buttons, screen.Button{Label: "欠款和待结算", Href: "/payment/debts"})
	if p.Daily() {
		p.Buttons = []screen.Button{{Label: "前一天", Href: monthFigure{Month: dayOf(m.period.from.AddDate(0, 0, -1))}.link(monthPath)}}
	}
	if in.Late || p.Daily() {
		p.Buttons = append(p.Buttons, screen.Button{Label: "查看全月", Href: whole.link(monthPath)})
	} else if m.hasLate("") {
		p.Buttons = append(p.Buttons, screen.Button{Label: "只看月末以后到达的", Href: late.link(monthPath)})
	}
	if in.Export {
		return p, m.export(l, in.Query)
	}
	p.Table, err = m.list(l, in.Late, nil).Show(l, in.Query)
	return p, err
}

// list has no totals, since some of its rows are totals. blank stands for a figure that a method does not have.
func (m *monthReport) list(r protocol.Reader, late bool, blank any) list.List[monthFigure] {
	names := map[protocol.Site]string{}
	s := list.List[monthFigure]{
		Title: "收费月报", Empty: "没有收费记录", Path: monthPath, Rows: list.Of(m.rows(late)),
		Filters: []screen.Field{periodFilter(m.month), {Name: "late", Value: strconv.FormatBool(late)}},
		Fill: func(f *monthFigure) (err error) {
			names[f.Site], err = siteName(r, f.Site)
			return err
		},
		Columns: []list.Column[monthFigure]{
			{Label: "机构", Value: func(f *monthFigure) any {
				if f.Method != "" { // the site's total stands out from its methods
					return screen.Cell{Note: names[f.Site]}
				}
				return list.Word(names[f.Site])
			}},
			{Label: "说明", Under: "机构", PageOnly: true, Value: func(f *monthFigure) any {
				if f.Method != "" || late || !m.hasLate(f.Site) {
					return nil
				}
				return screen.Mark{Kind: screen.Info, Text: "有补传"}
			}},
			{Label: "支付方式", Value: func(f *monthFigure) any { return list.Word(methodName(f.Method)) }},
		},
	}
	for _, measure := range m.measures {
		link := func(f *monthFigure) string {
			f.Measure = measure
			if !slices.ContainsFunc(m.lines[f.Site], func(l monthLine) bool { return f.share(&l) != 0 }) {
				return ""
			}
			return f.link(monthRowsPath)
		}
		sum := func(f *monthFigure) any {
			f.Measure = measure
			if f.Method != "" && link(f) == "" {
				return blank
			}
			return f.sum(m.lines[f.Site])
		}
		s.Columns = append(s.Columns, list.Column[monthFigure]{Label: measureNames[measure], Numeric: true, Value: sum, Link: link})
	}
	if late {
		s.Title = "月末以后到达"
	} else if isDay(m.month) {
		s.Title = dayTitle
	}
	return s
}

func periodFilter(month string) screen.Field {
	if isDay(month) {
		return screen.Field{Name: "month", Label: "日期", Type: "date", Value: month, Width: 12}
	}
	return screen.Field{Name: "month", Label: "月份", Value: month, Width: 10}
}

// showMonthRows names no patient and no item. The order's own page applies the access rules.
func showMonthRows(l *care.Look, in monthInput) (monthPage, error) {
	m, err := readMonth(l, in.Month)
	if err != nil {
		return monthPage{}, err
	}
	f := in.monthFigure
	pharmacy, atCounty := pharmacyOf(f.Site)
	validSite := f.Site == "" || f.Site.Valid() || atCounty && pharmacy.Valid()
	if f.Month = m.month; measureNames[f.Measure] == "" || !validSite {
		return monthPage{}, protocol.Refuse("not-found", "没有找到这条缴费记录").Offer(monthPath)
	}
	name, err := siteName(l, f.Site)
	if err != nil {
		return monthPage{}, err
	}
	p := monthPage{Month: m.month, Through: m.through}
	p.Buttons = []screen.Button{{Label: "返回汇总表", Href: monthFigure{Month: f.Month, Late: f.Late}.link(monthPath)}}
	p.Summary.Rows = []screen.SummaryRow{
		{Key: "机构", Value: name},
		{Key: "支付方式", Value: methodName(f.Method)},
		{Key: "合计（元）", Value: yuan(f.sum(m.lines[f.Site]))},
	}
	if f.Late {
		p.Summary.Rows[2].Key = "月末以后到达的部分（元）"
	}
	p.Table, err = list.List[entryRow]{
		Title: measureNames[f.Measure], Empty: "没有收费记录", Path: monthRowsPath, File: "收费月报明细" + f.Month, History: true,
		Filters: []screen.Field{
			periodFilter(f.Month), {Name: "site", Value: string(f.Site)}, {Name: "method", Value: string(f.Method)},
			{Name: "measure", Value: string(f.Measure)}, {Name: "late", Value: strconv.FormatBool(f.Late)},
		},
		Rows: f.entries(l),
		Fill: func(e *entryRow) error { return e.fill(l) },
		Columns: []list.Column[entryRow]{
			{Label: "时间", Value: func(e *entryRow) any { return e.At }},
			{Label: "单据号", Value: func(e *entryRow) any { return e.document }},
			{Label: "费用类别", Value: func(e *entryRow) any { return list.Word(e.title) }},
			{Label: "机构", Value: func(e *entryRow) any { return list.Word(e.place) }},
			{Label: "支付方式", Value: func(e *entryRow) any { return list.Word(methodNames[e.Method]) }},
			{Label: "金额（元）", Total: true, Value: func(e *entryRow) any { return f.share(&e.monthLine) }},
			{Label: "补传计入时间", Value: func(e *entryRow) any { return e.Counted }},
		},
	}.Show(l, in.Query)
	return p, err
}

type entryRow struct {
	monthLine
	source       care.ID
	document     screen.Cell
	title, place string
}

func (f monthFigure) entries(r protocol.Reader) iter.Seq2[entryRow, error] {
	return func(yield func(entryRow, error) bool) {
		for e, err := range care.Each(r, monthEntryKind, monthEntriesByKey.Where(f.key())) {
			if err != nil {
				yield(entryRow{}, err)
				return
			}
			for _, l := range e.Value.Lines {
				reached, err := reachesCounter(r, l.Site)
				if err != nil {
					yield(entryRow{}, err)
					return
				}
				if reached && f.share(&l) != 0 && !yield(entryRow{monthLine: l, source: e.Ref.ID}, nil) {
					return
				}
			}
		}
	}
}

func (e *entryRow) fill(r protocol.Reader) error {
	order, err := care.ReadOrNone(r, billing.OrderKind, e.source)
	if err != nil {
		return err
	}
	e.document, e.title = orderLink(care.ShowPaperCode(orderNumber(r, e.source)), e.source), order.Title
	switch about := care.OrderSource(e.source); about.Kind {
	case KindClose:
		e.document = screen.Cell{Text: "现金日结", Href: tillPath + "?close=" + string(about.ID)}
	case billing.KindBill:
		e.title = "门诊费用" // a bill can be sold and paid before it has an order
	}
	if e.Late == 0 {
		e.Counted = time.Time{}
	}
	e.place, err = siteName(r, e.Site)
	return err
}

func exportMonth(l *care.Look, in monthFigure) (care.File, error) {
	_, err := showMonth(l, monthInput{monthFigure: in, Query: list.Query{Export: true}})
	return care.File{}, err
}

// export has the workbook open on its notes if they hold a warning.
func (m *monthReport) export(l *care.Look, q list.Query) error {
	whole := m.list(l, false, care.Fen(0))
	sheets := []list.Sheet{list.SheetOf(whole, q)}
	if !isDay(m.month) {
		sheets = append(sheets, list.SheetOf(m.list(l, true, care.Fen(0)), q))
	}
	notes := [][]any{{periodFilter(m.month).Label, m.month}, {"金额单位", "元"}, {"导出时间", l.Now().In(care.Zone).Format(time.DateTime)}}
	position := len(sheets)
	for _, w := range m.warnings {
		notes = append(notes, []any{"注意", strings.TrimSuffix(w.Title+"："+w.Text, "：")})
		if w.Kind == screen.Warn {
			position = 0
		}
	}
	return list.Export(l, whole.Title+"-"+m.month, slices.Insert(sheets, position, list.Plain("说明", notes))...)
}
