package quote

import (
	"slices"
	"time"

	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/feetype"
)

// OccasionSkinTest is the one occasion of a fee that is no route.
const OccasionSkinTest = feetype.SkinTest

// Schedule is what a place charges for beside medicines.
type Schedule struct {
	Prices   []billing.Price
	Waived   []string  // codes of the route fees that the doctor has struck from the order
	WaivedAt time.Time // when that order was last saved

	// InjectionsIncluded says that the visit fee covers giving injections and infusions, though not their materials.
	InjectionsIncluded bool
}

// RouteFee is an item of the price list that is due once for each dose by a route, or for each skin test.
type RouteFee struct {
	billing.Price
	Occasion string
}

// RouteFees takes the price list's first item of each type that has an occasion. It includes those in Waived.
func (s *Schedule) RouteFees() (out []RouteFee) {
	first := map[string]*billing.Price{}
	for i := range slices.Backward(s.Prices) {
		first[feetype.Of(&s.Prices[i]).Code] = &s.Prices[i]
	}
	for _, t := range feetype.All {
		if included := t.Performed && s.InjectionsIncluded; included || first[t.Code] == nil {
			continue
		}
		for _, occasion := range t.Occasions {
			out = append(out, RouteFee{*first[t.Code], occasion})
		}
	}
	return out
}

// InjectionFees names the listed items that InjectionsIncluded would stop.
func InjectionFees(prices []billing.Price) (names []string) {
	kept := (&Schedule{Prices: prices, InjectionsIncluded: true}).RouteFees()
	for _, fee := range (&Schedule{Prices: prices}).RouteFees() {
		if !slices.ContainsFunc(kept, func(k RouteFee) bool { return k.Code == fee.Code }) {
			names = append(names, fee.Name)
		}
	}
	return names
}
