package caretest

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Copy returns an independent store with the same contents, under another clock. Revisions are immutable and shared.
func (m *Model) Copy(now func() time.Time) *Model {
	m.mu.Lock()
	defer m.mu.Unlock()
	c := NewModel(m.site, m.inc, nil, now)
	c.kinds, c.clock, c.hlc, c.seq, c.feed = m.kinds, m.clock, m.hlc, m.seq, slices.Clip(m.feed)
	c.revs, c.used, c.changes, c.held = maps.Clone(m.revs), maps.Clone(m.used), maps.Clone(m.changes), maps.Clone(m.held)
	for kind, refs := range m.records {
		c.records[kind] = make(map[protocol.Ref]*record, len(refs))
		for ref, r := range refs {
			c.records[kind][ref] = &record{revs: slices.Clone(r.revs), heads: slices.Clone(r.heads), parents: maps.Clone(r.parents)}
		}
	}
	return c
}

// Uplink is the replication state of one station, for a simulation that runs outside a test and so has no World. An
// exchange reads only new Changes, unless the station follows a new scope. A copy of an Uplink is independent.
type Uplink struct {
	sent, heard protocol.Cursor
	scopes      map[protocol.Scope]bool // replaced, never modified
}

// Exchange uploads the station's Changes in lane order, downloads those in its scopes, and reports whether any moved.
// Nothing else may use either store meanwhile.
func (u *Uplink) Exchange(station, county *Model) (moved bool, err error) {
	up := items(station, u.sent)
	slices.SortStableFunc(up, func(a, b protocol.Item) int { return int(a.Change.Lane) - int(b.Change.Lane) })
	for _, it := range up {
		if it.Change.Site == station.site {
			county.apply(it.Change)
			station.held[it.Change.Position], moved = true, true
		}
	}
	before, down := len(station.changes), county.feed[u.heard:]
	u.download(station, down, station.apply)
	u.sent, u.heard = station.Last(), county.Last()
	for grown := u.scopes == nil || slices.ContainsFunc(down, writesFollow); grown; {
		scopes, err := followedScopes(station)
		if err != nil {
			return false, fmt.Errorf("read the scopes of %s: %w", station.site, err)
		}
		grown, u.scopes = !maps.Equal(scopes, u.scopes), scopes
		if grown {
			u.download(station, county.feed, station.applyWalked)
		}
	}
	return moved || len(station.changes) > before, nil
}

func (u *Uplink) download(station *Model, feed []protocol.Item, apply func(protocol.Change)) {
	for i := range feed {
		if c := &feed[i].Change; c.Site != station.site && writesIn(c, u.scopes) {
			station.hlc = station.hlc.Observe(c.HLC, station.now(), 5*time.Minute)
			apply(*c)
		}
	}
}

func writesFollow(it protocol.Item) bool {
	return slices.ContainsFunc(it.Change.Writes, func(w protocol.Write) bool { return w.Ref.Kind == protocol.KindFollow })
}

func followedScopes(m *Model) (map[protocol.Scope]bool, error) {
	out := map[protocol.Scope]bool{protocol.CatalogueScope: true, protocol.SiteScope(m.site): true}
	return out, m.View(context.Background(), func(r protocol.Reader) error {
		found, err := care.All(r, care.FollowKind, protocol.FollowsBySite.Where(string(m.site)))
		for _, f := range found {
			if !f.Value.Ended && (f.Value.Until.IsZero() || f.Value.Until.After(r.Now())) {
				out[f.Value.Scope] = true
			}
		}
		return err
	})
}
