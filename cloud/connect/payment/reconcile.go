package payment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

const (
	billInterval = 30 * time.Minute
	billTimeout  = 2 * time.Minute
)

// reconcile compares every past day that has no final statement, and those that finance staff asked for.
func (c *channel) reconcile(ctx context.Context) error {
	days, first := c.openDays(ctx)
	for _, name := range days {
		day, err := time.ParseInLocation(time.DateOnly, name, care.Zone)
		if err != nil || c.Now().Before(c.billRetry[name]) {
			continue
		}
		if err = c.reconcileDay(ctx, day); err == nil {
			delete(c.billRetry, name)
			continue
		}
		c.billRetry[name] = c.Now().Add(billInterval)
		if !errors.Is(err, provider.ErrBillNotReady) {
			first = cmp.Or(first, fmt.Errorf("reconcile %s: %w", name, err))
		}
		if c.Now().After(day.AddDate(0, 0, 2)) {
			number := service.StatementRef(c.account(), name).ID
			first = cmp.Or(first, c.flag(ctx, service.Difference{Type: service.NoBill, Number: number, Day: name}))
		}
	}
	return first
}

// nextReconciliation follows the clock, by which days end and bills are asked for again.
func nextReconciliation(error) time.Duration { return connect.MaxWait }

// openDays begins with the day of the first attempt to pay by this method.
func (c *channel) openDays(ctx context.Context) (days []string, err error) {
	method, today := string(c.method), care.StartOfDay(c.Now())
	err = connect.View(ctx, c.Store, c.Engine, func(r protocol.Reader) error {
		first, used, err := care.One(r, billing.PaymentKind, billing.PaymentsByMethod.Where(method))
		if err != nil {
			return err
		}
		for back := 1; used && back <= service.BillDays; back++ {
			day := today.AddDate(0, 0, -back)
			s, err := care.ReadOrNone(r, service.StatementKind, service.StatementRef(c.account(), day.Format(time.DateOnly)).ID)
			if err != nil {
				return err
			}
			if !s.Final && !s.Again && !day.Before(care.StartOfDay(first.Value.At)) {
				days = append(days, day.Format(time.DateOnly))
			}
		}
		again, err := care.All(r, service.StatementKind, service.StatementsByAgain.Where(string(c.account()), "true"))
		for _, s := range again {
			days = append(days, s.Value.Day)
		}
		return err
	})
	slices.Sort(days)
	return days, err
}

func (c *channel) reconcileDay(ctx context.Context, day time.Time) error {
	if c.provider == nil {
		return c.compareTotals(ctx, day)
	}
	m := &matcher{channel: c, day: day, bills: map[int64]*bill{}}
	m.statement = service.Statement{Method: c.method, Day: day.Format(time.DateOnly), Final: day.Before(care.StartOfDay(c.Now()))}
	b, err := m.bill(ctx, day)
	if err != nil {
		return err
	}
	for at, amounts := range b.lines {
		if err := m.matchLine(ctx, b, at, amounts); err != nil {
			return err
		}
	}
	if err := m.matchBooks(ctx, b); err != nil {
		return err
	}
	return c.do(ctx, service.ActStatement, service.Reconciled{Statement: m.statement})
}
