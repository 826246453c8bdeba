package rx

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Whose each kind's records are: see care.Owned.

func (p *Prescription) BelongsTo(id care.ID) care.Owner {
	return care.Owner{Site: p.Site, Author: p.By, With: sameID(KindChoice, id)}
}

func (r *Review) BelongsTo(id care.ID) care.Owner {
	return care.Owner{Site: r.Site, Author: r.By, With: sameID(Kind, id)}
}

func (*Stop) BelongsTo(id care.ID) care.Owner { return care.Owner{With: sameID(Kind, id)} }

func (*OfflineIssue) BelongsTo(id care.ID) care.Owner { return care.Owner{With: sameID(Kind, id)} }

func (r *Right) BelongsTo(care.ID) care.Owner {
	return care.Owner{With: sameID(Kind, r.Prescription), Public: true, InCare: true}
}

func (c *Choice) BelongsTo(care.ID) care.Owner {
	return care.Owner{Place: c.Place, Site: c.Site, Author: c.By}
}

func (h *Handout) BelongsTo(care.ID) care.Owner {
	return care.Owner{Place: h.Place, Site: h.Site, Author: h.By}
}

func (s *Shipment) BelongsTo(care.ID) care.Owner { return care.Owner{Place: s.Place} }

func (a *Administration) BelongsTo(care.ID) care.Owner {
	return care.Owner{Site: a.Site, Author: a.By}
}

// sameID gives a prescription and its state both to where it was written and to where it is collected.
func sameID(kind protocol.Kind, id care.ID) []protocol.Ref {
	return []protocol.Ref{{Kind: kind, ID: id}}
}
