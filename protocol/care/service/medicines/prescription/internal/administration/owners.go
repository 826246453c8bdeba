package administration

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (p *treatmentPlan) BelongsTo(care.ID) care.Owner {
	return care.Owner{Site: p.Site, Author: p.By}
}

func (p *performance) BelongsTo(care.ID) care.Owner { return care.Owner{Site: p.Site, Author: p.By} }
