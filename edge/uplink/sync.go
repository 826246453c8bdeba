package uplink

import (
	"context"
	"fmt"
	"math"
	"time"

	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/replication/blobs"
	"xiangyi/replication/store"
)

// Photo is a blob that waits to be uploaded.
type Photo struct {
	Ref   blobs.Ref
	Bytes uint64
	At    time.Time
}

// Sync measures what waits to be uploaded, and estimates how long that takes.
func (u *Uplink) Sync(ctx context.Context) (fleet.Sync, error) {
	lines, err := u.Store.Lines()
	if err != nil {
		return fleet.Sync{}, fmt.Errorf("list the lanes: %w", err)
	}
	return u.measure(ctx, lines, u.State().Up, time.Now())
}

func (u *Uplink) measure(ctx context.Context, lines []store.Line, online bool, now time.Time) (s fleet.Sync, err error) {
	var queues [fleet.Photos + 1]fleet.Queue
	for _, l := range lines { // the oldest incarnation first, which is also sent first
		if l.Tail <= l.Held {
			continue
		}
		bytes, oldest, err := u.urgent.Weigh(l)
		if err != nil {
			return s, err
		}
		q := &queues[l.Lane]
		if q.Count == 0 {
			q.Lane, q.Incarnation, q.Held = l.Lane, l.Incarnation, l.Held
		}
		enqueue(q, uint64(l.Tail-l.Held), bytes, oldest)
	}
	if queues[fleet.Photos], err = u.photoQueue(ctx); err != nil {
		return s, err
	}
	var bytes uint64
	for _, q := range queues {
		if q.Count > 0 {
			s.Queues, bytes = append(s.Queues, q), bytes+q.Bytes
		}
	}
	rate, moving := u.speed.read(now)
	s.Kbps = uint64(math.Ceil(rate * 8 / 1000))
	if online && moving {
		s.Seconds = uint64(math.Ceil(float64(bytes) / rate))
	}
	return s, nil
}

func (u *Uplink) photoQueue(ctx context.Context) (fleet.Queue, error) {
	q := fleet.Queue{Lane: fleet.Photos}
	if u.Photos == nil {
		return q, nil
	}
	photos, err := u.Photos(ctx)
	if err != nil {
		return q, fmt.Errorf("list the waiting photos: %w", err)
	}
	begun := u.begun.Load()
	for _, p := range photos {
		if begun != nil && begun.Ref == p.Ref {
			p.Bytes -= min(begun.Bytes, p.Bytes)
		}
		enqueue(&q, 1, p.Bytes, p.At)
	}
	return q, nil
}

func enqueue(q *fleet.Queue, count, bytes uint64, oldest time.Time) {
	if q.Count == 0 || oldest.Before(q.Oldest) {
		q.Oldest = oldest.UTC().Truncate(time.Second)
	}
	q.Count, q.Bytes = q.Count+count, q.Bytes+bytes
}

// chunkSent is blobs.Mover.Sent.
func (u *Uplink) chunkSent(ref blobs.Ref, chunks int) {
	u.begun.Store(&Photo{Ref: ref, Bytes: uint64(chunks) * blobs.ChunkSize})
}
