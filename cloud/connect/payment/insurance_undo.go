package payment

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"xiangyi/cloud/connect/payment/nhsa"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

// errInDoubt holds a claim up until the platform or finance staff say that no settlement stands.
var errInDoubt = protocol.Refuse("in-doubt", "有一笔医保结算结果不明，请财务在“对账差异”里处理")

// undo clears what an interrupted or unwanted attempt left at the platform.
func (j *claimant) undo(ctx context.Context) error {
	switch stage := j.claim.Stage; {
	case stage == service.ClaimRegistering: // cancelling needs the platform's ID, which staff can look up there
		left := service.Difference{Type: service.LeftRegistered, Number: care.ID(j.visit().Number), Order: j.payment.Order}
		if err := j.flag(ctx, left); err != nil {
			return err
		}
	case stage == service.ClaimSettling:
		if err := j.reverseSettlement(ctx); err != nil {
			return err
		}
	case stage == service.ClaimRegistered, stage == service.ClaimEstimated && !j.payment.Open():
		if err := j.withdraw(ctx); provider.IsUnknown(err) {
			return err
		}
	default:
		return nil
	}
	var step service.ClaimStep
	if p := &j.payment; p.EstimateOf != "" && !p.Open() { // nothing else is left to do, so one Change ends both
		step.Payment = &service.Result{Number: p.Number, Method: p.Method, State: billing.PaymentClosed}
	}
	return j.save(ctx, service.ClaimClear, "", step)
}

// withdraw takes back the fee lines and the registration. Both name what they cancel, so a repeat is at worst refused.
func (j *claimant) withdraw(ctx context.Context) error {
	if err := j.National.WithdrawFees(ctx, j.visit()); provider.IsUnknown(err) {
		return err
	}
	return j.National.Unregister(ctx, j.visit())
}

// reverseSettlement returns nil once no settlement can stand. Errors are free text, so a refused reversal proves
// nothing. A cancelled registration does, and it also defeats a settlement request that is still on its way.
func (j *claimant) reverseSettlement(ctx context.Context) error {
	message := j.claim.Message
	err := j.National.Reverse(ctx, j.visit(), nhsa.Settle, message)
	if provider.IsUnknown(err) {
		return err
	}
	if err == nil {
		if err := j.reach(ctx, service.ClaimRegistered); err != nil {
			return err
		}
		if err := j.withdraw(ctx); provider.IsUnknown(err) {
			return err
		}
		return nil
	}
	err = j.withdraw(ctx)
	refusal, refused := errors.AsType[*provider.Refusal](err)
	if !refused {
		return err
	}
	doubt, err := read(ctx, j.Config, service.DifferenceKind, service.DifferenceRef(service.InDoubt, care.ID(message)).ID)
	if err != nil || doubt.Note != "" { // finance staff have checked at the platform
		return err
	}
	doubt = service.Difference{
		Type: service.InDoubt, Number: care.ID(message), Order: j.payment.Order, Ours: j.payment.Fen,
		Detail: "mdtrt_id " + j.claim.Visit + ": " + refusal.Message,
	}
	if err := j.flag(ctx, doubt); err != nil {
		return err
	}
	return errInDoubt
}

// advanceCancellation cancels the settlement that a refund is of.
func (c *channel) advanceCancellation(ctx context.Context, at protocol.Ref) error {
	r, err := read(ctx, c.Config, billing.RefundKind, at.ID)
	if err != nil || !r.Active {
		return err
	}
	j, err := c.claimantOf(ctx, r.Payment)
	if err != nil || !j.payment.Direct {
		return err
	}
	if err := c.flagStalled(ctx, r.At, r.Number, r.Order, r.Fen); err != nil {
		return err
	}
	result := service.RefundResult{Number: r.Number, Method: r.Method, Fen: r.Fen}
	err = j.cancel(ctx)
	if refusal, ok := errors.AsType[*provider.Refusal](err); ok {
		words := strings.TrimPrefix(j.claim.Invalid+"。"+refusal.Message, "。")
		result.State, result.Detail = billing.RefundRefused, clip("setl_id "+j.claim.Settlement.ID+": "+words, 400)
		j.claim.Invalid = ""
		return j.save(ctx, service.ClaimSettled, "", service.ClaimStep{Refund: &result})
	}
	if err != nil {
		return err
	}
	if err := j.withdraw(ctx); provider.IsUnknown(err) {
		return err
	}
	result.State, result.At = billing.RefundDone, j.claim.Cancelled
	return report(ctx, c, service.ActRefunded, result)
}

func (j *claimant) cancel(ctx context.Context) error {
	c := &j.claim
	if c.Stage == service.ClaimCancelling {
		if err := j.reverseCancellation(ctx); err != nil {
			return err
		}
	}
	if c.Stage == service.ClaimCancelled {
		return nil
	}
	if c.Invalid != "" {
		return &provider.Refusal{Code: "invalid-reply", Message: "撤销已冲正，原结算仍然有效"}
	}
	request, err := j.National.Cancel(ctx, j.visit(), nhsa.Settlement(c.Settlement))
	if err != nil {
		return err
	}
	back, err := send(ctx, j, service.ClaimCancelling, request)
	if invalid, ok := errors.AsType[*nhsa.InvalidReply](err); ok {
		c.Invalid = invalid.Words
		if err := j.save(ctx, service.ClaimCancelling, request.ID, service.ClaimStep{}); err != nil {
			return err
		}
		return j.cancel(ctx) // reverses it, and stops
	}
	if err != nil {
		return err
	}
	c.Cancellation, c.Cancelled = back.ID, cmp.Or(back.At, j.Now())
	return j.save(ctx, service.ClaimCancelled, request.ID, service.ClaimStep{})
}

// reverseCancellation returns nil once the settlement is known to stand again.
func (j *claimant) reverseCancellation(ctx context.Context) error {
	err := j.National.Reverse(ctx, j.visit(), nhsa.Cancel, j.claim.Message)
	if declined(err) {
		var stands bool
		stands, err = j.National.Stands(ctx, j.visit(), j.claim.Settlement.ID)
		if _, final := finalAnswer(err); final || err == nil && !stands {
			return &provider.Refusal{Code: "in-doubt", Message: "撤销没有应答，冲正也未获确认。请到医保平台核实这笔结算是否已经撤销"}
		}
	}
	if err != nil {
		return err
	}
	return j.reach(ctx, service.ClaimSettled)
}
