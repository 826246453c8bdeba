package blobs

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
)

func TestScrubFindsADamagedChunkAndTheCourierFetchesIt(t *testing.T) {
	county, o := open(t, options(t.TempDir(), "county")), options(t.TempDir(), "n2")
	here, data := open(t, o), photo(1, 2*ChunkSize)
	ref := put(t, county, data)
	put(t, here, data)
	parts, err := filepath.Glob(filepath.Join(o.Dir, "chunks", "*"))
	must(t, err)
	sealed, err := os.ReadFile(parts[0])
	must(t, err)
	sealed[100] ^= 0x10
	must(t, os.WriteFile(parts[0], sealed, 0o600))
	waits := 0
	c := Courier{
		Mover: *mover(here, &wire{far: &Keeper{Store: county}}),
		Log:   slog.New(slog.DiscardHandler),
		Look:  func(context.Context) ([]Errand, error) { return []Errand{{Ref: ref.String()}}, nil },
		Scrub: func(Ref) bool { return true },
		Wait: func(ctx context.Context, _ int) error {
			if waits++; waits == 1 { // only the damage ends this wait
				<-ctx.Done()
				return ctx.Err()
			}
			return errDone
		},
	}
	wants(t, c.Run(t.Context()), errDone)
	same(t, here, ref, data)
	if here.Damaged() != 1 {
		t.Errorf("%d damaged files are counted", here.Damaged())
	}
}

func TestABlobWithADamagedChunkNameIsReportedAndFetchedAgain(t *testing.T) {
	county, o := open(t, options(t.TempDir(), "county")), options(t.TempDir(), "v01")
	data := photo(1, 2*ChunkSize)
	ref := put(t, county, data)
	put(t, open(t, o), data)
	paths, err := filepath.Glob(filepath.Join(o.Dir, "manifests", "*"))
	must(t, err)
	file, err := os.ReadFile(paths[0])
	must(t, err)
	file[20] ^= 0x10
	must(t, os.WriteFile(paths[0], file, 0o600))
	here := open(t, o)
	_, _, err = here.Read(ref)
	wants(t, err, ErrDamaged)
	must(t, mover(here, &wire{far: &Keeper{Store: county}}).Fetch(t.Context(), ref))
	same(t, here, ref, data)
}
