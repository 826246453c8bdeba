package caretest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	_ "xiangyi/protocol/care/billing"   // extends the engine
	_ "xiangyi/protocol/care/chart"     // likewise
	_ "xiangyi/protocol/care/screening" // likewise
)

// World is a county and its stations under one clock that only the test moves.
type World struct {
	t      testing.TB
	clock  sync.Mutex // an open page reads now while the test moves it
	now    time.Time
	roster []care.Service
	sites  []*Site // the county first
	keyed  int

	history bool // within BeforeUpgrade
}

// Site is one place: a store, its door, and its line.
type Site struct {
	*Model
	Engine *care.Engine
	world  *World
	cut    bool
	sent   protocol.Cursor // of its own feed: what the county was offered
	heard  protocol.Cursor // of the county's feed
	react  protocol.Cursor // of its own feed: what its reactions saw
	joined protocol.Cursor // of the county's feed: what was there before the station
	place  care.Place
}

// New makes a world with a county at a Monday morning in 2030.
func New(t testing.TB, roster ...care.Service) *World {
	w := &World{t: t, roster: roster, now: time.Date(2030, 1, 7, 8, 0, 0, 0, care.Zone)}
	w.site("county", care.InCounty)
	return w
}

func (w *World) site(name protocol.Site, place care.Place) *Site {
	model := NewModel(name, protocol.Incarnation(len(w.sites)+1), care.Kinds(w.roster), w.Now)
	model.onCut = func(q protocol.Query) {
		w.t.Errorf("a scan of %s by %s was cut at %d records: use care.All or care.List", q.Kind, q.Index, protocol.DefaultLimit)
	}
	s := &Site{Model: model, world: w, place: place}
	if place == care.AtStation {
		s.joined = w.County().Last()
	}
	engine, err := care.NewEngine(s.Model, place, nil, w.roster)
	if err != nil {
		w.t.Fatal(err)
	}
	s.Engine = engine
	engine.Trace(s.observe)
	engine.VerifyDerived(func(err error) { w.t.Errorf("at %s: %v", name, err) })
	w.sites = append(w.sites, s)
	return s
}

// County is the cluster.
func (w *World) County() *Site { return w.sites[0] }

// Station adds a station with its line up.
func (w *World) Station(name protocol.Site) *Site { return w.site(name, care.AtStation) }

// Now is the world's time.
func (w *World) Now() time.Time {
	w.clock.Lock()
	defer w.clock.Unlock()
	return w.now
}

// Advance moves the clock.
func (w *World) Advance(d time.Duration) { w.At(w.Now().Add(d)) }

// At sets the clock.
func (w *World) At(t time.Time) {
	w.clock.Lock()
	defer w.clock.Unlock()
	w.now = t
}

// Cut takes the station's line down; Restore brings it back.
func (s *Site) Cut() { s.cut = true }

// Restore brings the line back. Nothing moves before Settle.
func (s *Site) Restore() { s.cut = false }

// Settle exchanges what the lines let through and runs the reactions, until
// nothing moves any more.
func (w *World) Settle() {
	w.t.Helper()
	for range 1000 {
		moved := w.County().reactions()
		for _, s := range w.sites[1:] {
			moved = s.reactions() || moved
			if !s.cut {
				moved = w.exchange(s) || moved
			}
		}
		if !moved {
			return
		}
	}
	w.t.Fatal("the world does not settle: reactions answer each other for ever")
}

// exchange carries a station's own Changes up in lane order and the county's
// down by scope.
func (w *World) exchange(s *Site) bool {
	county := w.County()
	up := items(s.Model, s.sent)
	slices.SortStableFunc(up, func(a, b protocol.Item) int { return int(a.Change.Lane) - int(b.Change.Lane) })
	for _, it := range up {
		s.sent = max(s.sent, it.Cursor)
		if it.Change.Site != s.site {
			continue
		}
		county.mu.Lock()
		county.apply(it.Change)
		county.mu.Unlock()
		s.mu.Lock()
		s.held[it.Change.Position] = true
		s.mu.Unlock()
	}
	down := items(county.Model, s.heard)
	for _, it := range down {
		s.heard = it.Cursor
	}
	if len(up)+len(down) == 0 {
		return false
	}
	for s.follow(county) { // what arrived may name further scopes
	}
	return true
}

