package payment

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// Refusals of a provider's result. The connector turns both into a Difference.
const (
	CodeUnknownNumber protocol.Code = "unknown-number"
	CodeWrongAmount   protocol.Code = "wrong-amount"
)

// CodeClosing refuses a Reversible result while the close may still return the money. The provider repeats it.
const CodeClosing protocol.Code = "closing"

// Result is what the connector learned about a payment from a verified notification or a call.
type Result struct {
	Number    care.ID              `json:"number"`
	Method    billing.PayMethod    `json:"method"`
	State     billing.PaymentState `json:"state"`
	Fen       care.Fen             `json:"fen,omitzero"`
	Fund      care.Fen             `json:"fund,omitzero"`
	Personal  care.Fen             `json:"personal,omitzero"`
	Borne     care.Fen             `json:"borne,omitzero"`
	Unmapped  care.Fen             `json:"unmapped,omitzero"`
	Detail    string               `json:"detail,omitempty"`
	URL       string               `json:"url,omitempty"`
	Reference string               `json:"reference,omitempty"`
	Cause     string               `json:"cause,omitempty"`
	At        time.Time            `json:"at,omitzero"`

	Reversed   bool `json:"reversed,omitzero"`   // paid, and returned in full by the provider
	Reversible bool `json:"reversible,omitzero"` // paid, unless closing the trade has reversed it since
}

// progress orders the states. A result never moves a payment back, so repeated and reordered ones are harmless.
var progress = []billing.PaymentState{
	billing.PaymentRequested, billing.PaymentOpening, billing.PaymentNeedsCode, billing.PaymentPending,
	billing.PaymentClosing, billing.PaymentClosed, billing.PaymentPaid,
}

func unknownNumber() error {
	return protocol.Refuse(CodeUnknownNumber, "没有找到这条缴费记录")
}
func wrongAmount() error { return protocol.Refuse(CodeWrongAmount, "金额不一致") }

// News returns the payment if the result changes it, nil if it does not, or a refusal if the two do not match.
func (in Result) News(r protocol.Reader) (*billing.Payment, error) {
	p, err := find(r, billing.PaymentKind, in.Number)
	_, missing := protocol.AsRefusal(err)
	switch {
	case err != nil && !missing:
		return nil, err
	case missing || p.Method != in.Method:
		return nil, unknownNumber()
	case in.State == billing.PaymentPaid && in.Fen != p.Fen, min(in.Fund, in.Personal, in.Borne) < 0,
		max(in.Personal, in.Borne) > p.Fen, in.Fund > p.Fen-in.Personal-in.Borne:
		return nil, wrongAmount()
	case in.Reversible && (p.State == billing.PaymentClosing || p.State == billing.PaymentClosed):
		return nil, protocol.Refuse(CodeClosing, "这笔缴费正在关闭，结果以关闭为准")
	case in.Reversed && p.State == billing.PaymentPaid:
		return ifUnrefunded(r, &p)
	case slices.Index(progress, in.State) <= slices.Index(progress, p.State):
		return nil, nil
	}
	return &p, nil
}

// ifUnrefunded returns a payment that has no refund. The county's own refunds also make a trade look reversed.
func ifUnrefunded(r protocol.Reader, p *billing.Payment) (*billing.Payment, error) {
	q := billing.RefundsByOrder.For(p.Order).Unopened()
	refunds, err := care.All(r, billing.RefundKind, q)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(refunds, func(f care.Found[billing.Refund]) bool { return f.Value.Payment == p.Number }) {
		return nil, nil
	}
	return p, nil
}

// bookReversal adds the finished refund of a reversed payment. It has the trade's number, as on the provider's bill.
func bookReversal(d *care.Deed, v *billing.Invoice, p *billing.Payment, settled time.Time) error {
	r := billing.Refund{
		Number:  p.Number,
		Order:   v.ID,
		Payment: p.Number,
		Person:  v.Person,
		Method:  p.Method,
		Fen:     p.Fen,
		State:   billing.RefundDone,
		By:      d.Actor.ID,
		At:      p.Settled, // the earliest that the bill can have it
		Settled: settled,
	}
	v.Refunds = append(v.Refunds, r)
	v.Balance(d.Now())
	return putRefund(d, &r, v.Scopes()...)
}

