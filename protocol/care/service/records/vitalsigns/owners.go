package vitalsigns

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (h *Held) BelongsTo(care.ID) care.Owner {
	return care.Owner{Site: h.Site, Author: h.By, InCare: true}
}

func (s *Session) BelongsTo(care.ID) care.Owner { return care.Owner{Site: s.Site} }

func (*turn) BelongsTo(care.ID) care.Owner { return care.Owner{InCare: true} }
