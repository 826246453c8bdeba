package rx

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// Whose each kind's records are: see care.Owned.

func (*Stop) BelongsTo(id care.ID) care.Owner {
	return care.Owner{With: chart.SameID(chart.KindPrescription, id)}
}

func (*OfflineIssue) BelongsTo(id care.ID) care.Owner {
	return care.Owner{With: chart.SameID(chart.KindPrescription, id)}
}

func (r *Right) BelongsTo(care.ID) care.Owner {
	return care.Owner{With: chart.SameID(chart.KindPrescription, r.Prescription), Public: true, InCare: true}
}

func (s *Shipment) BelongsTo(care.ID) care.Owner { return care.Owner{Place: s.Place} }
