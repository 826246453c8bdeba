package catalogue

import (
	"context"
	"slices"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Menu remembers which service items are closed. Every page asks, a refusal's too, and
// when everybody wants the same slots most pages are refusals. It is read again as soon as
// the feed has a Change of what it rests on, and now and then: what a station catches up on has no place in its feed.
type Menu struct {
	Feed protocol.Feed
	Read func(context.Context) (map[string]bool, error)
	Now  func() time.Time

	mu     sync.Mutex
	seen   protocol.Cursor // up to here nothing has changed since closed was read
	closed map[string]bool // nil: never read; never written to, since pages hold it
	at     time.Time       // when
}

// lasts is how long it may go without being read.
const lasts = 10 * time.Second

// mostNews is how many Changes are looked through before reading is cheaper.
const mostNews = 1024

// restsOn are the kinds that decide what is offered.
var restsOn = []protocol.Kind{care.KindItem, care.KindTerminal, care.KindOrganisation}

// Closed lists the items that are not offered now.
func (m *Menu) Closed(ctx context.Context) (map[string]bool, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	last := m.Feed.Last() // before the records: what comes while they are read is looked at next time
	now := m.Now()
	if age := now.Sub(m.at); m.closed != nil && age >= 0 && age < lasts && m.stands(ctx, last) {
		m.seen = last
		return m.closed, nil
	}
	closed, err := m.Read(ctx)
	if err != nil {
		return nil, err
	}
	m.closed, m.seen, m.at = closed, last, now
	return closed, nil
}

// stands reports whether nothing up to last touches what is offered. When that cannot be
// told it does not stand.
func (m *Menu) stands(ctx context.Context, last protocol.Cursor) bool {
	for at, looked := m.seen, 0; at < last; {
		items, err := m.Feed.Next(ctx, at, 256, nil)
		if looked += len(items); err != nil || looked > mostNews {
			return false
		}
		for i := range items {
			for _, w := range items[i].Change.Writes {
				if slices.Contains(restsOn, w.Ref.Kind) {
					return false
				}
			}
			at = items[i].Cursor
		}
	}
	return true
}
