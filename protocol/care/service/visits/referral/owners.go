package referral

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (v *Letter) BelongsTo(care.ID) care.Owner {
	return care.Owner{Place: v.Organisation, Site: v.Site, Author: v.By}
}

func (p *Progress) BelongsTo(care.ID) care.Owner {
	return care.Owner{Place: p.Organisation, Site: p.Site, Author: p.By}
}
