package dashboard

import (
	"cmp"
	"fmt"
	"maps"
	"math/bits"
	"net/url"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

const (
	trendMonths = 12
	countySite  = "县中心与手机端"
)

// Selection is the input of the dashboard's views.
type Selection struct {
	Month string        `json:"month,omitempty"` // 2026-11; empty: the present one
	Site  protocol.Site `json:"site,omitempty"`  // empty: all
	Page  int           `json:"page,omitzero"`
}

func link(path, month string, site protocol.Site) string {
	return path + "?" + url.Values{"month": {month}, "site": {string(site)}}.Encode()
}

// report is a checked Selection with its totals.
type report struct {
	Selection
	start      time.Time // of the month
	checkpoint checkpoint
	months     [trendMonths]string // the selected one last
	trend      [trendMonths]total
	names      map[protocol.Site]string
	silent     int // selected stations without data in the month
}

func loadReport(r protocol.Reader, in Selection) (*report, error) {
	in.Month = cmp.Or(in.Month, monthOf(r.Now()))
	start, err := time.ParseInLocation(monthLayout, in.Month, care.Zone)
	if err != nil || start.Year() < firstYear || start.After(r.Now()) {
		return nil, protocol.Refuse("month-wrong", "请选择本月或以前的月份").OnField("month").Offer("/dashboard")
	}
	p := &report{Selection: in, start: start}
	if err := p.loadSites(r); err != nil {
		return nil, err
	}
	if p.names[in.Site] == "" {
		return nil, protocol.Refuse("not-found", "没有这个站点").OnField("site").Offer("/dashboard")
	}
	for i := range p.months {
		p.months[i] = monthOf(start.AddDate(0, i+1-trendMonths, 0))
		if p.trend[i], err = p.total(r, p.months[i], in.Site); err != nil {
			return nil, err
		}
	}
	p.checkpoint, err = care.ReadOrNone(r, checkpointKind, checkpointID)
	return p, err
}

// loadSites names the catalogue's stations, and any other site that has data in the month.
func (p *report) loadSites(r protocol.Reader) error {
	p.names = map[protocol.Site]string{}
	for rec, err := range care.Every(r, totalsByMonth.Where(p.Month).Unopened()) {
		if err != nil {
			return err
		}
		_, site, _ := strings.Cut(string(rec.Ref.ID), ".")
		p.names[protocol.Site(site)] = site
	}
	reach := care.ReachHere(r)
	places, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	for i := range places {
		if o := &places[i].Value; o.Site != "" && o.Site != protocol.County && reach.Has(places[i].Ref.ID) {
			if p.names[o.Site] == "" && (p.Site == "" || p.Site == o.Site) {
				p.silent++
			}
			p.names[o.Site] = cmp.Or(o.Name, string(o.Site))
		}
	}
	p.names[""] = reach.TotalLabel()
	if reach.Has(care.WholeCounty.ID) {
		p.names[protocol.County] = countySite
	}
	return err
}

// total reads a site's month. For local staff, the empty site is the sum of theirs.
func (p *report) total(r protocol.Reader, month string, site protocol.Site) (sum total, _ error) {
	if site != "" || care.ReachHere(r) == nil {
		return care.ReadOrNone(r, totalKind, totalID(month, site))
	}
	for _, site := range sorting.Sorted(maps.Keys(p.names))[1:] {
		t, err := p.total(r, month, site)
		if err != nil {
			return sum, err
		}
		sum.Month = cmp.Or(sum.Month, t.Month)
		sum.Tallies = append(sum.Tallies, t.Tallies...)
		sum.Active += t.Active
		sum.Delayed += t.Delayed
		sum.Undated += t.Undated
	}
	return sum, nil
}

func (p *report) current() *total  { return &p.trend[trendMonths-1] }
func (p *report) previous() *total { return &p.trend[trendMonths-2] }

func (p *report) selectedSites() []protocol.Site {
	if p.Site != "" {
		return []protocol.Site{p.Site}
	}
	return sorting.Sorted(maps.Keys(p.names))[1:]
}

// grid is a table of the report, for the page and the workbook.
type grid struct {
	title   string
	columns []string
	rows    []gridRow
}

type gridRow struct {
	label, href string
	values      []any    // figures and strings
	links       []string // of the first values
}

func newGrid(title, first string, columns []indicator) grid {
	g := grid{title: title, columns: []string{first}}
	for _, c := range columns {
		g.columns = append(g.columns, c.label)
	}
	return g
}

// add leaves out those of the further values that have no column.
func (g *grid) add(label, href string, t *total, columns []indicator, more ...any) {
	var values []any
	for _, c := range columns {
		values = append(values, c.of(t))
	}
	g.rows = append(g.rows, gridRow{label, href, append(values, more...)[:len(g.columns)-1], nil})
}

func (p *report) byIndicator(title string, rows []indicator) grid {
	g := grid{title: title, columns: []string{"指标", p.Month, p.months[trendMonths-2]}}
	for _, x := range rows {
		g.rows = append(g.rows, gridRow{label: x.label, values: []any{x.of(p.current()), x.of(p.previous())}})
	}
	return g
}

func (p *report) byFunction() grid {
	g := newGrid("十二项功能", "功能", functionIndicators(""))
	for _, topic := range functions {
		g.add(functionLabels[topic], "", p.current(), functionIndicators(topic))
	}
	return g
}

func (p *report) byMonth(columns []indicator) grid {
	g := newGrid("按月统计", "月份", columns)
	for i, month := range slices.Backward(p.months[:]) {
		g.add(month, link("/dashboard", month, p.Site), &p.trend[i], columns)
	}
	return g
}

// bySiteTitle is that of the one table by site which says how recent each site's records are.
const bySiteTitle = "按站点统计"

func (p *report) bySite(r protocol.Reader, title string, sites []protocol.Site, columns []indicator) (grid, error) {
	g := newGrid(title, "站点", columns)
	if title == bySiteTitle {
		g.columns = append(g.columns, "当月最后记录")
	}
	for _, site := range sites {
		t, err := p.total(r, p.Month, site)
		if err != nil {
			return g, err
		}
		last := noData
		if t.Days != 0 {
			last = fmt.Sprintf("%s-%02d", p.Month, bits.Len32(t.Days))
		}
		g.add(p.names[site], link("/dashboard", p.Month, site), &t, columns, last)
	}
	return g, nil
}
