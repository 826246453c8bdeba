package dashboard

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

const (
	rowsPerPage   = 50
	offeredMonths = 36
)

// Overview is the dashboard of one month, for one site or all.
type Overview struct {
	Outpatients        screen.Table
	Filters            []screen.Field
	Export, Findings   string
	Updated            time.Time
	Incomplete         bool
	Running            bool // the month is not over
	Silent, Unreadable int
	Charts             []Chart
	Related            []screen.Button

	Functions, Details, Sites, Months screen.Table

	Prescribing screen.Table
	Definitions []string // of its columns
}

// Chart is an indicator's value with a bar for each of twelve months.
type Chart struct {
	Label, Value string
	Sample       int64
	From, To     string
	Bars         []Bar
}

// Bar is one month of a Chart, in the units of its 240 × 60 drawing. Without data it has no height.
type Bar struct {
	Month, Value string
	X, Y, Height int
}

func showOverview(l *care.Look, in Selection) (Overview, error) {
	p, err := loadReport(l, in)
	if err != nil {
		return Overview{}, err
	}
	sites, pager := screen.Window(p.selectedSites(), rowsPerPage, in.Page, func(n int) string {
		return fmt.Sprintf("%s&page=%d#sites", link("/dashboard", p.Month, p.Site), n)
	})
	columns := append(slices.Clip(headline), faults)
	bySite, err := p.bySite(l, bySiteTitle, sites, columns)
	if err != nil {
		return Overview{}, err
	}
	outpatients, err := p.bySite(l, "各站诊疗人次和收入", sites, []indicator{visits, revenue, referred, referredBack})
	if err != nil {
		return Overview{}, err
	}
	prescribing, err := p.prescribing(l, sites)
	if err != nil {
		return Overview{}, err
	}
	out := Overview{
		Prescribing: prescribing.table(),
		Definitions: prescribingDefinitions,
		Outpatients: outpatients.table(),
		Filters:     p.filters(l.Now()),
		Export:      link("/dashboard/export", p.Month, p.Site),
		Updated:     p.checkpoint.At,
		Incomplete:  p.checkpoint.incomplete(),
		Running:     p.Month == monthOf(l.Now()),
		Silent:      p.silent,
		Unreadable:  int(p.current().sum(Unreadable).Count),
		Functions:   p.byFunction().table(),
		Details:     p.byIndicator("质量与站点运行", details).table(),
		Sites:       bySite.table(),
		Months:      p.byMonth(columns).table(),
		Related: slices.DeleteFunc([]screen.Button{
			{Label: "医生工作量", Href: link(doctorsPath, p.Month, p.Site)},
			{Label: "投诉和建议", Href: "/safety"},
			{Label: "满意度", Href: ratingsPath},
			{Label: "慢病控制率", Href: "/followup/rates"},
		}, func(b screen.Button) bool { return !l.MayOpen(b.Href) }),
	}
	if findings := link("/dashboard/findings", p.Month, p.Site); l.MayOpen(findings) {
		out.Findings = findings
	}
	out.Sites.Pager, out.Prescribing.Pager = pager, pager
	for _, x := range headline {
		out.Charts = append(out.Charts, p.chart(x))
	}
	return out, nil
}

func (p *report) filters(now time.Time) []screen.Field {
	month := screen.Field{Name: "month", Label: "月份", Type: "select", Value: p.Month}
	year, present, _ := now.In(care.Zone).Date()
	for back := range time.Month(offeredMonths) {
		m := monthOf(time.Date(year, present-back, 1, 0, 0, 0, 0, care.Zone))
		month.Options = append(month.Options, screen.Option{Value: m, Label: m})
	}
	if p.Month < month.Options[offeredMonths-1].Value {
		month.Options = append(month.Options, screen.Option{Value: p.Month, Label: p.Month})
	}
	site := screen.Field{Name: "site", Label: "站点", Type: "select", Value: string(p.Site)}
	for _, s := range sorting.Sorted(maps.Keys(p.names)) {
		site.Options = append(site.Options, screen.Option{Value: string(s), Label: p.names[s]})
	}
	return []screen.Field{month, site}
}

// chart scales from zero to the largest value, or to 100 %. A zero keeps a thin bar.
func (p *report) chart(x indicator) Chart {
	const pitch, height, thinnest = 20, 60, 2
	now, top := x.of(p.current()), 1.0
	if now.percent {
		top = 100
	}
	for i := range p.trend {
		top = max(top, x.of(&p.trend[i]).value)
	}
	c := Chart{Label: x.label, Value: now.String(), Sample: now.sample, From: p.months[0], To: p.Month}
	for i := range p.trend {
		f, h := x.of(&p.trend[i]), 0
		if f.known {
			h = max(thinnest, int(f.value/top*height))
		}
		c.Bars = append(c.Bars, Bar{Month: p.months[i], Value: f.String(), X: i*pitch + 3, Y: height - h, Height: h})
	}
	return c
}

func (g grid) table() screen.Table {
	t := screen.Table{Caption: g.title}
	for i, label := range g.columns {
		t.Columns = append(t.Columns, screen.Column{Label: label, Numeric: i > 0})
	}
	for _, row := range g.rows {
		cells := []screen.Cell{{Text: row.label, Href: row.href}}
		for _, v := range row.values {
			cells = append(cells, screen.Cell{Text: fmt.Sprint(v)})
		}
		for i, href := range row.links {
			cells[1+i].Href = href
		}
		t.Rows = append(t.Rows, screen.Row{Cells: cells})
	}
	return t
}
