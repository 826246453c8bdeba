package dashboard

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/aggregate"
)

const (
	interval    = 10 * time.Second
	lateAfter   = time.Hour // a Change that took longer to reach the county is late
	maxPending  = 4096      // records and days between checkpoints
	maxUnsaved  = 50_000    // Changes between checkpoints: what a new leader reads again
	maxSteps    = 128       // records and days in one transaction, which other writers wait for
	maxSeenDays = 20_000
)

// checkpoint is how far the feed is counted.
type checkpoint struct {
	Cursor protocol.Cursor `json:"cursor"`
	Clock  time.Time       `json:"clock,omitzero"`  // of the county's newest Change: what follows arrived no earlier
	Behind bool            `json:"behind,omitzero"` // the feed had more
	At     time.Time       `json:"at"`

	// Indicators is how far prescribing and doctors are counted. A new stored name has the feed counted again.
	Indicators protocol.Cursor `json:"indicators,omitzero"`
	Surveys    protocol.Cursor `json:"surveys,omitzero"` // likewise, for the topics of surveys

	Rest protocol.Rest `json:",unknown"`
}

// incomplete reports whether stored records are still being counted.
func (c *checkpoint) incomplete() bool { return c.Behind || c.At.IsZero() }

var checkpointKind = care.Declare[checkpoint](kindCheckpoint, protocol.ClassInternal, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})

const checkpointID care.ID = "county"

// Aggregator keeps the totals. It reads the county's feed from its beginning, so records count whenever they arrive.
// Every step is idempotent, so it can be stopped anywhere.
type Aggregator struct {
	Store   protocol.Store
	Sources Sources

	Prescribing *Prescribing // nil: the report has no prescribing indicators

	at       checkpoint
	unsaved  int
	seenDays map[stationDay]bool // nil until the checkpoint is loaded
	polled   feedEnd             // at the last call that counted everything
}

// feedEnd is where the feed ended at a time. It dates arrivals while the county makes no Change of its own.
type feedEnd struct {
	cursor protocol.Cursor
	at     time.Time
}

// step counts one record or marks one day.
type step func(*update) error

func (a *Aggregator) job() aggregate.Job {
	return aggregate.Job{
		Store:    a.Store,
		Service:  "dashboard",
		Interval: interval,
		Stalled:  "运营看板的统计已停止更新，请查看日志",
	}
}

// Run counts until the context ends.
func (a *Aggregator) Run(ctx context.Context, log *slog.Logger) { a.job().Run(ctx, log, a.CatchUp) }

// CatchUp counts what the feed holds now. It writes nothing if there is nothing to count.
func (a *Aggregator) CatchUp(ctx context.Context) (err error) {
	if a.seenDays == nil {
		a.seenDays = map[stationDay]bool{}
		err = a.Store.View(ctx, func(r protocol.Reader) (err error) {
			a.at, err = care.ReadOrNone(r, checkpointKind, checkpointID)
			return err
		})
		counted := a.at.Surveys
		if a.Prescribing != nil {
			counted = min(counted, a.at.Indicators)
		}
		if counted < a.at.Cursor {
			a.at.Cursor, a.at.Clock, a.at.Behind = counted, time.Time{}, true
		}
	}
	var now time.Time
	if err == nil {
		now, err = a.now(ctx)
	}
	end := a.Store.Last()
	for err == nil && a.at.Cursor < end {
		var steps []step
		steps, err = a.gather(ctx, end)
		if err == nil && (len(steps) > 0 || a.unsaved >= maxUnsaved || a.at.Behind || a.at.At.IsZero()) {
			a.at.Behind, a.unsaved = a.at.Cursor < end, 0
			a.at.Surveys = a.at.Cursor
			if a.Prescribing != nil {
				a.at.Indicators = a.at.Cursor
			}
			err = a.commit(ctx, steps)
		}
	}
	if err != nil {
		a.seenDays = nil
		return fmt.Errorf("aggregate: %w", err)
	}
	a.polled = feedEnd{end, now}
	return nil
}

