package regulator

import (
	"context"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/subscribers"
)

// recheckDays is how long a period is compared every night, and how often after that.
const recheckDays = 31

// recheck queues the last year's periods that have changed since they were queued. Comparing rows finds every
// cause of a change, such as a late station, a return or a correction, without a rule for each.
func (p *Pusher) recheck(ctx context.Context, store protocol.Store) error {
	var batches []care.Found[subscribers.Batch]
	q := protocol.Query{Kind: subscribers.KindBatch, Index: "subscriber", Match: []string{p.Subscriber}}
	if err := store.View(ctx, func(r protocol.Reader) (err error) {
		batches, err = care.All[subscribers.Batch](r, q)
		return err
	}); err != nil {
		return err
	}
	for _, queued := range batches {
		b := queued.Value
		until, _ := time.ParseInLocation(time.DateOnly, b.Until, care.Zone) // due has written it
		age := int(p.Now().Sub(until).Hours() / 24)
		if b.Digest == "" || age > 366 {
			continue
		}
		if err := p.describe(ctx, &b, age <= recheckDays || age%recheckDays == 0); err != nil {
			return err
		}
		if b.Digest == queued.Value.Digest && slices.Equal(b.Unsynced, queued.Value.Unsynced) {
			continue
		}
		if _, err := store.Do(ctx, progress, func(tx protocol.Tx) error {
			_, err := care.Write(tx, protocol.Draft{Ref: queued.Ref}, &b)
			return err
		}); err != nil {
			return err
		}
	}
	return nil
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
		b.Digest = fmt.Sprintf("%x", s.digest.Sum(nil))
	}
	return s.file.Close()
}
