package payment

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	sheet "xiangyi/protocol/codec/table"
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
	Day      *screen.Field // opens a day's table
}

// Daily reports that Month is a date.
func (p monthPage) Daily() bool { return isDay(p.Month) }

// PageTitle is empty for a month, which keeps the page's own title.
func (p monthPage) PageTitle() string { return map[bool]string{true: dayTitle}[p.Daily()] }

type monthInput struct {
	monthFigure
	Page  int    `json:"page,omitzero"`
	After string `json:"after,omitempty"` // where a page of rows begins
}

func (m *monthReport) headings() []string {
	headings := []string{"机构", "支付方式"}
	for _, measure := range m.measures {
		headings = append(headings, measureNames[measure])
	}
	return headings
}

func methodName(m care.PayMethod) string { return cmp.Or(methodNames[m], "合计") }

func showMonth(l *care.Look, in monthInput) (monthPage, error) {
	m, err := readMonth(l, in.Month)
	if err != nil {
		return monthPage{}, err
	}
	whole, late := monthFigure{Month: m.month}, monthFigure{Month: m.month, Late: true}
	p := monthPage{Month: m.month, Through: m.through, Warnings: m.warnings, Buttons: monthButtons(l, m.period, monthPath)}
	p.Table = table("各机构收费汇总（元）", "没有收费记录", m.headings()...)
	p.Day = &screen.Field{Name: "month", Label: "按日查看", Type: "date", Value: dayOf(l.Now()), Width: 12}
	if p.Daily() {
		p.Day.Value = m.month
		p.Buttons = []screen.Button{
			{Label: "前一天", Href: monthFigure{Month: dayOf(m.period.from.AddDate(0, 0, -1))}.link(monthPath)},
			{Label: "查看全月", Href: monthFigure{Month: monthOf(m.period.from)}.link(monthPath)},
		}
	}
	shown := whole
	if in.Late {
		shown, p.Table.Caption = late, "月末以后到达的部分（元）"
		p.Buttons = append(p.Buttons, screen.Button{Label: "查看全月", Href: whole.link(monthPath)})
		m.sites = slices.DeleteFunc(m.sites, func(s protocol.Site) bool { return !m.hasLate(s) })
	} else if m.hasLate("") {
		p.Buttons = append(p.Buttons, screen.Button{Label: "只看月末以后到达的", Href: late.link(monthPath)})
	}
	p.Buttons = append(p.Buttons, screen.Button{
		Label: "导出 Excel", Icon: "download", Look: screen.Primary, Href: whole.link(monthExportPath),
	})
	for i := range m.measures {
		p.Table.Columns[2+i].Numeric = true
	}
	m.sites, p.Table.Pager = screen.Window(m.sites, pageRows, in.Page, func(page int) string {
		return shown.link(monthPath) + "&page=" + strconv.Itoa(page)
	})
	for _, site := range slices.Concat([]protocol.Site{""}, m.sites) {
		name, err := siteName(l, site)
		if err != nil {
			return p, err
		}
		for _, f := range m.rows(site, in.Late) {
			m.addRow(&p.Table, name, f)
		}
	}
	return p, nil
}

func (m *monthReport) addRow(t *screen.Table, name string, f monthFigure) {
	cells := addRow(t, name, methodName(f.Method))
	if f.Method != "" { // the site's total stands out from its methods
		cells[0] = screen.Cell{Note: name}
	}
	if f.Method == "" && !f.Late && m.hasLate(f.Site) {
		cells[0].Mark = &screen.Mark{Kind: screen.Info, Text: "有补传"}
	}
	for i, measure := range m.measures {
		f.Measure = measure
		hasRows := slices.ContainsFunc(m.lines[f.Site], func(l monthLine) bool { return f.share(&l) != 0 })
		if hasRows || f.Method == "" {
			cells[2+i].Text = yuan(f.sum(m.lines[f.Site]))
		}
		if hasRows {
			cells[2+i].Href = f.link(monthRowsPath)
		}
	}
}

