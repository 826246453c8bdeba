package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"xiangyi/cmd/sandbox/peer/monitor"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

const (
	deaths = 10
	checks = 24 // of each monitor
)

// kills has fifty monitors publish to a station that is killed again and again,
// broker and journal together, and counts each reading in the journal after.
func kills(r *run) error {
	b, err := newBox(r)
	if err != nil {
		return err
	}
	if _, err := b.start(r.ctx); err != nil {
		return err
	}
	defer b.stop()
	ctx, cancel := context.WithTimeout(r.ctx, 10*time.Minute)
	defer cancel()
	done := make(chan error, publishers)
	for i := range publishers {
		go func() { done <- publish(ctx, b.MQTT, i) }()
	}
	for n := range deaths {
		if err := protocol.Pause(ctx, time.Duration(300+rand.IntN(700))*time.Millisecond); err != nil {
			return err
		}
		if err := b.Kill(); err != nil {
			return err
		}
		if _, err := b.start(ctx); err != nil {
			return fmt.Errorf("after kill %d: %w", n+1, err)
		}
	}
	for range publishers {
		if err := <-done; err != nil {
			return err
		}
	}
	if err := b.settle(ctx); err != nil {
		return err
	}
	b.stop()
	lost, twice, err := b.count(ctx)
	if err != nil {
		return err
	}
	r.emit(Figure{Bench: "mqtt.ingest", Metric: "lost", Value: float64(lost), Unit: fmt.Sprintf("of %d over %d kills", publishers*checks, deaths)})
	r.emit(Figure{Bench: "mqtt.ingest", Metric: "twice", Value: float64(twice), Unit: fmt.Sprintf("of %d over %d kills", publishers*checks, deaths)})
	if lost+twice > 0 {
		return fmt.Errorf("%d readings were lost and %d taken twice", lost, twice)
	}
	return nil
}

// publish is a monitor that repeats each check until the broker has it.
func publish(ctx context.Context, addr string, i int) error {
	var m *monitor.Monitor
	for m == nil {
		var err error
		if m, err = monitor.Open(monitor.Options{Addr: addr, Site: "v01", Device: device(i).Name, Secret: device(i).Secret, Boot: 1}); err != nil && protocol.Pause(ctx, 100*time.Millisecond) != nil {
			return err
		}
	}
	defer m.Kill()
	for n := range checks {
		reading := monitor.Reading{Code: monitor.HeartRate, Value: monitor.Value(fmt.Sprint(60 + n)), Unit: "/min"}
		if err := m.Measure(ctx, monitor.Readings{At: time.Now(), List: []monitor.Reading{reading}}); err != nil {
			return err
		}
		if err := protocol.Pause(ctx, time.Duration(rand.IntN(500))*time.Millisecond); err != nil { // so that every kill meets some
			return err
		}
	}
	return nil
}

// count looks into the journal of a box that is not running.
func (b *box) count(ctx context.Context) (lost, twice int, err error) {
	db, err := b.records()
	if err != nil {
		return 0, 0, err
	}
	defer db.Close()
	found := map[string]int{}
	for at := protocol.Cursor(0); at < db.Last(); {
		items, err := db.Next(ctx, at, 1000, nil)
		if err != nil {
			return 0, 0, err
		}
		for _, it := range items {
			at = it.Cursor
			if it.Change.Action == vitalsigns.Record && it.Change.Outcome == protocol.Done {
				found[it.Change.Key]++
			}
		}
	}
	for i := range publishers {
		for seq := 1; seq <= checks; seq++ {
			switch n := found[fmt.Sprintf("vitals:%s:1:%d", device(i).Name, seq)]; {
			case n == 0:
				lost++
			case n > 1:
				twice++
			}
		}
	}
	return lost, twice, nil
}
