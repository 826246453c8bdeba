package payment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/aggregate"
)

const (
	kindMonthEntry      protocol.Kind = "pay-month-entry"
	kindMonthTotal      protocol.Kind = "pay-month-total"
	kindMonthCheckpoint protocol.Kind = "pay-month-checkpoint"
	kindStationSync     protocol.Kind = "pay-station-sync"

	// aggregateInterval lets one Change count the dozen visits that a busy county has in that time.
	aggregateInterval = time.Minute
	// staleAfter is how far a station's uploads may lag before the running month names it: three health reports.
	staleAfter = 15 * time.Minute
	feedBatch  = 4096
	// A transaction, which other writers wait for, takes at most maxSteps. It keeps room for the totals of one more
	// order and for the checkpoint.
	maxSteps       = 64
	reservedWrites = 16
)

// monthEntry is what an order, claim or daily close has added to the totals, so that counting it again adds only the
// difference. ID: the order's, or care.OrderID of the other record.
type monthEntry struct {
	Lines   monthLines    `json:"lines,omitempty"`
	Tallies tallies       `json:"tallies,omitempty"`
	Sales   []care.ID     `json:"sales,omitempty"`
	Keys    []string      `json:"keys,omitempty"` // indexed: monthFigure.key of the figures that it is part of
	At      time.Time     `json:"at,omitzero"`    // of its first line, for the order of rows
	Rest    protocol.Rest `json:",unknown"`
}

