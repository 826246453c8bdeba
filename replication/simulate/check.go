package simulate

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// ledgerOf is one node's feed, read from its start to its end.
type ledgerOf struct {
	changes map[protocol.Position]protocol.Change
	byKey   map[string][]protocol.Position
	refs    map[protocol.Ref]map[protocol.Rev][]protocol.Rev // revision -> parents
	scopes  map[protocol.Ref]map[protocol.Rev][]protocol.Scope
	values  map[protocol.Rev]protocol.Value
	byValue map[string][]protocol.Ref
	// returned are those that stations gave back to a county that burnt down, perhaps in part.
	returned map[protocol.Position]bool
	aside    map[protocol.Position]bool // set aside for good: where it was written it still stands
}

// check compares the county at rest with what people were told.
func (w *world) check() {
	var first *ledgerOf
	journaled := w.journaled()
	for _, n := range w.county.nodes {
		l := w.read(n)
		if w.broken != "" {
			return
		}
		if first == nil {
			first = l
		} else if len(l.changes) != len(first.changes) {
			w.breaks("%s holds %d changes, another node %d", n.name, len(l.changes), len(first.changes))
		}
		w.checkLanes(n, l)
		w.checkSaid(n, l, journaled)
		w.checkIdentity(n, l)
		w.checkRecords(n.name, l, n.look, nil)
		w.checkRows(n.name, n.look)
	}
	if w.broken != "" {
		return
	}
	for _, s := range w.stations {
		if err := s.db.Verify(context.Background()); err != nil {
			w.breaks("%s: %v", s, err)
		}
		w.checkRows(s.String(), s.look)
		parked, err := s.db.Parked()
		if err != nil || len(parked) > 0 {
			w.breaks("%s: %d arrived changes are parked, %v", s, len(parked), err)
		}
		if !s.alone {
			w.checkRecords(s.String(), first, s.look, s.db.Scopes())
		}
	}
	w.checkSheets(first)
	w.checkSlots(first)
	w.checkPhotos()
}

// checkRows: every record is found by what it asks for, and by nothing else.
func (w *world) checkRows(where string, look func(func(*store.Snapshot) error) error) {
	err := look(func(s *store.Snapshot) error {
		found, err := s.CheckRows(context.Background(), 0)
		if len(found) > 0 {
			err = found[0]
		}
		return err
	})
	if err != nil && !errors.Is(err, store.ErrReindexing) {
		w.breaks("%s: %v", where, err)
	}
}

func (n *node) look(f func(*store.Snapshot) error) error {
	return n.replica.Snapshot(context.Background(), f)
}

func (s *station) look(f func(*store.Snapshot) error) error {
	return s.db.Snapshot(context.Background(), f)
}

// read takes a node's feed, which must have each Change once, in order.
func (w *world) read(n *node) *ledgerOf {
	l := &ledgerOf{changes: map[protocol.Position]protocol.Change{}, byKey: map[string][]protocol.Position{},
		refs: map[protocol.Ref]map[protocol.Rev][]protocol.Rev{}, scopes: map[protocol.Ref]map[protocol.Rev][]protocol.Scope{},
		values: map[protocol.Rev]protocol.Value{}, returned: map[protocol.Position]bool{}, aside: n.aside(),
		byValue: map[string][]protocol.Ref{}}
	last := protocol.Cursor(0)
	err := n.look(func(s *store.Snapshot) error {
		return s.EachFeed(0, func(at protocol.Cursor, c protocol.Change) (bool, error) {
			if _, twice := l.changes[c.Position]; twice || at <= last {
				w.breaks("%s: %s stands twice in the feed, or out of order", n.name, c.Position)
			}
			last = at
			l.changes[c.Position] = c
			returned, err := s.Returned(c.Position)
			if err != nil {
				return false, err
			}
			l.returned[c.Position] = returned
			if c.Key != "" {
				l.byKey[c.Key] = append(l.byKey[c.Key], c.Position)
			}
			for i := range c.Writes {
				if !c.Writes[i].Ref.IsZero() { // else nobody who gave it back was told of this part
					l.add(c.Rev(i), &c.Writes[i])
				}
			}
			return true, nil
		})
	})
	if err != nil {
		w.breaks("%s: its feed cannot be read: %v", n.name, err)
	}
	return l
}

func (l *ledgerOf) add(rev protocol.Rev, w *protocol.Write) {
	if l.refs[w.Ref] == nil {
		l.refs[w.Ref], l.scopes[w.Ref] = map[protocol.Rev][]protocol.Rev{}, map[protocol.Rev][]protocol.Scope{}
	}
	l.refs[w.Ref][rev], l.scopes[w.Ref][rev], l.values[rev] = w.Parents, w.AllScopes(), w.Value
	if refs := l.byValue[string(w.Value)]; !slices.Contains(refs, w.Ref) {
		l.byValue[string(w.Value)] = append(refs, w.Ref)
	}
}

