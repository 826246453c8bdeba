package desk

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
)

const (
	township = county.Name(demo.TownshipID)
	// townshipMemory is the GOMEMLIMIT of docs/runbook/township.md. A village has the program's own.
	townshipMemory = "600MiB"
	// patience bounds any wait for a program.
	patience = 10 * time.Minute
)

// site is a running station with its staff.
type site struct {
	county  *county.County
	name    county.Name
	day     *Day
	pid     int
	hashing time.Duration // of one signature
	hashed  time.Duration // of all at this site so far

	desks     []*workplace
	doctors   []*workplace // those of desks who see patients
	reception *workplace   // nil in a village
	reviewer  *workplace   // a village's is in the county's portal
}

func (s *site) failed(what string, err error) error {
	log, _ := os.ReadFile(filepath.Join(s.county.Dir, "logs", string(s.name)+".log")) // it only adds to the message
	program, _ := os.Readlink(filepath.Join(s.county.Dir, "bin", "station"))
	return fmt.Errorf("%s at %s with %s: %w\nits log ends:\n%s", what, s.name, program, err, log[max(len(log)-1500, 0):])
}

func (s *site) plan() county.Station {
	all := s.county.Plan.Stations
	return all[slices.IndexFunc(all, func(p county.Station) bool { return p.Site == s.name })]
}

// start runs the county and this site with its devices. The processes inherit the environment, whose settings for the
// garbage collector are therefore replaced by the installed ones.
func (s *site) start() error {
	for _, name := range []string{"GOGC", "GOMEMLIMIT"} {
		defer os.Setenv(name, os.Getenv(name))
		if err := os.Unsetenv(name); err != nil {
			return err
		}
	}
	for _, at := range []county.Name{"", s.name} {
		if at == township {
			if err := os.Setenv("GOMEMLIMIT", townshipMemory); err != nil {
				return err
			}
		}
		for _, p := range s.processesAt(at) {
			if err := p.Start(); err != nil {
				return err
			}
		}
	}
	s.pid = s.county.Process(s.name).State().PID
	return nil
}

func (s *site) processesAt(site county.Name) []*county.Process {
	return slices.DeleteFunc(slices.Clone(s.county.Processes()), func(p *county.Process) bool { return p.State().Site != site })
}

// awaitCounty gives up as soon as the station has ended, as one does that cannot read its files.
func (s *site) awaitCounty(ctx context.Context) error {
	running := county.County{Plan: county.Plan{Nodes: s.county.Plan.Nodes, Stations: []county.Station{s.plan()}}}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	return formclient.Until(ctx, func() error {
		if s.crashed() {
			cancel()
			return errCrashed
		}
		if !county.IsReady(ctx, s.plan().Ops) {
			return errors.New("the station is not ready")
		}
		return running.Seeded(ctx)
	})
}

var errCrashed = errors.New("the station ended by itself")

func (s *site) crashed() bool { return s.county.Process(s.name).State().Crashes > 0 }

// signIn waits until the site has caught up with the county, and opens each desk's home page.
func (s *site) signIn(ctx context.Context) error {
	if err := s.awaitCounty(ctx); err != nil {
		return err
	}
	byLogin := map[string]*workplace{}
	for _, account := range s.county.Plan.Accounts {
		if account.Where != string(s.name) {
			continue
		}
		w, err := openWorkplace(ctx, s.plan().Desk, account)
		if err != nil {
			return err
		}
		s.desks, byLogin[account.Login] = append(s.desks, w), w
		if _, err := w.open(ctx, "/"); err != nil {
			return err
		}
	}
	if s.name == township {
		s.doctors = []*workplace{byLogin["town1"], byLogin["town2"]}
		s.reception, s.reviewer = byLogin["cashier"], byLogin["pharmacist3"]
	} else {
		s.doctors = s.desks[:1]
		var err error
		if s.reviewer, err = openWorkplace(ctx, s.county.Plan.Nodes[0].Portal, s.county.Plan.Account("pharmacist1")); err != nil {
			return err
		}
	}
	return s.settle(ctx, time.Second, time.Minute) // another release may build indexes of its own first
}

// cpu is the station's CPU time so far. /proc counts it only in ticks of 10 ms.
func (s *site) cpu() time.Duration {
	var t unix.Timespec
	clock := int32(^s.pid<<3 | 2)    // as clock_getcpuclockid(3) makes it
	_ = unix.ClockGettime(clock, &t) // fails only if the process has ended, which stop reports
	return time.Duration(t.Nano())
}

// settle returns after a period in which the station used less than a tenth of a core, or after the limit: a program
// that collects garbage without pause never gets there.
func (s *site) settle(ctx context.Context, period, limit time.Duration) error {
	for deadline := time.Now().Add(limit); time.Now().Before(deadline); {
		before := s.cpu()
		if err := protocol.Pause(ctx, period); err != nil {
			return err
		}
		if s.cpu()-before < period/10 {
			break
		}
	}
	return nil
}

func (s *site) stop() (err error) {
	for _, w := range append(s.desks, s.reviewer) {
		w.close()
	}
	if s.crashed() {
		err = s.failed("measure", errCrashed)
	}
	for _, p := range s.processesAt(s.name) {
		err = errors.Join(err, p.Stop(10*time.Second))
	}
	return err
}

func stopAll(sites []*site) (err error) {
	for _, s := range sites {
		err = errors.Join(err, s.stop())
	}
	return err
}
