package main

import (
	"fmt"
	"time"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// edge measures a station: its start and memory, a durable deed and a page.
func edge(r *run) error {
	b, err := newBox(r)
	if err != nil {
		return err
	}
	defer b.stop()
	if err := idle(r, b); err != nil {
		return err
	}
	records := sized(r, 4_000, 100_000, 100_000)
	residents, err := b.fill(r.ctx, records)
	if err != nil {
		return fmt.Errorf("fill: %w", err)
	}
	var starts []time.Duration
	for range 3 {
		b.stop()
		took, err := b.start(r.ctx)
		if err != nil {
			return err
		}
		starts = append(starts, took)
	}
	r.emit(Figure{Bench: "station.start", Metric: "seconds", Value: percentile(starts, 0.5) / 1000, Unit: "s"})
	if err := b.settle(r.ctx); err != nil {
		return err
	}
	if err := deeds(r, b, residents); err != nil {
		return err
	}
	all, anonymous, err := residentMB(b.State().PID)
	if err != nil {
		return err
	}
	r.emit(Figure{Bench: "station.rss", Metric: "loaded_mb", Value: all, Unit: "MB"})
	r.emit(Figure{Bench: "station.rss", Metric: "loaded_anonymous_mb", Value: anonymous, Unit: "MB"})
	return nil
}

// idle is the memory of a station that holds nothing, after its first page.
func idle(r *run, b *box) error {
	if _, err := b.start(r.ctx); err != nil {
		return err
	}
	defer b.stop()
	if err := protocol.Pause(r.ctx, 3*time.Second); err != nil {
		return err
	}
	all, _, err := residentMB(b.State().PID)
	if err != nil {
		return err
	}
	r.emit(Figure{Bench: "station.rss", Metric: "idle_mb", Value: all, Unit: "MB"})
	return nil
}

// deeds measures saves and pages, and this disk's own fsync in turn with them.
func deeds(r *run, b *box, residents []care.ID) error {
	c, err := b.signIn(r.ctx)
	if err != nil {
		return err
	}
	rounds, each := sized(r, 2, 10, 100), 40
	var saves, pages, syncs []time.Duration
	var alone, together float64
	for round := range rounds {
		s, err := syncTimes(r.dir, each)
		if err != nil {
			return err
		}
		syncs = append(syncs, s...)
		one, rate, err := b.series(c, residents[:each], round)
		if err != nil {
			return err
		}
		saves, alone = append(saves, one...), alone+rate/float64(rounds)
		for i := range each {
			t := time.Now()
			if _, err := c.Fetch(r.ctx, "/exam/person/"+string(residents[(round*each+i)%len(residents)])); err != nil {
				return err
			}
			pages = append(pages, time.Since(t))
		}
		if rate, err = b.crowd(c, residents, round); err != nil {
			return err
		}
		together += rate / float64(rounds)
	}
	sync := percentile(syncs, 0.5)
	r.emit(Figure{Bench: "edge.save", Metric: "p50_ms", Value: percentile(saves, 0.5), Unit: "ms", Ratio: percentile(saves, 0.5) / sync, RatioTo: "fsync p50"})
	r.emit(Figure{Bench: "edge.save", Metric: "p95_ms", Value: percentile(saves, 0.95), Unit: "ms", Ratio: percentile(saves, 0.95) / sync, RatioTo: "fsync p50"})
	cost, err := restCost(r, false)
	if err != nil {
		return err
	}
	emitRest(r, "edge.save", cost, percentile(saves, 0.5)*1000)
	r.emit(Figure{Bench: "edge.save", Metric: "fsync_p50_ms", Value: sync, Unit: "ms"})
	r.emit(Figure{Bench: "edge.save", Metric: "fsync_p95_ms", Value: percentile(syncs, 0.95), Unit: "ms"})
	r.emit(Figure{Bench: "edge.save", Metric: "writers_1", Value: alone, Unit: "1/s"})
	r.emit(Figure{Bench: "edge.save", Metric: "writers_64", Value: together, Unit: "1/s", Ratio: together / alone, RatioTo: "writers_1"})
	r.emit(Figure{Bench: "edge.page", Metric: "p50_ms", Value: percentile(pages, 0.5), Unit: "ms"})
	r.emit(Figure{Bench: "edge.page", Metric: "p95_ms", Value: percentile(pages, 0.95), Unit: "ms"})
	return nil
}

// series is one writer; it gives how long each save took, and their rate.
func (b *box) series(c *formclient.Browser, residents []care.ID, round int) (took []time.Duration, rate float64, err error) {
	one, err := newClerk(b.Desk, c)
	if err != nil {
		return nil, 0, err
	}
	defer one.Close()
	began := time.Now()
	for i, person := range residents {
		t := time.Now()
		if err := one.save(person, fmt.Sprintf("one-%d-%d", round, i)); err != nil {
			return nil, 0, err
		}
		took = append(took, time.Since(t))
	}
	return took, float64(len(took)) / time.Since(began).Seconds(), nil
}

// crowd is 64 writers at once; it gives their rate.
func (b *box) crowd(c *formclient.Browser, residents []care.ID, round int) (float64, error) {
	const writers, each = 64, 4
	var all [writers]*clerk
	for w := range all {
		var err error
		if all[w], err = newClerk(b.Desk, c); err != nil {
			return 0, err
		}
		defer all[w].Close()
	}
	took, err := atOnce(writers, func(w int) error {
		for i := range each {
			if err := all[w].save(residents[w], fmt.Sprintf("many-%d-%d-%d", round, w, i)); err != nil {
				return err
			}
		}
		return nil
	})
	return writers * each / took.Seconds(), err
}
