package payment

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

const (
	claimsPath  = "/payment/claims"
	monthLayout = "2006-01"
)

// ClaimsPage is what the insurer owes each place for a month.
type ClaimsPage struct {
	Month  string
	Months []screen.Button
	Table  screen.Table
	Caveat string // zh-CN; may be empty
}

type claimsInput struct {
	Month string `json:"month,omitempty"`
}

// claimSum is what the insurer owes one place. A dayTotal stores it.
type claimSum struct {
	Name      string   `json:"name"`
	Code      string   `json:"code,omitempty"`
	Settled   int      `json:"settled,omitzero"`
	Cancelled int      `json:"cancelled,omitzero"`
	Fund      care.Fen `json:"fund,omitzero"`
	Personal  care.Fen `json:"personal,omitzero"`
	Terminal  care.Fen `json:"terminal,omitzero"`
}

func (s *claimSum) add(o *claimSum) {
	s.Settled, s.Cancelled = s.Settled+o.Settled, s.Cancelled+o.Cancelled
	s.Fund, s.Personal, s.Terminal = s.Fund+o.Fund, s.Personal+o.Personal, s.Terminal+o.Terminal
}

func (s *claimSum) owed() care.Fen { return s.Fund + s.Personal + s.Terminal }

// claimSums is ordered by code and name. Places may share a code, and in different townships a name.
type claimSums []claimSum

// of gives a place's sum, which is valid until the next call.
func (s *claimSums) of(name, code string) *claimSum {
	place := claimSum{Name: name, Code: code}
	i, found := slices.BinarySearchFunc(*s, place, func(a, b claimSum) int {
		return cmp.Or(cmp.Compare(a.Code, b.Code), cmp.Compare(a.Name, b.Name))
	})
	if !found {
		*s = slices.Insert(*s, i, place)
	}
	return &(*s)[i]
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

func claimsPage(l *care.Look, in claimsInput) (ClaimsPage, error) {
	p := ClaimsPage{Month: cmp.Or(in.Month, monthOf(l.Now()))}
	days, err := parseMonth(p.Month, claimsPath)
	if err != nil {
		return p, err
	}
	p.Months = monthButtons(l, days, claimsPath)
	month, err := settlementsIn(l, days)
	if err != nil {
		return p, err
	}
	if len(month.totals) > 0 {
		p.Caveat = lateUploadsNote
	}
	sums, err := month.claims(l)
	if err != nil {
		return p, err
	}
	p.Table = sums.table()
	return p, nil
}

// claimQueries finds the records that claimSums.add reads.
func claimQueries(p period) []protocol.Query {
	payments, refunds := settledIn(care.PayTerminal, p.from, p.to)
	insured, reversed := settledIn(care.PayInsurance, p.from, p.to)
	return []protocol.Query{
		{Kind: KindClaim, Index: "settled", From: p.from, To: p.to},
		{Kind: KindClaim, Index: "cancelled", From: p.from, To: p.to},
		payments, refunds, insured, reversed,
	}
}

func (s claimSums) total() *claimSum {
	all := claimSum{Name: "合计"}
	for i := range s {
		all.add(&s[i])
	}
	return &all
}

// add counts a cancellation in the month in which it is made, as the platform's totals do.
func (s *claimSums) add(r protocol.Reader, p period) error {
	for index, sign := range map[string]care.Fen{"settled": 1, "cancelled": -1} {
		err := each(r, protocol.Query{Kind: KindClaim, Index: index, From: p.from, To: p.to}, func(_ care.ID, c *Claim) error {
			sum := s.of(c.InstitutionName, c.Institution)
			sum.Fund += sign * care.Fen(c.Settlement.Fund)
			sum.Personal += sign * c.Settlement.Personal()
			if sign > 0 {
				sum.Settled++
			} else {
				sum.Cancelled++
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	if err := s.addBridge(r, p); err != nil {
		return err
	}
	return s.addTerminals(r, p.from, p.to)
}

// addBridge gives settlements through the bridge one row. They have no Claim, and so name no institution.
func (s *claimSums) addBridge(r protocol.Reader, in period) error {
	const row = "医保码和社保卡结算"
	payments, refunds := settledIn(care.PayInsurance, in.from, in.to)
	err := each(r, payments, func(_ care.ID, p *care.Payment) error {
		if !p.Direct {
			s.of(row, "").add(&claimSum{Settled: 1, Fund: p.Fund, Personal: p.Personal})
		}
		return nil
	})
	if err != nil {
		return err
	}
	return each(r, refunds, func(_ care.ID, refund *care.Refund) error {
		p, err := care.ReadOrNone[care.Payment](r, ref(care.KindPayment, refund.Payment))
		if err != nil {
			return err
		}
		if !p.Direct { // a settlement is reversed only as a whole
			s.of(row, "").add(&claimSum{Cancelled: 1, Fund: -p.Fund, Personal: -p.Personal})
		}
		return nil
	})
}

func (s *claimSums) addTerminals(r protocol.Reader, from, to time.Time) error {
	bySite := map[protocol.Site]care.Fen{}
	payments, refunds := settledIn(care.PayTerminal, from, to)
	err := each(r, payments, func(_ care.ID, p *care.Payment) error {
		bySite[p.Site] += p.Fen
		return nil
	})
	if err != nil {
		return err
	}
	err = each(r, refunds, func(_ care.ID, refund *care.Refund) error {
		p, err := care.ReadOrNone[care.Payment](r, ref(care.KindPayment, refund.Payment))
		bySite[cmp.Or(p.Site, protocol.County)] -= refund.Fen
		return err
	})
	if err != nil {
		return err
	}
	for site, fen := range bySite {
		name, err := care.PlaceName(r, site)
		if err != nil {
			return err
		}
		place, _, err := care.OrganisationAt(r, site)
		if err != nil {
			return err
		}
		code, err := NationalCode(r, CodeInstitution, string(place))
		if err != nil {
			return err
		}
		s.of(cmp.Or(name, "县级药房"), code).Terminal += fen
	}
	return nil
}

func (s claimSums) table() screen.Table {
	t := table("各机构应收医保款（元）", "这个月没有医保结算", "机构", "结算笔数", "撤销笔数",
		"统筹基金", "个人账户", "医保终端", "合计")
	for i := range t.Columns {
		t.Columns[i].Numeric = i > 0
	}
	if len(s) > 0 {
		s = append(slices.Clip(s), *s.total())
	}
	for _, sum := range s {
		addRow(&t, sum.Name, strconv.Itoa(sum.Settled), strconv.Itoa(sum.Cancelled),
			yuan(sum.Fund), yuan(sum.Personal), yuan(sum.Terminal), yuan(sum.owed()))[0].Note = sum.Code
	}
	return t
}
