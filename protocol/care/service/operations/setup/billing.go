package setup

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// Insurance tells how far the payment service is set up for the national insurance.
type Insurance struct {
	Connected func(protocol.Reader) (bool, error)
	Coded     func(protocol.Reader, protocol.Ref) (bool, error) // whether a place, clinician or medicine has its national code
}

func (in Insurance) connected(r protocol.Reader) (bool, error) {
	if in.Connected == nil {
		return false, nil
	}
	return in.Connected(r)
}

// mapped holds when a station, a village doctor and a medicine each have a national code.
func (in Insurance) mapped(r protocol.Reader) (bool, error) {
	if in.Coded == nil {
		return false, nil
	}
	return allOf(
		coded(in, care.OrganisationKind, func(o care.Organisation) bool { return o.Site != "" }),
		coded(in, care.StaffKind, func(s care.StaffMember) bool { return slices.Contains(s.Roles, care.Doctor) }),
		coded(in, chart.MedicineKind, func(chart.Medicine) bool { return true }),
	)(r)
}

func coded[T any](in Insurance, c care.Collection[T], counts func(T) bool) condition {
	return func(r protocol.Reader) (bool, error) {
		return search(r, c, func(id care.ID, v T) (bool, error) {
			if !counts(v) {
				return false, nil
			}
			return in.Coded(r, c.Ref(id))
		})
	}
}

// atAStation holds when some station has a record in an index by place.
func atAStation(byPlace protocol.Query) condition {
	return func(r protocol.Reader) (bool, error) {
		return search(r, care.OrganisationKind, func(id care.ID, o care.Organisation) (bool, error) {
			if o.Site == "" {
				return false, nil
			}
			return indexed(byPlace.For(id))(r)
		})
	}
}
