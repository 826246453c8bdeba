package main

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/edge/credentials"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/enrol"
)

// changesADay is a busy station's: forty visits of five Changes.
const changesADay = 200

// stationFleet sets a county's stations up, lets them return after a day offline, and opens the fleet page.
func stationFleet(r *run) error {
	program, err := r.cloudProgram()
	if err != nil {
		return err
	}
	part := os.Getenv("PART")
	if part != "large" {
		if err := fleetOfACounty(r, program); err != nil || part == "county" {
			return err
		}
	}
	return largeFleet(r, program)
}

func fleetOfACounty(r *run, program string) error {
	logins := map[string]string{"operator": pass, "security": pass, "supervisor": pass, "scheduler": pass}
	g, err := r.openCellWith(program, testcluster.Options{Demo: logins, Told: true})
	if err != nil {
		return err
	}
	defer g.Close()
	if err := awaitSeeds(r.ctx, g); err != nil {
		return err
	}
	sites := testcluster.Sites(sized(r, 6, 200, 500))
	office := &countyOffice{ctx: r.ctx, portal: g.Nodes[0].Portal, staff: map[string]*formclient.Browser{}}
	defer office.close()
	for login := range logins {
		if err := office.signIn(login); err != nil {
			return err
		}
	}
	began := time.Now()
	codes, err := office.rollOut(sites)
	if err != nil {
		return err
	}
	r.emit(Figure{Bench: "fleet.setup", Metric: "stations", Value: float64(len(codes))})
	r.emit(Figure{Bench: "fleet.setup", Metric: "forms", Value: float64(office.forms)})
	r.emit(Figure{Bench: "fleet.setup", Metric: "seconds", Value: time.Since(began).Seconds(), Unit: "s"})

	stations, identities := make([]*testcluster.Station, len(sites)), make([]*tls.Config, len(sites))
	frames := make([][]testcluster.Packed, len(sites))
	err = inParallel(len(sites), 4, func(i int) (err error) {
		if stations[i], identities[i], err = r.enrolWith(g, codes[i]); err != nil {
			return fmt.Errorf("enrol %s: %w", sites[i], err)
		}
		for n := 0; n < changesADay && err == nil; n += 50 {
			var frame testcluster.Packed
			frame, err = stations[i].Pack(50)
			frames[i] = append(frames[i], frame)
		}
		return err
	})
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(r.ctx, 10*time.Minute)
	defer cancel()
	began = time.Now()
	for i, s := range stations {
		if err := g.Dial(s, identities[i]); err != nil {
			return err
		}
		defer s.Close()
	}
	err = inParallel(len(sites), len(sites), func(i int) (err error) {
		for n := 0; n < len(frames[i]) && err == nil; n++ {
			err = stations[i].Send(ctx, &frames[i][n])
		}
		return err
	})
	if err != nil {
		return err
	}
	r.emit(Figure{Bench: "fleet.drain", Metric: "seconds", Value: time.Since(began).Seconds(), Unit: "s"})
	r.emit(Figure{Bench: "fleet.drain", Metric: "changes", Value: float64(len(sites) * changesADay)})
	return r.fleetPage(ctx, g.Nodes[0], office, stations, "p95_ms")
}

func (r *run) enrolWith(g *testcluster.Group, code string) (*testcluster.Station, *tls.Config, error) {
	invitation, err := enrol.ParseInvitation(code)
	if err != nil {
		return nil, nil, err
	}
	path := filepath.Join(r.dir, invitation.Code.Kept().Name+".json")
	p, err := credentials.Open(credentials.Config{Path: path, Now: time.Now, Rand: rand.Reader, Log: quiet})
	if err != nil {
		return nil, nil, err
	}
	if err := p.Join(r.ctx, invitation); err != nil {
		return nil, nil, err
	}
	secrets, _, err := p.Secrets()
	if err != nil {
		return nil, nil, err
	}
	welcome, _ := p.Welcome()
	own, err := p.TLS()
	return g.Enrolled(welcome.Site, secrets), own, err
}

