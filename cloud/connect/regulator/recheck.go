package regulator

import (
	"context"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

// A period is compared every night for a month, then monthly until it is a year old, and quarterly after that.
const (
	monthDays   = 31
	quarterDays = 3 * monthDays
	yearDays    = 366
)

func dueForComparison(ageDays int) bool {
	if ageDays > yearDays {
		return ageDays%quarterDays == 0
	}
	return ageDays <= monthDays || ageDays%monthDays == 0
}

// retentionOf is how long the records of a class are kept. Their lawful destruction must not correct a period.
func retentionOf(class string) protocol.Retention {
	if class == "satisfaction" {
		return protocol.RetainOperational
	}
	return protocol.RetainClinical
}

// recheck queues the periods that have changed since they were queued. Comparing rows finds every
// cause of a change, such as a late station, a return or a correction, without a rule for each.
func (p *Pusher) recheck(ctx context.Context) error {
	var batches []care.Found[subscribers.Batch]
	q := subscribers.BatchesBySubscriber.Where(p.Subscriber)
	if err := p.Store.View(ctx, func(r protocol.Reader) (err error) {
		batches, err = care.All(r, subscribers.BatchKind, q)
		return err
	}); err != nil {
		return err
	}
	for _, queued := range batches {
		b := queued.Value
		until, _ := time.ParseInLocation(time.DateOnly, b.Until, care.Zone) // due has written it
		age := int(p.Now().Sub(until).Hours() / 24)
		from, _ := time.ParseInLocation(time.DateOnly, b.From, care.Zone)
		expired := !p.Now().Before(retentionOf(b.Class).KeptUntil(from))
		if b.Digest == "" || expired || age > yearDays && !dueForComparison(age) {
			continue
		}
		if err := p.describe(ctx, &b, dueForComparison(age)); err != nil {
			return err
		}
		if b.Digest == queued.Value.Digest && slices.Equal(b.Unsynced, queued.Value.Unsynced) {
			continue
		}
		if err := p.requeue(ctx, queued.Ref, queued.Head().Rev, &b); err != nil {
			return err
		}
	}
	return nil
}

// requeue writes a batch again, so that it is pushed anew. It leaves one alone that has changed since it was read,
// which is queued already.
func (p *Pusher) requeue(ctx context.Context, ref protocol.Ref, read protocol.Rev, b *subscribers.Batch) error {
	_, err := p.Store.Do(ctx, progress, func(tx protocol.Tx) error {
		heads, err := tx.Heads(ref)
		if err != nil {
			return err
		}
		if heads[0] != read {
			return nil
		}
		return care.Put(tx, subscribers.BatchKind, ref.ID, b)
	})
	return err
}

// describe renews a batch's stations and, if they have changed or read is set, its digest.
func (p *Pusher) describe(ctx context.Context, b *subscribers.Batch, read bool) (err error) {
	before := b.Unsynced
	if b.Unsynced, err = p.Unsynced.List(ctx, wanted(b)); err != nil {
		return err
	}
	// A station that has synced a period stays so. One reset clock would otherwise repeat a year of pushes.
	if b.Digest != "" {
		b.Unsynced = slices.DeleteFunc(b.Unsynced, func(site protocol.Site) bool { return !slices.Contains(before, site) })
	}
	if !read && slices.Equal(before, b.Unsynced) {
		return nil
	}
	s, err := fetch(ctx, p.Engine, p.Dir, progress.Actor.ID, wanted(b)) // the county's own read, which discloses nothing
	if _, refused := protocol.AsRefusal(err); refused {
		return nil // sending finds that out too
	}
	if err != nil {
		return err
	}
	if !s.Current {
		b.Digest = s.sum()
	}
	return s.file.Close()
}
