package payment

import (
	"context"
	"errors"
	"fmt"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

// clockMargin allows for a provider's clock differing from ours.
const clockMargin = 5 * time.Minute

func tradeOf(p *billing.Payment) provider.Trade {
	return provider.Trade{Number: string(p.Number), Fen: int64(p.Fen), Created: p.At, Expires: p.Until}
}

func (c *channel) advanceTrade(ctx context.Context, at protocol.Ref) error {
	p, err := read(ctx, c.Config, billing.PaymentKind, at.ID)
	if err != nil || !p.Active || p.Direct {
		return err
	}
	expired := !c.Now().Before(p.Until)
	switch {
	case p.State == billing.PaymentClosing:
		return errors.Join(c.flagStalled(ctx, p.At, p.Number, p.Order, p.Fen), c.closeTrade(ctx, &p))
	case expired:
		return c.move(ctx, &p, service.Result{State: billing.PaymentClosing, Cause: service.CauseExpired})
	case p.State == billing.PaymentOpening:
		return c.openTrade(ctx, &p)
	case p.State == billing.PaymentNeedsCode:
		return nil
	}
	return c.queryTrade(ctx, &p)
}

func (c *channel) move(ctx context.Context, p *billing.Payment, to service.Result) error {
	to.Number, to.Method = p.Number, c.method
	return report(ctx, c, service.ActResult, to)
}

func (c *channel) openTrade(ctx context.Context, p *billing.Payment) error {
	result, err := c.create(ctx, p)
	if _, refused := protocol.AsRefusal(err); refused {
		return c.move(ctx, p, service.Result{State: billing.PaymentClosing, Cause: service.CauseUnavailable})
	}
	if declined(err) {
		// An earlier call with this number may have worked, so only closing the trade tells the outcome.
		c.Log.Info("provider declined a trade", "method", c.method, "err", err)
		return c.move(ctx, p, service.Result{State: billing.PaymentClosing, Cause: service.CauseDeclined})
	}
	if err != nil {
		return errors.Join(err, c.queryTrade(ctx, p))
	}
	return c.move(ctx, p, result)
}

func (c *channel) create(ctx context.Context, p *billing.Payment) (service.Result, error) {
	result := service.Result{State: billing.PaymentPending}
	if err := c.fetchCovers(ctx, p); err != nil {
		return result, err
	}
	order, err := c.orderOf(ctx, p)
	switch {
	case err != nil:
		return result, err
	case opensInBrowser(p):
		result.URL = c.URL + checkoutPath + string(p.Number)
		return result, nil
	case p.Method == billing.PayUnionPay && p.Mandate != "" && order.SMSCode == "":
		binder, err := capability[provider.CardBinder](c)
		if err == nil {
			err = binder.SendCode(ctx, order)
		}
		if !declined(err) {
			err = nil // in doubt the payer asks for a new code; a retry could flood their phone
		}
		return service.Result{State: billing.PaymentNeedsCode}, err
	case p.Method == billing.PayInsurance:
		insurer, err := capability[provider.Insurer](c)
		if err != nil {
			return result, err
		}
		split, err := insurer.PreSettle(ctx, order)
		if err != nil {
			return result, err
		}
		result.Fund, result.Personal, result.Borne = care.Fen(split.Fund), care.Fen(split.Account), care.Fen(split.Borne)
	}
	checkout, err := c.provider.Create(ctx, order)
	result.URL = checkout.URL
	return result, err
}

// opensInBrowser reports that the trade is created when the payer follows the link: WeChat needs their IP address.
func opensInBrowser(p *billing.Payment) bool { return p.OnPhone && p.Method == billing.PayWeChat }

func (c *channel) orderOf(ctx context.Context, p *billing.Payment) (provider.Order, error) {
	o := provider.Order{Trade: tradeOf(p), Subject: "医疗费用"}
	if p.OnPhone {
		if o.Scene = provider.Browser; c.ReturnURL != "" {
			o.ReturnURL = c.URL + returnPath + string(p.Number)
		}
	}
	err := connect.View(ctx, c.Store, c.Engine, func(r protocol.Reader) error {
		if p.Mandate != "" {
			token, err := care.ReadOrNone(r, service.TokenKind, ref(service.KindToken, p.Mandate).ID)
			if err == nil && token.Token == "" {
				return &provider.Refusal{Code: "mandate-ended"}
			}
			given, codeErr := care.ReadOrNone(r, billing.PayInstructionKind, ref(billing.KindPayInstruction, p.Number).ID)
			o.Token, o.SMSCode = token.Token, given.Code
			return errors.Join(err, codeErr)
		}
		if p.Method != billing.PayInsurance {
			return nil
		}
		return c.describeBill(r, p, &o)
	})
	return o, err
}

// payer discloses a person's identity, if the register of partners allows it now.
func (c *channel) payer(r protocol.Reader, id care.ID) (provider.Payer, error) {
	if err := service.MayUse(r, c.method); err != nil {
		return provider.Payer{}, err
	}
	person, _, err := care.Read(r, care.ResidentKind, id)
	return provider.Payer{Name: person.Name, IDNumber: person.Document.Number}, err
}

func (c *channel) queryTrade(ctx context.Context, p *billing.Payment) error {
	result, err := c.provider.Query(ctx, tradeOf(p))
	if err != nil {
		return err
	}
	result.Number = string(p.Number)
	return c.bookTrade(ctx, result)
}

func (c *channel) closeTrade(ctx context.Context, p *billing.Payment) error {
	result, err := c.provider.Close(ctx, tradeOf(p))
	if declined(err) {
		result, err = c.provider.Query(ctx, tradeOf(p))
	}
	if err != nil {
		return err
	}
	if result.State == provider.NotFound && c.Now().After(p.Until.Add(clockMargin)) {
		result.State = provider.Closed
	}
	result.Number = string(p.Number)
	return c.bookTrade(ctx, result)
}

// bookNotified stores a notification's result. For a trade that the books have closed, it first asks whether the
// close returned the money.
func (c *channel) bookNotified(ctx context.Context, notified provider.Payment) error {
	p, err := read(ctx, c.Config, billing.PaymentKind, care.ID(notified.Number))
	if err != nil {
		return err
	}
	if notified.Reversible && p.State == billing.PaymentClosed {
		current, err := c.provider.Query(ctx, tradeOf(&p))
		if err != nil {
			return fmt.Errorf("query a closed trade: %w", err)
		}
		notified.Reversible, notified.Reversed = false, current.Reversed || current.State == provider.Closed
	}
	return c.bookTrade(ctx, notified)
}

// bookTrade stores a provider's final word about a trade, and ignores any other.
func (c *channel) bookTrade(ctx context.Context, p provider.Payment) error {
	switch in := c.tradeResult(p); in.State {
	case billing.PaymentClosed:
		return report(ctx, c, service.ActResult, in)
	case billing.PaymentPaid:
		return c.flagRefusal(ctx, report(ctx, c, service.ActResult, in), billing.KindPayment, in.Number, in.Fen)
	}
	return nil
}

// tradeResult has no state unless the trade's is final.
func (c *channel) tradeResult(p provider.Payment) service.Result {
	in := service.Result{Number: care.ID(p.Number), Method: c.method}
	switch p.State {
	case provider.Closed:
		in.State, in.Cause = billing.PaymentClosed, service.CauseDeclined
	case provider.Paid:
		in.State, in.Fen, in.Reference, in.At = billing.PaymentPaid, care.Fen(p.Fen), p.Reference, p.At
		in.Fund, in.Personal, in.Borne = care.Fen(p.Split.Fund), care.Fen(p.Split.Account), care.Fen(p.Split.Borne)
		in.Reversed, in.Reversible = p.Reversed, p.Reversible
	}
	return in
}
