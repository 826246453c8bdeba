package exam

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (o *Observation) BelongsTo(care.ID) care.Owner { return care.Owner{Site: o.Site, Author: o.By} }

func (h *Held) BelongsTo(care.ID) care.Owner {
	return care.Owner{Site: h.Site, Author: h.By, InCare: true}
}

func (s *Session) BelongsTo(care.ID) care.Owner { return care.Owner{Site: s.Site} }

func (*turn) BelongsTo(care.ID) care.Owner { return care.Owner{InCare: true} }

func (i *Instrument) BelongsTo(care.ID) care.Owner { return care.Owner{Site: i.Site} }
