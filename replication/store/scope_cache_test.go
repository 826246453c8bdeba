package store

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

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
	f, r := newFollower(openCounty(t)), rand.New(rand.NewPCG(1, 2))
	hour := func() time.Time { return noon.Add(time.Duration(r.IntN(4)) * time.Hour) }
	var open [4]*Snapshot
	for i := range open {
		open[i] = must2(f.open(nil, hour(), protocol.ClockState{}))
		defer func() { open[i].close() }()
	}
	for step := range 2000 {
		person, i := []protocol.ID{"p-1", "p-10", "p-2"}[r.IntN(3)], r.IntN(len(open))
		scope := protocol.PersonScope(person)
		switch r.IntN(8) {
		case 0:
			f.begin(scope)
		case 1:
			f.end(scope)
		case 2:
			f.says(scope, fmt.Sprintf(`{"scope":%q,"site":"v01","until":%q}`, scope, hour().Format(time.RFC3339)))
		case 3:
			f.follow("v011", scope)
		case 4:
			f.write(about(person, protocol.ID(fmt.Sprint("r", step)), nil))
		default:
			open[i].close()
			open[i] = must2(f.open(nil, hour(), protocol.ClockState{}))
		}
		if err := checkFollowSet(open[r.IntN(len(open))], []protocol.Site{"v01", "v011"}[r.IntN(2)]); err != nil {
			t.Fatalf("step %d: %v", step, err)
		}
	}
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
