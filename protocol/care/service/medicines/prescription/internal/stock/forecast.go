package stock

import (
	"fmt"
	"math"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// The pages and the guide quote these periods.
const (
	usageDays    = 30 // of the ledger that a forecast reads, however long the history
	minUsageDays = 7  // fewer give no rate
	coverDays    = 30 // that a suggested order lasts
	lowStockDays = 14
	minHandouts  = 3 // fewer make a rate rough
)

// forecast says how long a medicine's stock lasts at its recent use. Quantities are in the smallest unit.
type forecast struct {
	stock    *shelf
	usable   int
	used     int // net of returns
	handouts int
	observed int     // days over which that was used; zero: too few
	days     float64 // of supply
	order    int     // packs, or grams of a herb
	transit  int     // likewise; deducted from order
}

func (f *forecast) hasRate() bool { return f.observed > 0 && f.used > 0 }

func (f *forecast) soldOut(now time.Time) bool { return f.usable == 0 && f.stock.medicine.Usable(now) }

func (f *forecast) low() bool { return f.hasRate() && f.days < lowStockDays }

func (p Pharmacy) forecast(r protocol.Reader, s *shelf) (*forecast, error) {
	f := &forecast{stock: s}
	var lots []ShelfLot
	for _, l := range s.Lots {
		if s.medicine.Usable(r.Now()) && l.Quantity() > 0 && l.unfit(r.Now(), &chart.PrescriptionLine{}, s.PackSize(0)) == nil {
			lots, f.usable = append(lots, l), f.usable+l.Quantity()
		}
	}
	if err := f.readUsage(r, p); err != nil {
		return nil, err
	}
	if !f.hasRate() {
		return f, nil
	}
	daily := float64(f.used) / float64(f.observed)
	for _, l := range lots { // earliest expiry first; what a batch still holds when it expires is lost
		expires, err := time.ParseInLocation(time.DateOnly, l.Expires, care.Zone)
		if err != nil {
			return nil, fmt.Errorf("read a batch's expiry: %w", err)
		}
		f.days = min(f.days+float64(l.Quantity())/daily, daysBetween(r.Now(), expires.AddDate(0, 0, 1)))
	}
	const rounding = 1e-9
	f.days += rounding
	if s.medicine.Usable(r.Now()) {
		f.order = int(math.Ceil(max(coverDays-f.days, 0) * daily / float64(s.PackSize(0))))
	}
	return f, nil
}

// readUsage sums the recent hand-outs and returns. Days before the first delivery, and days after the stock ran out,
// say nothing about demand, and are not counted.
func (f *forecast) readUsage(r protocol.Reader, p Pharmacy) error {
	q := MovementsByMedicine.Where(string(p.ID), string(f.stock.id))
	first, found, err := care.One(r, MovementKind, q)
	if err != nil {
		return err
	}
	if !found {
		return nil
	}
	q.From = r.Now().AddDate(0, 0, -usageDays)
	starts := []time.Time{first.Value.At}
	for _, book := range f.stock.books { // what was sold without a Movement is unknown
		starts = append(starts, book.lastUnposted())
	}
	for _, start := range starts {
		if start.After(q.From) {
			q.From = start
		}
	}
	recent, err := care.All(r, MovementKind, q)
	if err != nil {
		return err
	}
	last := r.Now()
	for i := range recent {
		m := &recent[i].Value
		out := m.Type == MovedOut || m.Type == movedTransferOut // a supplier must also buy what it passes on
		if out {
			f.handouts, last = f.handouts+1, m.At
		}
		for _, l := range m.Lines {
			if l.Medicine == f.stock.id && (out || m.Type == MovedBack || m.Type == movedTransferBack) {
				f.used -= l.Quantity
			}
		}
	}
	f.used = max(f.used, 0) // the sale behind a return may be older
	switch observed := int(daysBetween(q.From, r.Now())); {
	case observed < minUsageDays:
	case len(f.stock.Lots) == 0:
		f.observed = max(int(daysBetween(q.From, last)), minUsageDays)
	default:
		f.observed = observed
	}
	return nil
}

// daysBetween counts a started day as a whole one.
func daysBetween(from, to time.Time) float64 { return math.Ceil(to.Sub(from).Hours() / 24) }
