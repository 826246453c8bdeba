package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Whose each kind's records are: see care.Owned.

func (t *Template) BelongsTo(care.ID) care.Owner { return care.Owner{Place: t.Org} }

func (h *Holiday) BelongsTo(care.ID) care.Owner { return care.Owner{Place: h.Org} }

func (v *doctorLeave) BelongsTo(care.ID) care.Owner { return care.Owner{Staff: v.Doctor} }

func (a *Allotment) BelongsTo(care.ID) care.Owner {
	return care.With(care.DepartmentKind.Ref(a.Department))
}

func (p *Published) BelongsTo(care.ID) care.Owner {
	return care.With(care.DepartmentKind.Ref(p.Department))
}

func (s *Session) BelongsTo(care.ID) care.Owner { return care.Owner{Place: s.Org, InCare: true} }

func (s *Slot) BelongsTo(care.ID) care.Owner { return care.Owner{Place: s.Org, InCare: true} }

func (n *Numbers) BelongsTo(care.ID) care.Owner { return care.Owner{Place: n.Org, InCare: true} }

func (*Queue) BelongsTo(id care.ID) care.Owner {
	return care.Owner{With: []protocol.Ref{SessionKind.Ref(id)}, InCare: true}
}

func (*Counter) BelongsTo(care.ID) care.Owner { return care.Owner{InCare: true} }

func (*Reprint) BelongsTo(care.ID) care.Owner { return care.Owner{InCare: true} }

func (s *statement) BelongsTo(care.ID) care.Owner { return care.Owner{Site: s.Site} }

func (a *Alarm) BelongsTo(care.ID) care.Owner { return care.Owner{Site: a.Site, Author: a.By} }

func (a *Appointment) BelongsTo(care.ID) care.Owner {
	return care.Owner{Place: a.Org, Site: a.Site, With: []protocol.Ref{care.ResidentKind.Ref(a.Person)}}
}

// BelongsTo leaves a doctor who sits at several campuses to the county, since a new pattern replaces the older ones.
func (d *doctorPatterns) BelongsTo(care.ID) (owners care.Owner) {
	var places []care.ID
	for _, p := range d.Patterns {
		places = append(places, p.Org)
	}
	for _, s := range d.Substitutes { // a doctor with weekly templates has no pattern
		places = append(places, s.Org)
	}
	for _, place := range places {
		if owners.Place != "" && owners.Place != place {
			return care.With(care.WholeCounty)
		}
		owners.Place = place
	}
	return owners
}
