package store

import (
	"hash/maphash"
	"slices"
	"sync"

	"xiangyi/protocol"
)

const (
	// indexedWords is the size of one generation of a scopeIndex, in words of 8 bytes.
	indexedWords = 1 << 22
	// scopeWords is what a scope takes beside its cursors.
	scopeWords = 8
)

var scopeSeed = maphash.MakeSeed()

// scopeIndex lists, in memory, where the recent feed has writes in each scope. It may list too much, but never too
// little: a Change is added before it commits, and readers take it from their snapshot. It keeps hashes of scopes, since
// those name people. The zero value is ready.
type scopeIndex struct {
	mu         sync.Mutex
	young, old map[uint64][]protocol.Cursor // ascending
	words      int                          // of young
	from       protocol.Cursor              // it is complete after this one
	turned     protocol.Cursor              // and young alone after this one
	last       protocol.Cursor
}

// add takes what a transaction puts into the feed. With amended, an earlier Change may have gained writes.
func (x *scopeIndex) add(items []protocol.Item, amended bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for i := range items {
		at := items[i].Cursor
		switch {
		case x.young == nil, at <= x.last:
			x.restart(max(at-1, x.last))
		case x.words >= indexedWords:
			young, turned := x.young, x.turned
			x.restart(x.last)
			x.old, x.from = young, turned
		}
		x.last = max(x.last, at)
		for n := range items[i].Change.Writes {
			for _, scope := range items[i].Change.Writes[n].AllScopes() {
				x.list(maphash.Comparable(scopeSeed, scope), at)
			}
		}
	}
	if amended {
		x.young, x.old = nil, nil
	}
}

func (x *scopeIndex) restart(after protocol.Cursor) {
	x.young, x.old, x.words = map[uint64][]protocol.Cursor{}, nil, 0
	x.from, x.turned = after, after
}

func (x *scopeIndex) list(scope uint64, at protocol.Cursor) {
	listed := x.young[scope]
	if len(listed) == 0 {
		x.words += scopeWords
	} else if listed[len(listed)-1] == at {
		return
	}
	x.young[scope] = append(listed, at)
	x.words++
}

// after gives the next cursors of some scopes, if the index reaches back so far.
func (x *scopeIndex) after(after protocol.Cursor, scopes []protocol.Scope, most int) (out []protocol.Cursor, known bool) {
	x.mu.Lock()
	if x.young == nil || after < x.from {
		x.mu.Unlock()
		return nil, false
	}
	for _, scope := range scopes {
		key := maphash.Comparable(scopeSeed, scope)
		for _, listed := range [][]protocol.Cursor{x.old[key], x.young[key]} {
			first, _ := slices.BinarySearch(listed, after+1)
			out = append(out, listed[first:min(first+most, len(listed))]...)
		}
	}
	x.mu.Unlock()
	slices.Sort(out)
	out = slices.Compact(out)
	return out[:min(most, len(out))], true
}

// EachInScopes is EachRecentOpening, but may leave out, unread, the Changes that have no write in the given scopes.
func (s *Snapshot) EachInScopes(after protocol.Cursor, scopes []protocol.Scope, open func(*protocol.Change) bool,
	visit func(protocol.Cursor, protocol.Change) (more bool, err error),
) error {
	const batch = 1024
	for last := s.Last(); after < last; {
		cursors, known := s.core.scoped.after(after, scopes, batch)
		if !known || s.batch != nil {
			_, err := s.eachBetween(after, last, open, visit)
			return err
		}
		if len(cursors) == 0 {
			return nil
		}
		for len(cursors) > 0 {
			run := 1 // neighbours, as those of a frame, are read together
			for run < len(cursors) && cursors[run] == cursors[run-1]+1 {
				run++
			}
			after = min(cursors[run-1], last)
			if more, err := s.eachBetween(cursors[0]-1, after, open, visit); !more {
				return err
			}
			cursors = cursors[run:]
		}
	}
	return nil
}
