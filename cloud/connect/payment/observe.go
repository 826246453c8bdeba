package payment

import (
	"context"

	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/cloud/connect/traffic"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/operations/delivery"
	service "xiangyi/protocol/care/service/visits/payment"
)

// system names the provider in the integration console.
func (c *channel) system() care.ID { return "payment." + care.ID(c.method) }

// attempt advances a job, and logs the call that it made.
func (c *channel) attempt(ctx context.Context, j *job) error {
	ctx, end := traffic.Begin(ctx, traffic.Entry{
		Message: delivery.Message{System: c.system(), Matter: j.ref.Kind, ControlID: string(j.ref.ID)}, Key: j.rev.String(),
	})
	problem := c.advance(ctx, j.ref)
	if traffic.Captured(ctx) {
		end("", problem)
	}
	return j.noteProblem(problem)
}

// noteProblem keeps an attempt's outcome, and returns it for the log unless it repeats a refusal. Only a person can end a
// refusal, and the backlog shows it until then.
func (j *job) noteProblem(problem error) error {
	before, wasRefused := protocol.AsRefusal(j.problem)
	now, isRefused := protocol.AsRefusal(problem)
	j.problem = problem
	if wasRefused && isRefused && before.Code == now.Code {
		return nil
	}
	return problem
}

// reportBacklog counts the jobs that fail. The others wait for a payer, not for the provider.
func (c *channel) reportBacklog(ctx context.Context) {
	q := delivery.Queue{System: c.system(), Title: service.MethodLabel(c.account())}
	if c.provider == nil {
		q.ID = q.System + "." + care.ID(c.kinds[0])
	}
	if c.kinds[0] == service.KindUpload {
		q.Title = "药品追溯码上传"
	}
	var problem error
	for _, j := range c.jobs {
		if j.problem == nil {
			continue
		}
		if q.Waiting++; problem == nil || j.since.Before(q.Oldest) {
			q.Oldest, problem = j.since, j.problem
		}
	}
	traffic.Report(ctx, q, problem)
}

func (c *channel) logNotification(ctx context.Context, event provider.Event, verified bool, err error) {
	m := delivery.Message{System: c.system(), Direction: delivery.Inbound, Type: "notify", Outcome: delivery.Succeeded}
	switch {
	case !verified:
		m.Outcome, m.Reason = delivery.Failed, "通知没有通过验签"
	case event.Payment != nil:
		m.Matter, m.ControlID = billing.KindPayment, event.Payment.Number
	case event.Refund != nil:
		m.Matter, m.ControlID = billing.KindRefund, event.Refund.Number
	}
	if verified && err != nil {
		m.Outcome, m.Reason, m.Detail = delivery.Failed, "通知没有入账", err.Error()
	}
	traffic.Note(ctx, traffic.Entry{Message: m, Key: m.ControlID})
}
