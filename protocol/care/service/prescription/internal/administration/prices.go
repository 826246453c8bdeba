package administration

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/prescription/internal/quote"
)

// PlacePrices lists what a place charges for today.
func PlacePrices(r protocol.Reader, place care.ID) (out []billing.Price, _ error) {
	found, err := care.All[billing.Price](r, protocol.Query{Kind: billing.KindPrice, Index: "place", Match: []string{string(place)}})
	if errors.Is(err, protocol.ErrNoIndex) { // a roster without price lists
		return nil, nil
	}
	for i := range found {
		if !found[i].Value.Stopped {
			out = append(out, found[i].Value)
		}
	}
	return out, err
}

// FeeSchedule applies the county's policy to a station's prices. Without a visit fee there is nothing that could include
// an injection.
func FeeSchedule(r protocol.Reader, station *care.Organisation, prices []billing.Price) (quote.Schedule, error) {
	policy, err := care.ReadOrNone[FeePolicy](r, feePolicyRef)
	return quote.Schedule{Prices: prices, InjectionsIncluded: policy.InjectionsIncluded && pricesVisits(station, prices)}, err
}

// pricesVisits reports whether a station's price list has a visit fee.
func pricesVisits(station *care.Organisation, prices []billing.Price) bool {
	return slices.ContainsFunc(prices, func(p billing.Price) bool { return isVisitFee(station, &p) })
}

func isVisitFee(station *care.Organisation, p *billing.Price) bool {
	return slices.ContainsFunc(station.Visits, func(v care.VisitPrice) bool { return v.Code == p.Code })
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
	prices, err := PlacePrices(r, id)
	if err != nil {
		return s, err
	}
	s, err = FeeSchedule(r, &station, prices)
	s.Prices = slices.DeleteFunc(s.Prices, func(p billing.Price) bool { return isVisitFee(&station, &p) })
	return s, err
}