// withRegisteredSites runs a measurement on one node whose operator has registered the sites. The node learns of them
// after seeding: the demonstration would give each of them a quarter of all slots.
func (r *run) withRegisteredSites(program string, sites []protocol.Site, measure func(*testcluster.Group, *countyOffice) error) error {
	g, err := r.openCellWith(program, testcluster.Options{Nodes: 1, Demo: map[string]string{"operator": pass}})
	if err != nil {
		return err
	}
	if err := errors.Join(awaitSeeds(r.ctx, g), g.Close()); err != nil {
		return err
	}
	if g, err = testcluster.Open(testcluster.Options{Dir: filepath.Dir(g.Nodes[0].Dir), Program: program, Nodes: 1, Sites: sites}); err != nil {
		return err
	}
	defer g.Close()
	if err := g.Start(r.ctx); err != nil {
		return err
	}
	office := &countyOffice{ctx: r.ctx, portal: g.Nodes[0].Portal, staff: map[string]*formclient.Browser{}}
	defer office.close()
	if err := office.signIn("operator"); err != nil {
		return err
	}
	if err := office.register(sites); err != nil {
		return err
	}
	return measure(g, office)
}

// largeFleet gives one node ten counties' stations. They have no staff, whom the page does not read.
func largeFleet(r *run, program string) error {
	sites := testcluster.Sites(sized(r, 20, 2000, 2000))
	return r.withRegisteredSites(program, sites, func(g *testcluster.Group, office *countyOffice) error {
		ctx, cancel := context.WithTimeout(r.ctx, 10*time.Minute)
		defer cancel()
		stations, err := connect(ctx, g, len(sites))
		defer hangUp(stations)
		if err != nil {
			return err
		}
		return r.fleetPage(ctx, g.Nodes[0], office, stations, "p95_ms_2000")
	})
}

// fleetPage has every station report a low disk, waits until the node has heard them all, and opens the page.
func (r *run) fleetPage(ctx context.Context, n *testcluster.Node, office *countyOffice, stations []*testcluster.Station, metric string) error {
	for heard := map[string]bool{}; len(heard) < len(stations); {
		for _, s := range stations {
			report, err := json.Marshal(fleet.Health{
				Clock: time.Now(), Version: "1.4.0", Level: protocol.SupportedLevel(), DiskFree: 10, DiskTotal: 100, Devices: 3,
			})
			if err != nil {
				return err
			}
			if !heard[string(s.Site)] {
				s.Report(ctx, report)
			}
		}
		if err := protocol.Pause(ctx, 5*time.Second); err != nil {
			return fmt.Errorf("%s heard %d stations: %w", n.Name, len(heard), err)
		}
		status, err := formclient.Ask[nodeapi.Status](ctx, n.Door, "/status")
		if err != nil {
			return err
		}
		for _, m := range status.Fleet.Troubled {
			if !m.Node && m.Contact.Health != nil {
				heard[m.Name] = true
			}
		}
	}
	var times []time.Duration
	worked := cpuOf(n.PID())
	for range sized(r, 3, 100, 100) {
		began := time.Now()
		status, _, _, err := office.staff["operator"].Bytes(ctx, fleet.HealthPath)
		if times = append(times, time.Since(began)); err != nil || status != 200 {
			return errors.Join(fmt.Errorf("the fleet page answers %d", status), err)
		}
	}
	suffix := metric[len("p95_ms"):]
	r.emit(Figure{Bench: "fleet.page", Metric: metric, Value: percentile(times, 0.95), Unit: "ms"})
	r.emit(Figure{Bench: "fleet.page", Metric: "cpu_ms" + suffix, Value: float64(cpuOf(n.PID())-worked) * 10 / float64(len(times)), Unit: "ms"})
	return nil
}