// showMonthRows names no patient and no item. The order's own page applies the access rules.
func showMonthRows(l *care.Look, in monthInput) (monthPage, error) {
	m, err := readMonth(l, in.Month)
	if err != nil {
		return monthPage{}, err
	}
	f := in.monthFigure
	if f.Month = m.month; measureNames[f.Measure] == "" || f.Site != "" && !f.Site.Valid() {
		return monthPage{}, protocol.Refuse("not-found", "没有找到这条缴费记录").Offer(monthPath)
	}
	name, err := siteName(l, f.Site)
	if err != nil {
		return monthPage{}, err
	}
	p := monthPage{Month: m.month, Through: m.through}
	p.Buttons = []screen.Button{{Label: "返回汇总表", Href: monthFigure{Month: f.Month, Late: f.Late}.link(monthPath)}}
	p.Table = table(measureNames[f.Measure], "没有收费记录",
		"时间", "单据号", "费用类别", "机构", "支付方式", "金额（元）", "补传计入时间")
	q := protocol.Query{Kind: kindMonthEntry, Index: "keys", Match: []string{f.key()}}
	entries, next, err := care.ListWhere(l, q, pageRows, in.After, func(e *monthEntry) bool {
		return slices.ContainsFunc(e.Lines, func(line monthLine) bool { return f.share(&line) != 0 })
	})
	if err != nil {
		return p, err
	}
	var subtotal care.Fen
	for i := range entries {
		if err := addEntryRows(l, &p.Table, f, &entries[i]); err != nil {
			return p, err
		}
		subtotal += f.sum(entries[i].Value.Lines)
	}
	page := max(in.Page, 1)
	if p.Table.Pager = (screen.Pager{Page: page, Pages: page}); next != "" {
		href := f.link(monthRowsPath) + "&after=" + next + "&page=" + strconv.Itoa(page+1)
		p.Table.Pager = screen.Pager{Page: page, Pages: page + 1, Next: href, Uncounted: true}
	}
	p.Summary.Rows = []screen.SummaryRow{
		{Key: "机构", Value: name},
		{Key: "支付方式", Value: methodName(f.Method)},
		{Key: "合计（元）", Value: yuan(f.sum(m.lines[f.Site]))},
		{Key: "本页小计（元）", Value: yuan(subtotal)},
	}
	if f.Late {
		p.Summary.Rows[2].Key = "月末以后到达的部分（元）"
	}
	return p, nil
}

func addEntryRows(r protocol.Reader, t *screen.Table, f monthFigure, e *care.Found[monthEntry]) error {
	order, err := care.ReadOrNone[care.Order](r, ref(care.KindOrder, e.Ref.ID))
	if err != nil {
		return err
	}
	number, href := care.ShowPaperCode(orderNumber(r, e.Ref.ID)), care.OrderPath(e.Ref.ID)
	switch about := care.OrderSource(e.Ref.ID); about.Kind {
	case KindClose:
		number, href = "现金日结", "/payment/closes?close="+string(about.ID)
	case care.KindBill:
		order.Title = "门诊费用" // a bill can be sold and paid before it has an order
	}
	for _, l := range e.Value.Lines {
		if f.share(&l) == 0 {
			continue
		}
		name, err := siteName(r, l.Site)
		if err != nil {
			return err
		}
		cells := addRow(t, screen.Stamp(l.At), number, order.Title, name, methodNames[l.Method], yuan(f.share(&l)))
		if cells[1].Href = href; l.Late != 0 {
			cells[6].Text = screen.Stamp(l.Counted)
		}
	}
	return nil
}

// exportMonth is the month's table as a workbook, in Chinese. It opens on its notes if they hold a warning.
func exportMonth(l *care.Look, in claimsInput) (care.File, error) {
	m, err := readMonth(l, in.Month)
	if err != nil {
		return care.File{}, err
	}
	sheets := []sheet.TypedSheet{{Name: "收费月报"}, {Name: "月末以后到达"}}
	label := "月份"
	if isDay(m.month) {
		sheets, label = []sheet.TypedSheet{{Name: dayTitle}}, "日期"
	}
	name := sheets[0].Name + "-" + m.month + ".xlsx"
	for i := range sheets {
		late := i > 0
		if sheets[i].Rows, err = m.sheetRows(l, late); err != nil {
			return care.File{}, err
		}
	}
	notes := sheet.TypedSheet{Name: "说明", Rows: [][]any{
		{label, m.month},
		{"金额单位", "元"},
		{"导出时间", l.Now().In(care.Zone).Format(time.DateTime)},
	}}
	position := len(sheets)
	for _, w := range m.warnings {
		notes.Rows = append(notes.Rows, []any{"注意", strings.TrimSuffix(w.Title+"："+w.Text, "：")})
		if w.Kind == screen.Warn {
			position = 0
		}
	}
	data, err := sheet.EncodeTyped(slices.Insert(sheets, position, notes)...)
	return care.File{Name: name, Type: sheet.Type, Data: data}, err
}

func (m *monthReport) sheetRows(r protocol.Reader, late bool) ([][]any, error) {
	rows := [][]any{nil}
	for _, label := range m.headings() {
		label, _, _ = strings.Cut(label, "||")
		rows[0] = append(rows[0], label)
	}
	for _, site := range slices.Concat([]protocol.Site{""}, m.sites) {
		name, err := siteName(r, site)
		if err != nil {
			return nil, err
		}
		for _, f := range m.rows(site, late) {
			cells := []any{name, methodName(f.Method)}
			for _, f.Measure = range m.measures {
				cells = append(cells, float64(f.sum(m.lines[site]))/100)
			}
			rows = append(rows, cells)
		}
	}
	return rows, nil
}
