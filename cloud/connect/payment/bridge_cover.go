package payment

import (
	"context"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/payment/nhsa"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

// fetchCovers asks the national interface for the payer's chronic covers before a claim through the bridge, which cannot
// list them. If that fails, the claim goes on and its order says that the cover is unknown.
func (c *channel) fetchCovers(ctx context.Context, p *billing.Payment) error {
	if c.National == nil || p.Method != billing.PayInsurance {
		return nil
	}
	o, wanted := provider.Order{}, false
	in := service.ListedCovers{Number: p.Number}
	err := connect.View(ctx, c.Store, c.Engine, func(r protocol.Reader) (err error) {
		if wanted, err = c.books.BridgeNeedsCovers(r, c.Roster, p); err != nil {
			return err
		}
		if !wanted {
			return nil
		}
		if in.Answer.SentAs, err = identityToSend(r, p.Person); err != nil {
			return err
		}
		return c.describeBill(r, p, &o)
	})
	if err != nil {
		return err
	}
	if !wanted {
		return nil
	}
	queries, cancel := context.WithTimeout(ctx, callTimeout/3) // the bridge's two calls share ctx
	defer cancel()
	diseases, err := c.chronicCovers(queries, &o)
	noteCovers(&in.Answer, diseases, err, c.Now())
	return c.do(ctx, service.ActCovers, in)
}

func (c *channel) chronicCovers(ctx context.Context, o *provider.Order) ([]nhsa.Disease, error) {
	e := &o.Encounter
	who := nhsa.Caller{Kiosk: true, Institution: e.InstitutionCode, InstitutionName: e.InstitutionName}
	coverage, err := c.National.Identify(ctx, who, o.Payer)
	if err != nil {
		return nil, err
	}
	return c.National.ChronicCovers(ctx, nhsa.Visit{Caller: who, Coverage: coverage}, e.At)
}
