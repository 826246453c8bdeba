package clinic

import (
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
)

// This file is the model's own arithmetic, written from docs/reference/billing.md and prescriptions.md. It must not call
// the product's, and so imports nothing of it.

const visitFee = fen(1000)

// The codes of the sample stations' prices.
const (
	feeVisit     = "YBZLF" // a cashier can also add it as an item
	feeInjection = "ZS-IM"
	feeDrip      = "ZS-IV"
	feeSkinTest  = "PS"
	feeDressing  = "HY"
	feeGivingSet = "CL-SYQ"
	feeSyringe   = "CL-ZSQ"
)

var feePrices = map[string]fen{
	feeVisit:     visitFee,
	feeInjection: 200,
	feeDrip:      600,
	feeSkinTest:  200,
	feeDressing:  800,
	feeGivingSet: 150,
	feeSyringe:   50,

	"XCG": 1500, "NCG": 800, "CRP": 1800, "DJZ": 2000, "XT": 430, "XDT": 1500, // tests, which only a cashier adds here
}

// doseFees are due once for each dose by a route. The sample county's visit fee includes giving it, so feeInjection and
// feeDrip are never due.
var doseFees = map[string]string{intramuscular: feeSyringe, intravenous: feeGivingSet}

// givingFees are for giving a dose by a route. One that a cashier adds by hand goes back with that dose's medicine.
var givingFees = map[string]string{intramuscular: feeInjection, intravenous: feeDrip}

var dosesADay = map[string]int{"qd": 1, "tid": 3, "q6h": 4}

// thousandths reads a dose, so that the model can divide whole numbers.
func thousandths(text string) int {
	value, _ := strconv.ParseFloat(text, 64) // an empty one is zero
	return int(math.Round(1000 * value))
}

func divideUp(n, by int) int { return (n + by - 1) / by }

// share is n parts in of of a price, rounded to the nearest fen, and up from a half.
func share(price fen, n, of int) fen { return (2*price*fen(n) + fen(of)) / fen(2*of) }

// piecesFor is what some doses use. What an injection leaves in an ampoule, vial or bag is discarded.
func (p product) piecesFor(doses int) int {
	dose, each := thousandths(p.dose), thousandths(p.each)
	if p.injected() {
		return doses * divideUp(dose, each)
	}
	return divideUp(doses*dose, each)
}

// line is one medicine of a prescription: what the doctor typed, and the price list's row when they did.
type line struct {
	product
	days  int // or 剂
	grams int // of a herb in one 剂
	group int // the same for the lines of one bag; zero outside a bag
}

func (l line) doses() int { return l.days * dosesADay[l.often] }

// pieces is the quantity that the prescription has to state: whole packs to take home, and just the vials that staff
// give.
func (l line) pieces() int {
	if l.herb() {
		return l.grams * l.days
	}
	course := l.piecesFor(l.doses())
	if l.injected() {
		return course
	}
	return divideUp(course, l.perPack) * l.perPack
}

func (l line) total() fen { return l.cost(l.pieces()) }

// quantity counts a herb's grams as packs.
type quantity struct{ packs, loose int }

func (q quantity) less(o quantity) quantity { return quantity{q.packs - o.packs, q.loose - o.loose} }

func (p product) piecesIn(q quantity) int { return q.packs*max(p.perPack, 1) + q.loose }

func (p product) cost(pieces int) fen {
	if p.herb() {
		return share(p.price, pieces, 1000)
	}
	return share(p.price, pieces, max(p.perPack, 1))
}

// charge is an item as it is sold, after some pieces of its line have been. Rounding applies to the running total, so
// that the parts of a line add up to its signed price.
func charge(p product, q quantity, before int) *item {
	return &item{product: p, charged: q, amount: p.cost(before+p.piecesIn(q)) - p.cost(before)}
}

// reduceTo refunds a part at its own rounded price. The last part takes what is left, so that all add up to the whole.
func (i *item) reduceTo(left quantity) {
	i.amount -= min(i.cost(i.piecesIn(i.charged.less(left))), i.amount)
	if i.charged = left; left == (quantity{}) {
		i.amount = 0
	}
}

// priceLists are what each site has heard of the pharmacists' changes, by medicine.
type priceLists map[*site]map[string]listing

func (lists priceLists) at(s *site, id string) product {
	p := productOf(id)
	if changed, ok := lists[s][id]; ok {
		p.listing = changed
	}
	return p
}

// publish brings the county's list to the stations that have their uplink.
func (lists priceLists) publish(county *site, stations []*site) {
	for _, s := range stations {
		if !s.cut {
			lists[s] = maps.Clone(lists[county])
		}
	}
}

// dosesOut counts the injections or drips that a prescription's hand-outs cover, with more pieces by medicine.
func (v *visit) dosesOut(rx *request, more map[string]int) (doses int, route string) {
	for _, l := range rx.lines {
		if !l.injected() {
			continue
		}
		covered := min((v.kept(rx, l.id)+more[l.id])/l.perDose(), l.doses())
		if route == "" || covered < doses {
			doses, route = covered, l.route
		}
	}
	return doses, route
}

// doseFeeDue bounds how often a checkout that hands out more pieces of a prescription proposes a fee: once for each new
// dose. It may be less if the bill has more than the earlier doses needed, or after a hand-out was taken back.
func (v *visit) doseFeeDue(code string, next *request, more map[string]int) (least, most int) {
	var earlier int
	for _, rx := range v.prescriptions {
		before, route := v.dosesOut(rx, nil)
		if doseFees[route] != code {
			continue
		}
		earlier += before
		if rx == next {
			after, _ := v.dosesOut(rx, more)
			most = after - before
		}
	}
	if slices.ContainsFunc(v.sales, func(s *sale) bool { return s.undone }) {
		return 0, most
	}
	return max(most-max(v.charged(code)-earlier, 0), 0), most
}

// handed is the pieces of a line that have gone out, without hand-outs that were taken back as wrong.
func (v *visit) handed(rx *request, medicine string) (pieces int) {
	for _, s := range v.sales {
		for _, it := range s.items {
			if s.rx == rx && !s.undone && it.id == medicine {
				pieces += it.out
			}
		}
	}
	return pieces
}

// charged counts a fee on the visit's bill, less refunds.
func (v *visit) charged(code string) (n int) {
	for _, s := range v.sales {
		for _, it := range s.items {
			if strings.EqualFold(it.id, code) {
				n += it.charged.packs
			}
		}
	}
	return n
}
