package followup

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/codec/table"
)

// villagesPerPage bounds a page's reads, which grow with the patients of its villages.
const villagesPerPage = 10

// Indicators count one register. Controlled, Uncontrolled, Unassessed and Lost add up to Managed.
type Indicators struct {
	Managed, Controlled, Uncontrolled, Unassessed, Lost int
	Missed                                              int // not lost, but not seen for a routine interval
	Standard                                            int // managed by the rules
	Called, Returned                                    int
}

func (n *Indicators) add(p *patient, condition string) {
	n.Managed++
	seen, control := p.enrolment(condition).Since, Unassessed
	if v := p.last(condition, nil); v != nil {
		seen, control = v.Date, v.Outcome(condition).Control
	}
	switch {
	case seen < p.yearAgo():
		n.Lost++
	case control == Controlled:
		n.Controlled++
	case control == Uncontrolled:
		n.Uncontrolled++
	default:
		n.Unassessed++
	}
	if seen >= p.yearAgo() && addMonths(seen, rules.RoutineMonths) < p.today {
		n.Missed++
	}
	if p.managedByRules(condition) {
		n.Standard++
	}
	last := slices.IndexFunc(p.calls, func(c care.Found[Call]) bool { return c.Value.Result != "restored" })
	if last < 0 || dayOf(p.calls[last].Value.At) < p.yearAgo() {
		return
	}
	n.Called++
	if call := p.calls[last].Value; slices.ContainsFunc(p.visits, func(v care.Found[Visit]) bool {
		return call.precedes(v) && v.Value.faceToFace() && v.Value.Date <= addDays(dayOf(call.At), rules.ReturnDays)
	}) {
		n.Returned++
	}
}

// managedByRules asks for the yearly examination and, in the last year, a measured face-to-face visit for each routine
// interval on the register. Visits count once a month.
func (p *patient) managedByRules(condition string) bool {
	months := map[string]bool{}
	for i := range p.visits {
		v := &p.visits[i].Value
		if v.Date >= p.yearAgo() && v.faceToFace() && v.Outcome(condition) != nil && v.measured(condition) {
			months[parseDay(v.Date).Format("2006-01")] = true
		}
	}
	covered := len(months) * rules.RoutineMonths
	enough := covered >= 12 || covered > 0 && addMonths(p.enrolment(condition).Since, covered) >= p.today
	return enough && p.examinationDue() >= p.today
}

// rateRow is one village's register, or the total of several.
type rateRow struct {
	name string
	site protocol.Site
	Indicators
}

func (r *rateRow) rate(part int) any {
	if r.Managed == 0 {
		return "—"
	}
	return table.Percent(100 * float64(part) / float64(r.Managed))
}

var rateColumns = []list.Column[rateRow]{
	{Label: "村卫生站", Value: func(r *rateRow) any { return list.Word(r.name) }},
	{Label: "控制率", Numeric: true, Value: func(r *rateRow) any { return r.rate(r.Controlled) }},
	{Label: "规范管理率", Numeric: true, Value: func(r *rateRow) any { return r.rate(r.Standard) }},
	{Label: "在管人数", Numeric: true, Value: func(r *rateRow) any { return r.Managed }},
	{Label: "达标人数", Numeric: true, Value: func(r *rateRow) any { return r.Controlled }},
	{Label: "未达标人数", Numeric: true, Value: func(r *rateRow) any { return r.Uncontrolled }},
	{Label: "未评估", Numeric: true, Value: func(r *rateRow) any { return r.Unassessed }},
	{Label: "一年未访", Numeric: true, Value: func(r *rateRow) any { return r.Lost }},
	{Label: "三个月未访", Numeric: true, Value: func(r *rateRow) any { return r.Missed }},
	{Label: "催访后到访", Numeric: true, Value: func(r *rateRow) any { return fmt.Sprintf("%d/%d", r.Returned, r.Called) }},
}

// RatesPage has a table of villages for each register. It names no resident.
type RatesPage struct {
	Tables []screen.Table
	Totals map[string]*Indicators
	Pager  screen.Pager
}

// visibleVillages are those within the reach of county staff, and their own for village doctors and at a station.
func visibleVillages(l *care.Look) ([]rateRow, error) {
	own, siteErr := ownSite(l)
	found, err := care.All(l, care.OrganisationKind, care.AllOrganisations)
	var out []rateRow
	for _, f := range found {
		site := f.Value.Site
		oversees := l.Site() == protocol.County && l.Actor.Role != care.Doctor && care.ReachHere(l).Has(f.Ref.ID)
		if site != "" && site != protocol.County && (site == own || oversees) {
			out = append(out, rateRow{name: f.Value.Name, site: site})
		}
	}
	sorting.SortStableFunc(out, func(a, b rateRow) int { return cmp.Compare(a.site, b.site) })
	return slices.CompactFunc(out, func(a, b rateRow) bool { return a.site == b.site }), cmp.Or(siteErr, err)
}

// rateLists declares a list for each register. A village is read once for all of them, and only if it is shown.
func rateLists(loader *villageLoader, villages []rateRow, total string) map[string]list.List[rateRow] {
	lists, counted := map[string]list.List[rateRow]{}, map[protocol.Site]map[string]Indicators{}
	count := func(site protocol.Site) error {
		v, err := loader.load(site)
		counted[site] = map[string]Indicators{}
		patients := v.lists()
		for condition, register := range lists {
			var n Indicators
			for _, p := range patients[condition] {
				n.add(p, condition)
				register.Footer.add(p, condition)
			}
			counted[site][condition] = n
		}
		return err
	}
	for _, c := range valueSets["condition"] {
		lists[c.Value] = list.List[rateRow]{
			Title: c.Label, Path: "/followup/rates", Searched: true,
			Columns: rateColumns, Rows: list.Of(villages), Footer: &rateRow{name: total},
			Fill: func(r *rateRow) (err error) {
				if counted[r.site] == nil {
					err = count(r.site)
				}
				r.Indicators = counted[r.site][c.Value]
				return err
			},
		}
	}
	return lists
}

// ratesPage gives the registers one search, pager and workbook.
func ratesPage(l *care.Look, in list.Query) (page RatesPage, _ error) {
	villages, err := visibleVillages(l)
	if err != nil {
		return page, err
	}
	name, total := strings.ToLower(strings.TrimSpace(in.Search)), "本页合计"
	villages = slices.DeleteFunc(villages, func(r rateRow) bool {
		return !strings.Contains(strings.ToLower(r.name), name) && !pinyin.Matches(r.name, name)
	})
	if in.Print || in.Export {
		total = "合计"
	}
	loader, err := newVillageLoader(l)
	if err != nil {
		return page, err
	}
	lists := rateLists(loader, villages, total)
	if in.Export {
		sheets := []list.Sheet{list.SheetOf(lists[Hypertension], in), list.SheetOf(lists[Diabetes], in)}
		return page, list.Export(l, datedName(l, "慢病控制率"), sheets...)
	}
	in.List, in.Size = "", min(cmp.Or(in.Size, villagesPerPage), villagesPerPage)
	if page.Tables, err = list.ShowAll(l, in, lists[Hypertension].Show, lists[Diabetes].Show); err != nil {
		return page, err
	}
	page.Tables[1].Controls, page.Pager = nil, page.Tables[0].Pager
	page.Totals = map[string]*Indicators{}
	for condition, register := range lists {
		page.Totals[condition] = &register.Footer.Indicators
	}
	return page, nil
}

func ratesFile(l *care.Look, _ struct{}) (care.File, error) {
	_, err := ratesPage(l, list.Query{Export: true})
	return care.File{}, err
}