// follow takes everything in the station's scopes that the county has, and reports whether any of it was new. As on
// a real station, what is older than the Follow of its scope comes by a walk and enters no feed.
func (s *Site) follow(county *Site) bool {
	scopes := s.scopes()
	fed := map[protocol.Scope]bool{protocol.CatalogueScope: true, protocol.SiteScope(s.site): true}
	ledger := items(county.Model, 0)
	s.mu.Lock()
	defer s.mu.Unlock()
	before := len(s.changes)
	for _, it := range ledger {
		c := it.Change
		if _, held := s.changes[c.Position]; !held && c.Site != s.site && writesIn(&c, scopes) {
			s.hlc = s.hlc.Observe(c.HLC, s.now(), 5*time.Minute)
			if it.Cursor > s.joined && writesIn(&c, fed) {
				s.apply(c)
			} else {
				s.applyWalked(c)
			}
		}
		for _, w := range c.Writes {
			var f protocol.Follow
			if w.Ref.Kind == protocol.KindFollow && w.Decode(&f) == nil && f.Site == s.site {
				fed[f.Scope] = !f.Ended
			}
		}
	}
	return len(s.changes) > before
}

func writesIn(c *protocol.Change, scopes map[protocol.Scope]bool) bool {
	return slices.ContainsFunc(c.Writes, func(w protocol.Write) bool {
		return slices.ContainsFunc(w.AllScopes(), func(sc protocol.Scope) bool { return scopes[sc] })
	})
}

func (s *Site) scopes() map[protocol.Scope]bool {
	out := map[protocol.Scope]bool{protocol.CatalogueScope: true, protocol.SiteScope(s.site): true}
	err := s.View(context.Background(), func(r protocol.Reader) error {
		found, err := care.All(r, care.FollowKind, protocol.FollowsBySite.Where(string(s.site)))
		for _, f := range found {
			if !f.Value.Ended && (f.Value.Until.IsZero() || f.Value.Until.After(r.Now())) {
				out[f.Value.Scope] = true
			}
		}
		return err
	})
	if err != nil {
		s.world.t.Fatal(err)
	}
	return out
}

func items(m *Model, after protocol.Cursor) []protocol.Item {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.feed[after:])
}

// reactions runs what the host's reactor would run for new feed items.
func (s *Site) reactions() bool {
	moved, reactions := false, care.Reactions(s.world.roster, s.place)
	for _, it := range items(s.Model, s.react) {
		s.react = it.Cursor
		for _, r := range reactions {
			if r.Answers(&it.Change) {
				moved = s.answer(r, it.Change) || moved
			} else if r.Kinds != nil {
				s.checkKinds(r, it.Change)
			}
		}
	}
	return moved
}

func (s *Site) answer(r care.Reaction, c protocol.Change) bool {
	if s.world.history && r.Since() > oldestLevel {
		r.Do = r.OnHistory
	}
	if r.Do == nil {
		return false
	}
	var requests []care.Request
	err := s.View(context.Background(), func(rd protocol.Reader) (err error) {
		requests, err = r.Do(s.Engine.Linked(rd), c)
		return err
	})
	if err != nil {
		s.world.t.Fatalf("reaction %s to %s: %v", r.Name, c.Action, err)
	}
	for i, q := range requests {
		if q.Key == "" {
			q.Key = fmt.Sprintf("%s:%s:%d", r.Name, c.Position, i)
		}
		_, err := s.Engine.Do(context.Background(), q)
		if _, refused := protocol.AsRefusal(err); err != nil && !refused {
			s.world.t.Fatalf("reaction %s to %s: %s: %v", r.Name, c.Action, q.Name, err)
		}
	}
	return len(requests) > 0
}

