package station

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/host/video"
	"xiangyi/replication/blobs"
)

const (
	defaultLectureBudget = 2 << 30
	lecturePoll          = 2 * time.Second // for changes in the published lectures
	lectureRetry         = 10 * time.Second
	lectureReview        = 2 * time.Minute // of free space, damaged files and the order of downloads
)

func (s *Station) lectureCache() blobs.FileCache {
	return blobs.FileCache(filepath.Join(s.Dir, "lectures"))
}

func (s *Station) mountLectures() {
	video.Mount(s.kiosk.Host, blobs.Segmented{Source: s.lectureCache(), SegmentSize: lecture.SegmentSize})
}

// cacheLectures keeps the published videos that fit the budget on disk. No failure of it stops the station.
func (s *Station) cacheLectures(ctx context.Context) error {
	var cached, current []protocol.Rev
	var due time.Time
	for reported := 0; protocol.Pause(ctx, lecturePoll) == nil; {
		err := s.store.View(ctx, func(r protocol.Reader) (err error) {
			current, err = lecture.Revisions(r)
			return err
		})
		if err != nil || slices.Equal(current, cached) && time.Now().Before(due) {
			continue // the index is unreadable while it is rebuilt
		}
		omitted, err := s.syncLectures(ctx)
		cached, due = current, time.Now().Add(lectureReview)
		if err != nil {
			s.Log.Debug("lecture cache is incomplete", "err", err)
			due = time.Now().Add(lectureRetry)
		}
		if omitted > 0 && omitted != reported {
			s.Log.Warn("lecture videos do not fit the cache", "count", omitted)
		}
		reported = omitted
	}
	return ctx.Err()
}

func (s *Station) syncLectures(ctx context.Context) (omitted int, err error) {
	ctx, cancel := context.WithTimeout(ctx, lectureReview)
	defer cancel()
	free, total, err := s.Disk.Room(s.Dir)
	if err != nil {
		return 0, err
	}
	cache := s.lectureCache()
	room := cache.Room(cmp.Or(s.LectureBudget, defaultLectureBudget), free, total)
	var segments []string
	if err := s.store.View(ctx, func(r protocol.Reader) (err error) {
		segments, omitted, err = lecture.CachePlan(r, room)
		return err
	}); err != nil {
		return 0, err
	}
	if err := cache.Retain(segments); err != nil {
		return omitted, err
	}
	var missing error
	for _, segment := range segments {
		ref, err := blobs.ParseRef(segment)
		if err == nil {
			err = s.uplink.Prefetch(ctx, cache, ref)
		}
		if errors.Is(err, blobs.ErrUnknown) || errors.Is(err, blobs.ErrWrong) {
			missing = err // the county may have the others
		} else if err != nil {
			return omitted, err
		}
	}
	return omitted, missing
}