func (a *Aggregator) now(ctx context.Context) (now time.Time, err error) {
	err = a.Store.View(ctx, func(r protocol.Reader) error {
		now = r.Now()
		return nil
	})
	return now, err
}

func (a *Aggregator) gather(ctx context.Context, end protocol.Cursor) (steps []step, err error) {
	now, err := a.now(ctx)
	if err != nil {
		return nil, err
	}
	seen := map[protocol.Ref]bool{}
	if len(a.seenDays) > maxSeenDays {
		clear(a.seenDays)
	}
	mark := func(day stationDay) {
		if !a.seenDays[day] {
			a.seenDays[day] = true
			steps = append(steps, func(u *update) error { return u.markDay(day) })
		}
	}
	var undated []upload // not known to be late; they arrived before the county's next Change, or before now
	arrivedBy := func(latest time.Time) {
		for _, u := range undated {
			u.day.unsure = latest.Sub(u.made) > lateAfter
			mark(u.day)
		}
		undated = undated[:0]
	}
	for a.at.Cursor < end && len(steps) < maxPending && a.unsaved < maxUnsaved {
		items, err := a.Store.Next(ctx, a.at.Cursor, 256, nil)
		if err != nil {
			return nil, err
		}
		a.unsaved += len(items)
		for i := range items {
			c := &items[i].Change
			a.at.Cursor = items[i].Cursor
			if c.Site == protocol.County {
				a.at.Clock = care.DateOfChange(c, now)
				arrivedBy(a.at.Clock)
			} else if day := a.dayOf(c, now); day.late {
				mark(day)
			} else {
				undated = append(undated, upload{day, care.DateOfChange(c, now)})
			}
			for n := range c.Writes {
				refs, err := a.affected(ctx, c.Writes[n].Ref)
				if err != nil {
					return nil, err
				}
				for _, ref := range refs {
					if seen[ref] {
						continue
					}
					if more := a.stepsFor(ref); len(more) > 0 {
						seen[ref], steps = true, append(steps, more...)
					}
				}
			}
		}
	}
	arrivedBy(now)
	return steps, nil
}

// upload is a station's Change.
type upload struct {
	day  stationDay
	made time.Time
}

func (a *Aggregator) stepsFor(ref protocol.Ref) (steps []step) {
	ofVisit := a.Prescribing != nil && slices.Contains(a.Prescribing.Kinds, ref.Kind)
	countedWithVisit := ofVisit && ref.Kind == chart.KindVisitNote
	if source := a.Sources[ref.Kind]; source != nil && !countedWithVisit {
		steps = append(steps, func(u *update) error { return u.recount(ref, source) })
	}
	if ofVisit {
		notes := a.Sources[chart.KindVisitNote]
		steps = append(steps, func(u *update) error { return u.recountPrescribing(ref, a.Prescribing, notes) })
	}
	return steps
}

// dayOf describes the Change at the cursor, which is late if even its earliest possible arrival is.
func (a *Aggregator) dayOf(c *protocol.Change, now time.Time) stationDay {
	made := care.DateOfChange(c, now).In(care.Zone)
	arrived := a.at.Clock
	if a.at.Cursor > a.polled.cursor && a.polled.at.After(arrived) {
		arrived = a.polled.at
	}
	return stationDay{site: c.Site, month: monthOf(made), day: made.Day(), late: arrived.Sub(made) > lateAfter}
}

// commit runs the steps in as many Changes as they need. The last one holds the checkpoint.
func (a *Aggregator) commit(ctx context.Context, steps []step) error {
	return aggregate.Commit(ctx, a.job(), steps, func(tx protocol.Tx, steps []step) (done int, _ error) {
		u := update{tx: tx, totals: map[care.ID]*total{}}
		for ; done < min(len(steps), maxSteps) && !u.full(); done++ {
			if err := steps[done](&u); err != nil {
				return done, err
			}
		}
		if done == len(steps) {
			a.at.At = tx.Now()
			if err := care.Put(tx, checkpointKind, checkpointID, &a.at); err != nil {
				return done, err
			}
		}
		return done, u.writeTotals()
	})
}
