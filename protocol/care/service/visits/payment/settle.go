package payment

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// Why an attempt was closed (billing.Payment.Cause).
const (
	CauseExpired     = "expired"
	CauseDeclined    = "declined"    // by the provider
	CauseUnavailable = "unavailable" // the method is off, or its partner agreement has lapsed
	causeSuperseded  = billing.CauseSuperseded
)

// ByOrder names an order.
type ByOrder struct {
	Order care.ID `json:"order"`
}

func (b Books) settleOrder(d *care.Deed, in ByOrder) error {
	v, err := b.Invoice(d, in.Order)
	if err != nil {
		return err
	}
	if err := resettleUnderNewCover(d, v); err != nil { // not a step of settle, which also runs for finance staff
		return err
	}
	return settle(d, v)
}

// settle brings an order in line with its charge: it admits or ends attempts, refunds surplus and notifies the
// payer. Running it again moves no money. At a station it does nothing; the county runs it when the Change arrives.
func settle(d *care.Deed, v *billing.Invoice) error {
	if d.Site() != protocol.County {
		return nil
	}
	for _, step := range []func(*care.Deed, *billing.Invoice) error{
		reviewClaims, reviewAttempts, refundSurplus, requestCashBack, followUpTerms, followUpClaims,
		followUpReversals, notifyResults, flagOrder, flagDiscount, flagWithdrawn, shareEntries, putOrder,
	} {
		if err := step(d, v); err != nil {
			return err
		}
	}
	return nil
}

// reviewAttempts leaves at most one attempt open.
func reviewAttempts(d *care.Deed, v *billing.Invoice) error {
	wanted := current(v, d.Now())
	for i := range v.Payments {
		p := &v.Payments[i]
		if !p.Open() || p.Standing || p == wanted && p.State != billing.PaymentRequested {
			continue
		}
		err := MaySend(d, p)
		_, unavailable := protocol.AsRefusal(err)
		switch {
		case err != nil && !unavailable:
			return err
		case !d.Now().Before(p.Until):
			p.Cause = CauseExpired
		case p != wanted:
			p.Cause = causeSuperseded
		case unavailable:
			p.Cause = CauseUnavailable
		}
		switch {
		case p.Cause == "":
			p.State = billing.PaymentOpening
		case p.State == billing.PaymentRequested || p.State == billing.PaymentNeedsCode: // no trade exists yet
			p.State = billing.PaymentClosed
		default:
			p.State = billing.PaymentClosing
		}
		if err := putPayment(d, p, v.Scopes()...); err != nil {
			return err
		}
	}
	return nil
}

func refundsOf(v *billing.Invoice, payment care.ID) (n int) {
	for i := range v.Refunds {
		if v.Refunds[i].Payment == payment {
			n++
		}
	}
	return n
}

// refundSurplus numbers refunds by payment and sequence, so that a county restored from a backup repeats a number
// that the provider knows instead of refunding again.
func refundSurplus(d *care.Deed, v *billing.Invoice) error {
	for _, p := range v.Payments {
		if _, surplus := v.Surplus[p.Number]; !surplus || p.Method.AtCounter() {
			continue
		}
		r := billing.Refund{
			Number: billing.PaymentNumber(d, "R", care.ID(fmt.Sprintf("%s.%d", p.Number, refundsOf(v, p.Number)))),
			Order:  v.ID, Payment: p.Number, Person: v.Person,
			Method: p.Method, Fen: v.Surplus[p.Number], State: billing.RefundPending, By: d.Actor.ID, At: d.Now(),
		}
		err := needConnector(d, &p)
		if refusal, off := protocol.AsRefusal(err); off { // no connector would pick it up
			r.State = billing.RefundRefused
			err = refundFailure(&r, refusal.Words).open(d)
		}
		v.Refunds = append(v.Refunds, r)
		if err := errors.Join(err, putRefund(d, &r, v.Scopes()...)); err != nil {
			return err
		}
	}
	return nil
}

