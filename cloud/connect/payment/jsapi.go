package payment

import (
	"context"

	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// jsapiPath is the phone channel's page that pays inside WeChat, before the payment's number.
const jsapiPath = "/payment/wechat/"

// jsapi is nil unless the merchant takes payments from the users of the phone channel's official account.
func (c *channel) jsapi() provider.JSAPIPayer {
	if payer, ok := c.provider.(provider.JSAPIPayer); ok && c.ReturnURL != "" && payer.AppID() == c.OfficialAccount {
		return payer
	}
	return nil
}

// Prepay opens the trade of a payment for a WeChat user, and returns the arguments of WeChat's bridge.
type Prepay = func(ctx context.Context, number care.ID, openID string) (billing.Payment, map[string]string, error)

// JSAPI returns nil where the county cannot take payments inside WeChat.
func (c *Connector) JSAPI() Prepay {
	for _, ch := range c.channels {
		if ch.jsapi() != nil {
			return ch.prepay
		}
	}
	return nil
}

func (c *channel) prepay(ctx context.Context, number care.ID, openID string) (billing.Payment, map[string]string, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	p, err := read(ctx, c.Config, billing.PaymentKind, number)
	if err != nil {
		return p, nil, err
	}
	if !c.awaitsPayer(&p) {
		return p, nil, protocol.ErrNotFound
	}
	order, err := c.orderOf(ctx, &p)
	if err != nil {
		return p, nil, err
	}
	request, err := c.jsapi().Prepay(ctx, order, openID)
	return p, request, err
}

// awaitsPayer reports whether a browser may open the payment's trade now.
func (c *channel) awaitsPayer(p *billing.Payment) bool {
	return opensInBrowser(p) && p.Open() && c.Now().Before(p.Until)
}
