package billing

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// CountyList owns the prices that apply at every village station without one of its own. It is longer than any
// organisation's ID.
const CountyList care.ID = "every-village-station"

// CountyListName is its name in zh-CN.
const CountyListName = "全县村卫生站"

// KindCountyVisits is the kind of the one CountyVisits. The catalogue service writes it.
const KindCountyVisits protocol.Kind = "county-visit-prices"

var CountyVisitsKind = care.Declare[CountyVisits](KindCountyVisits, protocol.ClassPublic, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Operator})

func init() { care.Extend(care.Extension{Kinds: []care.Kind{CountyVisitsKind.Kind()}}) }

// CountyVisitsRef names it.
var CountyVisitsRef = protocol.Ref{Kind: KindCountyVisits, ID: "county"}

// CountyVisits is to CountyList what Organisation.Visits is to a place's own prices.
type CountyVisits struct {
	Visits []care.VisitPrice `json:"visits,omitempty"`
	Rest   protocol.Rest     `json:",unknown"`
}

// WithCountyVisits gives a village station that has chosen no visit fee the county's. The result is not for storing.
func WithCountyVisits(r protocol.Reader, o care.Organisation) (care.Organisation, error) {
	if o.IsCampus() || len(o.Visits) > 0 {
		return o, nil
	}
	county, err := care.ReadOrNone(r, CountyVisitsKind, CountyVisitsRef.ID)
	o.Visits = county.Visits
	return o, err
}

// FindPrice gives a place's own price, even a stopped one, or else at a village station the county's. It is empty if
// there is neither.
func FindPrice(r protocol.Reader, place care.ID, code string) (Price, error) {
	own, err := ReadPrice(r, PriceRef(place, code))
	if err != nil {
		return Price{}, err
	}
	if own.Code != "" && !own.FollowsCounty {
		return own, nil
	}
	o, err := care.ReadOrNone(r, care.OrganisationKind, place)
	if err != nil {
		return Price{}, err
	}
	if o.IsCampus() {
		return Price{}, nil
	}
	return ReadPrice(r, PriceRef(CountyList, code))
}

// PricesAt lists a place's own prices, with the stopped ones, and then at a village station those of the county that it
// has not replaced. A price replaces one of the same code or name, and a visit fee replaces the county's.
func PricesAt(r protocol.Reader, place care.ID) ([]Price, error) {
	own, err := pricesOf(r, place)
	if err != nil {
		return nil, err
	}
	o, err := care.ReadOrNone(r, care.OrganisationKind, place)
	if err != nil {
		return nil, err
	}
	if o.IsCampus() {
		return own, nil
	}
	county, err := pricesOf(r, CountyList)
	if err != nil {
		return nil, err
	}
	countyVisits, err := care.ReadOrNone(r, CountyVisitsKind, CountyVisitsRef.ID)
	if err != nil {
		return nil, err
	}
	codes, names := map[string]bool{}, map[string]bool{}
	for i := range own {
		codes[own[i].Code], names[own[i].Name] = true, true
	}
	county = slices.DeleteFunc(county, func(p Price) bool {
		if !codes[p.Code] && IsVisitFee(countyVisits.Visits, &p) {
			return len(o.Visits) > 0
		}
		return codes[p.Code] || names[p.Name]
	})
	return append(own, county...), nil
}

type pricesKey struct{ owner care.ID }

// pricesOf is derived, since a list of the day's visits prices each of them.
func pricesOf(r protocol.Reader, owner care.ID) ([]Price, error) {
	const priceBytes = 512 // an estimate
	size := func(prices []Price) int { return priceBytes * len(prices) }
	prices, err := care.Derived(r, pricesKey{owner}, size, func(r protocol.Reader) (out []Price, _ error) {
		confirmed, err := care.ReadOrNone(r, ConfirmedTypesKind, ConfirmedTypesRef.ID)
		if err != nil {
			return nil, err
		}
		found, err := care.All(r, PriceKind, PricesByPlace.For(owner))
		for i := range found {
			confirmed.Apply(&found[i].Value)
			if !found[i].Value.FollowsCounty {
				out = append(out, found[i].Value)
			}
		}
		return out, err
	})
	return slices.Clone(prices), err
}

// IsVisitFee reports whether some visits cost a price.
func IsVisitFee(visits []care.VisitPrice, p *Price) bool {
	return slices.ContainsFunc(visits, func(v care.VisitPrice) bool { return v.Code == p.Code })
}

// VisitFee is what a visit costs by the list of the place as it stands now; nil: the list does not say.
// The department's own price comes first, then that of the doctor's title, then that of all.
func VisitFee(r protocol.Reader, organisation care.ID, department, title string) (*care.Fen, error) {
	p, err := VisitPrice(r, organisation, department, title)
	if p.Code == "" {
		return nil, err
	}
	return &p.Fen, err
}

// VisitPrice is the item behind VisitFee, or empty.
func VisitPrice(r protocol.Reader, organisation care.ID, department, title string) (Price, error) {
	o, err := care.ReadOrNone(r, care.OrganisationKind, organisation)
	if err != nil {
		return Price{}, err
	}
	if o, err = WithCountyVisits(r, o); err != nil {
		return Price{}, err
	}
	for _, code := range []string{department, o.VisitCode(title), o.VisitCode("")} {
		if code == "" {
			continue
		}
		p, err := FindPrice(r, organisation, code)
		if err != nil {
			return Price{}, err
		}
		if p.Code != "" && !p.Stopped {
			return p, nil
		}
	}
	return Price{}, nil
}
