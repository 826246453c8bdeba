package caretest

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/protocol/stamp"
)

// Model is a protocol.Store in memory. All fields behind mu.
type Model struct {
	missing atomic.Bool // see SetRecordsMissing

	mu    sync.Mutex
	grown *sync.Cond
	site  protocol.Site
	inc   protocol.Incarnation
	keys  seal.Keyring
	now   func() time.Time
	clock protocol.ClockState
	kinds map[protocol.Kind]protocol.KindSpec

	hlc     protocol.HLC
	seq     [protocol.Lanes]protocol.Seq
	revs    map[protocol.Rev]*revision
	records map[protocol.Kind]map[protocol.Ref]*record
	indexes map[protocol.Kind]map[string]index
	used    map[string]protocol.Position
	changes map[protocol.Position]protocol.Change
	feed    []protocol.Item
	held    map[protocol.Position]bool
	walked  chan struct{}
	stamps  *stamp.Log
	onCut   func(protocol.Query) // told of a scan that the default limit ended; may be nil
}

// NewModel makes an empty store of a site.
func NewModel(site protocol.Site, inc protocol.Incarnation, kinds []protocol.KindSpec, now func() time.Time) *Model {
	m := &Model{
		site: site, inc: inc, now: now,
		keys:    seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte(seal.Sum([]byte(site)))}),
		kinds:   map[protocol.Kind]protocol.KindSpec{},
		revs:    map[protocol.Rev]*revision{},
		records: map[protocol.Kind]map[protocol.Ref]*record{},
		indexes: map[protocol.Kind]map[string]index{},
		used:    map[string]protocol.Position{},
		changes: map[protocol.Position]protocol.Change{},
		held:    map[protocol.Position]bool{},
		walked:  make(chan struct{}),
		stamps:  stamp.NewLog(modelStamps),
	}
	m.grown = sync.NewCond(&m.mu)
	for _, k := range kinds {
		m.kinds[k.Kind] = k
	}
	return m
}

// SetClock says how far the site's clock may be trusted.
func (m *Model) SetClock(c protocol.ClockState) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.clock = c
}

// View implements protocol.Store.
func (m *Model) View(_ context.Context, look func(protocol.Reader) error) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	return look(&tx{m: m, now: m.now()})
}

// Do implements protocol.Store.
func (m *Model) Do(_ context.Context, o protocol.Order, act func(protocol.Tx) error) (protocol.Change, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if pos, ok := m.used[o.Key]; ok && o.Key != "" {
		return m.repeat(pos)
	}
	asked := o.Lane
	t := m.begin(o)
	err := act(t)
	for err == nil && t.leaves(asked) != t.change.Lane {
		// Identifiers were minted for the lane that it began in: run it again.
		o.Lane = t.leaves(asked)
		t = m.begin(o)
		err = act(t)
	}
	refusal, refused := protocol.AsRefusal(err)
	switch {
	case refused:
		t.change.Outcome, t.change.Code, t.change.Writes = protocol.Refused, refusal.Code, nil
	case err != nil:
		return protocol.Change{}, err
	}
	return m.commit(t.change), err
}

func (m *Model) repeat(pos protocol.Position) (protocol.Change, error) {
	c := m.changes[pos]
	if c.Outcome == protocol.Refused {
		return c, &protocol.Refusal{Code: c.Code}
	}
	return c, nil
}

// Note implements protocol.Store.
func (m *Model) Note(_ context.Context, o protocol.Order, out protocol.Outcome, code protocol.Code) (protocol.Change, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	t := m.begin(o)
	t.change.Outcome, t.change.Code = out, code
	return m.commit(t.change), nil
}

