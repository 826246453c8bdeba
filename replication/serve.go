package replication

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/replication/frame"
	"xiangyi/replication/store"
)

// readMost bounds how much of the feed one pull reads, so that a station a year
// behind does not hold a snapshot for minutes.
const readMost = 4096

// walkMost bounds how many Changes of walks one answer brings: a station takes them
// in one transaction.
const walkMost = 1024

// mostWaits bounds how much of what waits in the county an answer tells. Beyond it
// digests are not compared.
const mostWaits = 256

// Ledger says of a site, as of the look that it is given, how much of one
// incarnation's journal is held, and what of all its journals was not applied.
type Ledger struct {
	Lanes  func(s *store.Snapshot, site protocol.Site, inc protocol.Incarnation) ([protocol.Lanes]protocol.Seq, error)
	Parked func(s *store.Snapshot, site protocol.Site) ([]protocol.Position, error) // nil: all of it was
	// Overtaken lists the next Change of each lane in which later ones are stored already; nil: none ever is.
	Overtaken func(s *store.Snapshot, site protocol.Site) ([]protocol.Position, error)
	// Anew says how a site stands with a ledger that came back from a backup; nil: it never did.
	Anew func(s *store.Snapshot, site protocol.Site, told protocol.Cursor) (Account, error)
}

// Account is how a site stands with a ledger that came back from a backup.
type Account struct {
	Epoch  protocol.Cursor // where the ledger went on, the last time; 0: it never came back
	Common protocol.Cursor // up to where it is the one in which the site was told a position
	Owes   bool            // the site's journal is not all here again, though others may have given back parts of it
}

// Serve answers a pull from one look at the county's records.
func Serve(s *store.Snapshot, ledger Ledger, p Pull) (Answer, error) {
	set, err := s.FollowSet(p.Site)
	if err != nil {
		return Answer{}, fmt.Errorf("serve: %w", err)
	}
	scopes := set.Scopes
	a := Answer{Position: p.Position, AsOf: s.Last(), Dictionary: frame.Offered, Scopes: scopes}
	if a.Held, err = ledger.held(s, p); err != nil {
		return Answer{}, fmt.Errorf("serve: %w", err)
	}
	standing, err := ledger.standing(s, p)
	if err != nil || standing.Epoch != p.Epoch {
		a.Anew, a.Position, a.More = standing.Epoch, standing.Common, true
		return a, err
	}
	if ledger.Parked != nil {
		if a.Waits, err = ledger.Parked(s, p.Site); err != nil {
			return Answer{}, fmt.Errorf("serve: %w", err)
		}
		a.Waits = a.Waits[:min(len(a.Waits), mostWaits)]
	}
	budget := int(p.Budget)
	// A node that is behind the station would leave out of a walk what the station
	// took for heard, or walk by a following that ended and began again.
	if s.Last() >= max(p.Position, p.AsOf) {
		walks := p.Walks
		if p.blind() {
			walks = all(scopes, p.Site)
		}
		if err := a.walk(s, walks, scopes, budget); err != nil {
			return Answer{}, fmt.Errorf("serve: walk: %w", err)
		}
		if len(a.Walks) > 0 || p.blind() {
			a.More = true
			if p.AsOf == 0 {
				// A box that holds nothing yet: all that stands before here it will
				// hear by walks, none of which was or will be read before now. What
				// stands last it hears by the feed too, and is level when it has.
				a.Position = max(s.Last(), 1) - 1
			}
			return a, nil
		}
	}
	if err := a.read(s, p, scopes, budget); err != nil {
		return Answer{}, fmt.Errorf("serve: feed: %w", err)
	}
	// A node that is behind the station has nothing to compare.
	if !a.More && !standing.Owes && len(a.Waits) < mostWaits && set.Name == p.Follows && s.Last() >= p.Position {
		overtaken, err := ledger.overtaken(s, &p)
		if err != nil {
			return Answer{}, fmt.Errorf("serve: %w", err)
		}
		if !overtaken {
			a.Compared, a.Digest = true, set.Digest
		}
	}
	return a, nil
}

// overtaken reports whether the county's digest counts Changes that the station counts only once its journal follows.
func (l Ledger) overtaken(s *store.Snapshot, p *Pull) (bool, error) {
	if l.Overtaken == nil {
		return false, nil
	}
	next, err := l.Overtaken(s, p.Site)
	return slices.ContainsFunc(next, p.has), err
}

