package blobs

import (
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestReleaseDeletesOnlyBlobsWhoseOwnersAreAllDestroyed(t *testing.T) {
	o, now := options(t.TempDir(), "county"), time.Now()
	o.Now = func() time.Time { return now }
	s := open(t, o)
	kept := map[Ref][]byte{}
	keep := func(data []byte, owners ...string) Ref {
		ref := put(t, s, data)
		for _, owner := range owners {
			must(t, s.Claim(ref, owner))
		}
		kept[ref] = data
		return ref
	}
	files := func() int {
		all, err := filepath.Glob(filepath.Join(o.Dir, "*", "*"))
		must(t, err)
		return len(all)
	}
	keep(photo(1, ChunkSize)) // unclaimed, and the first chunk of the expired blob
	keep(photo(2, 9), "live")
	keep(photo(3, 9), "destroyed", "live")
	must(t, s.Pin(keep(photo(4, 9), "destroyed")))
	recent, raced := keep(photo(5, 9), "destroyed"), keep(photo(6, 9), "raced")
	must(t, os.WriteFile(filepath.Join(o.Dir, claims, "notes.txt"), []byte("stray"), 0o600))
	used, count := s.Used(), files()
	expired := put(t, s, photo(1, 3*ChunkSize))
	must(t, s.Claim(expired, "destroyed"))
	must(t, s.Claim(Ref{1}, "destroyed")) // never fetched
	size := s.Used() - used

	s, now = open(t, o), now.Add(2*releaseGrace)
	same(t, s, recent, kept[recent])
	_, err := s.Release(func(string) (bool, error) { return true, io.ErrClosedPipe })
	wants(t, err, io.ErrClosedPipe)
	freed, err := s.Release(func(owner string) (bool, error) {
		if owner == "raced" {
			must(t, s.Claim(raced, "live"))
			count++
		}
		return owner != "live", nil
	})
	must(t, err)
	if freed != size || s.Used() != used || files() != count || s.Whole(expired) {
		t.Errorf("freed %d of %d bytes; %d files are left, want %d", freed, size, files(), count)
	}
	s = open(t, o)
	for ref, data := range kept {
		same(t, s, ref, data)
	}
}
