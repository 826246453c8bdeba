package payment

import (
	"context"
	"fmt"
	"time"

	"xiangyi/cloud/connect/payment/nhsa"
	"xiangyi/protocol/care"
	service "xiangyi/protocol/care/service/visits/payment"
)

// maxDiscrepancies bounds the rows that one difference stores.
const maxDiscrepancies = 100

// bookedEntry is a settlement or cancellation with the payment that it belongs to.
type bookedEntry struct {
	nhsa.Entry
	payment care.ID
}

func entryOf(c *service.Claim, cancelled bool) bookedEntry {
	s := &c.Settlement
	e := nhsa.Entry{
		ID:           s.ID,
		Visit:        c.Visit,
		Person:       c.Insured,
		Total:        s.Total,
		Fund:         s.Fund,
		Account:      s.Account,
		Cash:         s.Cash,
		Cancellation: cancelled,
	}
	if cancelled {
		e.ID = c.Cancellation
	}
	return bookedEntry{e, c.Number}
}

// flagTotals lists totals that differ, with the entries that the platform finds to differ. If that comparison fails,
// the totals are listed all the same.
func (c *channel) flagTotals(
	ctx context.Context, d service.Difference, g nhsa.Group, day time.Time, groups map[nhsa.Group]*daySums,
) error {
	var entries []nhsa.Entry
	payments := map[string]care.ID{} // by mdtrt_id
	for other, sums := range groups {
		if other.Institution != g.Institution || other.Clearer != g.Clearer {
			continue
		}
		for _, e := range sums.entries {
			entries, payments[e.Visit] = append(entries, e.Entry), e.payment
		}
	}
	found, err := c.National.CompareEntries(ctx, g, day, entries)
	switch {
	case err != nil:
		d.Detail += "。明细对账没有完成：" + explain(err)
	case len(found) == 0:
		d.Detail += "。明细对账没有发现不一致的结算"
	case len(found) > maxDiscrepancies:
		d.Detail += fmt.Sprintf("。%d 笔明细不一致，下面是前 %d 笔", len(found), maxDiscrepancies)
	}
	for _, row := range found[:min(len(found), maxDiscrepancies)] {
		d.Entries = append(d.Entries, service.DifferingEntry{
			Settlement: row.ID,
			Visit:      row.Visit,
			Message:    row.Message,
			Result:     row.Result,
			Memo:       row.Memo,
			Payment:    payments[row.Visit],
		})
	}
	d.Method = c.account()
	return c.do(ctx, service.ActFlag, service.Finding{Difference: d})
}
