package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/archive/copies"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/media"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
)

// album is what the drill finds of the photos that the records of a backup speak of.
type album struct {
	from    archive.Place
	keys    seal.Keyring
	until   time.Time // how far the backup goes
	whole   int
	coming  int // the county held them right before the backup ended, and the next round copies them
	missing int
	damaged []string // where they lie
}

// comingFor is how long a photo may be on its way into the backup: stations keep theirs for two days.
const comingFor = time.Hour

// look opens the copy of each photo, and verifies all of it.
func (a *album) look(r protocol.Reader) error {
	ctx, seen := context.Background(), map[string]bool{}
	for before := time.Now().AddDate(1, 0, 0); !before.IsZero(); {
		held, next, err := media.HeldBefore(r, before)
		if errors.Is(err, protocol.ErrNoIndex) {
			return nil // the county had only begun
		}
		if err != nil {
			return err
		}
		for i := range held {
			if m := &held[i]; !seen[m.Blob.Ref] {
				seen[m.Blob.Ref] = true
				if err := a.open(ctx, m); err != nil {
					return err
				}
			}
		}
		before = next
	}
	return nil
}

func (a *album) open(ctx context.Context, m *media.Media) error {
	ref, err := blobs.ParseRef(m.Blob.Ref)
	if err == nil {
		err = copies.Prove(ctx, a.from, a.keys, ref)
	}
	switch {
	case err == nil:
		a.whole++
	case errors.Is(err, blobs.ErrDamaged), errors.Is(err, blobs.ErrWrong):
		a.damaged = append(a.damaged, copies.Find(ctx, a.from, a.keys, ref))
	case errors.Is(err, fs.ErrNotExist) && !a.until.IsZero() && a.until.Sub(m.HeldAt) < comingFor:
		a.coming++
	case errors.Is(err, fs.ErrNotExist):
		a.missing++
	default:
		return err
	}
	return nil
}

// mostNamed is how many damaged files are named at once.
const mostNamed = 20

// errPhotos: the records are whole, and some of their photos are not beside them.
var errPhotos = errors.New("photos are missing from the backup")

// verdict says what a person does about photos that a restored county would lack.
func (a *album) verdict() error {
	switch {
	case len(a.damaged) > 0:
		return fmt.Errorf("%w: %d do not open, or are not whole. Remove these files there: the node that makes the backup writes them anew within a day, or at once when it is started again: %s",
			errPhotos, len(a.damaged), strings.Join(a.damaged[:min(len(a.damaged), mostNamed)], " "))
	case a.missing > 0:
		return fmt.Errorf("%w: %d have no copy. The first copies of a county take hours; xyctl doctor says how many are still to come, and why", errPhotos, a.missing)
	}
	return nil
}
