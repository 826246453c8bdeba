// Package workday runs a county's working days under load: three nodes of the shipped program, simulators of the
// external systems, and stations that play the clinic simulator's cases.
//
// Stations live in this process, with the real store on a disk in memory, the real engine and the real uplink.
// Pharmacists and county doctors work in the portal. Each day the nodes are restarted with their clocks a day further
// ahead, so earlier days are history to them.
package workday

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/clinic"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/signature"
)

var quiet = slog.New(slog.DiscardHandler)

// Options of a county.
type Options struct {
	Dir       string // empty
	Program   string // the shipped program cloud
	Stations  int
	Residents int // of each station
	Patients  int // the residents of each station who come, in turn, and register by card and consent; 0: all
	Level     int // of the ledger; 0: the highest

	Progress interface{ Finished(step string) } // is told of each step of the set-up; may be nil
}

func (o Options) finished(step string) {
	if o.Progress != nil {
		o.Progress.Finished(step)
	}
}

// County is its nodes, stations, staff and external systems. Its owner starts and stops it from one goroutine.
type County struct {
	Nodes  *testcluster.Group
	Leader *testcluster.Node // at the last start

	stations []*station
	peers    *peers
	staff    *staff       // nil while the nodes are stopped
	ahead    atomic.Int64 // of the machine's clock, as a time.Duration
	founded  time.Time
	work     tally
	waiting  int // visits that are signed and will not be finished

	day         int // of the last start
	bookedToday atomic.Int64
}

// Open founds a county with its residents, lets its stations load them and stock their shelves, and stops it.
func Open(ctx context.Context, o Options) (*County, error) {
	o.Patients = cmp.Or(o.Patients, o.Residents)
	c := &County{founded: time.Now().In(care.Zone)}
	if err := c.open(ctx, o); err != nil {
		return nil, errors.Join(fmt.Errorf("set the county up: %w", err), c.Close())
	}
	return c, nil
}

func (c *County) open(ctx context.Context, o Options) (err error) {
	if c.peers, err = openPeers(o.Dir, c.now); err != nil {
		return err
	}
	sites := testcluster.Sites(o.Stations)
	if c.Nodes, err = testcluster.Open(testcluster.Options{Dir: o.Dir, Program: o.Program, Sites: sites, More: c.peers.settings}); err != nil {
		return err
	}
	passwords := map[care.ID]signature.Password{}
	if err := c.found(ctx, sites, o, passwords); err != nil {
		return err
	}
	o.finished("residents imported")
	services := demo.WithSigningPasswords(passwords)
	pages, err := clinic.NewPages(services)
	if err != nil {
		return err
	}
	for i, site := range sites {
		s, err := openStation(c.Nodes, i, site, services, pages, c.now)
		if err != nil {
			return fmt.Errorf("open %s: %w", site, err)
		}
		c.stations = append(c.stations, s)
	}
	if err := c.startNodes(ctx); err != nil {
		return err
	}
	if _, err := c.settle(ctx, setupRest); err != nil { // certificates, schedules and the search for duplicates
		return err
	}
	if err := c.peers.subscribe(ctx); err != nil {
		return err
	}
	o.finished("the county has reacted to the import")
	if err := c.eachStation(ctx, func(ctx context.Context, s *station) error { return s.prepare(ctx, o.Patients) }); err != nil {
		return err
	}
	o.finished("stations loaded")
	if _, err := c.settle(ctx, setupRest); err != nil {
		return err
	}
	return c.Stop()
}

func (c *County) now() time.Time { return time.Now().Add(time.Duration(c.ahead.Load())) }

func (c *County) setClock(day, hour int) {
	at := time.Date(c.founded.Year(), c.founded.Month(), c.founded.Day()+day, hour, 0, 0, 0, care.Zone)
	c.ahead.Store(int64(time.Until(at)))
}

// Month is the county's present month, as pages take it.
func (c *County) Month() string { return c.now().In(care.Zone).Format("2006-01") }

// eachStation leaves out those that are offline.
func (c *County) eachStation(ctx context.Context, do func(context.Context, *station) error) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(atOnce)
	for _, s := range c.stations {
		if !s.offline {
			group.Go(func() error { return do(ctx, s) })
		}
	}
	return group.Wait()
}

// Start starts a stopped county at an hour of its n-th working day, from 1. It returns when stations are connected, staff
// are signed in and the morning's chores are done.
func (c *County) Start(ctx context.Context, day, hour int) error {
	c.setClock(day, hour)
	if day != c.day {
		c.day = day
		c.bookedToday.Store(0)
	}
	if err := c.startNodes(ctx); err != nil {
		return err
	}
	if err := c.eachStation(ctx, func(ctx context.Context, s *station) error { return s.connect(ctx) }); err != nil {
		return err
	}
	if err := c.eachStation(ctx, func(ctx context.Context, s *station) error { return s.awaitLevel(ctx) }); err != nil {
		return err
	}
	staff, err := signInStaff(ctx, c.Leader.Portal)
	if err != nil {
		return err
	}
	c.staff = staff
	_, err = c.settle(ctx, ShortRest)
	return err
}

func (c *County) startNodes(ctx context.Context) (err error) {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
	defer cancel()
	for _, n := range c.Nodes.Nodes {
		n.Env = []string{democlock.Env(time.Duration(c.ahead.Load()))}
	}
	if err := c.Nodes.Start(ctx); err != nil {
		return err
	}
	c.Leader, err = c.Nodes.Leader(ctx)
	return err
}

// Stop disconnects the stations and shuts the nodes down.
func (c *County) Stop() error {
	var failures []error
	for _, s := range c.stations {
		failures = append(failures, s.disconnect())
	}
	if c.staff != nil {
		c.staff.close()
		c.staff = nil
	}
	if c.Nodes != nil {
		failures = append(failures, c.Nodes.Close())
	}
	return errors.Join(failures...)
}

// Close ends everything.
func (c *County) Close() error {
	failures := []error{c.Stop()}
	for _, s := range c.stations {
		failures = append(failures, s.db.Close())
	}
	if c.peers != nil {
		failures = append(failures, c.peers.close())
	}
	return errors.Join(failures...)
}

// LinkBytes is what the stations' connections have carried since the last start, both ways and with TLS.
func (c *County) LinkBytes() (n uint64) {
	for _, s := range c.stations {
		n += s.uplink.Bytes()
	}
	return n
}

// poll returns when a condition is met.
func poll(ctx context.Context, every time.Duration, met func() (bool, error)) error {
	for {
		done, err := met()
		if err != nil {
			return err
		}
		if done {
			return nil
		}
		if err := protocol.Pause(ctx, every); err != nil {
			return err
		}
	}
}
