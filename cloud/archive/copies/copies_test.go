package copies_test

import (
	"crypto/rand"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/archive/archivetest"
	"xiangyi/cloud/archive/copies"
	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
)

var keys = seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}})

func node(t *testing.T, to archive.Place, now func() time.Time) *copies.Copies {
	t.Helper()
	s, err := blobs.Open(blobs.Options{Disk: blobs.NewDisk(), Keys: keys, Rand: rand.Reader, Now: time.Now, Keeps: true, Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	return &copies.Copies{To: to, Blobs: s, Keys: keys, Now: now, Log: slog.New(slog.DiscardHandler)}
}

func put(t *testing.T, c *copies.Copies, text string) blobs.Ref {
	t.Helper()
	ref, err := c.Blobs.Put("image/jpeg", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return ref
}

func TestEachPhotoIsKeptOnceAndComesBack(t *testing.T) {
	for name, config := range map[string]archive.Config{
		"a folder": {Dir: t.TempDir()}, "a store": {S3: archivetest.New(t).S3},
	} {
		t.Run(name, func(t *testing.T) {
			to, err := archive.Open(config)
			if err != nil {
				t.Fatal(err)
			}
			n1, n2 := node(t, to, time.Now), node(t, to, time.Now)
			refs := []blobs.Ref{put(t, n1, "a wound"), put(t, n1, "a tongue")}
			put(t, n2, "a wound")
			for _, c := range []*copies.Copies{n1, n2, n1} {
				if err := c.Round(t.Context(), 0); c.Missing() != 0 || err != nil {
					t.Fatalf("%d are missing: %v", c.Missing(), err)
				}
			}
			refs = append(refs, put(t, n1, "a day later"))
			if err := copies.Prove(t.Context(), to, keys, refs[2]); !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("before its round: %v", err)
			}
			if err := n1.Round(t.Context(), 0); n1.Missing() != 0 || err != nil {
				t.Fatalf("%d are missing: %v", n1.Missing(), err)
			}
			if names, err := to.Names(t.Context(), ""); err != nil || len(names) != 0 {
				t.Errorf("among the backups of records stand %v, %v", names, err)
			}
			anew := node(t, to, time.Now)
			for _, ref := range refs {
				if err := copies.Prove(t.Context(), to, keys, ref); err != nil {
					t.Error(err)
				}
				if err := anew.Bring(t.Context(), ref); err != nil || !anew.Blobs.Whole(ref) {
					t.Errorf("a photo did not come back: %v", err)
				}
			}
		})
	}
}

func TestAnEmptiedDiskIsFilledAgainAndAMissingOneIsNot(t *testing.T) {
	dir, now := filepath.Join(t.TempDir(), "disk"), time.Date(2030, 5, 6, 4, 0, 0, 0, time.UTC)
	c := node(t, archive.Folder(dir), func() time.Time { return now })
	ref := put(t, c, "a wound")
	if err := c.Round(t.Context(), 0); c.Missing() != 1 || err == nil {
		t.Errorf("the disk is not mounted: %d are missing, %v", c.Missing(), err)
	}
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("its folder was made on the wrong disk: %v", err)
	}
	for range 2 {
		if err := errors.Join(os.RemoveAll(dir), os.Mkdir(dir, 0o700)); err != nil {
			t.Fatal(err)
		}
		now = now.Add(25 * time.Hour)
		if err := c.Round(t.Context(), 0); c.Missing() != 0 || err != nil {
			t.Errorf("%d are missing: %v", c.Missing(), err)
		}
		if err := copies.Prove(t.Context(), archive.Folder(dir), keys, ref); err != nil {
			t.Error(err)
		}
	}
	put(t, c, "another")
	if err := c.Round(t.Context(), 1<<50); c.Missing() != 1 || !errors.Is(err, protocol.ErrSpace) {
		t.Errorf("photos take the room of the records: %d are missing, %v", c.Missing(), err)
	}
}

func TestAFailingMigrationDoesNotStopCopiesOfNewPhotos(t *testing.T) {
	to := archive.Folder(t.TempDir())
	c := node(t, to, time.Now)
	options := blobs.Options{Dir: t.TempDir(), Keys: keys, Rand: rand.Reader, Now: time.Now, Keeps: true, Log: c.Log}
	var err error
	if c.Blobs, err = blobs.Open(options); err != nil {
		t.Fatal(err)
	}
	ref := put(t, c, "a wound")
	if err := os.WriteFile(filepath.Join(options.Dir, "manifests"), nil, 0o600); err != nil { // cannot be listed
		t.Fatal(err)
	}
	if c.Blobs, err = blobs.Open(options); err != nil {
		t.Fatal(err)
	}
	if err := c.Round(t.Context(), 0); !errors.Is(err, copies.ErrUnread) {
		t.Errorf("the migration's failure is not reported: %v", err)
	}
	if err := copies.Prove(t.Context(), to, keys, ref); err != nil {
		t.Error(err)
	}
}

func TestALargeStoreListsItsCopiesInTurn(t *testing.T) {
	dir, now := t.TempDir(), time.Date(2030, 5, 6, 4, 0, 0, 0, time.UTC)
	to := archive.Folder(dir)
	c := node(t, to, func() time.Time { return now })
	c.SetDailyListing(10)
	var refs []blobs.Ref
	for i := range 30 {
		refs = append(refs, put(t, c, string(rune('a'+i))))
	}
	round := func() (there int) {
		if err := c.Round(t.Context(), 0); err != nil {
			t.Fatal(err)
		}
		for _, ref := range refs {
			if copies.Prove(t.Context(), to, keys, ref) == nil {
				there++
			}
		}
		return there
	}
	if there := round(); there != len(refs) {
		t.Fatalf("the first round made %d copies", there)
	}
	if err := os.RemoveAll(filepath.Join(dir, "photos")); err != nil {
		t.Fatal(err)
	}
	now = now.Add(25 * time.Hour)
	if there := round(); there == 0 || there > 10 {
		t.Errorf("a day's listing has found %d missing copies", there)
	}
	if there := round(); there != len(refs) {
		t.Errorf("the round after an emptied disk was noticed leaves %d copies", there)
	}
}
