package payment

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/sorting"
)

// measure is a column of the month's table. docs/reference/payment.md defines each.
type measure string

const (
	taken       measure = "taken"
	refunded    measure = "refunded"
	netTaken    measure = "net" // derived from the two above
	claimed     measure = "claimed"
	debtAdded   measure = "debt"
	debtCleared measure = "debt-cleared"
	writtenOff  measure = "written-off"
	overOrShort measure = "over-short"
)

func (m measure) monthly() bool { return m == debtAdded || m == debtCleared }

// Methods that only the month's table has.
const (
	byFund     billing.PayMethod = "fund"
	byPersonal billing.PayMethod = "personal"
	byFinance  billing.PayMethod = "manual" // a failed online refund that finance staff repaid outside the system
)

// monthLine is one amount of a month. A debt or write-off has no Method.
type monthLine struct {
	Month   string            `json:"month"`
	Site    protocol.Site     `json:"site"`
	Method  billing.PayMethod `json:"method,omitempty"`
	Measure measure           `json:"measure"`
	Fen     care.Fen          `json:"fen,omitzero"`
	Late    care.Fen          `json:"late,omitzero"`    // the part of Fen that reached the county after the month's end
	At      time.Time         `json:"at,omitzero"`      // of its latest event; zero in a total
	Counted time.Time         `json:"counted,omitzero"` // when it last changed; likewise
}

// day is empty in a total, and for a debt, which is measured only at the month's end.
func (l *monthLine) day() string {
	if l.At.IsZero() || l.Measure.monthly() {
		return ""
	}
	return dayOf(l.At)
}

// monthLines has one line for each month, day, site, method and measure, and none that is zero.
type monthLines []monthLine

func (lines *monthLines) add(l monthLine) {
	i := slices.IndexFunc(*lines, func(o monthLine) bool {
		return o.Month == l.Month && o.Site == l.Site && o.Method == l.Method && o.Measure == l.Measure && o.day() == l.day()
	})
	if i >= 0 {
		old := (*lines)[i]
		*lines = slices.Delete(*lines, i, i+1)
		l.Fen, l.Late = l.Fen+old.Fen, l.Late+old.Late
		if old.At.After(l.At) {
			l.At = old.At
		}
	}
	if l.Fen != 0 || l.Late != 0 {
		*lines = append(*lines, l)
	}
}

func (lines *monthLines) book(at time.Time, site protocol.Site, method billing.PayMethod, m measure, fen care.Fen) {
	lines.add(monthLine{Month: monthOf(at), Site: site, Method: method, Measure: m, Fen: fen, At: at})
}

func monthOf(t time.Time) string { return t.In(care.Zone).Format(monthLayout) }

func dayOf(t time.Time) string { return t.In(care.Zone).Format(time.DateOnly) }

// linesOf derives the figures of a daily close, a claim, or an order with these sales. It reads no prescription, so that one
// which is withdrawn or dispensed again leaves earlier months as they were.
func linesOf(r protocol.Reader, source care.ID, sales []care.ID) (lines monthLines, _ tallies, _ error) {
	about := care.OrderSource(source)
	if about.Kind == KindClose {
		c, err := care.ReadOrNone(r, CloseKind, about.ID)
		lines.book(c.At, c.Site, billing.PayCash, overOrShort, c.Counted-(c.In-c.Out))
		return lines, nil, err
	}
	if about.Kind == KindClaim {
		c, err := care.ReadOrNone(r, ClaimKind, about.ID)
		return nil, c.tallies(), err
	}
	v, err := billing.ReadInvoice(r, billing.Charge{About: about})
	if err != nil {
		return nil, nil, err
	}
	o := orderHistory{Invoice: v}
	if err := o.readSales(r, sales); err != nil {
		return nil, nil, err
	}
	if err := o.readWaivers(r); err != nil {
		return nil, nil, err
	}
	o.bookMoney()
	o.bookDebts()
	return o.lines, o.tallies, nil
}

// orderHistory replays an order by date.
type orderHistory struct {
	*billing.Invoice
	sales   []billing.Sale // and returns
	events  []balanceEvent
	lines   monthLines
	tallies tallies
}

// balanceEvent changes what is unpaid of an order, or what finance staff have waived of it.
type balanceEvent struct {
	at             time.Time
	unpaid, waived care.Fen
}

// paidOutside is the Sale.Paid of a hand-out that its cashier says was paid by phone. It is never a debt.
const paidOutside = "telephone"

func (o *orderHistory) readSales(r protocol.Reader, ids []care.ID) error {
	for _, id := range ids {
		s, err := billing.ReadSale(r, id)
		if errors.Is(err, protocol.ErrNotFound) {
			continue // destroyed under the retention rules
		}
		if err != nil {
			return err
		}
		o.sales = append(o.sales, s.Sale)
		if err := o.bookRevenue(r, &s); err != nil {
			return err
		}
		if s.Paid == billing.SoldFree || s.Paid == paidOutside {
			continue
		}
		o.events = append(o.events, balanceEvent{s.At, s.Total(), -s.Offset})
		for _, back := range s.Returns {
			o.events = append(o.events, balanceEvent{back.At, -back.Total(), -back.Offset})
		}
	}
	return nil
}