// Chores does what the passing of time made due, at every place, and settles.
func (w *World) Chores() {
	w.t.Helper()
	for _, s := range w.sites {
		for _, svc := range w.roster {
			if svc.Chores == nil {
				continue
			}
			var due []care.Request
			s.Look(func(r protocol.Reader) (err error) {
				due, err = svc.Chores(s.Engine.Linked(r))
				return err
			})
			for _, q := range due {
				_, err := s.Engine.Do(context.Background(), q)
				if _, refused := protocol.AsRefusal(err); err != nil && !refused {
					w.t.Fatalf("chore %s at %s: %v", q.Name, s.site, err)
				}
			}
		}
	}
	w.Settle()
}

// Do runs an action that must succeed.
func (s *Site) Do(who protocol.Actor, name protocol.ActionName, in any) care.Answer {
	s.world.t.Helper()
	a, err := s.Try(who, name, in)
	if err != nil {
		s.world.t.Fatalf("%s at %s: %v", name, s.site, explain(err))
	}
	return a
}

// Try runs an action under a fresh key.
func (s *Site) Try(who protocol.Actor, name protocol.ActionName, in any) (care.Answer, error) {
	s.world.keyed++
	return s.TryKey(who, name, in, fmt.Sprintf("key-%d", s.world.keyed))
}

// TryKey runs an action under a given idempotency key.
func (s *Site) TryKey(who protocol.Actor, name protocol.ActionName, in any, key string) (care.Answer, error) {
	s.world.t.Helper()
	return s.Engine.Do(context.Background(), care.Request{Actor: who, Name: name, Input: s.world.input(in), Key: key})
}

// Refused runs an action that must be refused with a code, and gives the
// refusal for its words.
func (s *Site) Refused(code protocol.Code, who protocol.Actor, name protocol.ActionName, in any) *protocol.Refusal {
	s.world.t.Helper()
	_, err := s.Try(who, name, in)
	r, ok := protocol.AsRefusal(err)
	if !ok || r.Code != code {
		s.world.t.Fatalf("%s at %s: want refusal %q, got %v", name, s.site, code, err)
	}
	return r
}

// Run does prepared requests that must succeed, such as a service's Initial.
func (s *Site) Run(requests ...care.Request) {
	s.world.t.Helper()
	for _, q := range requests {
		if _, err := s.Engine.Do(context.Background(), q); err != nil {
			s.world.t.Fatalf("%s at %s: %v", q.Name, s.site, explain(err))
		}
	}
}

// Show looks at a view that must open.
func Show[Out any](s *Site, who protocol.Actor, name protocol.ActionName, in any) Out {
	s.world.t.Helper()
	out, err := s.Engine.Show(context.Background(), care.Request{Actor: who, Name: name, Input: s.world.input(in)})
	if err != nil {
		s.world.t.Fatalf("%s at %s: %v", name, s.site, explain(err))
	}
	page, ok := out.(Out)
	if !ok {
		s.world.t.Fatalf("%s at %s: shows a %T", name, s.site, out)
	}
	return page
}

// ShowRefused looks at a view that must not open.
func (s *Site) ShowRefused(code protocol.Code, who protocol.Actor, name protocol.ActionName, in any) {
	s.world.t.Helper()
	_, err := s.Engine.Show(context.Background(), care.Request{Actor: who, Name: name, Input: s.world.input(in)})
	if r, ok := protocol.AsRefusal(err); !ok || r.Code != code {
		s.world.t.Fatalf("%s at %s: want refusal %q, got %v", name, s.site, code, err)
	}
}

// Look runs fn over the site's records.
func (s *Site) Look(fn func(protocol.Reader) error) {
	s.world.t.Helper()
	if err := s.View(context.Background(), fn); err != nil {
		s.world.t.Fatalf("look at %s: %v", s.site, err)
	}
}

func (w *World) input(in any) []byte {
	w.t.Helper()
	if raw, ok := in.([]byte); ok || in == nil {
		return raw
	}
	b, err := json.Marshal(in)
	if err != nil {
		w.t.Fatal(err)
	}
	return b
}

func explain(err error) error {
	var r *protocol.Refusal
	if errors.As(err, &r) {
		return fmt.Errorf("%w (%s, field %q)", err, fmt.Sprintf(r.Words, r.Args...), r.Field)
	}
	return err
}
