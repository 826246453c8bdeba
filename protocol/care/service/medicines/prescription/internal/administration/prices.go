package administration

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
)

// PlacePrices lists what a place charges for today.
func PlacePrices(r protocol.Reader, place care.ID) ([]billing.Price, error) {
	prices, err := billing.PricesAt(r, place)
	if errors.Is(err, protocol.ErrNoIndex) { // a roster without price lists
		return nil, nil
	}
	return slices.DeleteFunc(prices, func(p billing.Price) bool { return p.Stopped }), err
}

// FeeSchedule applies the county's policy to a station's prices. Without a visit fee there is nothing that could include
// an injection.
func FeeSchedule(r protocol.Reader, station *care.Organisation, prices []billing.Price) (quote.Schedule, error) {
	priced, err := billing.WithCountyVisits(r, *station)
	if err != nil {
		return quote.Schedule{}, err
	}
	policy, err := care.ReadOrNone(r, FeePolicyKind, feePolicyRef.ID)
	return quote.Schedule{Prices: prices, InjectionsIncluded: policy.InjectionsIncluded && pricesVisits(&priced, prices)}, err
}

// pricesVisits reports whether a station's price list has a visit fee.
func pricesVisits(station *care.Organisation, prices []billing.Price) bool {
	return slices.ContainsFunc(prices, func(p billing.Price) bool { return billing.IsVisitFee(station.Visits, &p) })
}

// OrderSchedule is what can be ordered at this station: its price list without the visit fees.
func OrderSchedule(r protocol.Reader) (s quote.Schedule, _ error) {
	if r.Site() == protocol.County { // it keeps no visit's bill
		return s, nil
	}
	id, station, err := care.OrganisationAt(r, r.Site())
	if err != nil {
		return s, err
	}
	if station, err = billing.WithCountyVisits(r, station); err != nil {
		return s, err
	}
	prices, err := PlacePrices(r, id)
	if err != nil {
		return s, err
	}
	s, err = FeeSchedule(r, &station, prices)
	s.Prices = slices.DeleteFunc(s.Prices, func(p billing.Price) bool { return billing.IsVisitFee(station.Visits, &p) })
	return s, err
}
