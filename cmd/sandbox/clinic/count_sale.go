package clinic

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/care"
)

// countSale books a checkout, at the visit, at the counter or before review.
func (r *run) countSale(e *event) {
	v, slips := e.visit, r.slipsOf(e)
	if e.get("forgo") != "" {
		v.prescription(e.get("prescription")).forgone = true
		return
	}
	if len(slips) > 0 && v.sale(slips[0].id).advance {
		sold := v.sale(slips[0].id)
		r.endAdvance(v, sold, r.medicines(e, slips[0], sold.rx))
		return
	}
	r.checkProposal(e, v.offeredBy(e.form))
	v.estimated = e.get("insure") == "ask"
	if v.estimated {
		v.askedInsurer = append(v.askedInsurer, e.user.site)
		return
	}
	v.askedInsurer = slices.DeleteFunc(v.askedInsurer, func(s *site) bool { return s == e.user.site })
	if len(slips) == 0 {
		r.fail("money/no-sale", v, "the checkout was accepted, and recorded no sale")
		return
	}
	var sold []*sale // two if the medicines were paid beforehand, on an order of their own
	for _, s := range slips {
		next := &sale{id: s.id, order: s.Order, seller: e.user, at: r.now, free: e.get("paid") == "free"}
		for _, line := range s.Lines {
			next.keys = append(next.keys, line.Key)
		}
		sold = append(sold, next)
	}
	first, last := sold[0], sold[len(sold)-1]
	if e.get("only") == "" {
		if first.rx = v.prescription(slips[0].Prescription); first.rx == nil {
			r.fail("goods/no-hand-out", v, "the form handed medicines out, and the sale has none")
			return
		}
		first.rx.collectAt, first.items = "", r.medicines(e, slips[0], first.rx)
		r.checkWholeBag(v, first)
		if first.advance = e.user.Role == care.Cashier; first.advance {
			first.items = advanceItems(first.rx)
		}
	}
	prepaid := e.prepaid()
	if cost := (&sale{items: first.items}).price(); cost > 0 && prepaid >= cost {
		first.free = false // 免费 waives what is still due
	}
	due, fees := max(first.price()-prepaid, 0), r.fees(e)
	if method := e.get("paid"); first != last && len(fees) > 0 && (method == cash || method == qr) {
		r.tenderOn(e, first.order, method, due) // the rest of a prepayment goes to its own order
		due = 0
	}
	for _, fee := range fees {
		last.items = append(last.items, fee)
		due += fee.amount
	}
	if len(last.items) == 0 && e.get("waive") != "" { // a waived fee alone is listed as free
		last.items, last.free = []*item{feeItem("the visit fee", visitFee, 1)}, true
	}
	v.sales = append(v.sales, sold...)
	r.bookDiscount(e)
	r.countPayment(e, max(due-fen(number(e.node.attr("data-credit"))), 0))
}

// countPayment takes what the form told the cashier to take. total is what its script shows.
func (r *run) countPayment(e *event, total fen) {
	part, due := amountIn(e.get("amount")), total
	if e.get("estimate") != "" && e.get("selfPay") == "" {
		due = amountAfter(e.node.text(), "待收自付")
	}
	if e.get("amount") != "" {
		due = part
	}
	switch method := e.get("paid"); method {
	case cash, qr:
		r.tender(e, method, due)
	case terminal:
		r.tender(e, terminal, total-part)
		r.tender(e, cash, part)
	default: // a deposit
		r.tender(e, cash, part)
	}
}

// offeredBy is the prescription that a checkout's form would hand out, or nil.
func (v *visit) offeredBy(f *form) *request {
	id, _, _ := strings.Cut(f.node.attr("data-sale"), " ")
	return v.prescription(id)
}

func feeItem(id string, price fen, count int) *item {
	return charge(product{id: id, listing: listing{price: price}}, quantity{packs: count}, 0)
}

// dayHasFee reports whether another visit of the patient on the same day still bears the visit fee.
func (r *run) dayHasFee(v *visit) bool {
	bearsFee := func(s *sale) bool {
		return !s.free && slices.ContainsFunc(s.items, func(i *item) bool { return i.id == "the visit fee" && i.amount > 0 })
	}
	day := func(v *visit) string { return v.at.In(care.Zone).Format(time.DateOnly) }
	return slices.ContainsFunc(r.visits, func(other *visit) bool {
		sameDay := other != v && other.patient == v.patient && day(other) == day(v)
		return sameDay && !other.withdrawn && slices.ContainsFunc(other.sales, bearsFee)
	})
}

// fees lists what a checkout charges beside medicines. The visit fee is due at the first one of the visit's station.
func (r *run) fees(e *event) (out []*item) {
	if v := e.visit; e.user.site == r.doctorOf(v).site && !v.feeDecided {
		v.feeDecided = true
		if e.get("waive") == "" && !r.dayHasFee(v) {
			out = append(out, feeItem("the visit fee", visitFee, 1))
		}
	}
	for i, c := range e.named("extra") {
		count := number(cmp.Or(e.named("count")[i].value, "1")) // zero for a route fee whose doses stay behind
		if c.value != "" && count > 0 {
			out = append(out, feeItem(c.value, feePrices[c.value], count))
		}
	}
	return out
}

// medicines hands out what the cashier confirmed, at the prices of the day when it was prescribed.
func (r *run) medicines(e *event, s slip, rx *request) (out []*item) {
	for _, l := range rx.lines {
		q, _ := e.row(l, current)
		it := charge(l.product, q, e.visit.handed(rx, l.id))
		if it.grams, it.out = l.grams, it.piecesIn(q); it.out == 0 {
			continue
		}
		out = append(out, it)
		r.countHandOut(e, s, rx, it)
		r.countScanOut(e, s, it)
		r.checkBatchWasRead(e, it)
		r.move(e, s, it.product, it.out)
		if it.whole && it.charged.loose > 0 {
			r.fail("goods/split", e.visit, "a pack of %s was split", it.id)
		}
		if it.id == penicillin {
			r.checkAllergy(e, rx.id)
		}
	}
	return out
}
