package payment

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

const (
	minInterval   = 2 * time.Second
	maxInterval   = 10 * time.Minute
	callTimeout   = 20 * time.Second
	parallelCalls = 8 // to one provider
	stalledAfter  = 72 * time.Hour
)

// job schedules one revision of an active record.
type job struct {
	ref         protocol.Ref
	rev         protocol.Rev
	since, next time.Time
	problem     error // of the last attempt
}

// revisesItself reports a job whose failed attempts write to its record, which must not restart its back-off.
func (j *job) revisesItself() bool { return j.ref.Kind == service.KindUpload && j.problem != nil }

// poll advances every record that is due. New revisions go first; the others wait a tenth of their age between calls.
func (c *channel) poll(ctx context.Context) error {
	var first error
	for began := c.Now(); ctx.Err() == nil; {
		due, err := c.due(ctx, began)
		c.reportBacklog(ctx)
		if err != nil || len(due) == 0 {
			return cmp.Or(err, first)
		}
		due = due[:min(len(due), 8*parallelCalls)] // then look again: a payer may be waiting for a QR code
		errs, slots := make([]error, len(due)), make(chan struct{}, parallelCalls)
		var calls sync.WaitGroup
		c.steps.addJobs(len(due))
		for i, j := range due {
			slots <- struct{}{}
			calls.Go(func() {
				defer func() { <-slots }()
				defer c.steps.addJobs(-1)
				errs[i] = c.attempt(ctx, j)
				j.next = c.Now().Add(min(max(c.Now().Sub(j.since)/10, minInterval), maxInterval))
			})
		}
		calls.Wait()
		first = cmp.Or(first, cmp.Or(errs...))
	}
	return ctx.Err()
}

// nextPoll is the time from a poll until the first job is due.
func (c *channel) nextPoll(failure error) time.Duration {
	if failure != nil { // the jobs may not have been listed
		return minInterval
	}
	wait := connect.MaxWait
	for _, j := range c.jobs {
		wait = min(wait, j.next.Sub(c.Now()))
	}
	return max(wait, minInterval)
}

// active selects the channel's unfinished records of one of its kinds.
func (c *channel) active(kind protocol.Kind) protocol.Query {
	switch kind {
	case billing.KindPayment:
		return billing.PaymentsByActive.Where(string(c.method), "true")
	case billing.KindRefund:
		return billing.RefundsByActive.Where(string(c.method), "true")
	case service.KindMandate:
		return service.MandatesByActive.Where(string(c.method), "true")
	case service.KindFiling:
		return service.FilingsByActive.Where("true")
	}
	return service.UploadsByActive.Where("true")
}

func (c *channel) due(ctx context.Context, now time.Time) (due []*job, err error) {
	jobs := map[protocol.Ref]*job{}
	err = connect.View(ctx, c.Store, c.Engine, func(r protocol.Reader) error {
		for _, kind := range c.kinds {
			for rec, err := range care.Every(r, c.active(kind).Unopened()) {
				if err != nil {
					return err
				}
				j := c.jobs[rec.Ref]
				if j == nil || j.rev != rec.Head().Rev && !j.revisesItself() {
					j = &job{ref: rec.Ref, rev: rec.Head().Rev, since: now}
				}
				j.rev = rec.Head().Rev
				if jobs[rec.Ref] = j; !j.next.After(now) {
					due = append(due, j)
				}
			}
		}
		return nil
	})
	c.jobs = jobs
	slices.SortStableFunc(due, func(a, b *job) int { return a.next.Compare(b.next) })
	return due, err
}

func (c *channel) advance(ctx context.Context, at protocol.Ref) error {
	if c.provider == nil {
		return c.advanceNational(ctx, at)
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	switch at.Kind {
	case billing.KindPayment:
		return c.advanceTrade(ctx, at)
	case billing.KindRefund:
		return c.advanceRefund(ctx, at)
	}
	return c.advanceMandate(ctx, at)
}

// advanceNational makes several calls in a row. Their client limits each, and the first failure ends the attempt.
func (c *channel) advanceNational(ctx context.Context, at protocol.Ref) error {
	switch at.Kind {
	case billing.KindPayment:
		return c.advanceClaim(ctx, at)
	case billing.KindRefund:
		return c.advanceCancellation(ctx, at)
	case service.KindFiling:
		return c.advanceFiling(ctx, at)
	}
	return c.advanceUpload(ctx, at)
}

// flagStalled brings a transaction before a person if its outcome stays unknown.
func (c *channel) flagStalled(ctx context.Context, since time.Time, number, order care.ID, fen care.Fen) error {
	if c.Now().Sub(since) < stalledAfter {
		return nil
	}
	return c.flag(ctx, service.Difference{Type: service.Stalled, Number: number, Order: order, Ours: fen})
}