var (
	monthEntryKind = care.Declare[monthEntry](kindMonthEntry, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	monthEntriesByKey = monthEntryKind.Index(protocol.Index{Name: "keys", Fields: []string{"keys[]"}, Time: "at"})
)

// monthTotal sums one site's entries of a month, or of a day. Month then holds the date, also in the lines.
type monthTotal struct {
	Month string        `json:"month"`
	Lines monthLines    `json:"lines,omitempty"`
	Rest  protocol.Rest `json:",unknown"`
}

var (
	monthTotalKind = care.Declare[monthTotal](kindMonthTotal, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	monthTotalsByMonth = monthTotalKind.Index(protocol.Index{Name: "month", Fields: []string{"month"}})
)

// stationSync says that the totals have all that a station recorded before a month. ID: the site.
type stationSync struct {
	Before string        `json:"before,omitempty"` // empty: unknown
	Stale  bool          `json:"stale,omitzero"`   // it lags by more than staleAfter, or has not reported
	Rest   protocol.Rest `json:",unknown"`
}

var (
	stationSyncKind = care.Declare[stationSync](kindStationSync, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	allStationSyncs = stationSyncKind.Index(protocol.Index{Name: "all"})
)

// monthCheckpoint is how far the county's feed is counted.
type monthCheckpoint struct {
	Cursor  protocol.Cursor `json:"cursor"`
	Tallied protocol.Cursor `json:"tallied,omitzero"` // how far the tallies are counted
	Through time.Time       `json:"through,omitzero"` // what follows Cursor arrived no earlier
	Behind  bool            `json:"behind,omitzero"`  // the feed had more
	Rest    protocol.Rest   `json:",unknown"`
}

var monthCheckpointKind = care.Declare[monthCheckpoint](kindMonthCheckpoint, protocol.ClassInternal, protocol.RetainClinical,
	care.Kind{Decider: care.Finance})

const monthCheckpointID care.ID = "county"

// Aggregator keeps the totals of the month's table on the county's leader. It reads the feed from its beginning, so
// money counts whenever it arrives. It can be stopped anywhere.
type Aggregator struct {
	Store protocol.Store
	// Synced lists the stations, each with the time before which the county has all its Changes. Zero is unknown.
	Synced func(protocol.Reader) (map[protocol.Site]time.Time, error)
}

func (a *Aggregator) job() aggregate.Job {
	return aggregate.Job{
		Store:    a.Store,
		Service:  "payment",
		Interval: aggregateInterval,
		Stalled:  "收费月报的统计已停止更新，请查看日志",
	}
}

// Run counts until the context ends.
func (a *Aggregator) Run(ctx context.Context, log *slog.Logger) { a.job().Run(ctx, log, a.CatchUp) }

// CatchUp counts what the feed holds now. With nothing to count, it writes only at the turn of a day.
func (a *Aggregator) CatchUp(ctx context.Context) error {
	var at monthCheckpoint
	var now time.Time
	var synced []monthStep
	err := a.Store.View(ctx, func(r protocol.Reader) (err error) {
		now = r.Now()
		if at, err = care.ReadOrNone(r, monthCheckpointKind, monthCheckpointID); err != nil {
			return err
		}
		synced, err = a.syncSteps(r) // before the feed's end is read, so that the feed holds what they promise
		return err
	})
	if err != nil {
		return fmt.Errorf("read the month's checkpoint: %w", err)
	}
	for end := a.Store.Last(); ; {
		saved := at
		steps, err := a.gather(ctx, &at, end, now)
		if err != nil {
			return fmt.Errorf("gather the month's entries: %w", err)
		}
		at.Tallied = at.Cursor
		if at.Behind = at.Cursor < end; !at.Behind {
			steps, at.Through = append(steps, synced...), now
		}
		if len(steps) > 0 || at.Behind || saved.Behind || dayOf(saved.Through) != dayOf(at.Through) {
			err = a.commit(ctx, steps, &at)
		}
		if err != nil || !at.Behind {
			return err
		}
	}
}

func (a *Aggregator) syncSteps(r protocol.Reader) (steps []monthStep, _ error) {
	stations, err := a.Synced(r)
	if err != nil {
		return nil, err
	}
	for site, through := range stations {
		old, err := care.ReadOrNone(r, stationSyncKind, care.ID(site))
		if err != nil {
			return nil, err
		}
		next := stationSync{Before: old.Before, Stale: through.Before(r.Now().Add(-staleAfter))}
		if !through.IsZero() {
			next.Before = monthOf(through)
		}
		if next.Before != old.Before || next.Stale != old.Stale {
			steps = append(steps, func(u *monthUpdate) error { return putCounted(u, stationSyncKind, care.ID(site), &next) })
		}
	}
	return steps, nil
}

// gather moves the checkpoint over a batch of the feed, and gives a step for each order and close that it touches.
func (a *Aggregator) gather(
	ctx context.Context, at *monthCheckpoint, end protocol.Cursor, now time.Time,
) (steps []monthStep, _ error) {
	if at.Cursor >= end {
		return nil, nil
	}
	items, err := a.Store.Next(ctx, at.Cursor, feedBatch, nil)
	if err != nil {
		return nil, err
	}
	sales := map[care.ID][]care.ID{}
	err = a.Store.View(ctx, func(r protocol.Reader) error {
		for i := range items {
			c := &items[i].Change
			if at.Cursor = items[i].Cursor; c.Site == protocol.County {
				at.Through = care.DateOfChange(c, now)
			}
			for n := range c.Writes {
				source, sale, err := sourceOf(r, c.Writes[n].Ref)
				if err != nil {
					return err
				}
				if _, seen := sales[source]; !seen && source.Valid() {
					arrived := at.Through
					steps = append(steps, func(u *monthUpdate) error { return u.recount(source, sales[source], arrived) })
				}
				sales[source] = append(sales[source], sale...)
			}
		}
		return nil
	})
	return steps, err
}

// orderEntry is what the count needs of a sale, payment or refund. Their other fields share names but not types.
type orderEntry struct {
	Order care.ID `json:"order"`
	Of    care.ID `json:"of"` // set on a return
}

// sourceOf names the entry that a write may change, or "". It also gives the written record if that is a sale.
func sourceOf(r protocol.Reader, written protocol.Ref) (source care.ID, sale []care.ID, _ error) {
	switch written.Kind {
	case KindClose, KindClaim:
		return care.OrderID(written), nil, nil
	case billing.KindOrder:
		return written.ID, nil, nil
	case billing.KindSale, billing.KindPayment, billing.KindRefund:
		record, err := care.ReadOrNone(r, care.As[orderEntry](written.Kind), written.ID)
		if written.Kind == billing.KindSale && record.Of == "" {
			sale = []care.ID{written.ID}
		}
		return record.Order, sale, err
	}
	return "", nil, nil
}

// commit runs the steps in as many Changes as they need. The last one holds the checkpoint.
func (a *Aggregator) commit(ctx context.Context, steps []monthStep, at *monthCheckpoint) error {
	steps = append(steps, func(u *monthUpdate) error { return putCounted(u, monthCheckpointKind, monthCheckpointID, at) })
	return aggregate.Commit(ctx, a.job(), steps, func(tx protocol.Tx, steps []monthStep) (done int, _ error) {
		u := monthUpdate{tx: tx}
		for ; done < min(len(steps), maxSteps) && u.writes+reservedWrites < protocol.MaxWrites; done++ {
			err := steps[done](&u)
			if errors.Is(err, errChangeFull) {
				break
			}
			if err != nil {
				return done, err
			}
		}
		return done, nil
	})
}

// errChangeFull puts off to the next Change an order whose payments spread over many days.
var errChangeFull = errors.New("no room in this Change")

// monthStep is idempotent.
type monthStep func(*monthUpdate) error

// monthUpdate changes entries and their totals in one Change.
type monthUpdate struct {
	tx     protocol.Tx
	writes int
}

// putCounted writes a record and counts it towards the Change's limit.
func putCounted[T any](u *monthUpdate, c care.Collection[T], id care.ID, record *T) error {
	u.writes++
	return care.Put(u.tx, c, id, record)
}

// recount adds the change in a source's lines to its entry and to the totals.
func (u *monthUpdate) recount(source care.ID, sales []care.ID, arrived time.Time) error {
	entry, err := care.ReadOrNone(u.tx, monthEntryKind, source)
	if err != nil {
		return err
	}
	known := len(entry.Sales)
	for _, id := range sales {
		if !slices.Contains(entry.Sales, id) {
			entry.Sales = append(entry.Sales, id)
		}
	}
	changes, tallied, err := linesOf(u.tx, source, entry.Sales)
	if err != nil {
		return err
	}
	moved := slices.Clone(tallied)
	for _, t := range entry.Tallies {
		moved.add(t, -1)
	}
	for _, l := range entry.Lines {
		l.Fen, l.Late = -l.Fen, 0
		changes.add(l)
	}
	if len(changes)+len(moved) == 0 && len(entry.Sales) == known {
		return nil
	}
	totals := map[care.ID]*monthTotal{}
	for _, l := range entry.apply(changes, arrived, u.tx.Now()) {
		id := care.ID(l.Month + "." + string(l.Site))
		if totals[id] == nil {
			total, err := care.ReadOrNone(u.tx, monthTotalKind, id)
			if err != nil {
				return err
			}
			total.Month, totals[id] = l.Month, &total
		}
		totals[id].Lines.add(l)
	}
	if u.writes > 0 && u.writes+len(totals)+len(moved) >= protocol.MaxWrites {
		return errChangeFull
	}
	for id, total := range totals {
		if err := putCounted(u, monthTotalKind, id, total); err != nil {
			return err
		}
	}
	for _, t := range moved {
		if err := u.addTally(t); err != nil {
			return err
		}
	}
	entry.Keys, entry.Tallies = figureKeys(entry.Lines), tallied
	return putCounted(u, monthEntryKind, source, &entry)
}

// apply adds changes to the lines, and gives what they add to the totals of their months and days.
func (e *monthEntry) apply(changes monthLines, arrived, now time.Time) (added monthLines) {
	for _, l := range changes {
		if l.Counted = now; monthOf(arrived) > l.Month {
			l.Late = l.Fen
		}
		e.Lines.add(l)
		e.At = cmp.Or(e.At, l.At)
		day := l.day()
		l.At, l.Counted = time.Time{}, time.Time{}
		added.add(l)
		if day != "" {
			l.Month, l.Late = day, 0
			added.add(l)
		}
	}
	return added
}
