// Command sandbox is a county on your desk: three nodes and two village stations as processes on loopback, with a page
// on which lines are cut and power is pulled. It simulates a hospital, instruments, printers, card readers and lines.
//
//	go run ./cmd/sandbox            start it, print addresses and accounts, run until Ctrl-C
//	go run ./cmd/sandbox --sample-data  the same, with 200 residents, a year of history and a start page
//	go run ./cmd/sandbox --nodes 1  a lighter county, with one node
//	go run ./cmd/sandbox --story    play the story of one village by itself; the exit status says how it went
//	go run ./cmd/sandbox --episode  play one villager's online consultations, likewise
//	go run ./cmd/sandbox --tour     complete every function on every channel, likewise
//	go run ./cmd/sandbox --day      play a village doctor's day and check its books, likewise
//	go run ./cmd/sandbox --joins    make each external system fail in turn, likewise
//	go run ./cmd/sandbox --counties 2    a second, small county beside it, to which each may send a question about the other's people
//	go run ./cmd/sandbox --storm    kill, stop, part and fill leaders under load, and judge what they promised
//
// Nothing has to be configured. Everything lies under .demo/, which is wiped at the start unless --keep is given.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"time"

	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/internal/version"
	"xiangyi/cmd/sandbox/control"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/cmd/sandbox/stand"
	"xiangyi/cmd/sandbox/storm"
	"xiangyi/protocol/care"
)

// options are the command line.
type options struct {
	dir, bin                 string
	keep, story, storm, json bool
	scenario                 *scenario // nil: run until interrupted
	counties                 int
	nodes                    int // zero: not given
	seed                     uint64
	sample, township         bool
	wait                     time.Duration
	clock                    time.Time // at which the county starts; zero: now
}

func main() {
	version.ExitIfAsked("sandbox")
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, os.Args[1:])
	stop()
	if err != nil && !errors.Is(err, context.Canceled) {
		fmt.Fprintln(os.Stderr, "sandbox:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	if len(args) == 1 && args[0] == sampleCommand {
		return playSample(ctx, os.Stdin, os.Stdout, os.Stderr)
	}
	o, err := parse(args, os.Stderr)
	if errors.Is(err, flag.ErrHelp) {
		return nil
	}
	if err != nil {
		return err
	}
	if !o.clock.IsZero() {
		if err := democlock.Set(o.clock); err != nil {
			return fmt.Errorf("--clock: %w", err)
		}
		defer func() { fmt.Fprintln(os.Stderr, "The county's clock ended at", countyTime()) }()
	}
	if o.storm {
		return blow(ctx, o, os.Stdout, os.Stderr)
	}
	if o.counties == 2 {
		return beside(ctx, o, os.Stdout, os.Stderr)
	}
	return sandbox(ctx, o, os.Stdout, os.Stderr)
}

func parse(args []string, usage io.Writer) (options, error) {
	var o options
	f := flag.NewFlagSet("sandbox", flag.ContinueOnError)
	f.SetOutput(usage)
	f.StringVar(&o.dir, "dir", "", "directory of the county (default: .demo in the source tree, else in the user's cache)")
	f.StringVar(&o.bin, "bin", "", "directory of ready programs station and cloud (default: beside this one, else built)")
	f.BoolVar(&o.sample, "sample-data", false, "begin with 200 fictional residents, a year of history and staff ready to sign")
	f.BoolVar(&o.township, "township", false, "with --sample-data: add a township's node and its team")
	f.BoolVar(&o.keep, "keep", false, "go on with the county that is there")
	chosen := scenarioFlags(f)
	f.IntVar(&o.counties, "counties", 1, "2: a second, small county beside the first, and a line between them")
	f.Func("nodes", "county nodes: 3 (default), or 1 for a lighter county without failover", func(s string) (err error) {
		if s != "1" && s != "3" {
			return errors.New("a sandbox has 1 or 3 county nodes")
		}
		o.nodes, err = strconv.Atoi(s)
		return err
	})
	f.BoolVar(&o.storm, "storm", false, "let a storm of faults blow over three nodes under load, about two minutes, and end")
	f.Uint64Var(&o.seed, "seed", 0, "with --storm: repeat the faults of another storm (default: new ones)")
	f.BoolVar(&o.json, "json", false, "with --story, --storm or another scripted run: one JSON object a step")
	f.DurationVar(&o.wait, "wait", 3*time.Minute, "how long everything may take to be ready")
	f.Func("clock", "with --story: start at this future China time, as in \"2032-01-31 23:59:30\"", func(s string) (err error) {
		o.clock, err = time.ParseInLocation(time.DateTime, s, care.Zone)
		return err
	})
	if err := f.Parse(args); err != nil {
		return o, err
	}
	for _, s := range chosen() {
		if o.scenario != nil {
			return o, fmt.Errorf("--%s and --%s do not go together", o.scenario.flag, s.flag)
		}
		o.scenario, o.story = &s, s.flag == "story"
	}
	switch {
	case f.NArg() > 0:
		return o, fmt.Errorf("unknown argument %q", f.Arg(0))
	case o.scenario != nil && (o.storm || o.keep || o.counties != 1):
		return o, fmt.Errorf("--%s needs one new county: it goes with none of --storm, --keep and --counties", o.scenario.flag)
	case o.storm && (o.story || o.keep):
		return o, errors.New("the storm has a county of its own: --storm goes with neither --story nor --keep")
	case o.sample && (o.scenario != nil || o.storm || o.counties != 1):
		return o, errors.New("--sample-data is for one county that stays open: it goes with no scripted run, nor --counties")
	case o.township && !o.sample:
		return o, errors.New("--township is for --sample-data")
	case o.counties < 1 || o.counties > 2:
		return o, errors.New("--counties is 1 or 2")
	case o.counties == 2 && (o.story || o.keep || o.storm):
		return o, errors.New("two counties are new ones, for people to walk through: --counties 2 goes with none of --story, --keep and --storm")
	case o.nodes == 1 && o.needsThreeNodes():
		return o, errors.New("--story, --episode, --joins and --storm need three nodes: leave out --nodes 1")
	case !o.clock.IsZero() && !o.story:
		return o, errors.New("--clock is for --story: payment providers and calls keep the machine's time")
	case o.seed != 0 && !o.storm:
		return o, errors.New("--seed is for --storm")
	case o.json && o.scenario == nil && !o.storm:
		return o, errors.New("--json is for scripted runs, such as --story and --storm")
	}
	return o, nil
}

