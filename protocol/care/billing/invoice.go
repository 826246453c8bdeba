package billing

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// OrderState sums up an Invoice.
type OrderState string

// The states.
const (
	OrderUnpaid       OrderState = "unpaid"
	OrderPartPaid     OrderState = "part-paid"
	OrderPaid         OrderState = "paid"
	OrderRefunding    OrderState = "refunding"
	OrderPartRefunded OrderState = "part-refunded"
	OrderRefunded     OrderState = "refunded"
	OrderExpired      OrderState = "expired"
	OrderClosed       OrderState = "closed"
)

// Invoice is a Charge with the payments and refunds that this site knows.
// Received = Paid + Refunding + Refunded, and Owed = Paid + WrittenOff + Due.
type Invoice struct {
	Charge
	ID       care.ID
	Order    Order     // empty until the county has heard of a payment
	Payments []Payment // oldest first
	Refunds  []Refund

	Estimates []Payment // asked for before a sale

	Owed, Paid, Due               care.Fen
	Received, Refunding, Refunded care.Fen
	Surplus                       map[care.ID]care.Fen // by payment: the part of Refunding that has no Refund yet
	Insured                       bool                 // an insurance settlement stands
	Expired                       bool
	Settlement                    *Payment // the one that stands
	WrittenOff                    care.Fen

	decisions map[care.ID]string // by payment
}

// ReadInvoice gathers and balances the order of a charge. also names payments that an index may not show yet.
func ReadInvoice(r protocol.Reader, c Charge, also ...care.ID) (*Invoice, error) {
	v := &Invoice{Charge: c, ID: care.OrderID(c.About)}
	var err error
	if v.Order, err = care.ReadOrNone(r, OrderKind, v.ID); err != nil {
		return nil, err
	}
	if v.Payments, err = orderEntries(r, PaymentKind, PaymentsByOrder.For(v.ID), slices.Concat(v.Order.Payments, also)); err != nil {
		return nil, err
	}
	for _, p := range v.Payments {
		if p.EstimateOf != "" {
			v.Estimates = append(v.Estimates, p)
		}
	}
	v.Payments = slices.DeleteFunc(v.Payments, func(p Payment) bool { return p.EstimateOf != "" })
	if err := v.readDecision(r); err != nil {
		return nil, err
	}
	if len(v.Payments) > 0 {
		if v.Refunds, err = orderEntries(r, RefundKind, RefundsByOrder.For(v.ID), slices.Clone(v.Order.Refunds)); err != nil {
			return nil, err
		}
	}
	v.balance(care.Reached(r, v.Until))
	return v, nil
}

// orderEntries reads the named records, then those that the order does not list yet.
func orderEntries[T any](r protocol.Reader, c care.Collection[T], ofOrder protocol.Query, ids []care.ID) ([]T, error) {
	for rec, err := range care.Every(r, ofOrder.Unopened()) {
		if errors.Is(err, protocol.ErrNoIndex) {
			return nil, nil // a roster without the payment service
		}
		if err != nil {
			return nil, err
		}
		ids = append(ids, rec.Ref.ID)
	}
	var out []T
	for i, id := range ids {
		if slices.Contains(ids[:i], id) {
			continue
		}
		entry, _, err := care.Read(r, c, id)
		if errors.Is(err, protocol.ErrNotFound) {
			continue // outside this station's scopes
		}
		if err != nil {
			return nil, err
		}
		out = append(out, entry)
	}
	return out, nil
}

// Balance recomputes the amounts from the charge, the order, and its payments and refunds.
func (v *Invoice) Balance(now time.Time) { v.balance(!now.Before(v.Until)) }

func (v *Invoice) balance(pastUntil bool) {
	v.Expired = !v.Until.IsZero() && pastUntil
	v.allocate(max(v.Total()-v.Waived(), 0))
	if v.Cancelled || v.Expired && v.Due > 0 && !v.Delivered && !v.Disputed {
		v.allocate(0)
	}
}

// Waived is what finance staff took off the price, as far as no return accounts for it.
func (v *Invoice) Waived() care.Fen { return max(v.Order.Waived-v.Offset, 0) }

// keepRank orders the payments that cover an order: insurance, the counter's, then the rest. Since cash outranks online
// payments, a station that hands cash back offline and a county that refunds online never return the same surplus.
var keepRank = map[PayMethod]int{PayInsurance: -4, PayTerminal: -3, PayQR: -2, PayCash: -1, PayWriteOff: 1}

func keptFirst(a, b Payment) int {
	return cmp.Or(keepRank[a.Method]-keepRank[b.Method], a.Settled.Compare(b.Settled), cmp.Compare(a.Number, b.Number))
}

// ownShares gives the part of each counter payment that pays for its own site's sale, and their sum. Those parts are
// kept first, so that a return is refunded from the till that sold it.
func (v *Invoice) ownShares(paid []Payment) (own map[care.ID]care.Fen, sum care.Fen) {
	own, left := map[care.ID]care.Fen{}, maps.Clone(v.Shares)
	for _, p := range paid {
		site := p.Site
		if _, listed := left[site]; !listed {
			site = ""
		}
		if part := min(v.Held(&p), left[site]); part > 0 && p.Method.AtCounter() {
			own[p.Number], left[site], sum = part, left[site]-part, sum+part
		}
	}
	return own, sum
}