// walk reads scopes one after the other, as many as fit, those that the station
// does not follow by the county's records left out: each walk is a round trip
// otherwise, and a new box has a thousand.
func (a *Answer) walk(s *store.Snapshot, walks []store.Walk, scopes []protocol.Scope, budget int) error {
	for _, w := range walks {
		if _, follows := slices.BinarySearch(scopes, w.Scope); !follows {
			continue
		}
		most := walkMost - len(a.Changes)
		if most <= 0 || budget <= 0 {
			return nil
		}
		if w.Digest != 0 {
			digest, err := s.ScopeDigest(w.Scope)
			if err != nil {
				return err
			}
			if digest == w.Digest { // the station wrote all of it, or has it from the feed
				a.Walks = append(a.Walks, store.Walk{Scope: w.Scope, Done: true})
				continue
			}
		}
		found, place, err := s.WalkScope(w.Scope, w.After, most, budget)
		if err != nil {
			return err
		}
		for i := range found {
			_, size := within(found[i], []protocol.Scope{w.Scope})
			budget -= size
		}
		a.Changes = append(a.Changes, found...)
		a.Walks = append(a.Walks, store.Walk{Scope: w.Scope, After: place, Done: len(place) == 0})
		if len(place) > 0 {
			return nil
		}
	}
	return nil
}

// all names what a new box cannot, the last first: the first it asks for by name as
// soon as it knows them.
func all(scopes []protocol.Scope, site protocol.Site) (walks []store.Walk) {
	for _, scope := range slices.Backward(scopes) {
		if scope != protocol.CatalogueScope && scope != protocol.SiteScope(site) {
			walks = append(walks, store.Walk{Scope: scope})
		}
	}
	return walks
}

// held says how much of the station's own journals is in the ledger.
func (l Ledger) held(s *store.Snapshot, p Pull) ([]store.Mark, error) {
	var out []store.Mark
	incs := []protocol.Incarnation{p.Incarnation}
	for _, j := range p.Earlier {
		incs = append(incs, j.Incarnation)
	}
	for _, inc := range incs {
		all, err := l.Lanes(s, p.Site, inc)
		if err != nil {
			return nil, err
		}
		for lane, seq := range all {
			if seq > 0 {
				out = append(out, store.Mark{Incarnation: inc, Lane: protocol.Lane(lane), Seq: seq})
			}
		}
	}
	return out, nil
}

// read takes from the feed what concerns the station and did not come from it.
func (a *Answer) read(s *store.Snapshot, p Pull, scopes []protocol.Scope, budget int) error {
	read := 0
	wanted := func(c *protocol.Change) bool { return !p.has(c.Position) && p.Concerns(c, scopes) }
	err := s.EachInScopes(p.Position, scopes, wanted, func(at protocol.Cursor, c protocol.Change) (bool, error) {
		if read == readMost || budget <= 0 || len(a.Changes) == protocol.MaxFrameCount {
			a.More = true
			return false, nil
		}
		read++
		a.Position = at
		if p.has(c.Position) {
			return true, nil
		}
		if kept, size := within(c, scopes); size > 0 {
			a.Changes = append(a.Changes, kept)
			budget -= size
		}
		return true, nil
	})
	if !a.More {
		a.Position = max(a.Position, a.AsOf)
	}
	return err
}

// within keeps the writes of a Change that are in scope, and gives about how
// many bytes that is; 0 when none is.
func within(c protocol.Change, scopes []protocol.Scope) (protocol.Change, int) {
	kept, size := c, 0
	kept.Writes = nil
	for i := range c.Writes {
		w := &c.Writes[i]
		if !inScopes(w, scopes) {
			continue
		}
		if kept.Writes == nil {
			kept.Writes = make([]protocol.Write, len(c.Writes))
		}
		kept.Writes[i] = *w
		size += 150 + len(w.Value)
	}
	return kept, size
}

// inScopes reports whether a write is in one of the sorted scopes.
func inScopes(w *protocol.Write, scopes []protocol.Scope) bool {
	return slices.ContainsFunc(w.AllScopes(), func(scope protocol.Scope) bool {
		_, in := slices.BinarySearch(scopes, scope)
		return in
	})
}

// Concerns reports whether a Change can add to the answer to a pull, given the scopes that the station followed before
// it. It needs no values. The station's own Changes count only if they alter what it follows.
func (p *Pull) Concerns(c *protocol.Change, scopes []protocol.Scope) bool {
	own := p.has(c.Position)
	for i := range c.Writes {
		w := &c.Writes[i]
		if own && w.Ref.Kind != protocol.KindFollow {
			continue
		}
		if inScopes(w, scopes) {
			return true
		}
	}
	return false
}

// Following lists the scopes of a station, sorted: the catalogue, its own, and
// what its Follow records say.
func Following(s *store.Snapshot, site protocol.Site) ([]protocol.Scope, error) {
	set, err := s.FollowSet(site)
	return slices.Clone(set.Scopes), err
}