// readWaivers dates each change of Order.Waived by its Change, since the order has no date for it.
func (o *orderHistory) readWaivers(r protocol.Reader) error {
	if o.Order.Waived == 0 {
		return nil
	}
	revisions, err := r.History(billing.OrderKind.Ref(o.ID))
	var before care.Fen
	for i := range revisions {
		var then billing.Order
		if err := revisions[i].Decode(&then); err != nil {
			return err
		}
		at := care.DateOfChange(&protocol.Change{HLC: revisions[i].HLC}, r.Now())
		o.events = append(o.events, balanceEvent{at: at, waived: then.Waived - before})
		before = then.Waived
	}
	return err
}

// pharmacyPrefix and an organisation stand for the site of a pharmacy that sells in the portal.
const pharmacyPrefix = "county."

func counterOf(s *billing.Sale) protocol.Site {
	if s.Site == protocol.County && s.Place != "" {
		return protocol.Site(pharmacyPrefix + s.Place)
	}
	return s.Site
}

func pharmacyOf(site protocol.Site) (care.ID, bool) {
	place, found := strings.CutPrefix(string(site), pharmacyPrefix)
	return care.ID(place), found
}

// seller is the site that had sold the order by the end of a time's month. Until then its money is the county's.
func (o *orderHistory) seller(at time.Time) protocol.Site {
	site := protocol.County
	for i := range o.sales {
		if o.sales[i].At.Before(monthAround(at).to) {
			site = counterOf(&o.sales[i])
		}
	}
	return site
}

func (o *orderHistory) bookMoney() {
	for i := range o.Payments {
		p := &o.Payments[i]
		if p.State == billing.PaymentPaid {
			o.bookEntry(p, p.Method, p.Settled, 1, p.Fen)
		}
		for _, back := range o.Refunds {
			switch {
			case back.Payment != p.Number:
			case back.State == billing.RefundDone:
				o.bookEntry(p, back.Method, back.Settled, -1, back.Fen)
			case back.State == billing.RefundManual:
				o.bookEntry(p, byFinance, back.At, -1, back.Fen)
			}
		}
	}
}

// bookEntry books a payment, or a refund of it if the sign is negative.
func (o *orderHistory) bookEntry(p *billing.Payment, method billing.PayMethod, at time.Time, sign, fen care.Fen) {
	site := o.seller(at)
	_, byPharmacy := pharmacyOf(site)
	if atPharmacy := byPharmacy && p.Site == protocol.County; p.Method.AtCounter() && !atPharmacy {
		site = p.Site
	}
	switch {
	case p.Method == billing.PayInsurance: // a settlement is reversed only as a whole
		o.lines.book(at, site, byFund, claimed, sign*p.Fund)
		o.lines.book(at, site, byPersonal, claimed, sign*p.Personal)
		if !p.Direct { // the bridge makes no Claim, and so names no institution
			o.tallies.addSettlement(at, "", "医保码和社保卡结算", sign, p.Fund, p.Personal)
		}
		fen = p.Fen - p.OwnShare()
	case p.Method == billing.PayTerminal:
		o.lines.book(at, site, method, claimed, sign*fen)
		o.tallies.add(tally{Report: claimsReport + monthOf(at), Row: string(site), Sums: []care.Fen{terminalSum: fen}}, sign)
	case p.Method == billing.PayWriteOff:
		o.lines.book(at, site, "", writtenOff, sign*fen)
	case sign > 0:
		o.lines.book(at, site, method, taken, fen)
	default:
		o.lines.book(at, site, method, refunded, fen)
	}
	o.events = append(o.events, balanceEvent{at: at, unpaid: -sign * fen})
}

// bookDebts books how the unpaid amount changed from one month's end to the next. Unlike Invoice.Balance, it lets a
// settlement cover its order until the insurer has cancelled it, so that no month has it both as a claim and as a debt.
func (o *orderHistory) bookDebts() {
	sorting.SortFunc(o.events, func(a, b balanceEvent) int { return a.at.Compare(b.at) })
	var unpaid, waived, booked care.Fen
	for i, e := range o.events {
		unpaid, waived = unpaid+e.unpaid, waived+e.waived
		if next := i + 1; next < len(o.events) && monthOf(o.events[next].at) == monthOf(e.at) {
			continue
		}
		debt := max(unpaid-max(waived, 0), 0)
		added, cleared := max(debt-booked, 0), max(booked-debt, 0)
		o.lines.book(e.at, o.seller(e.at), "", debtAdded, added)
		o.lines.book(e.at, o.seller(e.at), "", debtCleared, cleared)
		o.tallies.add(tally{debtsReport, string(o.seller(e.at)), monthOf(e.at), []care.Fen{added, cleared}}, 1)
		booked = debt
	}
}
