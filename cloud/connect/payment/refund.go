package payment

import (
	"context"
	"errors"

	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

// temporaryRefusals are WeChat's and Alipay's refusals of a refund that can succeed later, with what finance staff see.
var temporaryRefusals = map[string]service.DifferenceType{
	"NOT_ENOUGH":                    service.NoFunds,
	"ACQ.SELLER_BALANCE_NOT_ENOUGH": service.NoFunds,
	"ACQ.REFUND_CHARGE_ERROR":       service.RefundDelayed, // Alipay could not return its own fee
}

// retryRefundFor is how long such a refund is repeated: over a weekend, and only until it would count as stalled.
const retryRefundFor = stalledAfter

func (c *channel) advanceRefund(ctx context.Context, at protocol.Ref) error {
	r, err := read(ctx, c.Config, billing.RefundKind, at.ID)
	if err != nil || !r.Active {
		return err
	}
	if p, err := read(ctx, c.Config, billing.PaymentKind, r.Payment); err != nil || p.Direct {
		return err
	}
	return errors.Join(c.flagStalled(ctx, r.At, r.Number, r.Order, r.Fen), c.syncRefund(ctx, &r))
}

// syncRefund queries a refund, and sends a pending one only if the provider does not know it.
func (c *channel) syncRefund(ctx context.Context, r *billing.Refund) error {
	p, err := read(ctx, c.Config, billing.PaymentKind, r.Payment)
	if err != nil {
		return err
	}
	request := provider.Refund{Number: string(r.Number), Fen: int64(r.Fen), Created: r.At, Trade: tradeOf(&p), Reference: p.Reference}
	result, err := c.provider.QueryRefund(ctx, request)
	if err == nil && result.State == provider.RefundNotFound && r.Active {
		result, err = c.provider.Refund(ctx, request)
		var refusal *provider.Refusal
		if errors.As(err, &refusal) {
			if reason := temporaryRefusals[refusal.Code]; reason != "" && c.Now().Sub(r.At) < retryRefundFor {
				return c.flag(ctx, service.Difference{Type: reason, Number: r.Number, Order: r.Order, Ours: r.Fen})
			}
			// A former leader's request may have arrived between the two calls.
			if result, err = c.provider.QueryRefund(ctx, request); err == nil && result.State == provider.RefundNotFound {
				return report(ctx, c, service.ActRefunded, service.RefundResult{
					Number: r.Number, Method: c.method, State: billing.RefundRefused, Detail: clip(refusal.Code+" "+refusal.Message, 200),
				})
			}
		}
	}
	if err != nil {
		return err
	}
	result.Number = request.Number
	return c.bookRefund(ctx, result)
}

var finalRefundStates = map[provider.RefundState]billing.RefundState{
	provider.RefundDone:     billing.RefundDone,
	provider.RefundFailed:   billing.RefundFailed,
	provider.RefundAbnormal: billing.RefundAbnormal,
}

// refundResult has no state unless the refund's is final.
func (c *channel) refundResult(r provider.RefundResult) service.RefundResult {
	return service.RefundResult{
		Number: care.ID(r.Number), Method: c.method, State: finalRefundStates[r.State], Fen: care.Fen(r.Fen), At: r.At,
	}
}

func (c *channel) bookRefund(ctx context.Context, r provider.RefundResult) error {
	in := c.refundResult(r)
	if in.State == "" {
		return nil
	}
	return c.flagRefusal(ctx, report(ctx, c, service.ActRefunded, in), billing.KindRefund, in.Number, in.Fen)
}

// clip bounds a provider's text and makes it valid UTF-8.
func clip(text string, most int) string {
	runes := []rune(text)
	return string(runes[:min(len(runes), most)])
}
