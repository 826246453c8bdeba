package payment

import (
	"context"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

func bindingOf(m *service.Mandate) provider.Binding {
	return provider.Binding{Number: string(m.Number), Created: m.At}
}

func (c *channel) advanceMandate(ctx context.Context, at protocol.Ref) error {
	m, err := read(ctx, c.Config, service.MandateKind, at.ID)
	if err != nil || !m.Active {
		return err
	}
	step := c.stepCard
	if m.Method == billing.PayCredit {
		step = c.stepCredit
	}
	var result service.MandateResult
	lapsed := m.Waiting() && c.Now().Sub(m.At) > service.MandateValidity
	if !lapsed || m.State != service.MandateRequested {
		result, err = step(ctx, &m)
	}
	_, refused := protocol.AsRefusal(err)
	unconfirmed := result.State == "" || result.State == service.MandatePending
	switch {
	case m.State == service.MandateRequested && (refused || declined(err)), lapsed && unconfirmed && !provider.IsUnknown(err):
		result = service.MandateResult{State: service.MandateFailed}
	case err != nil || result.State == "":
		return err
	}
	result.Number, result.Method = m.Number, c.method
	return report(ctx, c, service.ActMandate, result)
}

func (c *channel) stepCard(ctx context.Context, m *service.Mandate) (none service.MandateResult, err error) {
	binder, err := capability[provider.CardBinder](c)
	switch {
	case err != nil:
		return none, err
	case m.State == service.MandateRequested:
		return service.MandateResult{State: service.MandatePending, URL: c.URL + bindPath + string(m.Number)}, nil
	case m.State == service.MandatePending:
		card, err := binder.QueryCard(ctx, bindingOf(m))
		if err != nil || card.Token == "" {
			return none, err
		}
		return c.cardResult(card), nil
	}
	token, err := read(ctx, c.Config, service.TokenKind, m.Number)
	if err == nil {
		err = binder.Unbind(ctx, provider.Binding{Number: "U" + string(m.Number), Created: c.Now()}, token.Token)
	}
	if declined(err) { // usually an earlier call deleted it; we stop using the token in any case
		c.Log.Info("provider declined to unbind a card", "err", err)
		err = nil
	}
	return service.MandateResult{State: service.MandateEnded}, err
}

func (c *channel) cardResult(card provider.Card) service.MandateResult {
	return service.MandateResult{
		Number: care.ID(card.Binding), Method: c.method, State: service.MandateActive, Token: card.Token, Tail: card.Last4,
	}
}

var creditStates = map[provider.CreditState]service.MandateState{
	provider.CreditPending:  service.MandatePending,
	provider.CreditDeclined: service.MandateFailed,
	provider.CreditOpen:     service.MandateActive,
	provider.CreditDue:      service.MandateDue,
	provider.CreditOverdue:  service.MandateOverdue,
	provider.CreditRepaid:   service.MandateEnded,
}

func (c *channel) stepCredit(ctx context.Context, m *service.Mandate) (service.MandateResult, error) {
	var line provider.CreditLine
	lender, err := capability[provider.Creditor](c)
	switch {
	case err != nil:
	case m.State == service.MandateRequested:
		var payer provider.Payer
		err = connect.View(ctx, c.Store, c.Engine, func(r protocol.Reader) (err error) {
			payer, err = c.payer(r, m.Person)
			return err
		})
		if err == nil {
			line, err = lender.Authorize(ctx, bindingOf(m), payer, int64(m.Limit))
		}
	default:
		line, err = lender.QueryCredit(ctx, bindingOf(m))
		if err == nil && m.State == service.MandateEnding && line.State == provider.CreditOpen {
			line, err = lender.SettleCredit(ctx, bindingOf(m))
		}
	}
	if line.State == provider.CreditDeclined && !m.Waiting() && line.UsedFen == 0 {
		line.State = provider.CreditRepaid // withdrawn with nothing to repay
	}
	return service.MandateResult{
		State: creditStates[line.State], URL: line.URL, Token: line.Token,
		Limit: care.Fen(line.LimitFen), Spent: care.Fen(line.UsedFen), Due: line.Due,
	}, err
}
