package storm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/scripted"
)

// Options of a storm.
type Options struct {
	Dir      string // an empty directory
	Program  string // the shipped program cloud
	Earlier  string // for Upgrade, the program that the nodes begin with
	Stations int
	For      time.Duration // how long faults strike
	Seed     uint64
}

// weather is a storm that blows.
type weather struct {
	Options
	draw     *rand.Rand
	group    *testcluster.Group
	loads    []*load
	racers   []*race
	receipts atomic.Int64
	report   scripted.Report
}

// Run is a storm from its beginning to the judgement. The error names the promise
// that was broken.
func Run(ctx context.Context, o Options, report scripted.Report) (err error) {
	ctx, cancel := context.WithTimeout(ctx, o.For+3*time.Minute)
	defer cancel()
	w := &weather{Options: o, draw: rand.New(rand.NewPCG(o.Seed, 1)), report: report}
	if err := w.report.Step(fmt.Sprintf("three nodes and %d stations begin, seed %d", o.Stations, o.Seed), func() (string, error) { return w.begin(ctx) }); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, w.group.Close()) }()
	stop, join := w.blow(ctx)
	err = w.faults(ctx)
	close(stop)
	err = errors.Join(err, join())
	if err != nil {
		return err
	}
	return w.judge(ctx)
}

// racing is how many lanes two connections write at once, for porcupine.
const racing = 3

func (w *weather) begin(ctx context.Context) (string, error) {
	sites := testcluster.Sites(w.Stations + racing)
	var err error
	options := testcluster.Options{Dir: w.Dir, Program: cmp.Or(w.Earlier, w.Program), Sites: sites, Parted: w.Earlier == ""}
	if w.Earlier != "" { // these nodes have one disk, and only a trial finishes its upgrade so
		options.More = func(int) map[string]any { return map[string]any{"trial": true} }
	}
	if w.group, err = testcluster.Open(options); err != nil {
		return "", err
	}
	if err := w.group.Start(ctx); err != nil {
		return "", errors.Join(err, w.group.Close())
	}
	for i, site := range sites {
		s, err := w.group.Connect(site, i)
		if err != nil {
			return "", errors.Join(err, w.group.Close())
		}
		s.Patience = patience
		if i < w.Stations {
			w.loads = append(w.loads, &load{station: s, count: &w.receipts})
			continue
		}
		r, err := newRace(w.group, s, i+1)
		if err != nil {
			return "", errors.Join(err, w.group.Close())
		}
		w.racers = append(w.racers, r)
	}
	return "", nil
}

// blow lets the stations send until stop is closed; join waits until each has its
// last receipt.
func (w *weather) blow(ctx context.Context) (stop chan struct{}, join func() error) {
	stop = make(chan struct{})
	failed := make([]error, len(w.loads)+len(w.racers))
	var work sync.WaitGroup
	for i, l := range w.loads {
		work.Go(func() { failed[i] = l.run(ctx, stop) })
	}
	for i, r := range w.racers {
		work.Go(func() { failed[len(w.loads)+i] = r.run(ctx, stop) })
	}
	return stop, func() error {
		work.Wait()
		for _, l := range w.loads {
			l.station.Close()
		}
		for _, r := range w.racers {
			r.close()
		}
		return errors.Join(failed...)
	}
}

// load is a station that sends one frame after the other.
type load struct {
	station *testcluster.Station
	sent    []testcluster.Packed
	count   *atomic.Int64
}

// patience is shorter than a real station's: more goes twice, and more faults fit
// into a minute.
const patience = 3 * time.Second

// pause is how long a station does nothing between two frames.
const pause = 150 * time.Millisecond

func (l *load) run(ctx context.Context, stop chan struct{}) error {
	for {
		p, err := l.station.Pack(4)
		if err != nil {
			return err
		}
		l.sent = append(l.sent, p)
		if err := l.station.Send(ctx, &p); err != nil {
			return err
		}
		l.count.Add(1)
		select {
		case <-stop:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(pause):
		}
	}
}