// checkLanes: each lane is dense from its first Change to its mark, and its
// chain is that of its journal (G3, G12).
func (w *world) checkLanes(n *node, l *ledgerOf) {
	type lane struct {
		site protocol.Site
		inc  protocol.Incarnation
		lane protocol.Lane
	}
	lanes, again := map[lane][]protocol.Seq{}, maps.Clone(l.aside)
	for p, c := range l.changes {
		again[c.Was] = true
		if l.returned[p] { // its own site did not send it: of a lost county, or of a disk that forgot it
			continue
		}
		id := lane{p.Site, p.Incarnation, p.Lane}
		lanes[id] = append(lanes[id], p.Seq)
	}
	for id, seqs := range lanes {
		slices.Sort(seqs)
		var marks [protocol.Lanes]protocol.Seq
		var overtaken []protocol.Position
		err := n.look(func(s *store.Snapshot) (err error) {
			marks, err = n.replica.Sites().Lanes(s, id.site, id.inc)
			if err != nil {
				return err
			}
			overtaken, err = n.replica.Sites().Overtaken(s, id.site)
			return err
		})
		// What overtook stays beyond the mark if no disk has the Changes before it any more.
		next := protocol.Position{Site: id.site, Incarnation: id.inc, Lane: id.lane, Seq: marks[id.lane] + 1}
		excused := slices.Contains(overtaken, next) && !w.anyDiskHas(next)
		if end := seqs[len(seqs)-1]; err != nil || marks[id.lane] < end && !excused {
			w.breaks("%s: lane %d of %s ends at %d and its mark at %d, %v", n.name, id.lane, id.site, end, marks[id.lane], err)
		}
		hash, whole := protocol.Genesis(id.site, id.inc, id.lane), true
		for seq := protocol.Seq(1); seq <= marks[id.lane]; seq++ {
			p := protocol.Position{Site: id.site, Incarnation: id.inc, Lane: id.lane, Seq: seq}
			c, there := l.changes[p]
			if !there && !again[p] { // else it waited, and came under another name
				w.breaks("%s: lane %d of %s has a hole at %d, %v", n.name, id.lane, id.site, seq, w.parked(n))
				return
			}
			whole = whole && there
			hash = protocol.Chain(hash, &c)
		}
		if whole {
			w.checkHash(id.site, id.inc, id.lane, marks[id.lane], hash)
		}
	}
}

// parked lists what a node put aside, for the story.
func (w *world) parked(n *node) (out []protocol.Position) {
	for _, s := range w.stations {
		err := n.look(func(look *store.Snapshot) error {
			some, err := n.replica.Sites().Parked(look, s.name)
			out = append(out, some...)
			return err
		})
		if err != nil {
			w.breaks("%s: %v", n.name, err)
		}
	}
	return out
}

// checkHash compares a chain with that of the station which wrote it, if a box
// still has that journal.
func (w *world) checkHash(site protocol.Site, inc protocol.Incarnation, lane protocol.Lane, end protocol.Seq, hash seal.Digest) {
	for _, s := range w.stations {
		if s.name != site {
			continue
		}
		lines, err := s.db.Lines()
		if err != nil {
			w.breaks("%s: %v", s, err)
			return
		}
		for _, line := range lines {
			if line.Incarnation == inc && line.Lane == lane && line.Tail == end && line.Hash != hash {
				w.breaks("%s: the county's chain of lane %d differs at %d", s, lane, end)
			}
		}
	}
}

// checkSaid: what was told to be held is there as it was written; what was told
// to be saved is there too, unless its disk is gone; and each took effect once
// (G1, G2, G3).
func (w *world) checkSaid(n *node, l *ledgerOf, journaled map[string][]protocol.Change) {
	for _, x := range w.model.said {
		aside := slices.ContainsFunc(journaled[x.key], func(c protocol.Change) bool { return l.aside[c.Position] })
		if aside || l.aside[x.at] || x.burnt {
			continue
		}
		c, there := l.changes[x.at]
		same := there && protocol.Leaf(&c) == x.leaf
		if x.held && !same && !l.again(x) {
			w.breaks("%s: %s (%s) was told to be held, and is not there", n.name, x.at, x.what)
			return
		}
		if x.again && !same && !x.lost && !w.model.clones {
			w.breaks("%s: %s (%s) was held by the county that burnt down, and did not come back under its name", n.name, x.at, x.what)
			return
		}
		runs := map[protocol.HLC]bool{} // what is journaled again after a fork keeps its time
		for _, p := range l.byKey[x.key] {
			runs[l.changes[p].HLC] = true
		}
		switch {
		case len(runs) == 0 && !x.lost:
			w.breaks("%s: %s (%s by %s) was told to be saved, and is not there", n.name, x.at, x.what, x.box)
			return
		case len(runs) > 1:
			w.breaks("%s: %s (%s) took effect %d times", n.name, x.key, x.what, len(runs))
			return
		}
	}
}

