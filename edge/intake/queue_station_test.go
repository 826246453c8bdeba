package intake_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/devices/driver"
	"xiangyi/devices/profile"
	"xiangyi/devices/registry"
	"xiangyi/edge/broker"
	"xiangyi/edge/intake"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

// queueTimeout bounds each wait for the station, in real time.
const queueTimeout = 20 * time.Second

// queueClock is fake time. It remembers when it moved, since the broker stamps messages with real time.
type queueClock struct {
	mu    sync.Mutex
	moves []struct{ real, fake time.Time }
}

func (c *queueClock) at(real time.Time) time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, move := range slices.Backward(c.moves) {
		if !move.real.After(real) {
			return move.fake
		}
	}
	return time.Date(2030, 3, 4, 8, 0, 0, 0, care.Zone)
}

func (c *queueClock) now() time.Time { return c.at(time.Now()) }

func (c *queueClock) advance(d time.Duration) {
	next := c.now().Add(d)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.moves = append(c.moves, struct{ real, fake time.Time }{time.Now(), next})
}

// queueStation has the real broker, intake, drivers and exam service, on loopback and the in-memory store. Starting a
// broker is slow, so it serves several seeds in turn, each with its own device and terminal.
type queueStation struct {
	queueClock
	t         *testing.T // of the current seed
	dir       string
	store     *caretest.Model
	engine    *care.Engine
	profiles  []profile.Profile
	terminals map[care.ID]care.ID
	placed    []registry.Placed

	broker                  *broker.Broker
	intake                  *intake.Intake
	clocks                  *driver.Clocks
	stopIntake, stopDrivers func()
	intakeStopped           bool
	unread                  atomic.Int64 // messages that the broker acknowledged and the intake has not dealt with
	committed               atomic.Int64 // measurements of drivers
}

func patientID(n int) care.ID { return care.ID(fmt.Sprint("p-", n)) }

func registerPatients(d *care.Deed, _ struct{}) error {
	for n := range queueLength {
		id := patientID(n)
		person := care.Person{Name: fmt.Sprint("例甲", n), Sex: "1", Birth: "1960-05-04"}
		if _, err := care.Write(d, care.ResidentKind, protocol.Draft{Ref: care.ResidentKind.Ref(id), Subject: id}, &person); err != nil {
			return err
		}
		consent := care.Consent{Person: id, Purpose: care.ConsentHealth, Given: true, At: d.Now()}
		draft := protocol.Draft{Ref: care.ConsentRef(id, care.ConsentHealth), Subject: id}
		if _, err := care.Write(d, care.ConsentKind, draft, &consent); err != nil {
			return err
		}
	}
	return nil
}

func openQueueStation(t *testing.T, devices []care.ID) *queueStation {
	s := &queueStation{t: t, dir: t.TempDir(), terminals: map[care.ID]care.ID{}}
	for _, name := range devices {
		s.terminals[name] = "kiosk-" + name
	}
	people := village()
	people.Actions = []care.Action{care.Do(care.Action{
		Name: "village.settle", Roles: []care.Role{care.System}, Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, registerPatients)}
	roster := []care.Service{people, vitalsigns.Service()}
	s.store = caretest.NewModel("v01", 1, care.Kinds(roster), s.now)
	var err error
	s.engine, err = care.NewEngine(s.store, care.AtStation, nil, roster)
	s.must(err)
	s.profiles, err = registry.Models("")
	s.must(err)
	s.do(care.Machine("clerk"), "village.settle", struct{}{})
	s.start()
	t.Cleanup(s.stop)
	return s
}

func (s *queueStation) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *queueStation) do(who protocol.Actor, name protocol.ActionName, in any) care.Answer {
	input, err := protocol.Encode(in)
	s.must(err)
	a, err := s.engine.Do(s.t.Context(), care.Request{Actor: who, Name: name, Input: input})
	s.must(err)
	return a
}

func inBackground(run func(context.Context) error) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var done sync.WaitGroup
	done.Go(func() { _ = run(ctx) }) // an early end shows as readings that never arrive
	return func() { cancel(); done.Wait() }
}

func keepNothing(care.ID, string, string, []byte) error { return nil }

// start keeps nothing from an earlier run but the store and the files.
func (s *queueStation) start() {
	log := slog.New(slog.DiscardHandler)
	c := broker.Config{Site: "v01", Dir: filepath.Join(s.dir, "mqtt"), Key: make([]byte, 32), Listen: "127.0.0.1:0", Log: log}
	for name := range s.terminals {
		c.Devices = append(c.Devices, broker.Device{Name: string(name), Secret: "s", Plaintext: true})
	}
	b, line, err := intake.Open(c, rand.Reader)
	s.must(err)
	s.broker = b
	s.clocks = driver.LoadClocks(s.dir, log)
	s.intake = &intake.Intake{Config: intake.Config{
		Line:      line.Restamped(s.at, func() { s.unread.Add(-1) }),
		Terminals: s.terminals,
		Engine:    s.engine,
		Aside:     keepNothing,
		Clocks:    s.clocks,
		Now:       s.now,
		Log:       log,
	}}
	s.stopIntake, s.intakeStopped = inBackground(s.intake.Run), false
	s.await("the intake's connection", s.intake.Connected)
	s.startDrivers()
	s.drain()
}

func (s *queueStation) startDrivers() {
	in := &intake.Measured{Terminals: s.terminals, Engine: s.engine, Keep: keepNothing, Boot: uint64(s.now().UnixMilli())}
	r, err := registry.New(registry.Config{
		Profiles: s.profiles,
		Placed:   s.placed,
		Clocks:   s.clocks,
		Now:      s.now,
		Zone:     care.Zone,
		Pause:    time.Millisecond,
		Tell: func(ctx context.Context, m driver.Measurement) error {
			defer s.committed.Add(1)
			return in.Take(ctx, m)
		},
	})
	s.must(err)
	s.stopDrivers = inBackground(r.Run)
}

// plug replaces the instruments at the station's ports.
func (s *queueStation) plug(placed ...registry.Placed) {
	s.stopDrivers()
	s.placed = placed
	s.startDrivers()
}

func (s *queueStation) stop() {
	s.stopDrivers()
	s.stopIntake()
	s.broker.Close()
}

func (s *queueStation) await(what string, done func() bool) {
	s.t.Helper()
	began := time.Now()
	for !done() {
		if time.Since(began) > queueTimeout {
			s.t.Errorf("waited in vain for %s", what)
			return
		}
		time.Sleep(max(200*time.Microsecond, time.Since(began)/2))
	}
}

func (s *queueStation) drain() {
	if s.intakeStopped {
		return
	}
	s.await("an acknowledged message to reach the intake", func() bool { return s.unread.Load() <= 0 })
	s.unread.Store(0)
}
