package stamp

import (
	"math/rand/v2"
	"testing"
)

func TestALogMissesNoWriteAndIsExactWithinItsRing(t *testing.T) {
	const size = 16
	random, log := rand.New(rand.NewPCG(1, 2)), NewLog(size)
	var all []Write
	versions := []Version{log.Snapshot().Version} // by the number of writes
	for range 500 {
		w := Write{Key(random.IntN(100)), random.Int64N(10)}
		log.Announce([]Write{w})
		log.Commit()
		now := log.Snapshot()
		all, versions = append(all, w), append(versions, now.Version)
		since := max(0, len(all)-random.IntN(3*size))
		for key := range Key(100) {
			got, want := now.ChangedFrom(versions[since], key), Earliest(all[since:], key)
			if got > want || got != want && len(all)-since <= size {
				t.Fatalf("key %d, %d writes ago: changed from %d, want %d", key, len(all)-since, got, want)
			}
		}
	}
}

func TestWhatEitherReaderMayHaveSeenCounts(t *testing.T) {
	log := NewLog(16)
	older := log.Snapshot()
	log.Announce([]Write{{1, 5}})
	during := log.Snapshot()
	if got := during.ChangedFrom(older.Version, 1); got != 5 {
		t.Errorf("an announced write: %d", got)
	}
	log.Commit()
	newer := log.Snapshot()
	if got := older.ChangedFrom(newer.Version, 1); got != 5 {
		t.Errorf("a value from a newer snapshot: %d", got)
	}
	if got := newer.ChangedFrom(newer.Version, 1); got != Never {
		t.Errorf("the same version: %d", got)
	}
	if got := newer.ChangedFrom(NewLog(16).Snapshot().Version, 2); got != Always {
		t.Errorf("another store: %d", got)
	}
	log.AnnounceAll()
	if got := newer.ChangedFrom(newer.Version, 2); got != Always {
		t.Errorf("after a reset: %d", got)
	}
}
