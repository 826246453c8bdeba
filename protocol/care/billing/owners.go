package billing

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func (p *Price) BelongsTo(care.ID) care.Owner { return care.Owner{Place: p.Organisation} }

func (b *Bill) BelongsTo(care.ID) care.Owner { return care.Owner{Place: b.Place, Site: b.Site} }

func (s *Sale) BelongsTo(care.ID) care.Owner {
	return care.Owner{Place: s.Place, Site: s.Site, Author: s.By}
}

func (e *EstimateRequest) BelongsTo(care.ID) care.Owner { return care.Owner{Place: e.Place} }

// BelongsTo reads the ID that TillRef made.
func (*Till) BelongsTo(id care.ID) care.Owner {
	site, cashier, _ := strings.Cut(string(id), ".")
	return care.Owner{Site: protocol.Site(site), Author: care.ID(cashier)}
}

func (*Order) BelongsTo(id care.ID) care.Owner { return care.With(care.OrderSource(id)) }

func (r *Refund) BelongsTo(care.ID) care.Owner { return care.With(care.OrderSource(r.Order)) }

func (debt *Debt) BelongsTo(id care.ID) care.Owner {
	return care.Owner{Site: debt.Site, Author: debt.By, With: []protocol.Ref{care.OrderSource(id)}}
}

func (p *Payment) BelongsTo(care.ID) care.Owner {
	return care.Owner{Site: p.Site, Author: p.By, With: []protocol.Ref{care.OrderSource(p.Order)}}
}
