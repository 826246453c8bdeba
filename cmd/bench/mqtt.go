package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/cmd/sandbox/peer/monitor"
	"xiangyi/edge/broker"
	"xiangyi/edge/intake"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/replication/store"
)

const publishers = 50

// ingest measures how fast readings of 50 monitors come into the journal, on disk,
// in turn with a second broker whose consumer only counts them; then whether any is
// lost or taken twice while everything is killed.
func ingest(r *run) error {
	m, floor := &mill{}, &mill{bare: true}
	defer m.close()
	defer floor.close()
	if err := m.open(r); err != nil {
		return err
	}
	if err := floor.open(r); err != nil {
		return fmt.Errorf("bare consumer: %w", err)
	}
	rounds, each := sized(r, 1, 4, 10), sized(r, 10, 40, 200)
	var taken, bare float64
	for n := range rounds {
		rate, _, err := floor.round(r.ctx, uint64(n+1), each, 0)
		if err != nil {
			return fmt.Errorf("bare consumer: %w", err)
		}
		bare += rate / float64(rounds)
		if rate, _, err = m.round(r.ctx, uint64(n+1), each, 0); err != nil {
			return err
		}
		taken += rate / float64(rounds)
	}
	// How long one takes is asked of monitors that measure, not of a flood.
	_, waits, err := m.round(r.ctx, uint64(rounds+1), sized(r, 2, 10, 10), time.Second)
	if err != nil {
		return err
	}
	r.emit(Figure{Bench: "mqtt.ingest", Metric: "readings_s", Value: taken, Unit: "1/s", Ratio: taken / bare, RatioTo: "a bare durable consumer"})
	r.emit(Figure{Bench: "mqtt.ingest", Metric: "p99_ms", Value: percentile(waits, 0.99), Unit: "ms"})
	r.emit(Figure{Bench: "mqtt.ingest", Metric: "bare_s", Value: bare, Unit: "1/s"})
	return kills(r)
}

// mill is a broker with its consumer, and fifty monitors. The baseline needs a broker of its own, because a broker
// reroutes every topic that the intake does not read to one that it does.
type mill struct {
	bare     bool // count the messages instead of running the intake
	broker   *broker.Broker
	db       *store.DB
	monitors []*monitor.Monitor
	end      func()
	seen     atomic.Int64 // by the bare consumer

	mu    sync.Mutex
	said  map[string]time.Time     // when a reading was sent, by its key
	heard map[string]time.Duration // how long it took into the journal
}

func device(i int) broker.Device {
	return broker.Device{Name: fmt.Sprintf("bp-%d", i), Secret: "s", Plaintext: true}
}

// open starts the broker, its consumer and the monitors. Call close even if it fails.
func (m *mill) open(r *run) error {
	m.said, m.heard = map[string]time.Time{}, map[string]time.Duration{}
	dir, err := os.MkdirTemp(r.dir, "mill")
	if err != nil {
		return err
	}
	config := broker.Config{Site: "v01", Dir: filepath.Join(dir, "mqtt"), Key: make([]byte, 32), Listen: "127.0.0.1:0", Log: quiet}
	for i := range publishers {
		config.Devices = append(config.Devices, device(i))
	}
	var line intake.Line
	if m.broker, line, err = intake.Open(config, rand.Reader); err != nil {
		return err
	}
	consume, err := m.consumer(r, line)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(r.ctx)
	ended := make(chan error, 1)
	go func() { ended <- consume(ctx) }()
	m.end = func() { cancel(); <-ended }
	for _, d := range config.Devices {
		one, err := monitor.Open(monitor.Options{Addr: m.broker.Addr(), Site: "v01", Device: d.Name, Secret: d.Secret, Boot: 1, Ack: time.Minute})
		if err != nil {
			return err
		}
		m.monitors = append(m.monitors, one)
	}
	if m.bare {
		return nil
	}
	go m.follow(ctx)
	return m.introduced(ctx)
}

