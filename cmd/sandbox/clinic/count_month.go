package clinic

import (
	"encoding/json"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// figure is a cell of finance's month table, by the labels of its row and column.
type figure struct {
	month, place, method, column string
	late                         bool // in the table of what arrived after the month's end
}

// monthCount is the model's own month table.
type monthCount struct {
	figures  map[figure]fen
	unsent   map[*site]map[figure]fen // counted while the site had no uplink
	orderOf  map[string]string        // by the number of a payment, refund or settlement
	settled  map[string]fen           // by order: paid at a counter or forgiven
	reported map[string]fen           // what earlier months took of a running amount
}

const (
	allPlaces  = "全县合计"
	allMethods = "合计"
)

// addTo adds an amount to a figure and to the totals above it.
func (f figure) addTo(figures map[figure]fen, amount fen) {
	for _, f.place = range []string{f.place, allPlaces} {
		figures[f] += amount
		if total := f; f.method != allMethods {
			total.method = allMethods
			figures[total] += amount
		}
	}
}

// book counts an amount of today. An empty column is money, taken or refunded.
func (r *run) book(at *site, method, column string, amount fen) {
	if column == "" {
		r.book(at, method, "收款", max(amount, 0))
		r.book(at, method, "退款", max(-amount, 0))
		column = "净收款"
	}
	f := figure{month: r.month(), place: r.placeName(at), method: method, column: column}
	f.addTo(r.months.figures, amount)
	if f.late = true; at.cut {
		f.addTo(r.months.unsent[at], amount)
	}
}

func (r *run) month() string { return r.now.Format("2006-01") }

// orderPaidBy is the order of a form's last payment or refund.
func (r *run) orderPaidBy(e *event) string {
	order := e.get("order")
	for _, w := range e.change.Writes {
		if w.Ref.Kind == billing.KindPayment || w.Ref.Kind == billing.KindRefund {
			order = r.months.orderOf[string(w.Ref.ID)]
		}
	}
	return order
}

// bookTender books what crossed a counter or was forgiven there.
func (r *run) bookTender(e *event, order, method string, amount fen) {
	seller, _ := r.priceOf(order)
	switch {
	case e.action == "payment.refund" && seller == nil: // a discount on a prepayment, which the hand-out writes off
		return
	case e.action == "payment.refund":
	case method == writeOff:
		r.book(r.sellerOf(order), allMethods, "欠款核销", amount)
	case method == terminal:
		r.book(e.user.site, methodLabel(method), "医保应收", amount)
	default:
		r.book(e.user.site, methodLabel(method), "", amount)
	}
	r.months.settled[order] += amount
}

// bookDiscount takes from a hand-out's slip what it writes off of a price that finance had lowered.
func (r *run) bookDiscount(e *event) {
	for _, w := range e.change.Writes {
		var slip billing.Payment
		if w.Ref.Kind == billing.KindPayment {
			r.stop(json.Unmarshal(w.Value, &slip))
		}
		if slip.Method == billing.PayWriteOff {
			r.book(e.user.site, allMethods, "欠款核销", fen(slip.Fen))
			r.months.settled[string(slip.Order)] += fen(slip.Fen)
		}
	}
}

// priceOf gives a nil seller if nothing was sold on the order.
func (r *run) priceOf(order string) (seller *site, price fen) {
	for i := 0; r.owners[order] != nil && i < len(r.owners[order].sales); i++ {
		if s := r.owners[order].sales[i]; s.order == order {
			seller, price = s.seller.site, price+s.price()
		}
	}
	return seller, price
}

func (r *run) sellerOf(order string) *site {
	if seller, _ := r.priceOf(order); seller != nil {
		return seller
	}
	return r.county()
}

// endMonth books what the bank's and the insurer's books have gained in the month, and what is left unpaid.
func (r *run) endMonth() {
	m, paid := &r.months, map[string]fen{}
	report := func(key, order, method, column string, total fen) {
		r.book(r.sellerOf(order), method, column, total-m.reported[key])
		m.reported[key] = total
		paid[order] += total
	}
	for number, trade := range r.payers.bank.trades {
		report(number, m.orderOf[number], "银联", "", fen(trade.Fen))
	}
	for number, refund := range r.payers.bank.refunds {
		report(number, m.orderOf[number], "银联", "", -fen(refund.Fen))
	}
	books := r.payers.books()
	for _, s := range books.Settlements {
		var fund, account fen
		if s.Stands() {
			number := books.Visits[s.Visit].Number
			m.orderOf[s.ID], fund, account = m.orderOf[number[:len(number)-2]], fen(s.Fund), fen(s.Account)
			paid[m.orderOf[s.ID]] += fen(s.Borne)
		}
		report(s.ID+" fund", m.orderOf[s.ID], "医保统筹", "医保应收", fund)
		report(s.ID+" account", m.orderOf[s.ID], "医保个人账户", "医保应收", account)
	}
	for _, v := range r.visits {
		for _, order := range v.orders {
			_, price := r.priceOf(order)
			change := max(price-paid[order]-m.settled[order], 0) - m.reported[order]
			r.book(r.sellerOf(order), allMethods, "新增欠款", max(change, 0))
			r.book(r.sellerOf(order), allMethods, "往月欠款减少", max(-change, 0))
			m.reported[order] += change
		}
	}
	for _, s := range r.stations() {
		for f, amount := range m.unsent[s] {
			m.figures[f] += amount
		}
		clear(m.unsent[s])
	}
}

// nextMonth is the first instant after the month of t.
func nextMonth(t time.Time) time.Time {
	return time.Date(t.Year(), t.Month()+1, 1, 0, 0, 0, 0, care.Zone)
}
