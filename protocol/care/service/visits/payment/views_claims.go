package payment

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

const (
	claimsPath  = "/payment/claims"
	monthLayout = "2006-01"
)

// claimSum is what the insurer owes one place.
type claimSum struct {
	Name      string   `json:"name"`
	Code      string   `json:"code,omitempty"`
	Settled   int      `json:"settled,omitzero"`
	Cancelled int      `json:"cancelled,omitzero"`
	Fund      care.Fen `json:"fund,omitzero"`
	Personal  care.Fen `json:"personal,omitzero"`
	Terminal  care.Fen `json:"terminal,omitzero"`
}

// ClaimsPage is what the insurer owes each place for a month.
type ClaimsPage struct {
	Month  string
	Months []screen.Button
	Table  screen.Table
}

type periodInput struct {
	list.Query
	Month string `json:"month,omitempty"`
}

// claimsReport and a month name the tallies of what the insurer owes. A settlement's row is its institution's code and
// name: places may share a code, and in different townships a name. A terminal's row is its site.
const claimsReport = "claims."

// Its columns.
const (
	settledCount = iota
	cancelledCount
	fundSum
	personalSum
	terminalSum
)

// addSettlement counts a cancellation, whose sign is negative, in its own month, as the platform's totals do.
func (s *tallies) addSettlement(at time.Time, code, name string, sign, fund, personal care.Fen) {
	sums := []care.Fen{settledCount: max(sign, 0), cancelledCount: max(-sign, 0), fundSum: sign * fund, personalSum: sign * personal}
	if !at.IsZero() {
		s.add(tally{claimsReport + monthOf(at), code, name, sums}, 1)
	}
}

func (c *Claim) tallies() (s tallies) {
	s.addSettlement(c.Settled, c.Institution, c.InstitutionName, 1, care.Fen(c.Settlement.Fund), c.Settlement.Personal())
	s.addSettlement(c.Cancelled, c.Institution, c.InstitutionName, -1, care.Fen(c.Settlement.Fund), c.Settlement.Personal())
	return s
}

// parseMonth reads the month of the page at path.
func parseMonth(month, path string) (period, error) {
	from, err := time.ParseInLocation(monthLayout, month, care.Zone)
	if err != nil {
		return period{}, protocol.Refuse("bad-month", "月份请按 2026-01 的格式填写").Offer(path)
	}
	return monthAround(from), nil
}

func monthButtons(r protocol.Reader, month period, path string) []screen.Button {
	buttons := []screen.Button{{Label: "上个月", Href: path + "?month=" + monthOf(month.from.AddDate(0, -1, 0))}}
	if !month.to.After(r.Now()) {
		buttons = append(buttons, screen.Button{Label: "下个月", Href: path + "?month=" + monthOf(month.to)})
	}
	return buttons
}

func claimsPage(l *care.Look, in periodInput) (ClaimsPage, error) {
	m, err := readTallied(l, cmp.Or(in.Month, monthOf(l.Now())), claimsPath)
	if err != nil {
		return ClaimsPage{}, err
	}
	var rows tallies
	err = eachTally(l, claimsReport+m.month, func(t tally) (err error) {
		if t.sum(terminalSum) != 0 {
			t.Row, t.Name, err = institutionAt(l, protocol.Site(t.Row))
		}
		rows.add(t, 1)
		return err
	})
	if err != nil {
		return ClaimsPage{}, err
	}
	p := ClaimsPage{Month: m.month, Months: monthButtons(l, m.period, claimsPath)}
	p.Table, err = list.List[tally]{
		Title: "各机构应收医保款（元）", Empty: "这个月没有医保结算", Path: claimsPath, File: "医保月度应收" + m.month,
		Filters: []screen.Field{periodFilter(m.month)}, Warnings: m.warnings, Rows: list.Of(rows),
		Columns: []list.Column[tally]{
			{Label: "机构", Value: func(t *tally) any { return list.Word(t.Name) }},
			{Label: "医保编码", Under: "机构", Value: func(t *tally) any { return t.Row }},
			{Label: "结算笔数", Total: true, Value: func(t *tally) any { return int(t.sum(settledCount)) }},
			{Label: "撤销笔数", Total: true, Value: func(t *tally) any { return int(t.sum(cancelledCount)) }},
			amountColumn("统筹基金", fundSum),
			amountColumn("个人账户", personalSum),
			amountColumn("医保终端", terminalSum),
			amountColumn("合计", fundSum, personalSum, terminalSum),
		},
	}.Show(l, in.Query)
	return p, err
}

// readTallied is a month with its warnings, but without its lines.
func readTallied(r protocol.Reader, month, path string) (m monthReport, err error) {
	m.month = list.Month(month)
	if m.period, err = parseMonth(m.month, path); err != nil {
		return m, err
	}
	err = m.readWarnings(r)
	return m, err
}

func institutionAt(r protocol.Reader, site protocol.Site) (code, name string, _ error) {
	place, o, err := care.OrganisationAt(r, site)
	if pharmacy, found := pharmacyOf(site); found {
		place = pharmacy
		o.Name, err = siteName(r, site)
	}
	if err != nil {
		return "", "", err
	}
	if site == protocol.County {
		o.Name = "县级药房"
	}
	code, err = NationalCode(r, CodeInstitution, string(place))
	return code, cmp.Or(o.Name, string(site)), err
}
