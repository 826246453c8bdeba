package counter

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// dosesCovered lists the doses that so many pieces of each line cover.
func dosesCovered(b *rx.Balance, prescription care.ID, pieces func(*rx.LineBalance) int) []quote.Event {
	supposed := rx.Balance{Lines: slices.Clone(b.Lines)}
	for i := range supposed.Lines {
		supposed.Lines[i].Handed, supposed.Lines[i].Returned = pieces(&b.Lines[i]), 0
	}
	return quote.Doses(DoseGroups(&supposed, prescription), nil)
}

// doseSources names them as fee lines do.
func doseSources(b *rx.Balance, prescription care.ID, pieces func(*rx.LineBalance) int) map[string]bool {
	sources := map[string]bool{}
	for _, dose := range dosesCovered(b, prescription, pieces) {
		sources[dose.Source] = true
	}
	return sources
}

// doseFees relates the fee lines of a hand-out's sales to its doses.
type doseFees struct {
	balance *rx.Balance
	supply  *billing.Sale // of the medicines
	routes  []quote.RouteFee
}

func readDoseFees(r protocol.Reader, b *rx.Balance, supply *billing.Sale) (doseFees, error) {
	prices, err := administration.PlacePrices(r, supply.Place)
	return doseFees{b, supply, (&quote.Schedule{Prices: prices}).RouteFees()}, err
}

// sources takes a route's fee that the cashier added by hand for that of the hand-out's first doses by that route.
func (f doseFees) sources(sold *billing.BillLine) (out []string) {
	if !quote.AddedByHand(sold) {
		return sold.Sources
	}
	earlier := doseSources(f.balance, f.supply.Prescription, func(l *rx.LineBalance) int { return l.HandedBefore(f.supply.Handout) })
	for _, dose := range dosesCovered(f.balance, f.supply.Prescription, func(l *rx.LineBalance) int { return l.Handed }) {
		ofRoute := func(fee quote.RouteFee) bool { return fee.Code == sold.Code && fee.Occasion == dose.Occasion }
		if !earlier[dose.Source] && len(out) < sold.Quantity && slices.ContainsFunc(f.routes, ofRoute) {
			out = append(out, dose.Source)
		}
	}
	return out
}

// ungiven counts the units of a fee line that pay for doses which were not given, and those of them whose medicine
// has come back. A return names no source, so each unit that was refunded counts against both.
func (f doseFees) ungiven(sold, left *billing.BillLine) (ungiven, returned int) {
	b, prescription, sources := f.balance, f.supply.Prescription, f.sources(sold)
	if len(sources) == 0 {
		return 0, 0
	}
	handed := doseSources(b, prescription, func(l *rx.LineBalance) int { return l.Handed })
	kept := doseSources(b, prescription, func(l *rx.LineBalance) int { return l.Handed - l.Returned })
	given := doseSources(b, prescription, func(l *rx.LineBalance) int {
		if l.Given == 0 {
			return 0
		}
		return l.ForDoses(l.Given)
	})
	for _, source := range sources {
		if !handed[source] || given[source] {
			continue
		}
		ungiven++
		if !kept[source] {
			returned++
		}
	}
	refunded := sold.Quantity - left.Quantity
	return max(ungiven-refunded, 0), max(returned-refunded, 0)
}

// addDoseFees adds the fees of the doses whose medicine is back, unless the user typed a count for the fee.
func (p *returnPart) addDoseFees(fees doseFees) {
	for i, left := range p.sale.Kept {
		_, typed, _ := forms.CountAt(p.form.Packs, i)
		if _, due := fees.ungiven(&p.sale.Lines[i], &left); due > 0 && !typed {
			p.lines = append(p.lines, partOf(left, min(due, left.Quantity), 0))
		}
	}
}

// feeSaleSuffix follows a hand-out's ID in that of the sale which has its fees, if the medicines are on their own order.
const feeSaleSuffix = ".bill"

// feeSaleOf gives that sale, or nil.
func feeSaleOf(r protocol.Reader, medicines *billing.NetSale) (*billing.NetSale, error) {
	if medicines.Handout == "" {
		return nil, nil
	}
	fees, err := billing.ReadSale(r, medicines.Handout+feeSaleSuffix)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil, nil
	}
	return &fees, err
}