// needsThreeNodes reports whether the chosen run stops the leader or addresses other nodes.
func (o options) needsThreeNodes() bool {
	if o.scenario == nil {
		return o.storm
	}
	return slices.Contains([]string{"story", "episode", joinsFlag}, o.scenario.flag)
}

// blow lets a storm pass over a county of its own, in a directory that is removed afterwards when nothing was broken.
func blow(ctx context.Context, o options, out, say io.Writer) error {
	if err := o.place(ctx, say); err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "xiangyi-storm-")
	if err != nil {
		return err
	}
	if o.seed == 0 {
		o.seed = rand.Uint64()
	}
	fmt.Fprintf(say, "Storm with --seed %d.\n", o.seed)
	s := storm.Options{Dir: dir, Program: filepath.Join(o.bin, "cloud"), Stations: 50, For: 75 * time.Second, Seed: o.seed}
	if err := storm.Run(ctx, s, scripted.Printer(out, o.json)); err != nil {
		return fmt.Errorf("%w (records and logs are in %s)", err, dir)
	}
	return os.RemoveAll(dir)
}

// sandbox starts a county and stays, or plays a scenario in it.
func sandbox(ctx context.Context, o options, out, say io.Writer) (err error) {
	if err := o.place(ctx, say); err != nil {
		return err
	}
	c, err := county.Open(county.Options{
		Dir:        o.dir,
		Bin:        o.bin,
		Keep:       o.keep,
		Nodes:      o.nodes,
		Province:   o.sample,
		Township:   o.township,
		SmallNodes: o.sample,
		Simulate:   stand.Main,
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Close()) }()
	if err := logSimulators(c); err != nil {
		return err
	}
	if o.scenario != nil && o.scenario.flag == joinsFlag {
		return o.scenario.play(ctx, c, scripted.Printer(out, o.json))
	}
	began := time.Now()
	if err := writeSampleData(ctx, c, o, say); err != nil {
		return err
	}
	if err := start(ctx, c, o.wait, say); err != nil {
		return err
	}
	fmt.Fprintf(say, "Ready after %.1f s.\n", time.Since(began).Seconds())
	if !o.clock.IsZero() {
		fmt.Fprintln(say, "The county's clock shows", countyTime())
	}
	page, err := control.Open(c, slog.New(slog.NewTextHandler(say, nil)))
	if err != nil {
		return err
	}
	defer page.Close()
	if o.scenario != nil {
		return o.scenario.play(ctx, c, scripted.Printer(out, o.json))
	}
	if err := c.Plan.Table(out); err != nil {
		return err
	}
	<-ctx.Done()
	fmt.Fprintln(say, "Stopping …")
	return nil
}

// logSimulators keeps what the simulators log off the terminal. The file stays open until the program ends.
func logSimulators(c *county.County) error {
	file, err := os.OpenFile(filepath.Join(c.Dir, "logs", "simulators.log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	slog.SetDefault(slog.New(slog.NewTextHandler(file, nil)))
	return nil
}

func countyTime() string { return democlock.Now().In(care.Zone).Format("Mon " + time.DateTime) }

func start(ctx context.Context, c *county.County, wait time.Duration, say io.Writer) error {
	nodes, stations := len(c.Plan.Nodes), len(c.Plan.Stations)
	fmt.Fprintf(say, "Starting the county's nodes (%d), stations (%d) and simulators (%d) …\n",
		nodes, stations, len(c.Processes())-nodes-stations)
	if err := c.Start(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	last := ""
	err := c.Ready(ctx, func(waiting []county.Name) {
		if now := fmt.Sprint(waiting); now != last {
			fmt.Fprintln(say, "Waiting for", now)
			last = now
		}
	})
	if err != nil {
		return err
	}
	fmt.Fprintln(say, "Waiting for the first records to reach nodes and stations")
	return c.Seeded(ctx)
}
