package payment

import (
	"context"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

// estimateDraft answers a billing.EstimateRequest and closes its payment, which withdraws the registration: the sale may
// never be made, and if it is, it brings its own claim.
func (j *claimant) estimateDraft(ctx context.Context) error {
	p := &j.payment
	o, wanted := provider.Order{}, false
	err := connect.View(ctx, j.Store, j.Engine, func(r protocol.Reader) error {
		e, err := billing.ReadEstimate(r, p.EstimateOf)
		if err != nil {
			return err
		}
		if wanted = e != nil && e.ID == p.Number; !wanted {
			return nil
		}
		if err := j.noteIdentity(r); err != nil {
			return err
		}
		return j.describeOrder(r, p, e.Order, &o)
	})
	if _, unavailable := protocol.AsRefusal(err); unavailable {
		return j.move(ctx, p, service.Result{State: billing.PaymentClosing, Cause: service.CauseUnavailable})
	}
	if err != nil {
		return err
	}
	if !wanted {
		return j.move(ctx, p, service.Result{State: billing.PaymentClosing, Cause: billing.CauseSuperseded})
	}
	if o.Encounter.ID == "" {
		return nil // the note travels on another lane
	}
	if j.claim.Stage == service.ClaimClear {
		if err := j.estimate(ctx, &o); err != nil {
			return err
		}
	}
	if j.claim.Stage != service.ClaimEstimated {
		return nil
	}
	return j.move(ctx, p, j.draftResult()) // the claim may have been stored without it
}

// draftResult answers a draft's estimate. It is stored with the claim's step, which saves a Change.
func (j *claimant) draftResult() service.Result {
	result := j.result(billing.PaymentClosing)
	result.Cause = billing.CauseEstimated
	return result
}
