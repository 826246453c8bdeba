package stock

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (m *Movement) BelongsTo(care.ID) care.Owner { return care.Owner{Place: m.Place} }

func (s *Stock) BelongsTo(care.ID) care.Owner { return care.Owner{Place: s.Place} }

func (r *Receipt) BelongsTo(care.ID) care.Owner { return care.Owner{Place: r.Place} }

func (t *Trace) BelongsTo(care.ID) care.Owner { return care.Owner{Place: t.Place} }

func (b *batchStop) BelongsTo(care.ID) care.Owner { return care.Owner{Place: b.Place} }

func (issue *transferStep) BelongsTo(care.ID) care.Owner {
	return care.With(care.OrganisationKind.Ref(issue.Place), care.OrganisationKind.Ref(issue.Station))
}