func (m *mill) consumer(r *run, line intake.Line) (func(context.Context) error, error) {
	if m.bare {
		count := func(context.Context, broker.Message) error {
			m.seen.Add(1)
			return nil
		}
		return func(ctx context.Context) error { return m.broker.Read(ctx, count) }, nil
	}
	db, engine, err := clinicOf(r, "ingest")
	if err != nil {
		return nil, err
	}
	m.db = db
	in := &intake.Intake{Config: intake.Config{Line: line, Engine: engine, Now: time.Now, Log: quiet,
		Aside: func(_ care.ID, why, _ string, _ []byte) error { return fmt.Errorf("a reading was refused: %s", why) }}}
	return in.Run, nil
}

func (m *mill) close() {
	for _, one := range m.monitors {
		_ = one.Close()
	}
	if m.end != nil {
		m.end()
	}
	if m.broker != nil {
		m.broker.Close()
	}
	if m.db != nil {
		_ = m.db.Close()
	}
}

// introduced waits until the intake has heard of every monitor: it has subscribed.
func (m *mill) introduced(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	known := func(c *protocol.Change) bool { return c.Action == "exam.instrument" }
	for at, n := protocol.Cursor(0), 0; n < publishers; {
		items, err := m.db.Next(ctx, at, 100, known)
		if err != nil {
			return fmt.Errorf("%d of %d monitors are known: %w", n, publishers, err)
		}
		for _, it := range items {
			at = it.Cursor
			if known(&it.Change) {
				n++
			}
		}
	}
	return nil
}

// follow notes when each reading is in the journal, which is when it is on disk.
func (m *mill) follow(ctx context.Context) {
	taken := func(c *protocol.Change) bool { return c.Action == vitalsigns.Record }
	for at := protocol.Cursor(0); ; {
		items, err := m.db.Next(ctx, at, 500, taken)
		if err != nil {
			return
		}
		now := time.Now()
		m.mu.Lock()
		for _, it := range items {
			at = it.Cursor
			if sent, ours := m.said[it.Change.Key]; ours {
				m.heard[it.Change.Key] = now.Sub(sent)
			}
		}
		m.mu.Unlock()
	}
}

// round has every monitor publish its readings one after the other, at most one in
// every, and gives how many a second arrived, and how long each took.
func (m *mill) round(ctx context.Context, boot uint64, each int, every time.Duration) (rate float64, late []time.Duration, err error) {
	want := publishers * each
	m.seen.Store(0)
	m.mu.Lock()
	clear(m.said)
	clear(m.heard)
	m.mu.Unlock()
	began, failed := time.Now(), make(chan error, publishers)
	for i, one := range m.monitors {
		go func() {
			time.Sleep(every * time.Duration(i) / publishers)
			for seq := range each {
				next := time.Now().Add(every)
				key := fmt.Sprintf("vitals:%s:%d:%d", device(i).Name, boot, seq+1)
				m.mu.Lock()
				m.said[key] = time.Now()
				m.mu.Unlock()
				payload := fmt.Appendf(nil, `{"boot":%d,"seq":%d,"readings":[{"code":"8867-4","value":%d,"unit":"/min"}]}`, boot, seq+1, 60+seq%40)
				if err := one.Raw(ctx, "xiangyi/v1/v01/"+device(i).Name+"/vitals/-", payload); err != nil {
					failed <- err
					return
				}
				time.Sleep(time.Until(next))
			}
			failed <- nil
		}()
	}
	for range publishers {
		if err := <-failed; err != nil {
			return 0, nil, fmt.Errorf("publish: %w", err)
		}
	}
	for end := time.Now().Add(time.Minute); ; time.Sleep(time.Millisecond) {
		m.mu.Lock()
		arrived := len(m.heard)
		m.mu.Unlock()
		if m.bare {
			arrived = int(m.seen.Load())
		}
		if arrived >= want {
			break
		}
		if time.Now().After(end) || ctx.Err() != nil {
			return 0, nil, fmt.Errorf("%d of %d readings arrived", arrived, want)
		}
	}
	took := time.Since(began).Seconds()
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, d := range m.heard {
		late = append(late, d)
	}
	return float64(want) / took, late, nil
}
