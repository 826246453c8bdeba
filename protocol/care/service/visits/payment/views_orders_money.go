package payment

import (
	"errors"
	"iter"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// readMoney books the order's payments and refunds as the day report does.
func (o *orderRow) readMoney(r protocol.Reader) error {
	if len(o.invoice.Payments) == 0 {
		return nil
	}
	entry, err := care.ReadOrNone(r, monthEntryKind, o.Ref.ID)
	if err != nil {
		return err
	}
	history := orderHistory{Invoice: o.invoice}
	for _, id := range entry.Sales {
		sale, err := care.ReadOrNone(r, billing.SaleKind, id)
		if err != nil {
			return err
		}
		if !sale.At.IsZero() { // or else destroyed under the retention rules
			history.sales = append(history.sales, sale)
		}
	}
	history.bookMoney()
	o.lines = history.lines
	return nil
}

// takenBy is the organisation under which the list shows a line. What the county took online counts for the payee,
// unless that is a station: the day report gives a station such money only once it has made the sale.
func takenBy(l *monthLine, payee care.ID, stations map[protocol.Site]care.ID) care.ID {
	if pharmacy, found := pharmacyOf(l.Site); found {
		return pharmacy
	}
	if l.Site != protocol.County {
		return stations[l.Site]
	}
	for _, station := range stations {
		if station == payee {
			return ""
		}
	}
	return payee
}

// sum adds the lines of the chosen place, method and days. days is zero for an order that was found by its number.
func (in *searchInput) sum(o *orderRow, days period, m measure) (fen care.Fen) {
	for i := range o.lines {
		l := &o.lines[i]
		inPeriod := days.to.IsZero() || !l.At.Before(days.from) && l.At.Before(days.to)
		insured := in.Method == billing.PayInsurance && slices.Contains([]billing.PayMethod{byFund, byPersonal}, l.Method)
		byMethod := in.Method == "" || in.Method == l.Method || insured
		if inPeriod && byMethod && in.atPlace(o, l) {
			fen += monthFigure{Month: l.Month, Measure: m}.share(l)
		}
	}
	return fen
}

func (in *searchInput) atPlace(o *orderRow, l *monthLine) bool {
	return in.Place == "" || in.Place == takenBy(l, o.invoice.Payee, in.stations)
}

// ordersMovedIn lists the orders of other days that had a payment or refund within a period.
func ordersMovedIn(r protocol.Reader, days period) iter.Seq2[orderRow, error] {
	return func(yield func(orderRow, error) bool) {
		// A station's money reaches the county, which then makes the order, well within a year.
		first, found, err := care.One(r, billing.OrderKind, billing.AllOrders)
		if err != nil {
			yield(orderRow{}, err)
		}
		if !found {
			return
		}
		from := slices.MaxFunc([]time.Time{days.from, dayAround(first.Value.At.AddDate(-1, 0, 0)).from}, time.Time.Compare)
		seen := map[care.ID]bool{}
		for day := from; day.Before(days.to) && day.Before(r.Now()); day = day.AddDate(0, 0, 1) {
			q := monthEntriesByKey.Where(dayOf(day)).Unopened()
			for entry, err := range care.Every(r, q) {
				if err != nil {
					yield(orderRow{}, err)
					return
				}
				if seen[entry.Ref.ID] {
					continue
				}
				seen[entry.Ref.ID] = true
				row, listed, err := orderOutside(r, entry.Ref.ID, days)
				if (listed || err != nil) && !yield(row, err) {
					return
				}
			}
		}
	}
}

// orderOutside reads an order of another day. It leaves out a daily close, and an order beyond the viewer's reach.
func orderOutside(r protocol.Reader, id care.ID, days period) (row orderRow, listed bool, err error) {
	row.Value, row.Record, err = care.Read(r, billing.OrderKind, id)
	if _, refused := protocol.AsRefusal(err); refused || errors.Is(err, protocol.ErrNotFound) {
		return row, false, nil
	}
	return row, row.Value.At.Before(days.from) || !row.Value.At.Before(days.to), err
}