func (m *Model) begin(o protocol.Order) *tx {
	now := m.now()
	m.hlc = m.hlc.Next(now)
	return &tx{m: m, now: now.UTC().Truncate(time.Millisecond), change: protocol.Change{
		Position: protocol.Position{Site: m.site, Incarnation: m.inc, Lane: o.Lane, Seq: m.seq[o.Lane] + 1},
		HLC:      m.hlc, Actor: o.Actor, Action: o.Action, Outcome: protocol.Done, Purpose: o.Purpose,
		Consent: o.Consent, Subject: o.Subject, Key: o.Key, Count: o.Count,
	}}
}

func (m *Model) commit(c protocol.Change) protocol.Change {
	if c.Subject == "" && len(c.Writes) > 0 {
		c.Subject = c.Writes[0].Subject
	}
	protocol.CommitAll(m.keys, &c)
	m.seq[c.Lane] = c.Seq
	m.apply(c)
	return c
}

// apply takes a Change, its own or another site's. Twice is once.
func (m *Model) apply(c protocol.Change) {
	if m.store(c) {
		m.feed = append(m.feed, protocol.Item{Cursor: protocol.Cursor(len(m.feed) + 1), Change: c})
		m.grown.Broadcast()
	}
}

// applyWalked takes a Change of a scope walk, which enters no feed.
func (m *Model) applyWalked(c protocol.Change) {
	if m.store(c) {
		close(m.walked)
		m.walked = make(chan struct{})
	}
}

// Walked is closed after a scope walk next stores records, as a station's store does for protocol.Watcher.
func (m *Model) Walked() <-chan struct{} {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.walked
}

// store keeps a Change's revisions, and reports whether it was new.
func (m *Model) store(c protocol.Change) bool {
	if _, ok := m.changes[c.Position]; ok {
		return false
	}
	m.changes[c.Position] = c
	if c.Key != "" {
		m.used[c.Key] = c.Position
	}
	for i, w := range c.Writes {
		m.stampHeads(w.Ref)
		m.keep(c.Rev(i), w, c.HLC)
		m.stampHeads(w.Ref)
		if w.Ref.Kind == protocol.KindDestroyed && c.Site == protocol.County {
			m.destroy(w.Value, c.HLC.Time())
			m.stampAll()
		}
	}
	return true
}

// Next implements protocol.Feed.
func (m *Model) Next(ctx context.Context, after protocol.Cursor, most int, open func(*protocol.Change) bool) ([]protocol.Item, error) {
	stop := context.AfterFunc(ctx, func() { m.mu.Lock(); defer m.mu.Unlock(); m.grown.Broadcast() })
	defer stop()
	m.mu.Lock()
	defer m.mu.Unlock()
	for int(after) >= len(m.feed) {
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		m.grown.Wait()
	}
	items := m.feed[after:]
	items = slices.Clone(items[:min(most, len(items))])
	for i := range items {
		if c := &items[i].Change; open == nil || !open(c) {
			c.Writes = slices.Clone(c.Writes)
			for n := range c.Writes {
				c.Writes[n].Value = nil
			}
		}
	}
	return items, nil
}

// Last implements protocol.Feed.
func (m *Model) Last() protocol.Cursor {
	m.mu.Lock()
	defer m.mu.Unlock()
	return protocol.Cursor(len(m.feed))
}

// tx is a look (change unused) or an action under way.
type tx struct {
	m      *Model
	now    time.Time
	change protocol.Change
	lane   protocol.Lane // the least urgent one that its parents wait in
	hurry  bool
	size   int

	pending []stamp.Write
}

func (t *tx) Now() time.Time             { return t.now }
func (t *tx) Site() protocol.Site        { return t.m.site }
func (t *tx) Clock() protocol.ClockState { return t.m.clock }

func (t *tx) PersonID(kind, number string) protocol.ID {
	return protocol.PersonID(t.m.keys.Identity(), kind, number)
}

func (t *tx) Hurry() { t.hurry = true }

func (t *tx) leaves(asked protocol.Lane) protocol.Lane {
	if t.hurry {
		asked = protocol.Urgent
	}
	return max(asked, t.lane)
}

func (t *tx) NewID() protocol.ID { return t.change.Rev(len(t.change.Writes)).ID() }
