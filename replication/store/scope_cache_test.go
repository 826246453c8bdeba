package store

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"pgregory.net/rapid"

	"xiangyi/protocol"
)

// checkFollowSet compares the cached set with the snapshot's rows.
func checkFollowSet(s *Snapshot, site protocol.Site) error {
	got, err := s.FollowSet(site)
	if err != nil {
		return err
	}
	want, err := s.Following(site)
	if err != nil {
		return err
	}
	want = append(want, protocol.CatalogueScope, protocol.SiteScope(site))
	slices.Sort(want)
	sum, err := s.Digest(want)
	if err != nil {
		return err
	}
	if !slices.Equal(got.Scopes, want) || got.Digest != sum || got.Name != SumScopes(want) {
		return fmt.Errorf("%s follows %v with digest %x, its rows say %v and %x", site, got.Scopes, got.Digest, want, sum)
	}
	return nil
}

// Snapshots of different ages and times share the cache, in any order.
func TestFollowSetEqualsTheRowsOfItsSnapshot(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		f := newFollower(openCounty(t))
		person := rapid.SampledFrom([]protocol.ID{"p-1", "p-10", "p-2"})
		at := rapid.Map(rapid.IntRange(0, 3), func(h int) time.Time { return noon.Add(time.Duration(h) * time.Hour) })
		var open []*Snapshot
		defer func() {
			for _, s := range open {
				s.close()
			}
		}()
		r.Repeat(map[string]func(*rapid.T){
			"begin": func(r *rapid.T) { f.begin(protocol.PersonScope(person.Draw(r, "person"))) },
			"end":   func(r *rapid.T) { f.end(protocol.PersonScope(person.Draw(r, "person"))) },
			"until": func(r *rapid.T) {
				scope := protocol.PersonScope(person.Draw(r, "person"))
				f.says(scope, fmt.Sprintf(`{"scope":%q,"site":"v01","until":%q}`, scope, at.Draw(r, "end").Format(time.RFC3339)))
			},
			"other station": func(r *rapid.T) { f.follow("v011", protocol.PersonScope(person.Draw(r, "person"))) },
			"write": func(r *rapid.T) {
				f.write(about(person.Draw(r, "person"), protocol.ID(fmt.Sprint("r", f.cursor)), nil))
			},
			"open": func(r *rapid.T) {
				s, err := f.open(nil, at.Draw(r, "now"), protocol.ClockState{})
				must(t, err)
				open = append(open, s)
			},
			"read": func(r *rapid.T) {
				if len(open) == 0 {
					r.Skip()
				}
				s := open[rapid.IntRange(0, len(open)-1).Draw(r, "snapshot")]
				if err := checkFollowSet(s, rapid.SampledFrom([]protocol.Site{"v01", "v011"}).Draw(r, "site")); err != nil {
					r.Fatal(err)
				}
			},
		})
	})
}

func TestFollowSetIsExactDuringCommits(t *testing.T) {
	o := coreOptions("county")
	o.Dir = t.TempDir()
	core := must2(OpenCore(o))
	defer core.Close()
	f, done := newFollower(&county{core, t, 0}), make(chan struct{})
	var readers sync.WaitGroup
	for range 2 {
		readers.Go(func() {
			for {
				select {
				case <-done:
					return
				default:
				}
				if err := core.View(noon, protocol.ClockState{}, func(s *Snapshot) error { return checkFollowSet(s, "v01") }); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	for i := range 30 {
		f.begin(lookedUp)
		f.write(about("p-9", protocol.ID(fmt.Sprint("r", i)), nil))
		f.end(lookedUp)
	}
	close(done)
	readers.Wait()
}

func TestFollowSetNoticesAnEndThatLeftTheLog(t *testing.T) {
	f := newFollower(openCounty(t))
	check := func(s *Snapshot) error { return checkFollowSet(s, "v01") }
	f.begin(lookedUp)
	view(t, f.Core, check)
	f.end(lookedUp)
	update(t, f.Core, func(b *Batch) error {
		for i := range maxScopeWrites {
			b.digests[protocol.Scope(fmt.Sprint("p/", i))]++
		}
		return nil
	})
	if len(f.follows.log) > maxScopeWrites {
		t.Errorf("the log has %d writes", len(f.follows.log))
	}
	view(t, f.Core, check)
}
