package workday

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/clinic"
	"xiangyi/edge/uplink"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// station is a village station without its web host, devices and chores.
type station struct {
	clinic.Station
	number    int // from 0
	db        *store.DB
	config    uplink.Config
	reactions []care.Reaction
	patients  []clinic.Patient

	busy   sync.Mutex // the doctor attends to one patient at a time
	visits int        // so far; under busy

	offline bool           // it stays disconnected when the county starts
	uplink  *uplink.Uplink // nil while disconnected
	stop    context.CancelFunc
	running *errgroup.Group
}

func openStation(
	g *testcluster.Group, n int, site protocol.Site, services []care.Service, pages *clinic.Pages, now func() time.Time,
) (*station, error) {
	identity, secrets, err := g.Identity(site)
	if err != nil {
		return nil, err
	}
	keys := seal.Derived(secrets)
	core := store.CoreOptions{Site: site, Keys: keys, Rand: rand.Reader, Kinds: care.Kinds(services), Small: true, Log: quiet}
	db, err := store.Open(store.Options{CoreOptions: core, Now: now, Ballast: -1})
	if err != nil {
		return nil, err
	}
	engine, err := care.NewEngine(db, care.AtStation, nil, services)
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	s := &station{
		Station:   clinic.Station{Pages: pages, Site: site, Doctor: doctorOf(site), Store: db, Engine: engine, Now: now},
		number:    n,
		db:        db,
		config:    uplink.Config{Site: site, Store: db, TLS: identity, Keys: keys, County: g.Public, Rand: rand.Reader, Log: quiet},
		reactions: care.Reactions(services, care.AtStation),
	}
	for i := range g.Nodes { // stations spread over the nodes
		s.config.Servers = append(s.config.Servers, g.Nodes[(n+i)%len(g.Nodes)].Stations)
	}
	return s, nil
}

// connect starts the uplink and the station's reactions.
func (s *station) connect(ctx context.Context) (err error) {
	report, err := json.Marshal(fleet.Health{Clock: s.Now(), Version: "devel", Level: protocol.SupportedLevel(), DiskFree: 80, DiskTotal: 100})
	if err != nil {
		return err
	}
	reported := false
	s.config.Health = func(lost bool) []byte {
		if reported && !lost {
			return nil
		}
		reported = true
		return report
	}
	if s.uplink, err = uplink.Open(s.config); err != nil {
		return fmt.Errorf("connect %s: %w", s.Site, err)
	}
	reactor := care.Reactor{
		Engine:    s.Engine,
		Store:     s.db,
		Place:     care.AtStation,
		Reactions: s.reactions,
		Name:      string(s.Site) + ".reactions",
		Pause:     func(ctx context.Context, _ int) error { return protocol.Pause(ctx, 100*time.Millisecond) },
		Log:       quiet,
	}
	ctx, s.stop = context.WithCancel(context.WithoutCancel(ctx))
	s.running = &errgroup.Group{}
	s.running.Go(func() error { return s.uplink.Run(ctx) })
	s.running.Go(func() error { return reactor.Run(ctx) })
	return nil
}

func (s *station) disconnect() error {
	if s.uplink == nil {
		return nil
	}
	s.stop()
	err := s.running.Wait()
	s.uplink.Close()
	s.uplink = nil
	if errors.Is(err, context.Canceled) {
		return nil
	}
	return fmt.Errorf("run %s: %w", s.Site, err)
}

// prepare makes the station's first load, and registers its patients and its stock.
func (s *station) prepare(ctx context.Context, patients int) error {
	if err := s.connect(ctx); err != nil {
		return err
	}
	if err := s.awaitLevel(ctx); err != nil {
		return err
	}
	for n := range patients {
		p, err := s.Register(ctx, s.number*patients+n)
		if err != nil {
			return err
		}
		s.patients = append(s.patients, p)
	}
	if err := s.Stock(ctx); err != nil {
		return err
	}
	return s.awaitHeld(ctx)
}

// level reports whether the station holds all its scopes. The last answer alone does not tell: a node that lags behind
// the one that answered before has nothing more to give, although walks remain.
func (s *station) level() (bool, error) {
	if !s.uplink.State().Fresh.Level {
		return false, nil
	}
	walks, err := s.db.NextWalks(false, 1, nil)
	return len(walks) == 0, err
}

func (s *station) awaitLevel(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 5*patience)
	defer cancel()
	if err := poll(ctx, 50*time.Millisecond, s.level); err != nil {
		return fmt.Errorf("%s does not catch up: %w", s.Site, err)
	}
	return nil
}

// held reports whether receipts cover the whole journal.
func (s *station) held() (bool, error) {
	waiting, err := s.db.Waiting()
	return slices.Max(waiting.Count[:]) == 0, err
}

func (s *station) awaitHeld(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if err := poll(ctx, 25*time.Millisecond, s.held); err != nil {
		return fmt.Errorf("the county does not hold the journal of %s: %w", s.Site, err)
	}
	return nil
}
