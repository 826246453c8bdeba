package payment

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

// actionsSince counts the county's Changes by action.
func (c *clinic) actionsSince(after protocol.Cursor) map[protocol.ActionName]int {
	items, err := c.county.Model.Next(c.t.Context(), after, 1000, nil)
	must(c.t, err)
	counts := map[protocol.ActionName]int{}
	for _, it := range items {
		counts[it.Change.Action]++
	}
	return counts
}

func TestDraftEstimateIsAnsweredAndClosedWithinTheClaimsSteps(t *testing.T) {
	c := newVisit(t)
	before := c.county.Model.Last()
	c.station.Do(villageDoctor, "counter.estimate", c.with(billing.Tender{}))
	c.run()
	c.station.Look(func(r protocol.Reader) error {
		e, err := billing.ReadEstimate(r, c.sale.Sale.Visit)
		must(t, err)
		if e.State != billing.EstimateReady || e.Fund == 0 {
			t.Errorf("the counter shows %+v", e)
		}
		p, err := care.ReadOrNone(r, billing.PaymentKind, ref(billing.KindPayment, e.ID).ID)
		if p.State != billing.PaymentClosed || p.Active {
			t.Errorf("its payment is %+v", p)
		}
		return err
	})
	if got := c.actionsSince(before); got[service.ActClaim] != 4 || got[service.ActResult] != 0 {
		t.Errorf("Changes: %v", got)
	}
	c.agrees()
}

func TestUploadTakesOneStepMoreThanItHasParts(t *testing.T) {
	c := newClinic(t)
	before := c.county.Model.Last()
	c.sell(c.sale)
	c.confirm(c.estimate())
	if parts, steps := len(c.Books().Sales), c.actionsSince(before)[service.ActUpload]; parts != 2 || steps != 3 {
		t.Errorf("%d parts in %d steps, want 2 in 3", parts, steps)
	}
}

// queueSales leaves the uploads of several paid sales, of two parts each, to be sent.
func (c *clinic) queueSales(n int) {
	for i := range n {
		s := newSale(i+1, 2100)
		s.Sale.Person, s.Sale.Paid = c.patient.ID, billing.SoldCash
		c.sell(s)
	}
	c.Settle()
	c.Advance(unpaidWait + time.Hour)
	c.channels = []*channel{c.uploads}
}

func TestStepsOfConcurrentUploadsShareAChange(t *testing.T) {
	c := newClinic(t)
	c.queueSales(3)
	uploads := collect[service.Upload](t, c.county.Model, service.KindUpload, "active", "true")
	for _, stale := range []int{-1, 0} { // the index of the upload whose step is out of date
		before := c.county.Model.Last()
		errs := make([]error, len(uploads))
		synctest.Test(t, func(t *testing.T) {
			var steps stepWriter
			var work sync.WaitGroup
			steps.addJobs(len(uploads))
			for i := range uploads {
				if i != stale {
					uploads[i].Value.Step++
				}
				work.Go(func() {
					errs[i] = steps.write(t.Context(), &c.uploads.Config, service.UploadStep{Upload: uploads[i].Value})
				})
			}
			work.Wait()
		})
		for i, err := range errs {
			if (err != nil) != (i == stale) {
				t.Errorf("upload %d of %d, of which %d is stale: %v", i, len(errs), stale, err)
			}
		}
		if changes := c.actionsSince(before)[service.ActUpload]; stale < 0 && changes != 1 {
			t.Errorf("three steps took %d Changes", changes)
		}
	}
}

func TestCrashAtEachSharedStepUploadsEveryPartOnce(t *testing.T) {
	for fatal := 1; fatal <= 3; fatal++ {
		c := newClinic(t)
		c.queueSales(3)
		ctx, crash := context.WithCancel(t.Context())
		var steps atomic.Int32
		engine, err := care.NewEngine(crashingStore{c.county.Model, func() {
			if int(steps.Add(1)) == fatal {
				crash()
			}
		}}, care.InCounty, nil, c.uploads.Roster)
		must(t, err)
		engine, c.uploads.Engine = c.uploads.Engine, engine
		if err := c.uploads.poll(ctx); !errors.Is(err, context.Canceled) {
			t.Fatalf("step %d: the poll ended with %v", fatal, err)
		}
		crash()
		c.uploads.Engine = engine
		c.run()
		if active := collect[service.Upload](t, c.county.Model, service.KindUpload, "active", "true"); len(active) != 0 {
			t.Errorf("step %d: %d uploads are unfinished", fatal, len(active))
		}
		got := uploaded(c.Books())
		if len(slices.Compact(slices.Clone(got))) != len(got) {
			t.Errorf("step %d: the platform has a code twice: %v", fatal, got)
		}
		// A part that was announced and never sent cannot be deleted, and goes to finance staff.
		if parked := len(c.differences()); parked == 0 && len(got) != 9 {
			t.Errorf("step %d: the platform has only %v", fatal, got)
		}
	}
}

// crashingStore calls before ahead of each write, and writes nothing once the context has ended.
type crashingStore struct {
	protocol.Store
	before func()
}

func (s crashingStore) Do(ctx context.Context, o protocol.Order, act func(protocol.Tx) error) (protocol.Change, error) {
	if s.before(); ctx.Err() != nil {
		return protocol.Change{}, ctx.Err()
	}
	return s.Store.Do(ctx, o, act)
}
