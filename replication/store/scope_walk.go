package store

import (
	"errors"
	"slices"
	"sync"

	"xiangyi/protocol"
)

// Walk says how far the first copy of a scope came.
type Walk struct {
	Scope protocol.Scope
	After []byte // place that WalkScope gave; nil: not begun
	Done  bool
	// Digest is of what the station holds of a scope before its walk begins, or 0. If the county's is the same, the walk
	// is done without a copy.
	Digest protocol.Digest
}

// Walks says of each followed scope how far its walk came.
func (d *DB) Walks() (walks []Walk, err error) {
	scopes := d.Scopes()
	err = d.look(func(s *Snapshot) error {
		for _, scope := range scopes {
			w, err := s.walk(scope)
			if err != nil {
				return err
			}
			walks = append(walks, w)
		}
		return nil
	})
	return walks, err
}

// Fetched reports whether this station's first copy of a scope is complete.
func (s *Snapshot) Fetched(scope protocol.Scope) (bool, error) {
	w, err := s.walk(scope)
	return w.Done, err
}

// Unwalked counts the followed scopes whose first copy is incomplete.
func (d *DB) Unwalked() (n int, err error) {
	err = d.look(func(s *Snapshot) error {
		set, err := s.FollowSet(s.Site())
		n = len(set.unwalked)
		return err
	})
	return n, err
}

// NextWalks are the first scopes that are to be walked, with again of all, at most so many and none that is under way.
// One that the county does not follow for us as we do has to wait: only then a walk leaves nothing out that the feed
// does not bring.
func (d *DB) NextWalks(again bool, most int, under []Walk) (next []Walk, err error) {
	passed := map[protocol.Scope]bool{}
	for _, w := range under {
		passed[w.Scope] = true
	}
	err = d.look(func(s *Snapshot) error {
		trusted := !again && !d.core.lossy() // a lost digest row must not stop the walks
		scopes, err := d.walkOrder(s, trusted)
		if err != nil {
			return err
		}
		for _, scope := range scopes {
			if len(next) == most {
				break
			}
			if passed[scope] {
				continue
			}
			passed[scope] = true
			w, err := s.walk(scope)
			if err != nil {
				return err
			}
			if w.Done && !again {
				continue
			}
			found, err := s.followsCounted(scope)
			if err != nil {
				return err
			}
			if !found {
				continue
			}
			if trusted && w.After == nil {
				if w.Digest, err = s.ScopeDigest(scope); err != nil {
					return err
				}
			}
			next = append(next, w)
		}
		return nil
	})
	return next, err
}

// walkOrder lists the unwalked scopes: those of the people whom staff last worked on, then the catalogue and the
// station's own, then all. A scope may be listed twice. Without trusted digests it lists every scope.
func (d *DB) walkOrder(s *Snapshot, trusted bool) ([]protocol.Scope, error) {
	if !trusted {
		return d.Scopes(), nil
	}
	set, err := s.FollowSet(s.Site())
	if err != nil {
		return nil, err
	}
	first := append(d.wanted.scopes(), protocol.CatalogueScope, protocol.SiteScope(s.Site()))
	first = slices.DeleteFunc(first, func(scope protocol.Scope) bool {
		_, unwalked := slices.BinarySearch(set.unwalked, scope)
		return !unwalked
	})
	return append(first, set.unwalked...), nil
}

// wanted holds the subjects of this station's latest actions and views, the newest last. The zero value is ready.
type wanted struct {
	mu     sync.Mutex
	people []protocol.ID
}

// maxWanted is more people than a township's desks serve at once.
const maxWanted = 32

func (w *wanted) note(changes []protocol.Change) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for i := range changes {
		w.add(changes[i].Subject)
		for n := range changes[i].Writes {
			w.add(changes[i].Writes[n].Subject)
		}
	}
}

func (w *wanted) add(person protocol.ID) {
	if person == "" {
		return
	}
	if at := slices.Index(w.people, person); at >= 0 || len(w.people) == maxWanted {
		at = max(at, 0)
		w.people = slices.Delete(w.people, at, at+1)
	}
	w.people = append(w.people, person)
}

// scopes lists theirs, the newest first.
func (w *wanted) scopes() (scopes []protocol.Scope) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, person := range slices.Backward(w.people) {
		scopes = append(scopes, protocol.PersonScope(person))
	}
	return scopes
}

// unchangedWalks leaves out the walks of scopes whose digest has changed since it was sent. The county may have copied
// nothing, and records may have been evicted meanwhile, so such a scope is asked for again.
func (s *Snapshot) unchangedWalks(walks []Walk) (unchanged []Walk, _ error) {
	for _, w := range walks {
		if w.Digest != 0 {
			now, err := s.ScopeDigest(w.Scope)
			if err != nil {
				return nil, err
			}
			if now != w.Digest {
				continue
			}
		}
		unchanged = append(unchanged, w)
	}
	return unchanged, nil
}

func (s *Snapshot) walk(scope protocol.Scope) (Walk, error) {
	w := Walk{Scope: scope}
	b, err := s.get(walkKey(scope))
	if b == nil || err != nil {
		return w, err
	}
	if len(b) < 1 {
		return w, damaged("walk of "+string(scope), errors.New("cut short"))
	}
	w.Done, w.After = b[0] == walkDone, b[1:]
	return w, nil
}

func (b *Batch) setWalk(w Walk) error {
	state := byte(walkBegun)
	if w.Done {
		state = walkDone
	}
	return b.set(walkKey(w.Scope), append([]byte{state}, w.After...))
}
