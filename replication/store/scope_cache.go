package store

import (
	"cmp"
	"io"
	"slices"
	"sort"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// FollowSet is what a station follows at the time of a snapshot.
type FollowSet struct {
	Scopes []protocol.Scope // sorted, with the catalogue and the station's own; shared, so read-only
	Name   [8]byte          // SumScopes of them
	Digest protocol.Digest  // the sum of their digests

	unwalked []protocol.Scope // those whose first copy is incomplete, in the station's own store
}

// SumScopes names a sorted list of scopes in 8 bytes.
func SumScopes(scopes []protocol.Scope) [8]byte {
	h := seal.NewDigest()
	for _, s := range scopes {
		_, _ = io.WriteString(h, string(s)) // a hash does not fail
		_, _ = h.Write([]byte{0})
	}
	return [8]byte(h.Sum(nil)[:8])
}

// FollowSet gives exactly what this snapshot's rows say, but reads only those written since the last call for the site.
func (s *Snapshot) FollowSet(site protocol.Site) (FollowSet, error) {
	old, writes := s.core.follows.find(s, site)
	rows, err := s.scopeRows(site, old.rows, writes)
	if err != nil {
		return FollowSet{}, err
	}
	set, now := FollowSet{Scopes: make([]protocol.Scope, 0, len(rows)), Name: old.set.Name}, sortable(s.now)
	for i := range rows {
		row := &rows[i]
		if row.until <= now {
			continue
		}
		if err := s.loadScope(site, row); err != nil {
			return FollowSet{}, err
		}
		set.Scopes = append(set.Scopes, row.scope)
		set.Digest += row.digest
		if row.unwalked {
			set.unwalked = append(set.unwalked, row.scope)
		}
	}
	if !slices.Equal(set.Scopes, old.set.Scopes) {
		set.Name = SumScopes(set.Scopes)
	}
	if err := s.checked(nil); err != nil { // a scan ends early at damaged rows
		return FollowSet{}, err
	}
	s.core.follows.keep(s, site, followEntry{s.began, rows, set})
	return set, nil
}

// scopeRow is one scope of a site's Follow rows. Expired ones stay, since the clock may be set back.
type scopeRow struct {
	followed
	loaded   bool // the fields below are valid
	unwalked bool
	digest   protocol.Digest
}

// scopeRows brings a copy of the cached rows up to date with writes, or reads all Follow rows if none are cached.
func (s *Snapshot) scopeRows(site protocol.Site, cached []scopeRow, writes []scopeWrite) ([]scopeRow, error) {
	rows := slices.Clone(cached)
	if cached == nil {
		all, err := s.At(time.Time{}, s.clock).following(site)
		if err != nil {
			return nil, err
		}
		for _, f := range all {
			rows = append(rows, scopeRow{followed: f})
		}
		writes = []scopeWrite{{site: site, scope: protocol.CatalogueScope}, {site: site, scope: protocol.SiteScope(site)}}
	}
	for _, w := range writes {
		i, found := slices.BinarySearchFunc(rows, w.scope, func(r scopeRow, scope protocol.Scope) int {
			return cmp.Compare(r.scope, scope)
		})
		switch {
		case w.site == "" && found:
			rows[i].loaded = false
		case w.site == site:
			until, err := s.followEnd(site, w.scope)
			if err != nil {
				return nil, err
			}
			if !found {
				rows = slices.Insert(rows, i, scopeRow{followed: followed{scope: w.scope}})
			}
			rows[i].until = until
		}
	}
	return rows, nil
}

func (s *Snapshot) loadScope(site protocol.Site, row *scopeRow) (err error) {
	if row.loaded {
		return nil
	}
	if site == s.Site() {
		walked, err := s.Fetched(row.scope)
		if err != nil {
			return err
		}
		row.unwalked = !walked
	}
	row.digest, err = s.ScopeDigest(row.scope)
	row.loaded = err == nil
	return err
}

// followCache holds each site's last FollowSet, and a log of the writes that can alter one. An Update is logged before
// it commits, so two snapshots differ only in rows that are logged after the older one began. A batch bypasses the
// cache. The zero value is ready.
type followCache struct {
	mu      sync.Mutex
	sites   map[protocol.Site]followEntry
	log     []scopeWrite // oldest first; only appended to, so readers may keep a slice of it
	trimmed uint64       // the newest Update that is missing from the log
}

// followEntry is immutable once it is cached.
type followEntry struct {
	began uint64 // of the snapshot that it was read from
	rows  []scopeRow
	set   FollowSet
}

// scopeWrite is a write of a site's Follow row, or with no site, of a scope's digest or walk row.
type scopeWrite struct {
	update uint64 // numbered as in recent
	site   protocol.Site
	scope  protocol.Scope
}

// maxScopeWrites bounds the log, to about 1.5 MB. A site that did not pull during half as many is read afresh.
const maxScopeWrites = 16384

// scopeWriteOf reports whether a row's key matters to the cache.
func scopeWriteOf(key []byte) (scopeWrite, bool) {
	switch key[0] {
	case rowDigest, rowWalk:
		return scopeWrite{scope: protocol.Scope(key[1:])}, true
	case rowFollow:
		site, rest, _ := cutName(key[1:]) // a malformed key is in nobody's set
		scope, _, err := cutName(rest)
		return scopeWrite{site: protocol.Site(site), scope: protocol.Scope(scope)}, err == nil
	}
	return scopeWrite{}, false
}

// announce logs the writes of an Update that is about to commit.
func (c *followCache) announce(update uint64, writes []scopeWrite) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, w := range writes {
		w.update = update
		c.log = append(c.log, w)
	}
	if len(c.log) > maxScopeWrites {
		cut := len(c.log) - maxScopeWrites/2
		c.trimmed, c.log = c.log[cut-1].update, slices.Clone(c.log[cut:])
	}
}

// find gives a site's entry and the writes by which a snapshot may differ from it, or a zero entry.
func (c *followCache) find(s *Snapshot, site protocol.Site) (followEntry, []scopeWrite) {
	c.mu.Lock()
	defer c.mu.Unlock()
	e := c.sites[site]
	since := min(e.began, s.began)
	if s.batch != nil || since < c.trimmed {
		return followEntry{}, nil
	}
	return e, c.log[sort.Search(len(c.log), func(i int) bool { return c.log[i].update > since }):]
}

func (c *followCache) keep(s *Snapshot, site protocol.Site, e followEntry) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.sites == nil {
		c.sites = map[protocol.Site]followEntry{}
	}
	if s.batch == nil && e.began >= c.sites[site].began {
		c.sites[site] = e
	}
}
