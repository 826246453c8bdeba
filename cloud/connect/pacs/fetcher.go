package pacs

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/codec/picture"
	"xiangyi/protocol/retry"
)

const (
	roundInterval = 2 * time.Second
	studyTimeout  = 3 * time.Minute
	roundSize     = 50
)

// Fetcher works off the image sets that are due, one request at a time. All its state is in those records.
type Fetcher struct {
	PACS   *Client // nil: sets are marked as having no PACS
	Engine *care.Engine
	Store  protocol.Store
	Blobs  interface {
		Put(mediaType string, data []byte) (ref string, err error)
	}
	Log *slog.Logger
}

// Run fetches until the context ends.
func (f *Fetcher) Run(ctx context.Context) {
	var last protocol.Cursor
	var due time.Duration
	for fails := 0; connect.Await(ctx, f.Store, last, retry.Delay(roundInterval, 5*time.Minute, fails), due) == nil; {
		var err error
		last = f.Store.Last()
		due, err = f.untilDue(ctx)
		if err == nil && due <= 0 {
			err = f.Round(ctx)
		}
		if err == nil {
			fails = 0
		} else if ctx.Err() == nil {
			fails++
			f.Log.Warn("report images were not stored", "err", err)
		}
	}
}

// untilDue is the time until the first set is due.
func (f *Fetcher) untilDue(ctx context.Context) (wait time.Duration, err error) {
	err = connect.View(ctx, f.Store, f.Engine, func(r protocol.Reader) error {
		first, found, err := care.One(r, report.ImagesKind, report.ImagesByDue.Where("true"))
		if err != nil {
			return err
		}
		if wait = connect.MaxWait; found {
			wait = first.Value.Due.Sub(r.Now())
		}
		return nil
	})
	return wait, err
}

// Round makes one attempt at each set that is due. Failures of the PACS are recorded, not returned.
func (f *Fetcher) Round(ctx context.Context) error {
	var due []care.Found[report.ImageSet]
	err := connect.View(ctx, f.Store, f.Engine, func(r protocol.Reader) (err error) {
		due, err = report.ImagesDue(r, roundSize)
		return err
	})
	for i := 0; i < len(due) && ctx.Err() == nil; i++ {
		err = errors.Join(err, f.attempt(ctx, due[i].Ref.ID, &due[i].Value))
	}
	return err
}

func (f *Fetcher) attempt(ctx context.Context, id care.ID, set *report.ImageSet) error {
	p := &patient{id: set.Person, localIDs: set.Study.PatientIDs}
	err := connect.View(ctx, f.Store, f.Engine, func(r protocol.Reader) (err error) {
		if p.linked, err = care.Names(r, set.Person); err != nil {
			return err
		}
		p.Person, err = care.ReadOrNone(r, care.ResidentKind, set.Person)
		return err
	})
	if err != nil {
		return err
	}
	out := report.FetchedImages{Set: id, Version: set.Version, State: report.ImagesNoPACS}
	var images [][]byte
	if f.PACS != nil {
		bounded, cancel := context.WithTimeout(ctx, studyTimeout)
		defer cancel()
		if images, out.Total, err = f.PACS.previews(bounded, set.Study, p); ctx.Err() != nil {
			return ctx.Err()
		}
		if out.State = stateOf(err); err != nil && out.State != report.ImagesAbsent {
			f.Log.Warn("report images were not fetched", "set", string(id), "err", err)
		}
	}
	for _, image := range images {
		ref, err := f.Blobs.Put(picture.MediaType, image)
		if err != nil {
			return fmt.Errorf("store image: %w", err)
		}
		out.Images = append(out.Images, ref)
	}
	input, err := protocol.Encode(out)
	if err == nil {
		_, err = f.Engine.Do(ctx, care.Request{Actor: care.Machine("pacs"), Name: report.StoreImages, Input: input})
	}
	return err
}

func stateOf(err error) report.ImageState {
	state, known := errors.AsType[stateError](err)
	switch {
	case err == nil:
		return report.ImagesReady
	case known:
		return report.ImageState(state)
	case errors.Is(err, statusError(http.StatusUnauthorized)), errors.Is(err, statusError(http.StatusForbidden)):
		return report.ImagesDenied
	}
	return report.ImagesDown
}
