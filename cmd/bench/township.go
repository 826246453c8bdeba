package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"golang.org/x/sync/errgroup"

	"xiangyi/cmd/bench/workday"
	"xiangyi/cmd/internal/demo"
	sandbox "xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/sample"
	"xiangyi/cmd/sandbox/stand"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/menu"
)

// townshipNode runs the shipped programs, and measures a node that holds 20 villages. PROGRAMS names a folder
// with another build of station and cloud. RESIDENTS replaces the size. PART=load ends after the first load.
func townshipNode(r *run) (err error) {
	residents, visits := sized(r, 400, 30_000, 30_000), sized(r, 20, 800, 800)
	if text := os.Getenv("RESIDENTS"); text != "" {
		if residents, _ = strconv.Atoi(text); residents < 1 {
			return fmt.Errorf("RESIDENTS=%s is no positive number", text)
		}
		visits, r.resized = 20, true
	}
	bin := os.Getenv("PROGRAMS")
	if bin == "" {
		bin = r.dir
		if err := r.build("station", "cloud"); err != nil {
			return err
		}
	}
	c, err := sandbox.Open(sandbox.Options{Dir: filepath.Join(r.dir, "county"), Bin: bin, Nodes: 1, Township: true})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Close()) }()
	listed := make([]identity.Registration, residents)
	for n := range listed {
		listed[n] = workday.ListedResident(n, protocol.Site(fmt.Sprint("w", 10+n%20)))
	}
	if err := sample.WriteTownship(r.ctx, c, visits, listed); err != nil {
		return err
	}
	node := c.Plan.Stations[len(c.Plan.Stations)-1]
	if err := r.townshipLoad(c, node); err != nil {
		return err
	}
	if os.Getenv("PART") == "load" {
		return nil
	}
	if err := r.townshipPages(c, node); err != nil {
		return err
	}
	memory, _, err := residentMB(c.Process(node.Site).State().PID)
	r.emit(Figure{Bench: "township.rss", Metric: "loaded_mb", Value: memory, Unit: "MB"})
	return err
}

// townshipLoad times from the start of all processes until the node's digest equals the county's.
func (r *run) townshipLoad(c *sandbox.County, node sandbox.Station) error {
	ctx, cancel := context.WithTimeout(r.ctx, 10*time.Minute)
	defer cancel()
	defer os.Setenv("GOMEMLIMIT", os.Getenv("GOMEMLIMIT"))
	if err := os.Setenv("GOMEMLIMIT", "600MiB"); err != nil { // as the runbook has a township set it
		return err
	}
	began := time.Now()
	if err := c.Start(); err != nil {
		return err
	}
	if err := c.Seeded(ctx); err != nil {
		return err
	}
	r.emit(Figure{Bench: "township.load", Metric: "seconds", Value: time.Since(began).Seconds(), Unit: "s"})
	ticks := cpuOf(c.Process(node.Site).State().PID)
	r.emit(Figure{Bench: "township.load", Metric: "node_cpu_s", Value: float64(ticks) / 100, Unit: "s"})
	uplink, err := formclient.Ask[stand.LineState](ctx, string(node.Line.Admin), "/line")
	if err != nil {
		return err
	}
	r.emit(Figure{Bench: "township.load", Metric: "mb", Value: float64(uplink.Counts.Up+uplink.Counts.Down) / 1e6, Unit: "MB"})
	return awaitIdle(ctx, 2, func() int { return cpuOf(c.Process(node.Site).State().PID) })
}

// townshipPages has ten desks, two for each account, open their daily pages at once, about two a second each.
func (r *run) townshipPages(c *sandbox.County, node sandbox.Station) error {
	var desks [][]*dailyPage
	for _, member := range slices.Repeat(demo.Team(), 2) {
		account, role := c.Plan.Account(member.Login), care.Role(member.Roles[0])
		if account.Where != string(node.Site) {
			continue
		}
		b, err := formclient.NewBrowser(string(node.Desk))
		if err != nil {
			return err
		}
		defer b.Close()
		if _, err := b.SignIn(r.ctx, account.Login, account.Password); err != nil {
			return err
		}
		var pages []*dailyPage
		for _, entry := range append([]menu.Item{{Path: "/"}}, menu.For(serviceregistry.Services(), role, care.Desk).Daily...) {
			p := &dailyPage{name: string(role) + " " + entry.Path, browser: b, path: entry.Path}
			if p.path == "/identity/find" {
				p.path += "?q=wang"
			}
			if _, err := p.inspect(r.ctx); err != nil {
				return err
			}
			pages = append(pages, p)
		}
		desks = append(desks, pages)
	}
	var staff errgroup.Group
	for _, pages := range desks {
		staff.Go(func() (err error) {
			for n := 0; n < sized(r, len(pages), 100, 600) && err == nil; n++ {
				time.Sleep(rand.N(time.Second))
				err = pages[n%len(pages)].sample(r.ctx)
			}
			return err
		})
	}
	if err := staff.Wait(); err != nil {
		return err
	}
	times, worst := map[string][]time.Duration{}, 0.0
	for _, p := range slices.Concat(desks...) {
		times[p.name] = append(times[p.name], p.times...)
	}
	for _, name := range slices.Sorted(maps.Keys(times)) {
		p95 := percentile(times[name], 0.95)
		worst = max(worst, p95)
		r.emit(Figure{Bench: "township.page", Metric: name + " p95_ms", Value: p95, Unit: "ms"})
	}
	r.emit(Figure{Bench: "township.page", Metric: "worst_p95_ms", Value: worst, Unit: "ms"})
	return nil
}
