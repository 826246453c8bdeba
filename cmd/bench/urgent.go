package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/peer/line"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/media"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/alarm"
	"xiangyi/replication"
	"xiangyi/replication/blobs"
)

// urgentFirst measures how long an alarming reading takes until the county holds
// it and knows whose it is, at 64 kbit/s: first while a photo uploads, then when the
// line died in the middle of that photo, somebody registered meanwhile, and 20,000
// other Changes wait when it comes back.
func urgentFirst(r *run) error {
	m, err := r.meet(time.Now)
	if err != nil {
		return err
	}
	defer m.Close()
	c, err := m.openClinic(r.ctx)
	if err != nil {
		return err
	}
	defer c.stop()
	ctx := r.ctx
	known, err := demo.Villager(ctx, c.engine, 1)
	if err != nil {
		return err
	}
	thin := line.Settings{Rate: 64_000, Delay: 50 * time.Millisecond}
	before, err := c.photograph(ctx, known.ID, thin)
	if err != nil {
		return err
	}
	n := 6
	if r.long {
		n = 50
	}
	took, err := c.alarms(ctx, known.ID, n)
	if err != nil {
		return err
	}
	up, _ := m.passed()
	if up-before < 16<<10 {
		return fmt.Errorf("no chunk of the photo travelled beside the readings, but %d bytes", up-before)
	}
	r.emit(Figure{Bench: "sync.urgent", Metric: "p95_s_photo", Value: percentile(took, 0.95) / 1000, Unit: "s"})
	m.line.Set(line.Settings{Stall: true})
	fresh, err := demo.Villager(ctx, c.engine, 2)
	if err != nil {
		return err
	}
	for _, lane := range []protocol.Lane{protocol.Clinical, protocol.Administrative} {
		if _, err := m.backlog(ctx, lane, 10_000, reading(0)); err != nil {
			return err
		}
	}
	m.line.Set(thin)
	more, err := c.alarms(ctx, fresh.ID, 2*n)
	if err != nil {
		return err
	}
	if left, err := m.waiting(); err != nil || left < 10_000 {
		return errors.Join(err, fmt.Errorf("%d Changes still wait: the readings had little to pass", left))
	}
	took = append(took, more...)
	r.emit(Figure{Bench: "sync.urgent", Metric: "p50_s", Value: percentile(took, 0.5) / 1000, Unit: "s"})
	r.emit(Figure{Bench: "sync.urgent", Metric: "p95_s", Value: percentile(took, 0.95) / 1000, Unit: "s"})
	for _, people := range []int{50, 500} {
		behind, err := c.crowd(ctx, thin, people)
		if err != nil {
			return err
		}
		r.emit(Figure{Bench: "sync.urgent", Metric: fmt.Sprintf("s_behind_%d_people", people), Value: behind.Seconds(), Unit: "s"})
	}
	return nil
}

// crowd measures the alarm of the last of so many people who were registered offline, with their consents.
func (c *clinic) crowd(ctx context.Context, l line.Settings, people int) (time.Duration, error) {
	c.line.Set(line.Settings{})
	if err := c.drain(ctx); err != nil {
		return 0, err
	}
	c.line.Set(line.Settings{Stall: true})
	all := make([]care.ID, people)
	err := spread(len(all), func(i int) error {
		who, err := demo.Villager(ctx, c.engine, people+i) // each crowd has numbers of its own
		all[i] = who.ID
		return err
	})
	if err != nil {
		return 0, err
	}
	c.line.Set(l)
	took, err := c.alarms(ctx, all[len(all)-1], 1)
	if err != nil {
		return 0, err
	}
	return took[0], nil
}

// clinic is the station as its staff use it, with photos.
type clinic struct {
	*meeting
	engine *care.Engine
	photos *blobs.Store
	stop   func() // the uplink
}