// again reports whether something stands here under the name that a second box gave it, and leads
// there from its own: what the county parked when the first box sent it, a person may take from the other.
func (l *ledgerOf) again(x *saved) bool {
	return slices.ContainsFunc(l.byKey[x.key], func(p protocol.Position) bool { return l.changes[p].Was == x.at })
}

// checkRecords: the heads of each record are the revisions that no other one
// names as its parent, every revision is found from them, and values are what
// was written (G4, G5). scopes nil: all of them are here.
func (w *world) checkRecords(who string, l *ledgerOf, look func(func(*store.Snapshot) error) error, scopes []protocol.Scope) {
	err := look(func(s *store.Snapshot) error {
		for _, ref := range slices.SortedFunc(maps.Keys(l.refs), func(a, b protocol.Ref) int { return strings.Compare(a.String(), b.String()) }) {
			revs := l.refs[ref]
			here := map[protocol.Rev]bool{}
			for rev := range revs {
				if scopes == nil || slices.ContainsFunc(l.scopes[ref][rev], func(sc protocol.Scope) bool { return slices.Contains(scopes, sc) }) {
					here[rev] = true
				}
			}
			if len(here) == 0 || len(here) < len(revs) { // not followed, or not all along: the digest speaks for it
				continue
			}
			if err := w.checkRecord(who, s, l, ref, here); err != nil || w.broken != "" {
				return err
			}
		}
		return nil
	})
	if err != nil {
		w.breaks("%s: records cannot be read: %v", who, err)
	}
}

func (w *world) checkRecord(who string, s *store.Snapshot, l *ledgerOf, ref protocol.Ref, here map[protocol.Rev]bool) error {
	parent := map[protocol.Rev]bool{}
	for rev := range here {
		for _, p := range l.refs[ref][rev] {
			parent[p] = true
		}
	}
	var want []protocol.Rev
	for rev := range here {
		if !parent[rev] {
			want = append(want, rev)
		}
	}
	record, err := s.Get(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		w.breaks("%s: %s in %v is not there", who, ref, l.scopes[ref])
		return nil
	}
	if err != nil {
		return err
	}
	heads := slices.DeleteFunc(record.Heads, func(h protocol.Head) bool { return l.aside[h.Rev.Position] })
	if len(heads) != len(want) {
		w.breaks("%s: %s has %d heads, want %d", who, ref, len(heads), len(want))
		return nil
	}
	for _, h := range heads {
		if !slices.Contains(want, h.Rev) {
			w.breaks("%s: %s: %s is not a head", who, ref, h.Rev)
		}
	}
	if slices.Contains(l.byValue[store.Moved], ref) {
		return nil // the branch that moved is reached under its new ID: checkIdentity
	}
	all, err := s.History(ref)
	if err != nil {
		return err
	}
	found := 0
	for _, h := range all {
		if here[h.Rev] {
			found++
		}
	}
	if found != len(here) {
		w.breaks("%s: %s: %d of %d revisions can be reached", who, ref, found, len(here))
	}
	return nil
}

// checkSheets: an item that was put on a sheet is on what is read of it now
// (nothing is merged away).
func (w *world) checkSheets(l *ledgerOf) {
	items := map[string]bool{}
	n := w.county.leader
	err := n.look(func(s *store.Snapshot) error {
		for ref := range l.refs {
			if ref.Kind != kindSheet {
				continue
			}
			record, err := s.Get(ref)
			if err != nil {
				return err
			}
			if record.Conflicted() {
				w.breaks("%s is still in conflict", ref)
			}
			for _, item := range union(record.Heads).Items {
				items[item] = true
			}
		}
		return nil
	})
	if err != nil {
		w.breaks("sheets cannot be read: %v", err)
	}
	for _, x := range w.model.said {
		if x.item != "" && !x.refused && !x.lost && !x.burnt && !items[x.item] {
			w.breaks("%s was put on a sheet (%s), and is on none", x.item, x.at)
			return
		}
	}
}

// conflicted reports whether a person's sheet has several heads.
func (c *county) conflicted(person protocol.ID) (yes bool) {
	err := c.leader.look(func(s *store.Snapshot) error {
		record, err := s.Get(protocol.Ref{Kind: kindSheet, ID: "sheet." + person})
		if errors.Is(err, protocol.ErrNotFound) {
			return nil
		}
		yes = record.Conflicted()
		return err
	})
	if err != nil {
		c.breaks("sheet of %s cannot be read: %v", person, err)
	}
	return yes
}
