// Package desk plays a working day through the pages of real station programs: at a village with years of history, at
// one with a tenth of that, and at a township's node. docs/benchmarks.md describes the method.
package desk

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"xiangyi/cmd/bench/workday"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/sample"
)

// Options say what is measured.
type Options struct {
	Dir      string
	Cloud    string   // the county's program
	Stations []string // station programs, each of which gets a county of its own with the same records
	Size     sample.DeskSize
	Pages    int           // open at each of the township's desks during the check-in
	Rest     time.Duration // over which idle CPU is measured
	Hashing  time.Duration // the CPU time of one password hash, which is subtracted for each signature
	Memory   func(pid int) (megabytes float64, _ error)
	Progress io.Writer
}

// Result is what one station program did.
type Result struct {
	Village  Day
	Young    Day // the village with a tenth of the history; only for the first program
	Township Day
	CheckIn  CheckIn
}

// Run writes the history and measures each of o.Stations.
func Run(ctx context.Context, o Options) (_ []Result, err error) {
	b := &benchmark{Options: o, began: time.Now(), results: make([]Result, len(o.Stations))}
	defer func() {
		for _, c := range b.counties {
			err = errors.Join(err, c.Close())
		}
	}()
	for _, program := range o.Stations {
		if err := b.openCounty(program); err != nil {
			return nil, err
		}
	}
	b.cases, err = sample.WriteDesk(ctx, o.Size, workday.ListedResident, b.counties...)
	if err != nil {
		return nil, err
	}
	b.report("the history is written")
	if err := b.villages(ctx); err != nil {
		return nil, err
	}
	if err := b.townships(ctx); err != nil {
		return nil, err
	}
	return b.results, nil
}

type benchmark struct {
	Options
	began    time.Time
	counties []*county.County // one for each station program
	results  []Result         // likewise
	cases    sample.DeskCases
}

func (b *benchmark) report(done string) {
	fmt.Fprintf(b.Progress, "bench desk %v: %s\n", time.Since(b.began).Round(time.Second), done)
}

func (b *benchmark) openCounty(station string) error {
	dir := filepath.Join(b.Dir, fmt.Sprint("county", len(b.counties)))
	bin := filepath.Join(dir, "bin")
	if err := os.MkdirAll(bin, 0o700); err != nil {
		return err
	}
	for name, program := range map[string]string{"station": station, "cloud": b.Cloud} {
		path, err := filepath.Abs(program)
		if err != nil {
			return err
		}
		if _, err := os.Stat(path); err != nil {
			return fmt.Errorf("find the %s program: %w", name, err)
		}
		if err := os.Symlink(path, filepath.Join(bin, name)); err != nil {
			return err
		}
	}
	c, err := county.Open(county.Options{Dir: dir, Bin: bin, Nodes: 1, Township: true})
	if err != nil {
		return err
	}
	b.counties = append(b.counties, c)
	if len(b.counties) == 1 {
		return nil
	}
	return c.AdoptKeys(b.counties[0])
}

func (b *benchmark) villages(ctx context.Context) error {
	sites := []*site{{county: b.counties[0], name: "v02", day: &b.results[0].Young}}
	for i, c := range b.counties {
		sites = append(sites, &site{county: c, name: "v01", day: &b.results[i].Village})
	}
	if err := b.playDay(ctx, sites); err != nil {
		return err
	}
	b.report("the villages' day is over")
	return stopAll(sites)
}

func (b *benchmark) townships(ctx context.Context) error {
	var sites []*site
	for i, c := range b.counties {
		sites = append(sites, &site{county: c, name: township, day: &b.results[i].Township})
	}
	if err := b.playDay(ctx, sites); err != nil {
		return err
	}
	b.report("the township's day is over")
	for i, s := range sites {
		var err error
		b.results[i].CheckIn, err = s.checkInWatched(ctx, b.Pages, b.cases.WalkIn, b.cases.WalkInName)
		if err != nil {
			return s.failed("check in", err)
		}
		if err := s.stop(); err != nil {
			return err
		}
	}
	return nil
}
