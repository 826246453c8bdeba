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
	"xiangyi/protocol/care/service/records/media"
	reports "xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
)

// album is what the drill finds of the photos, recordings and images that the records of a backup name.
type album struct {
	from    archive.Place
	keys    seal.Keyring
	until   time.Time // how far the backup goes
	whole   int
	coming  int // the county held them right before the backup ended, and the next round copies them
	missing int
	damaged []string // where they lie
	seen    map[string]bool
}

// comingFor is how long a photo may be on its way into the backup: stations keep theirs for two days.
const comingFor = time.Hour

// look opens the copy of each photo, call recording and PACS image, and verifies all of it.
func (a *album) look(r protocol.Reader) error {
	a.seen = map[string]bool{}
	for _, list := range []func(protocol.Reader) error{a.photos, a.recordings, a.images} {
		err := list(r)
		if errors.Is(err, protocol.ErrNoIndex) {
			continue // the county had only begun
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (a *album) photos(r protocol.Reader) error {
	for before := time.Now().AddDate(1, 0, 0); !before.IsZero(); {
		held, next, err := media.HeldBefore(r, before)
		if err != nil {
			return err
		}
		for i := range held {
			if err := a.open(held[i].Blob.Ref, held[i].HeldAt); err != nil {
				return err
			}
		}
		before = next
	}
	return nil
}

func (a *album) recordings(r protocol.Reader) error {
	var since time.Time
	for {
		segments, next, more, err := consult.RecordedBlobs(r, since)
		if err != nil {
			return err
		}
		for _, s := range segments {
			if err := a.open(s.Ref, s.At); err != nil {
				return err
			}
		}
		if !more {
			return nil
		}
		since = next
	}
}

// images lists the older studies first, since the list has no times. Only those that are left can still be coming.
func (a *album) images(r protocol.Reader) error {
	if !a.until.IsZero() {
		due := a.until.Add(-comingFor)
		if err := a.imagesBefore(r, due, due); err != nil {
			return err
		}
	}
	return a.imagesBefore(r, time.Time{}, a.until)
}

func (a *album) imagesBefore(r protocol.Reader, before, heldAt time.Time) error {
	for {
		refs, next, err := reports.ImageBlobs(r, before)
		if err != nil {
			return err
		}
		for _, ref := range refs {
			if err := a.open(ref, heldAt); err != nil {
				return err
			}
		}
		if next.IsZero() {
			return nil
		}
		before = next
	}
}

func (a *album) open(name string, heldAt time.Time) error {
	if a.seen[name] {
		return nil
	}
	a.seen[name] = true
	ctx := context.Background()
	ref, err := blobs.ParseRef(name)
	if err == nil {
		err = copies.Prove(ctx, a.from, a.keys, ref)
	}
	switch {
	case err == nil:
		a.whole++
	case errors.Is(err, blobs.ErrDamaged), errors.Is(err, blobs.ErrWrong):
		a.damaged = append(a.damaged, copies.Find(ctx, a.from, a.keys, ref))
	case errors.Is(err, fs.ErrNotExist) && !a.until.IsZero() && a.until.Sub(heldAt) < comingFor:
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
var errPhotos = errors.New("photos or recordings are missing from the backup")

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
