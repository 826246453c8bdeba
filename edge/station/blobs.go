package station

import (
	"context"
	"path/filepath"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/care/service/records/media"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/retry"
	"xiangyi/replication/blobs"
)

// openBlobs opens the station's large bytes.
func (s *Station) openBlobs() (err error) {
	budget := s.BlobBudget
	if budget == 0 {
		budget = blobBudget
	}
	s.blobs, err = blobs.Open(blobs.Options{Dir: filepath.Join(s.Dir, "blobs"), Keys: s.keys, Rand: s.Rand, Now: s.Now, Budget: budget, HeldFor: blobKeep, Log: s.Log,
		Free: func() (uint64, uint64, error) { return s.Disk.Room(s.Dir) }})
	return err
}

// blobKeep is the time of two backups of the county, usually.
const blobKeep = 48 * time.Hour

// blobBudget is 8 GiB: 25,000 photos of 300 KB.
const blobBudget = 8 << 30

// errands are the photos that this station took and the county does not hold, and
// those of its people that it does not have; then the program that it is to run, reports' images, and diagnostics.
func (s *Station) errands(ctx context.Context) (out []blobs.Errand, err error) {
	s.blobsSeen = protocol.NewWatcher(s.store)
	wanted := ""
	if s.updater != nil {
		wanted = s.updater.Wanted()
	}
	err = s.store.View(ctx, func(r protocol.Reader) error {
		found, err := media.Errands(r, s.Site)
		for _, e := range found {
			out = append(out, blobs.Errand(e))
		}
		if wanted != "" {
			out = append(out, blobs.Errand{Ref: wanted})
		}
		if err != nil {
			return err
		}
		again, err := s.lostBlobs(r)
		if err != nil {
			return err
		}
		own, err := s.missingOwn(r, found)
		if err != nil {
			return err
		}
		out = slices.Concat(out, again, own)
		images, _, err := report.ImageBlobs(r, time.Time{})
		for _, ref := range images {
			out = append(out, blobs.Errand{Ref: ref})
		}
		if err != nil {
			return err
		}
		bundle, err := s.diagnosticsErrands(r)
		out = append(out, bundle...)
		return err
	})
	return out, err
}

// missingOwn are recent photos that this station took and no longer has whole, because its disk damaged or lost them.
func (s *Station) missingOwn(r protocol.Reader, listed []media.Errand) (out []blobs.Errand, err error) {
	held, err := media.Errands(r, "") // without a site it leaves none out
	for _, e := range held {
		if ref, err := blobs.ParseRef(e.Ref); err == nil && !slices.Contains(listed, e) && !s.blobs.Whole(ref) {
			out = append(out, blobs.Errand(e))
		}
	}
	return out, err
}

// lostBlobs are own photos that the county held before it came back from a backup: the newest may not be
// in one.
func (s *Station) lostBlobs(r protocol.Reader) (out []blobs.Errand, err error) {
	epoch, err := s.store.Epoch()
	if err != nil || epoch == s.blobsAnew {
		return nil, err
	}
	if err := s.blobs.Anew(uint64(epoch)); err != nil {
		return nil, err
	}
	refs, err := media.Again(r, s.Site)
	for _, text := range refs {
		if ref, err := blobs.ParseRef(text); err == nil && !s.blobs.Held(ref) && s.blobs.Whole(ref) {
			out = append(out, blobs.Errand{Ref: text, Up: true})
		}
	}
	if err == nil && len(out) == 0 {
		s.blobsAnew = epoch
	}
	return out, err
}

// nextErrands waits for a scope walk or a Change about a photo or the program, since errands were last listed; and
// where one failed, longer each time.
func (s *Station) nextErrands(ctx context.Context, fails int) error {
	if fails > 0 {
		return protocol.Pause(ctx, retry.Delay(time.Second, time.Minute, fails-1))
	}
	return s.blobsSeen.Wait(ctx, func(c *protocol.Change) bool {
		return media.WrittenBy(c) || c.Action == report.StoreImages || c.Action == stations.AnswerDiagnostics ||
			c.About().Kind == fleet.KindSoftware // what this station is to run changed
	})
}

// retainBlobs migrates the blob store, and then deletes each day the uploads that no record came to name.
func (s *Station) retainBlobs(ctx context.Context) error {
	var swept time.Time
	for {
		err := s.blobs.Maintain(ctx)
		if err := protocol.Pause(ctx, time.Hour); err != nil {
			return err
		}
		if err == nil && s.Now().Sub(swept).Abs() >= 24*time.Hour && s.hasAllRecords() {
			_, err = s.blobs.SweepUnsent(ctx, func() ([]blobs.Ref, error) { return s.uploadedBlobs(ctx) })
			swept = s.Now()
		}
		if err != nil {
			s.Log.Warn("blobs could not be migrated or freed", "err", err)
		}
	}
}

// hasAllRecords reports whether a record that is missing here does not exist: nothing is being refilled or is parked,
// and the county has the same records.
func (s *Station) hasAllRecords() bool {
	st, err := s.Status()
	return err == nil && st.Storage.State == "" && st.Parked == 0 && st.Compared && st.Equal && !st.Clock.Suspect
}

func (s *Station) uploadedBlobs(ctx context.Context) (refs []blobs.Ref, err error) {
	err = s.store.View(ctx, func(r protocol.Reader) error {
		texts, err := media.Uploaded(r, s.Site)
		for _, text := range texts {
			if ref, err := blobs.ParseRef(text); err == nil {
				refs = append(refs, ref)
			}
		}
		return err
	})
	return refs, err
}