// soldApart reports that several sites sold on the order, and that none counted on a counter's money for its sale. What
// a site took with its own sale then pays for no other.
func (v *Invoice) soldApart() bool {
	var online care.Fen
	for i := range v.Payments {
		if p := &v.Payments[i]; !p.Method.AtCounter() {
			online += p.Received()
		}
	}
	return v.Shares != nil && v.Prepaid <= online
}

func (v *Invoice) allocate(owed care.Fen) {
	v.Owed, v.Due, v.Received, v.Refunded, v.Insured, v.Surplus = owed, owed, 0, 0, false, map[care.ID]care.Fen{}
	v.Settlement, v.WrittenOff = nil, 0
	reversed := map[care.ID]bool{}
	for _, r := range v.Refunds {
		if r.State != RefundReplaced {
			reversed[r.Payment] = true
		}
		if done := r.State == RefundDone || r.State == RefundManual; done && r.Method != PayWriteOff {
			v.Refunded += r.Fen
		}
	}
	paid := slices.DeleteFunc(slices.Clone(v.Payments), func(p Payment) bool { return p.State != PaymentPaid })
	slices.SortFunc(paid, keptFirst)
	own, reserved := v.ownShares(paid)
	discount := min(v.Discount, owed)
	v.WrittenOff = v.discountHeld(discount)
	v.Due -= v.WrittenOff
	for _, p := range paid {
		held := v.Held(&p)
		if p.Discount {
			counted := min(held, discount)
			held, discount = held-counted, discount-counted
		}
		keep := min(held, v.Due)
		if reserved -= own[p.Number]; p.Method.AtCounter() {
			keep = min(keep, max(own[p.Number], v.Due-reserved))
		}
		switch {
		case p.WithSale && v.soldApart():
			keep = min(keep, own[p.Number])
		case p.Method == PayWriteOff:
			v.WrittenOff, held = v.WrittenOff+keep, keep
		case !p.Method.AtCounter() && v.Expired && p.Settled.After(v.Until) && p.Settled.After(p.Until):
			keep = 0 // paid after the order closed
		case p.Method == PayInsurance && (v.Insured || p.Fen != owed || reversed[p.Number]):
			keep = 0 // a settlement holds for one total, and is reversed only as a whole
			if p.Direct && !reversed[p.Number] {
				v.Surplus[p.Number] = held // even if it paid nothing, the platform must cancel it
			}
		case p.Method == PayInsurance:
			v.Insured, v.Settlement, v.Owed, v.Due = true, &p, v.Owed-p.Borne, v.Due-p.Borne
		}
		v.Received += p.Received()
		v.Due -= keep
		if held > keep {
			v.Surplus[p.Number] = held - keep
		}
	}
	v.Paid = v.Owed - v.Due - v.WrittenOff
	v.Refunding = v.Received - v.Paid - v.Refunded
}

// Payable reports whether the order takes money now. The rest of a delivered, part-paid order has no deadline.
func (v *Invoice) Payable() bool {
	return v.Due > 0 && !v.Closed && !v.Disputed && (!v.Expired || v.Delivered && v.Paid > 0)
}

// State sums up the amounts.
func (v *Invoice) State() OrderState {
	switch {
	case v.Due > 0 && v.Paid > 0:
		return OrderPartPaid
	case v.Payable():
		return OrderUnpaid
	case v.Refunding > 0:
		return OrderRefunding
	case v.Paid > 0 && v.Refunded > 0:
		return OrderPartRefunded
	case v.Paid > 0:
		return OrderPaid
	case v.Refunded > 0:
		return OrderRefunded
	case v.Expired && !v.Cancelled:
		return OrderExpired
	}
	return OrderClosed
}

// Scopes lists the stations beside the person's own that follow the order.
func (v *Invoice) Scopes(also ...protocol.Site) (out []protocol.Scope) {
	sites := slices.Concat(v.Sites, also)
	for i := range v.Payments {
		sites = append(sites, v.Payments[i].Site)
	}
	slices.Sort(sites)
	for _, site := range slices.Compact(sites) {
		if site != "" && site != protocol.County {
			out = append(out, protocol.SiteScope(site))
		}
	}
	return out
}

// PayPrompt is what a service's own page says about payment, through the template "ui/pay".
type PayPrompt struct {
	State     OrderState
	Due, Paid care.Fen // Due is zero unless it can be paid now
	Href      string
	Note      string // zh-CN, optional: the service's own remark

	ToInsurer           care.Fen // of Paid; see Invoice.ToInsurer
	Refunding, Refunded care.Fen
}

// PayPromptFor returns nil if there is nothing to pay and nothing was paid.
func PayPromptFor(l *care.Look, c Charge) (*PayPrompt, error) {
	v, err := ReadInvoice(l, c)
	if err != nil {
		return nil, err
	}
	open, err := care.ItemOpen(l, PaymentItem)
	out := &PayPrompt{
		State:     v.State(),
		Paid:      v.Paid,
		ToInsurer: v.ToInsurer(),
		Refunding: v.Refunding,
		Refunded:  v.Refunded,
	}
	if open && v.Payable() {
		out.Due = v.Due
	}
	if err != nil || out.Due == 0 && v.Received == 0 {
		return nil, err
	}
	if l.Actor.Role == care.Resident || IsCashier(l.Actor, l.Site()) {
		out.Href = OrderPath(v.ID)
	}
	return out, nil
}
