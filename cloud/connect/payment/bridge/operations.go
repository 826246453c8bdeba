package bridge

import (
	"context"
	"errors"
	"fmt"
	"time"

	"xiangyi/cloud/connect/payment/internal/wire"
	"xiangyi/cloud/connect/payment/provider"
)

// order builds a request. Only the insurer learns who the payer is and what the bill is for.
func (c *client) order(o provider.Order) message {
	m := message{
		Number:    o.Number,
		Fen:       o.Fen,
		Expires:   o.Expires,
		Subject:   o.Subject,
		Token:     o.Token,
		NotifyURL: c.notifyURL,
		ReturnURL: o.ReturnURL,
	}
	if c.method == provider.Insurance {
		e := o.Encounter
		m.Payer = payer(o.Payer)
		m.Visit = visit{
			ID: e.ID, At: e.At,
			Institution: coded{e.InstitutionCode, e.InstitutionName}, Doctor: coded{e.DoctorCode, e.DoctorName},
			Cover: coded{e.CoverCode, e.CoverName},
		}
		for _, d := range o.Diagnoses {
			m.Visit.Diagnoses = append(m.Visit.Diagnoses, coded(d))
		}
		for _, it := range o.Items {
			m.Items = append(m.Items, item{
				Code:         it.Code,
				Name:         it.Name,
				Quantity:     it.Quantity,
				Fen:          it.Fen,
				NationalCode: it.NationalCode,
				Pieces:       it.Pieces,
				PerPack:      it.PerPack,
			})
		}
	}
	return m
}

// payment interprets the result of a call.
func (c *client) payment(m message, err error) (provider.Payment, error) {
	state := known(m.State, provider.NotFound, provider.Pending, provider.Paid, provider.Closed)
	if err != nil || state != provider.Paid {
		return provider.Payment{Number: m.Number, State: state}, err
	}
	if m.Fen <= 0 || m.At.IsZero() || m.Reference == "" {
		return provider.Payment{}, errors.New("paid trade lacks its amount, time or reference")
	}
	p := provider.Payment{Number: m.Number, State: state, Reference: m.Reference, Fen: m.Fen, At: m.At}
	if c.method == provider.Insurance {
		if p.Split, err = m.Split.of(m.Fen); err != nil {
			return provider.Payment{}, err
		}
	}
	return p, nil
}

func (c *client) Create(ctx context.Context, o provider.Order) (provider.Checkout, error) {
	if err := wire.Validate(o.Number, o.Fen); err != nil {
		return provider.Checkout{}, err
	}
	out, err := c.call(ctx, "create", c.order(o))
	if err == nil && o.Token == "" && out.URL == "" {
		err = errors.New("response has no checkout URL")
	}
	return provider.Checkout{URL: out.URL}, err
}

func (c *client) Query(ctx context.Context, t provider.Trade) (provider.Payment, error) {
	return c.payment(c.call(ctx, "query", message{Number: t.Number}))
}

func (c *client) Close(ctx context.Context, t provider.Trade) (provider.Payment, error) {
	return c.payment(c.call(ctx, "close", message{Number: t.Number}))
}

func (c *client) Refund(ctx context.Context, r provider.Refund) (provider.RefundResult, error) {
	if err := wire.Validate(r.Number, r.Fen); err != nil {
		return provider.RefundResult{}, err
	}
	in := message{Number: r.Trade.Number, Refund: r.Number, Fen: r.Fen, Reason: r.Reason, NotifyURL: c.notifyURL}
	out, err := c.call(ctx, "refund", in)
	return out.refund(), err
}

func (c *client) QueryRefund(ctx context.Context, r provider.Refund) (provider.RefundResult, error) {
	out, err := c.call(ctx, "query-refund", message{Number: r.Trade.Number, Refund: r.Number})
	return out.refund(), err
}

func (c *client) Bill(ctx context.Context, day time.Time) (provider.Bill, error) {
	bill := wire.Day(day)
	out, err := c.call(ctx, "bill", message{Date: bill.From.Format(time.DateOnly)})
	switch {
	case wire.Code(err) == "NOT_READY":
		return provider.Bill{}, provider.ErrBillNotReady
	case err != nil:
		return provider.Bill{}, err
	}
	for i, m := range out.Lines {
		if m.Number == "" || m.Fen <= 0 || m.At.IsZero() {
			return provider.Bill{}, fmt.Errorf("bill line %d lacks its number, amount or time", i+1)
		}
		line := provider.BillLine{Trade: m.Number, Refund: m.Refund, Reference: m.Reference, Fen: m.Fen, At: m.At}
		bill.Lines = append(bill.Lines, line)
	}
	return bill, nil
}

type insurer struct{ *client }

func (c insurer) PreSettle(ctx context.Context, o provider.Order) (provider.Split, error) {
	out, err := c.call(ctx, "pre-settle", c.order(o))
	if err != nil {
		return provider.Split{}, err
	}
	return out.Split.of(o.Fen)
}

type creditor struct{ *client }

func (c creditor) Authorize(ctx context.Context, b provider.Binding, p provider.Payer, limitFen int64) (provider.CreditLine, error) {
	if err := wire.Validate(b.Number, limitFen); err != nil {
		return provider.CreditLine{}, err
	}
	out, err := c.call(ctx, "authorize", message{Number: b.Number, Fen: limitFen, Payer: payer(p), ReturnURL: b.ReturnURL})
	return out.creditLine(), err
}

func (c creditor) QueryCredit(ctx context.Context, b provider.Binding) (provider.CreditLine, error) {
	out, err := c.call(ctx, "query-credit", message{Number: b.Number})
	return out.creditLine(), err
}

func (c creditor) SettleCredit(ctx context.Context, b provider.Binding) (provider.CreditLine, error) {
	out, err := c.call(ctx, "settle-credit", message{Number: b.Number})
	return out.creditLine(), err
}