func (m *meeting) openClinic(ctx context.Context) (*clinic, error) {
	engine, err := seededEngine(ctx, m.station)
	if err != nil {
		return nil, err
	}
	c := &clinic{meeting: m, engine: engine}
	if c.photos, err = blobs.Open(blobs.Options{Dir: filepath.Join(m.dir, "photos"), Keys: m.uplink.Keys, Rand: rand.Reader, Now: time.Now, Log: quiet}); err != nil {
		return nil, err
	}
	up := m.uplink
	up.Blobs, up.Errands = c.photos, c.errands
	up.Alarms = replication.Alarms{Ringing: alarm.Ringing, Linked: care.Names}
	up.NextErrands = func(ctx context.Context, _ int) error { return protocol.Pause(ctx, 100*time.Millisecond) }
	_, c.stop, err = runUplink(ctx, up)
	return c, err
}

func (c *clinic) errands(ctx context.Context) (out []blobs.Errand, err error) {
	err = c.station.View(ctx, func(r protocol.Reader) error {
		found, err := media.Errands(r, site)
		for _, e := range found {
			out = append(out, blobs.Errand(e))
		}
		return err
	})
	return out, err
}

// photograph files a photo of 1 MB, and returns when its first chunk is on the line
// of now, and how much had passed before.
func (c *clinic) photograph(ctx context.Context, person care.ID, l line.Settings) (passed int64, err error) {
	picture := make([]byte, 1<<20)
	_, _ = rand.Read(picture) // does not fail
	ref, err := c.photos.Put("image/jpeg", picture)
	if err != nil {
		return 0, err
	}
	if err := c.drain(ctx); err != nil {
		return 0, err
	}
	c.line.Set(l)
	taken := media.Taken{Person: person, Sort: "wound", Photo: care.Blob{Ref: ref.String(), Type: "image/jpeg", Size: int64(len(picture))}}
	if err := act(ctx, c.engine, villageDoctor, media.Add, taken); err != nil {
		return 0, err
	}
	if err := c.drain(ctx); err != nil {
		return 0, err
	}
	passed, _ = c.passed()
	for {
		if up, _ := c.passed(); up > passed+4<<10 {
			return passed, nil
		}
		if err := protocol.Pause(ctx, 10*time.Millisecond); err != nil {
			return 0, err
		}
	}
}

// alarms measures somebody's pressure so many times, and how long each reading took.
func (c *clinic) alarms(ctx context.Context, person care.ID, n int) (took []time.Duration, err error) {
	for range n {
		began := time.Now()
		if err := act(ctx, c.engine, villageDoctor, "exam.enter", vitalsigns.Entry{Person: person, Technique: vitalsigns.Techniques[0].Code, Systolic: "212", Diastolic: "128", Pulse: "96"}); err != nil {
			return nil, err
		}
		if err := c.awaitAlarm(ctx, person, began); err != nil {
			return nil, err
		}
		took = append(took, time.Since(began))
		if err := protocol.Pause(ctx, 1500*time.Millisecond); err != nil {
			return nil, err
		}
	}
	return took, nil
}

// awaitAlarm waits until the county has an alarm of a person that was raised since a time, with their name and consent.
func (c *clinic) awaitAlarm(ctx context.Context, person care.ID, since time.Time) error {
	for {
		var arrived bool
		err := c.node.View(ctx, func(r protocol.Reader) (err error) {
			arrived, err = alarmArrived(r, person, since)
			return err
		})
		if err != nil || arrived {
			return err
		}
		if err := protocol.Pause(ctx, 5*time.Millisecond); err != nil {
			return err
		}
	}
}

func alarmArrived(r protocol.Reader, person care.ID, since time.Time) (bool, error) {
	tasks, err := care.All(r, care.TaskKind, care.TasksByPerson.Where(string(person), "open"))
	if err != nil {
		return false, err
	}
	since = since.Truncate(time.Millisecond)
	if !slices.ContainsFunc(tasks, func(t care.Found[care.Task]) bool { return !t.Value.Alarm.At.Before(since) }) {
		return false, nil
	}
	if registered, err := care.Exists(r, care.ResidentKind.Ref(person)); !registered || err != nil {
		return false, err
	}
	return care.Consented(r, person, care.ConsentHealth)
}
