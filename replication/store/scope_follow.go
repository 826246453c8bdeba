package store

import (
	"cmp"
	"slices"
	"sync"

	"xiangyi/protocol"
)

// following is the station's own scopes, kept in memory: the sender and the
// downlink ask for them all the time.
type following struct {
	mu     sync.Mutex
	scopes []followed
	at     uint64 // sortable time at which the list was read
}

// load reads the scopes at the snapshot's time.
func (f *following) load(s *Snapshot) error {
	scopes, err := s.following(s.Site())
	if err != nil {
		return err
	}
	f.set(scopes, sortable(s.now))
	return nil
}

func (f *following) set(scopes []followed, at uint64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.scopes, f.at = scopes, at
}

// before reports whether the clock stands before the time of the list: one that
// was set back makes scopes live again that had ended.
func (f *following) before(now uint64) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return now < f.at
}

func (f *following) known() []followed {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.scopes
}

// update follows what a batch changed, and what ended meanwhile. A scope that
// ended loses its walk even if it is followed again, since what happened in
// between was not sent; and what was in it begins to leave. It gives what to do
// once the batch is stored.
func (f *following) update(b *Batch, l *leaving) (stored func(), err error) {
	now := sortable(b.now)
	old := f.known()
	timeChanged := f.before(now) || slices.ContainsFunc(old, func(was followed) bool { return was.until <= now })
	if !b.followed && !timeChanged {
		return func() {}, nil
	}
	var scopes, all []followed
	if timeChanged || len(old) < manyFollowed {
		all, err = b.following(b.Site())
		scopes = all
	} else {
		old, scopes, all, err = b.changedFollows(old)
	}
	if err != nil {
		return nil, err
	}
	var ended, begun []protocol.Scope
	for _, was := range old {
		if endIn(scopes, was.scope) <= now {
			ended = append(ended, was.scope)
			if err := b.set(walkKey(was.scope), []byte{walkLeaving}); err != nil {
				return nil, err
			}
		}
	}
	for _, is := range scopes {
		oldEnd := endIn(old, is.scope)
		if oldEnd != 0 && is.until > oldEnd {
			if err := b.extended(is.scope, oldEnd); err != nil {
				return nil, err
			}
		}
		if oldEnd <= now {
			begun = append(begun, is.scope)
			if err := b.delete(walkKey(is.scope)); err != nil {
				return nil, err
			}
		}
	}
	return func() {
		f.set(all, now)
		for _, scope := range ended {
			l.begin(scope)
		}
		for _, scope := range begun {
			l.stop(scope)
		}
	}, nil
}

// manyFollowed is more than a village follows. A township's list takes too long to read again at each check-in.
const manyFollowed = 4096

// changedFollows gives the entries of a list whose rows the batch wrote, as they were and are, and the new list.
func (b *Batch) changedFollows(old []followed) (was, is, all []followed, _ error) {
	var written []protocol.Scope
	for _, w := range b.scopeWrites {
		if w.site == b.Site() {
			written = append(written, w.scope)
		}
	}
	if len(written) > protocol.MaxWrites { // each lookup sorts what the batch holds, so one scan is cheaper
		all, err := b.following(b.Site())
		return old, all, all, err
	}
	slices.Sort(written)
	all = slices.Clone(old)
	for _, scope := range slices.Compact(written) {
		until, err := b.followEnd(b.Site(), scope)
		if err != nil {
			return nil, nil, nil, err
		}
		i, found := slices.BinarySearchFunc(all, scope, followed.compare)
		if found {
			was = append(was, all[i])
			all = slices.Delete(all, i, i+1)
		}
		if entry := (followed{scope, until}); until > sortable(b.now) {
			is, all = append(is, entry), slices.Insert(all, i, entry)
		}
	}
	return was, is, all, nil
}

func (f followed) compare(s protocol.Scope) int { return cmp.Compare(f.scope, s) }

// endIn is when a scope of a sorted list ends; 0 if it is not listed.
func endIn(list []followed, scope protocol.Scope) uint64 {
	i, found := slices.BinarySearchFunc(list, scope, followed.compare)
	if !found {
		return 0
	}
	return list[i].until
}

// Scopes lists what this station follows now: the catalogue, its own scope, and
// those of KindFollow records that have not ended.
func (d *DB) Scopes() []protocol.Scope {
	now := sortable(d.now())
	known := d.follow.known()
	scopes := append(make([]protocol.Scope, 0, len(known)+2), protocol.CatalogueScope, protocol.SiteScope(d.opts.Site))
	for _, f := range known {
		if f.until > now && f.scope != scopes[0] && f.scope != scopes[1] {
			scopes = append(scopes, f.scope)
		}
	}
	return scopes
}

// Digest sums up what the station holds of its scopes at Position. whole is
// false while the sum says nothing, because a walk or a cut arrival is under
// way, or what a walk brought is ahead of Position: the next answer may be of a
// node that has not come so far.
func (d *DB) Digest() (sum protocol.Digest, whole bool, err error) {
	scopes := d.Scopes()
	err = d.look(func(s *Snapshot) error {
		set, err := s.FollowSet(s.Site())
		if err != nil {
			return err
		}
		cut, err := s.Meta(metaCut)
		if err != nil {
			return err
		}
		at, err := d.position(s)
		if err != nil {
			return err
		}
		asOf, err := d.asOf(s)
		if err != nil {
			return err
		}
		sum, whole = set.Digest, len(set.unwalked) == 0 && cut == nil && at == asOf
		if whole {
			slices.Sort(scopes)
			whole = slices.Equal(set.Scopes, scopes) // Scopes trails a commit for a moment
		}
		return nil
	})
	return sum, whole && err == nil, err
}
