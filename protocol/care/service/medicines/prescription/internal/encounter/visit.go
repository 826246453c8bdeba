package encounter

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// Visit is a note with its orders, doses, hand-outs, holds and money, as of the day on which it was loaded. An action
// loads it before it writes, since it does not follow writes.
type Visit struct {
	chart.Note // zero if it is not at this site, or not for this reader

	ID         care.ID
	Orders     []administration.Order // newest first
	Treatments administration.Treatments
	Account    *billing.VisitAccount
}

// Load reads a visit. Prescriptions and sales are masked as r masks them, and the rest is not: the caller shows nothing
// of the note or the treatments. Without a roster, the account has its sales and no orders.
func Load(r protocol.Reader, roster []care.Service, person, id care.ID) (v Visit, _ error) {
	cases, err := rx.OfNote(r, person, id)
	if err != nil {
		return v, err
	}
	if v, err = LoadCharges(r, roster, id); err != nil {
		return v, err
	}
	v.Orders = make([]administration.Order, len(cases))
	for i := range cases {
		if v.Orders[i], err = administration.ReadOrder(r, &cases[i]); err != nil {
			return v, err
		}
	}
	return v, nil
}

// LoadCharges is Load without Orders, for a visit that is charged without the patient's health consent.
func LoadCharges(r protocol.Reader, roster []care.Service, id care.ID) (v Visit, err error) {
	v.ID = id
	v.Note, err = care.ReadOrNone(care.Unmasked(r), chart.VisitNoteKind, id)
	if err := forms.UnlessRefusal(err); err != nil {
		return v, err
	}
	if v.Account, err = billing.ReadAccount(r, roster, id); err != nil {
		return v, err
	}
	v.Treatments, err = administration.ReadTreatments(care.Unmasked(r), id)
	return v, err
}

// OnlyAdopts reports a note that adopts advice in the patient's absence, and orders nothing that they have to come for.
func (v *Visit) OnlyAdopts() bool {
	standing := func(o administration.Order) bool {
		return o.State != medicationrequest.Stopped && o.State != medicationrequest.Void
	}
	return v.Unattended && v.Treatments.Empty() && !slices.ContainsFunc(v.Orders, standing)
}
