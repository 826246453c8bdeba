package consult

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (i *Invitation) BelongsTo(care.ID) care.Owner {
	return care.Owner{Place: i.Station, Site: i.Site}
}

func (d *Decision) BelongsTo(care.ID) care.Owner { return care.Owner{Site: d.Site, Author: d.By} }

func (*Duty) BelongsTo(id care.ID) care.Owner { return care.Owner{Staff: id, Public: true} }

func (a *Agreement) BelongsTo(care.ID) care.Owner {
	return care.With(care.OrganisationKind.Ref(a.Station), care.OrganisationKind.Ref(a.Hospital))
}
