package alarm

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (*contact) BelongsTo(id care.ID) care.Owner { return care.Owner{Staff: id, Public: true} }

func (o *Outcome) BelongsTo(care.ID) care.Owner {
	return care.Owner{Site: o.Site, Author: o.By, InCare: true}
}