func (b Books) recordResult(d *care.Deed, in Result) error {
	p, err := in.News(d)
	if p == nil {
		return err
	}
	bookedBefore := p.State == billing.PaymentPaid // so only its reversal is news
	if p.Cause != billing.CauseEstimated {         // the counter goes on showing it
		p.Fund, p.Personal, p.Borne, p.Unmapped = in.Fund, in.Personal, in.Borne, in.Unmapped
	}
	p.State, p.URL, p.Cause, p.Detail = in.State, in.URL, cmp.Or(p.Cause, in.Cause), cmp.Or(p.Detail, in.Detail)
	if p.EstimateOf != "" {
		return putPayment(d, p)
	}
	if bridged := p.Method == billing.PayInsurance && !p.Direct; bridged && p.State == billing.PaymentPending {
		if _, err := b.preselectCover(d, p, &billing.ClaimAnswer{}); err != nil { // the bridge was sent CoverOf
			return err
		}
	}
	settled := d.Now() // a late reversal is not booked into a day that may be reported already
	if p.State == billing.PaymentPaid && !bookedBefore {
		settled = orNow(d, in.At)
		p.Reference, p.Settled, p.Cause = in.Reference, settled, ""
	}
	if err := putPayment(d, p); err != nil || p.Active && !p.Standing {
		return err
	}
	if p.State == billing.PaymentPaid {
		if err := errors.Join(useCredit(d, p, p.Fen), clearBillOnly(d, p.Number, p.Received())); err != nil {
			return err
		}
	}
	if err := clearDifference(d, Stalled, p.Number); err != nil {
		return err
	}
	v, err := b.Invoice(d, p.Order, p.Number)
	if err != nil {
		return err
	}
	if in.Reversed {
		if err := bookReversal(d, v, p, settled); err != nil {
			return err
		}
	}
	return settle(d, v)
}

func orNow(d *care.Deed, at time.Time) time.Time {
	if at.IsZero() {
		return d.Now()
	}
	return at
}

// RefundResult is the final word of a provider about a refund.
type RefundResult struct {
	Number care.ID             `json:"number"`
	Method billing.PayMethod   `json:"method"`
	State  billing.RefundState `json:"state"`
	Fen    care.Fen            `json:"fen,omitzero"`
	Detail string              `json:"detail,omitempty"` // the provider's reason for a failure
	At     time.Time           `json:"at,omitzero"`
}

// News is as Result.News.
func (in RefundResult) News(r protocol.Reader) (*billing.Refund, error) {
	refund, err := find(r, billing.RefundKind, in.Number)
	_, missing := protocol.AsRefusal(err)
	switch done := in.State == billing.RefundDone; {
	case err != nil && !missing:
		return nil, err
	case missing || refund.Method != in.Method:
		return nil, unknownNumber()
	case done && in.Fen != refund.Fen:
		return nil, wrongAmount()
	case refund.State == in.State, !done && refund.State != billing.RefundPending:
		return nil, nil
	}
	return &refund, nil
}

func (b Books) recordRefund(d *care.Deed, in RefundResult) error {
	r, err := in.News(d)
	if r == nil {
		return err
	}
	repaid := r.State == billing.RefundManual || r.State == billing.RefundReplaced
	if r.State = in.State; r.State == billing.RefundDone {
		r.Settled = orNow(d, in.At)
	}
	if err := putRefund(d, r); err != nil {
		return err
	}
	for _, waiting := range []DifferenceType{Stalled, NoFunds, RefundDelayed} {
		if err := clearDifference(d, waiting, r.Number); err != nil {
			return err
		}
	}
	diff := refundFailure(r, in.Detail)
	if r.State != billing.RefundDone {
		return diff.reopen(d)
	}
	if repaid {
		diff.Type, diff.Theirs = RefundedTwice, r.Fen
		if err := diff.open(d); err != nil {
			return err
		}
	}
	p, err := find(d, billing.PaymentKind, r.Payment)
	if err != nil {
		return err
	}
	return errors.Join(useCredit(d, &p, -r.Fen), clearBillOnly(d, r.Number, r.Fen),
		clearDifference(d, RefundFailed, r.Number), b.settleOrder(d, ByOrder{r.Order}))
}

func refundFailure(r *billing.Refund, detail string) Difference {
	return Difference{Type: RefundFailed, Method: r.Method, Number: r.Number, Order: r.Order, Ours: r.Fen, Detail: detail}
}

// Rejection is the input of ActReject.
type Rejection struct {
	Repeated bool `json:"repeated,omitzero"` // verified, but the books already have its result
}

// reject leaves an audit entry for a notification that failed verification or was repeated.
func reject(_ *care.Deed, in Rejection) error {
	if in.Repeated {
		return protocol.Refuse("repeated", "支付通知重复，没有再次入账")
	}
	return protocol.Refuse("unverified", "支付通知没有通过验证")
}
