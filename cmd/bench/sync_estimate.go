package main

import (
	"context"
	"crypto/rand"
	"math"
	"path/filepath"
	"slices"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/peer/line"
	"xiangyi/edge/uplink"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/media"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/replication/blobs"
)

// backlogEstimate sends the assumed load of a week offline, 210 visits and 35 photos, over a throttled link. Its figure
// is the worst error of the time that a station says remains, between the first and the last tenth.
func backlogEstimate(r *run) error {
	m, err := r.meet(time.Now)
	if err != nil {
		return err
	}
	defer m.Close()
	if err := m.workOffline(r.ctx, sized(r, 10, 210, 210)); err != nil {
		return err
	}
	m.line.Set(line.Settings{Rate: int64(sized(r, 1_000_000, 1_000_000, 256_000)), Delay: 50 * time.Millisecond})
	began := time.Now()
	estimates, err := m.watchDrain(r.ctx)
	if err != nil {
		return err
	}
	ended := time.Now()
	tenth, worst := ended.Sub(began)/10, 0.0
	for at, seconds := range estimates {
		if left := ended.Sub(at); at.Sub(began) >= tenth && left >= tenth {
			worst = max(worst, math.Abs(float64(seconds)/left.Seconds()-1))
		}
	}
	r.emit(Figure{Bench: "sync.estimate", Metric: "seconds", Value: ended.Sub(began).Seconds(), Unit: "s"})
	r.emit(Figure{Bench: "sync.estimate", Metric: "worst_error", Value: worst, Unit: "1"})
	return nil
}

// workOffline journals so many visits, every third of a new resident and every sixth with a photo of 100 to 500 KB.
func (m *meeting) workOffline(ctx context.Context, visits int) (err error) {
	c := &clinic{meeting: m}
	if c.engine, err = seededEngine(ctx, m.station); err != nil {
		return err
	}
	c.photos, err = blobs.Open(blobs.Options{Dir: filepath.Join(m.dir, "photos"), Keys: m.uplink.Keys, Rand: rand.Reader, Now: time.Now, Log: quiet})
	if err != nil {
		return err
	}
	var photos []uplink.Photo
	var patient care.Actor
	for i := range visits {
		if i%3 == 0 {
			if patient, err = demo.Villager(ctx, c.engine, 1+i/3); err != nil {
				return err
			}
		}
		entry := vitalsigns.Entry{Person: patient.ID, Technique: vitalsigns.Techniques[0].Code, Systolic: "132", Diastolic: "82", Pulse: "74"}
		if err := act(ctx, c.engine, villageDoctor, "exam.enter", entry); err != nil {
			return err
		}
		if i%6 == 0 {
			photo, err := c.filePhoto(ctx, patient.ID, (1+len(photos)%5)*100_000)
			if err != nil {
				return err
			}
			photos = append(photos, photo)
		}
	}
	m.uplink.Blobs, m.uplink.Errands = c.photos, c.errands
	m.uplink.NextErrands = func(ctx context.Context, _ int) error { return protocol.Pause(ctx, time.Second) }
	m.uplink.Photos = func(context.Context) ([]uplink.Photo, error) {
		return slices.DeleteFunc(slices.Clone(photos), func(p uplink.Photo) bool { return c.photos.Held(p.Ref) }), nil
	}
	// These stand for each visit's note, signed prescription and bill.
	_, err = m.backlog(ctx, protocol.Clinical, 3*visits, reading(1500))
	return err
}

func (c *clinic) filePhoto(ctx context.Context, person care.ID, size int) (uplink.Photo, error) {
	picture := make([]byte, size)
	_, _ = rand.Read(picture) // does not fail
	ref, err := c.photos.Put("image/jpeg", picture)
	if err != nil {
		return uplink.Photo{}, err
	}
	taken := media.Taken{Person: person, Sort: "wound", Photo: care.Blob{Ref: ref.String(), Type: "image/jpeg", Size: int64(size)}}
	return uplink.Photo{Ref: ref, Bytes: uint64(size), At: time.Now()}, act(ctx, c.engine, villageDoctor, media.Add, taken)
}

// watchDrain runs the uplink until nothing waits, and gives its estimate of each second.
func (m *meeting) watchDrain(ctx context.Context) (map[time.Time]uint64, error) {
	u, stop, err := runUplink(ctx, m.uplink)
	if err != nil {
		return nil, err
	}
	defer stop()
	for estimates := map[time.Time]uint64{}; ; {
		s, err := u.Sync(ctx)
		if err != nil || len(s.Queues) == 0 {
			return estimates, err
		}
		estimates[time.Now()] = s.Seconds
		if err := protocol.Pause(ctx, time.Second); err != nil {
			return nil, err
		}
	}
}
