package prescription

import (
	_ "embed"
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed route_fees.txt
var routeFeeTable string

// occasionSkinTest is the one occasion of a fee that is no Line.routeChoice.
const occasionSkinTest = "skin-test"

// routeFee is an item of the price list that is due once for each dose by a route, or for each skin test.
type routeFee struct {
	care.Price
	occasion string
}

// routeFees finds the table's items in a price list.
func routeFees(prices []care.Price) (out []routeFee) {
	for row := range strings.Lines(routeFeeTable) {
		fields := strings.Fields(row)
		if len(fields) == 0 || fields[0] == "#" {
			continue
		}
		for _, item := range fields[1:] {
			names := strings.Split(item, "|")
			if i := slices.IndexFunc(prices, func(p care.Price) bool { return slices.Contains(names, p.Name) }); i >= 0 {
				out = append(out, routeFee{prices[i], fields[0]})
			}
		}
	}
	return out
}

// placePrices lists what a place charges for today.
func placePrices(r protocol.Reader, place care.ID) (out []care.Price, _ error) {
	found, err := care.All[care.Price](r, protocol.Query{Kind: care.KindPrice, Index: "place", Match: []string{string(place)}})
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

// stationPrices is empty in the county, which keeps no visit's bill.
func stationPrices(r protocol.Reader) ([]care.Price, error) {
	if r.Site() == protocol.County {
		return nil, nil
	}
	return placePrices(r, care.ID(r.Site()))
}

// dosesIn counts the doses that so many pieces of each line are enough for, by occasion. The bags of a prescription
// run through one puncture and giving set, so drips count once.
func dosesIn(b *balance, pieces func(i int) int) map[string]int {
	var p Prescription
	for i := range b.lines {
		p.Lines = append(p.Lines, b.lines[i].Line)
	}
	out := map[string]int{}
	for i := range p.Lines {
		group := p.together(i)
		if group[0] != i || !p.Lines[i].givenByStaff() {
			continue
		}
		doses := p.Lines[i].doseCount()
		for _, j := range group {
			for doses > 0 && b.lines[j].forDoses(doses) > pieces(j) {
				doses--
			}
		}
		if occasion := p.Lines[i].routeChoice(); occasion == routeDrip {
			out[occasion] = max(out[occasion], doses)
		} else {
			out[occasion] += doses
		}
	}
	return out
}

// kept is the pieces of a line that were handed out and not returned.
func (b *balance) kept(i int) int { return b.lines[i].handed - b.lines[i].returned }

// occasions counts the visit's doses and skin tests: those that this checkout brings, and all of them with those.
func (b *draft) occasions(r protocol.Reader) (now, all map[string]int, _ error) {
	now, all = map[string]int{}, map[string]int{}
	consented, err := care.Consented(r, b.visit.Person, care.ConsentHealth)
	if err != nil || !consented {
		return nil, nil, err
	}
	cases, err := ofNote(r, b.visit.Person, b.note)
	if err != nil {
		return nil, nil, err
	}
	tested := map[care.ID]care.SkinTest{}
	for i := range cases {
		if err := cases[i].countOccasions(r, all, tested); err != nil {
			return nil, nil, err
		}
	}
	all[occasionSkinTest] = len(tested)
	p := b.next
	ready := p != nil && p.waiting() == nil
	for _, test := range tested {
		firstHandout := ready && !p.continues() && test.Prescription == p.right.Prescription
		if firstHandout || !b.soldSince(test.At) {
			now[occasionSkinTest]++
		}
	}
	if !ready {
		return now, all, nil
	}
	before := dosesIn(p.balance, p.balance.kept)
	for occasion, n := range dosesIn(p.balance, func(i int) int { return p.balance.kept(i) + p.portions[i].proposed }) {
		now[occasion] = n - before[occasion]
		all[occasion] += now[occasion]
	}
	return now, all, nil
}

// soldSince reports whether a checkout of the visit has had the chance to charge what was done at a time.
func (b *draft) soldSince(t time.Time) bool {
	return slices.ContainsFunc(b.account.Sales, func(s care.NetSale) bool { return !s.At.Before(t) })
}

// countOccasions adds the doses that were handed out, and the skin tests that were read, by medicine.
func (c *Case) countOccasions(r protocol.Reader, doses map[string]int, tested map[care.ID]care.SkinTest) error {
	regimens, err := c.regimens(r)
	if err != nil || len(regimens) == 0 {
		return err
	}
	for i := range regimens {
		for _, test := range regimens[i].tests {
			if test.Value.Prescription == c.ID {
				tested[test.Value.Medicine] = test.Value
			}
		}
	}
	b, err := c.balance(r)
	if err != nil {
		return err
	}
	for occasion, n := range dosesIn(b, b.kept) {
		doses[occasion] += n
	}
	return nil
}

// chargedItems counts the treatments and materials on a visit's bill by code, less returns.
func chargedItems(a *care.VisitAccount) map[string]int {
	out := map[string]int{}
	for i := range a.Sales {
		for _, l := range a.Sales[i].Kept {
			if l.Type == care.LineTreatment || l.Type == care.LineMaterial {
				out[l.Code] += l.Quantity
			}
		}
	}
	return out
}

// proposeExtras fills the checkout's rows with the ordered treatments, and the fees of the doses that go out now. It
// never proposes more than the whole visit needs beyond what its bill has, so nothing is charged twice. The rows are
// only a proposal: the checkout charges what the form sends.
func (b *draft) proposeExtras(r protocol.Reader, prices []care.Price) (out []care.BillLine, _ error) {
	plan, err := treatmentPlanOf(r, b.note)
	if err != nil {
		return nil, err
	}
	wanted, needed := plan.uncharged(b.account), plan.counts()
	if fees := routeFees(prices); len(fees) > 0 {
		now, all, err := b.occasions(r)
		if err != nil {
			return nil, err
		}
		for _, fee := range fees {
			if !slices.Contains(plan.Waived, fee.Code) {
				wanted[fee.Code] += now[fee.occasion]
				needed[fee.Code] += all[fee.occasion]
			}
		}
	}
	charged := chargedItems(b.account)
	for i := range prices {
		p := &prices[i]
		if n := min(wanted[p.Code], needed[p.Code]-charged[p.Code]); n > 0 {
			out = append(out, pricedLine("", p.LineType(), p, n))
		}
	}
	return out, nil
}