// requestCashBack keeps a task open at the site that holds surplus cash.
func requestCashBack(d *care.Deed, v *billing.Invoice) error {
	for _, p := range v.Payments {
		if !p.Method.AtCounter() {
			continue
		}
		id := refundTaskPrefix + p.Number
		task, err := care.ReadOrNone(d, care.TaskKind, id)
		switch {
		case err != nil:
		case v.Surplus[p.Number] == 0: // cashReturned ends the task
		case task.State == "open" && task.Fen != v.Surplus[p.Number]:
			task.Fen, task.Opened = v.Surplus[p.Number], d.Now()
			err = put(d, care.TaskKind, id, v.Person, &task, v.Scopes()...)
		case task.State != "open":
			task = care.Task{
				Reason: "cash-refund", For: care.Doctor, Site: p.Site, About: billing.OrderKind.Ref(v.ID), Person: v.Person,
				Words: "有一笔现金要退还给居民", Path: billing.OrderPath(v.ID), Opened: d.Now(), State: "open",
				Fen: v.Surplus[p.Number],
			}
			if p.Method != billing.PayCash {
				task.Words = "有一笔费用要按原支付方式退还给居民"
			}
			if p.Site == protocol.County {
				task.For = care.Finance
			}
			err = errors.Join(put(d, care.TaskKind, id, v.Person, &task, v.Scopes()...), announceCashBack(d, v, &p))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func announceCashBack(d *care.Deed, v *billing.Invoice, p *billing.Payment) error {
	about, reason := billing.PaymentKind.Ref(p.Number), fmt.Sprintf("cash-refund.%d", refundsOf(v, p.Number))
	text := "您有一笔费用可以退还，共 %s 元，请到交钱的地方办理。"
	if p.Method == billing.PayCash {
		text = "您有一笔现金可以退还，共 %s 元，请到交钱的地方领取。"
	}
	to, err := addressee(d, v)
	if err != nil {
		return err
	}
	return tell(d, to, about, reason, fmt.Sprintf(text, v.Surplus[p.Number].Yuan()))
}

// flagOrder puts an order before finance staff while no rule can settle it.
func flagOrder(d *care.Deed, v *billing.Invoice) error {
	debt, err := care.ReadOrNone(d, billing.DebtKind, v.ID)
	if err != nil {
		return err
	}
	onDebtList := v.Sold && debt.Site != "" // its counter collects it, in instalments or at once
	partPaid := v.Delivered && v.Payable() && v.Received > 0 && !v.AwaitsInsurance()
	diff := Difference{Number: care.ID(orderNumber(d, v.ID)), Order: v.ID, Ours: v.Paid, Theirs: v.Owed - v.WrittenOff}
	set := func(t DifferenceType, stands bool) error {
		if diff.Type = t; stands {
			return diff.open(d)
		}
		return clearDifference(d, t, diff.Number)
	}
	return errors.Join(
		set(Disputed, v.Disputed && v.Paid > 0),
		set(Underpaid, partPaid && !onDebtList),
	)
}

// flagDiscount lists an order whose refund is short by some of its discount. That happens only to a stored write-off
// without Payment.Discount, whose difference finance staff may have paid back already.
func flagDiscount(d *care.Deed, v *billing.Invoice) error {
	number := care.ID(orderNumber(d, v.ID))
	if v.Paid == 0 || v.WrittenOff >= v.Discount {
		return clearDifference(d, DiscountReduced, number)
	}
	return Difference{Type: DiscountReduced, Number: number, Order: v.ID, Ours: v.WrittenOff, Theirs: v.Discount}.open(d)
}

// flagWithdrawn lists the fee of a service that was withdrawn after its delivery. A sale has a task at its counter.
func flagWithdrawn(d *care.Deed, v *billing.Invoice) error {
	number := care.ID(orderNumber(d, v.ID))
	if v.Paid == 0 || !v.Delivered || v.Sold {
		return clearDifference(d, WithdrawnPaid, number)
	}
	withdrawn, err := care.Retracted(care.Unmasked(d), v.About)
	if err != nil {
		return err
	}
	if !withdrawn {
		return nil
	}
	return Difference{Type: WithdrawnPaid, Number: number, Order: v.ID, Ours: v.Paid}.open(d)
}

// shareEntries extends earlier payments and refunds to a station that has come to need them.
func shareEntries(d *care.Deed, v *billing.Invoice) error {
	scopes := v.Scopes()
	if len(scopes) == 0 {
		return nil
	}
	var refs []protocol.Ref
	for _, p := range v.Payments {
		if p.State == billing.PaymentPaid {
			refs = append(refs, billing.PaymentKind.Ref(p.Number))
		}
	}
	for _, r := range v.Refunds {
		refs = append(refs, billing.RefundKind.Ref(r.Number))
	}
	for _, at := range refs {
		rec, err := d.Get(at)
		if err == nil && !rec.Conflicted() && !slices.Equal(rec.Head().Scopes, scopes) {
			_, err = d.Put(protocol.Draft{Ref: at, Subject: v.Person, Value: rec.Head().Value, Scopes: scopes})
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func putOrder(d *care.Deed, v *billing.Invoice) error {
	o := v.Order
	o.Person, o.Number, o.Title, o.Fen = v.Person, orderNumber(d, v.ID), v.Title, v.Total()
	o.Payments, o.Refunds, o.Review = nil, nil, time.Time{}
	if o.At.IsZero() {
		o.At = d.Now()
	}
	for _, p := range v.Payments {
		o.Payments = append(o.Payments, p.Number)
	}
	for _, r := range v.Refunds {
		o.Refunds = append(o.Refunds, r.Number)
	}
	partPaid, claimUnsettled := v.Paid > 0 && v.Due > 0, v.Claimable() && v.LastClaim() != nil
	switch {
	case (partPaid || claimUnsettled) && v.Until.After(d.Now()):
		o.Review = v.Until
	case v.Paid > 0 && v.Review.After(d.Now()):
		o.Review = v.Review
	}
	value, err := protocol.Encode(&o)
	if err != nil {
		return err
	}
	rec, err := d.Get(billing.OrderKind.Ref(v.ID))
	if err == nil && slices.Equal(rec.Head().Value, value) && slices.Equal(rec.Head().Scopes, v.Scopes()) {
		return nil
	}
	return put(d, billing.OrderKind, v.ID, v.Person, &o, v.Scopes()...)
}
