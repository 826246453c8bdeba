package administration

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// missingFeePolicy stores the policy of a county that a release up to 0.4 founded without one. Such a county has
// charged injections beside the visit fee, and an upgrade changes no price.
func missingFeePolicy(r protocol.Reader) ([]care.UpgradeItem, error) {
	stored, err := care.Exists(r, feePolicyRef)
	if err != nil {
		return nil, err
	}
	if stored {
		return nil, nil
	}
	stations, err := stationsChargingBoth(r)
	if err != nil {
		return nil, err
	}
	keep := care.Request{Actor: setupOperator, Name: ActFeePolicy, Input: []byte(`{"injectionsIncluded":false}`)}
	return append(stations, care.UpgradeItem{About: feePolicyRef, Note: "按收费标准另收", Request: keep}), nil
}

func stationsChargingBoth(r protocol.Reader) (out []care.UpgradeItem, _ error) {
	places, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	if err != nil {
		return nil, err
	}
	for i := range places {
		place := &places[i]
		if rx.SiteOf(&place.Value) == protocol.County {
			continue
		}
		prices, err := PlacePrices(r, place.Ref.ID)
		if err != nil {
			return nil, err
		}
		if fees := quote.InjectionFees(prices); len(fees) > 0 && pricesVisits(&place.Value, prices) {
			out = append(out, care.UpgradeItem{About: place.Ref, Note: place.Value.Name + ": " + strings.Join(fees, ", ")})
		}
	}
	return out, nil
}
