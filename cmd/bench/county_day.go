package main

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/cmd/bench/workday"
	"xiangyi/protocol"
)

const (
	workingDay = 8 * time.Hour
	opensAt    = 8 // o'clock
	// visitsLeftWaiting fill the queues while pages are timed.
	visitsLeftWaiting = 10
)

// countyWorkday plays the clinic simulator's cases against three nodes. PART is day, growth or catchup. STATIONS,
// RESIDENTS and VISITS replace the size of each.
func countyWorkday(r *run) error {
	program, err := r.cloudProgram()
	if err != nil {
		return err
	}
	var stations, residents int
	for name, size := range map[string]*int{"STATIONS": &stations, "RESIDENTS": &residents, "VISITS": &r.visits} {
		text := os.Getenv(name)
		if text == "" {
			continue
		}
		if *size, err = strconv.Atoi(text); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		if *size < 1 {
			return fmt.Errorf("%s must be at least 1", name)
		}
		r.resized = true
	}
	began := time.Now()
	var failures []error
	for _, part := range []struct {
		name                string
		stations, residents int
		run                 func(*run, workday.Options) error
	}{
		{"day", sized(r, 2, 20, 200), sized(r, 20, 1500, 150), countyDay},
		{"growth", sized(r, 2, 2, 20), sized(r, 20, 300, 1500), countyGrowth},
		{"catchup", sized(r, 1, 5, 20), sized(r, 20, 210, 210), countyCatchUp},
	} {
		if only := os.Getenv("PART"); only != "" && only != part.name {
			continue
		}
		if part.name == "catchup" && os.Getenv("PART") == "" && !r.small { // it takes as long as the others together
			continue
		}
		o := workday.Options{
			Program:   program,
			Stations:  cmp.Or(stations, part.stations),
			Residents: cmp.Or(residents, part.residents),
			Progress:  countyProgress{part.name, began},
		}
		if err := part.run(r, o); err != nil {
			failures = append(failures, fmt.Errorf("%s: %w", part.name, err), printNodeWarnings(r.dir))
		}
	}
	return errors.Join(failures...)
}

// countyProgress prints each step of a part with the elapsed time.
type countyProgress struct {
	part  string
	began time.Time
}

func (p countyProgress) Finished(step string) {
	fmt.Fprintf(os.Stderr, "%6v county %s: %s\n", time.Since(p.began).Round(time.Second), p.part, step)
}

// printNodeWarnings prints the last warnings and errors of each node, whose log is removed with the run's directory.
func printNodeWarnings(dir string) error {
	const shown = 10
	logs, err := filepath.Glob(filepath.Join(dir, "*", "*.log"))
	if err != nil {
		return err
	}
	for _, path := range logs {
		log, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		lines := logWarning.FindAllString(string(log), -1)
		fmt.Fprintf(os.Stderr, "%s:\n%s", path, strings.Join(lines[max(len(lines)-shown, 0):], ""))
	}
	return nil
}

var logWarning = regexp.MustCompile(`(.* level=(WARN|ERROR) |panic: ).*\n`)

// visitsADay is a station's.
func (r *run) visitsADay() int { return cmp.Or(r.visits, sized(r, 5, 30, 30)) }

// openWorkday sets up a county whose patients come back after so many days.
func (r *run) openWorkday(o workday.Options, returnAfter int) (c *workday.County, err error) {
	if o.Dir, err = os.MkdirTemp(r.dir, "county"); err != nil {
		return nil, err
	}
	o.Patients = min(returnAfter*r.visitsADay(), o.Residents)
	return workday.Open(r.ctx, o)
}

// countyDay takes one day in at full speed, and then measures writes, pages and reviews at a real pace.
func countyDay(r *run, o workday.Options) error {
	began := time.Now()
	c, err := r.openWorkday(o, 1)
	if err != nil {
		return err
	}
	defer c.Close()
	r.emit(Figure{Bench: "county.day", Metric: "setup_s", Value: time.Since(began).Seconds(), Unit: "s"})
	before, err := c.Audit()
	if err != nil {
		return err
	}
	if err := c.Start(r.ctx, 1, opensAt); err != nil {
		return err
	}
	o.Progress.Finished("the day begins")
	figures, err := r.takeDayIn(c)
	if err != nil {
		return err
	}
	o.Progress.Finished("the day is delivered")
	if err := c.Stop(); err != nil {
		return err
	}
	after, err := c.Audit()
	if err != nil {
		return err
	}
	for _, f := range slices.Concat(figures, ledgerFigures(before, after, c.Work().Visits)) {
		f.Bench = "county.day"
		r.emit(f)
	}
	if err := r.peakHour(c, o.Progress.Finished); err != nil {
		return err
	}
	return c.CheckLogs()
}

func (r *run) takeDayIn(c *workday.County) ([]Figure, error) {
	nodes, leader, driver, link := nodesCPU(c.Nodes), cpuOf(c.Leader.PID()), cpuOf(os.Getpid()), c.LinkBytes()
	took, err := c.PlayDay(r.ctx, r.visitsADay(), sized(r, workday.ShortRest, workday.LongRest, workday.LongRest))
	if err != nil {
		return nil, err
	}
	_, memory, err := residentMB(c.Leader.PID())
	if err != nil {
		return nil, err
	}
	work := c.Work()
	visits := float64(work.Visits)
	perVisit := func(ticks int) float64 { return float64(ticks) * 10 / visits }
	return []Figure{
		{Metric: "speedup", Value: workingDay.Seconds() / took.Seconds()},
		{Metric: "seconds", Value: took.Seconds(), Unit: "s"},
		{Metric: "visits", Value: visits},
		{Metric: "reviews", Value: float64(work.Reviews)},
		{Metric: "settlements", Value: float64(work.Insured)},
		{Metric: "consultations", Value: float64(work.Consultations)},
		{Metric: "nodes_cpu_per_visit_ms", Value: perVisit(nodesCPU(c.Nodes) - nodes), Unit: "ms"},
		{Metric: "leader_cpu_per_visit_ms", Value: perVisit(cpuOf(c.Leader.PID()) - leader), Unit: "ms"},
		{Metric: "driver_cpu_per_visit_ms", Value: perVisit(cpuOf(os.Getpid()) - driver), Unit: "ms"},
		{Metric: "uplink_per_visit_kb", Value: float64(c.LinkBytes()-link) / 1024 / visits, Unit: "KB"},
		{Metric: "leader_memory_mb", Value: memory, Unit: "MB"},
	}, nil
}

// ledgerFigures say what a visit adds to a node, and which actions write most of its Changes.
func ledgerFigures(before, after workday.Ledger, visits int) []Figure {
	perVisit := func(n int) float64 { return float64(n) / float64(visits) }
	added := func(name protocol.ActionName) int { return after.Changes[name] - before.Changes[name] }
	records, index := perVisit(int(after.Bytes-before.Bytes))/1024, perVisit(int(after.IndexBytes-before.IndexBytes))/1024
	figures := []Figure{
		{Metric: "disk_per_visit_kb", Value: records + index, Unit: "KB"},
		{Metric: "fhir_index_per_visit_kb", Value: index, Unit: "KB"},
		{Metric: "changes_per_visit", Value: perVisit(after.Total - before.Total)},
	}
	actions := slices.SortedFunc(maps.Keys(after.Changes), func(a, b protocol.ActionName) int { return added(b) - added(a) })
	for _, name := range actions[:min(len(actions), 12)] {
		figures = append(figures, Figure{Metric: string(name) + " per_visit", Value: perVisit(added(name))})
	}
	return figures
}
