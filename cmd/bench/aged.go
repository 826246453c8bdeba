package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/replication/store"
)

const (
	agedYears    = 15
	agedStations = 8
	yearBytes    = 6000 * 365 * 35 << 10 // 6,000 visits a day, at the target for a visit

	// usualDescriptors is the limit of a machine that the package has not raised. Tables are scaled down by at most
	// tableScale (replication/store/scale.go), so their number and the limit shrink by the rest of the scale.
	usualDescriptors = 65536
	tableScale       = 64
	otherDescriptors = 100 // sockets and logs, which do not shrink
)

// scale is by how much this program's tables, log and budgets are scaled down; `make bench BENCH=aged` sets it.
func scale() int64 { return (1 << 30) / store.ScaledDown(1<<30) }

// agedCounty is one node that stations fill for fifteen scaled years.
type agedCounty struct {
	*run
	group    *testcluster.Group
	node     *testcluster.Node
	stations []*testcluster.Station
	backups  string
	total    int64 // bytes of tables in the last year
	inFrame  int   // Changes
	padding  int   // bytes in each Change of the fill
	watch    backupWatch
}

// agedYearsOfACounty plays backups, daily checks, a new node and a restore. GB= sets the final size of the store.
func agedYearsOfACounty(r *run) (err error) {
	a := &agedCounty{run: r, backups: filepath.Join(r.dir, "backups"), inFrame: 64}
	switch gb, _ := strconv.Atoi(os.Getenv("GB")); {
	case r.small:
		a.total = 0
	case gb > 0: // Changes of 45 KB reach the size in minutes instead of hours
		a.total, a.inFrame, a.padding = int64(gb)<<30, 1, 45<<10
	case scale() == 1:
		return errors.New("run it as `make bench BENCH=aged`, or set GB=")
	default:
		a.total = store.ScaledDown(agedYears * yearBytes)
		limit := uint64(otherDescriptors + usualDescriptors*tableScale/max(scale(), tableScale))
		if err := syscall.Setrlimit(syscall.RLIMIT_NOFILE, &syscall.Rlimit{Cur: limit, Max: limit}); err != nil {
			return fmt.Errorf("limit descriptors to %d: %w", limit, err)
		}
		r.emit(Figure{Bench: "aged.store", Metric: "descriptor_limit", Value: float64(limit)})
	}
	if err := a.open(); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, a.group.Close()) }()
	a.stations, err = connect(r.ctx, a.group, agedStations)
	defer hangUp(a.stations)
	if err != nil {
		return err
	}
	if err := a.play(); err != nil {
		return errors.Join(err, printNodeWarnings(r.dir))
	}
	return nil
}

func (a *agedCounty) open() error {
	program, err := a.cloudProgram()
	if err != nil {
		return err
	}
	a.group, err = a.openCellWith(program, testcluster.Options{
		Nodes: 1,
		Sites: testcluster.Sites(agedStations),
		Demo:  map[string]string{"operator": pass},
		More: func(node int) map[string]any {
			if node > 0 {
				return nil
			}
			return map[string]any{"backups": map[string]any{"dir": a.backups, "keep": 1, "weekly": -1, "monthly": -1}}
		},
	})
	if err != nil {
		return err
	}
	a.node = a.group.Nodes[0]
	return nil
}

func (a *agedCounty) play() error {
	first, err := a.reachYear(1)
	if err != nil {
		return err
	}
	if _, err := a.reachYear(5); err != nil {
		return err
	}
	last, err := a.reachYear(agedYears)
	if err != nil {
		return err
	}
	a.emit(Figure{Bench: "aged.daily", Metric: "growth", Value: last.Seconds() / first.Seconds()})
	a.emit(Figure{Bench: "aged.backup", Metric: "gap_ratio", Value: a.watch.ratio})
	a.emit(Figure{Bench: "aged.store", Metric: "peak_descriptors", Value: float64(a.watch.descriptors)})
	if err := a.underLoad(a.addNode); err != nil {
		return fmt.Errorf("new node: %w", err)
	}
	_, err = a.group.Level(a.ctx) // compares the state hashes
	if err != nil {
		return fmt.Errorf("new node: %w", err)
	}
	a.emit(Figure{Bench: "aged.replace", Metric: "equal_digests", Value: 1})
	if err := a.underLoad(a.restoreCopy); err != nil {
		return fmt.Errorf("restore: %w", err)
	}
	a.emit(Figure{Bench: "aged.restore", Metric: "equal_digests", Value: 1})
	return nil
}

// reachYear fills the store, makes a full backup under load, and returns the CPU time of a day's checks.
func (a *agedCounty) reachYear(year int64) (time.Duration, error) {
	size := a.total * year / agedYears
	err := a.send(a.ctx, 0, func() bool {
		_, bytes := a.tables()
		return bytes >= size
	})
	if err != nil {
		return 0, fmt.Errorf("year %d: %w", year, err)
	}
	err = a.underLoad(func(ctx context.Context) error {
		return a.timed(fmt.Sprintf("full_backup_%d_s", year), func() error {
			return a.watch.during(ctx, a.node, func() error { return backUp(ctx, "http://"+a.node.Door+"/backup?whole=1") })
		})
	})
	if err != nil {
		return 0, fmt.Errorf("year %d: %w", year, err)
	}
	count, bytes := a.tables()
	a.emit(Figure{Bench: "aged.store", Metric: fmt.Sprintf("tables_%d", year), Value: float64(count)})
	a.emit(Figure{Bench: "aged.store", Metric: fmt.Sprintf("size_%d_mb", year), Value: float64(bytes >> 20), Unit: "MB"})

	a.node.Signal(syscall.SIGTERM)
	<-a.node.Ended()
	day, err := a.checkDay()
	if err != nil {
		return 0, fmt.Errorf("checks in year %d: %w", year, err)
	}
	a.emit(Figure{Bench: "aged.daily", Metric: fmt.Sprintf("cpu_%d_s", year), Value: day.Seconds(), Unit: "s"})
	return day, a.timed(fmt.Sprintf("start_%d_s", year), func() error { return a.group.Start(a.ctx) })
}

// timed reports how long work took, if it succeeded.
func (a *agedCounty) timed(metric string, work func() error) error {
	began := time.Now()
	if err := work(); err != nil {
		return err
	}
	a.emit(Figure{Bench: "aged.time", Metric: metric, Value: time.Since(began).Seconds(), Unit: "s"})
	return nil
}

// tables counts the node's tables and their bytes.
func (a *agedCounty) tables() (count int, bytes int64) {
	names, _ := filepath.Glob(filepath.Join(a.node.Dir, "records-*", "*.sst")) // the pattern is sound
	for _, name := range names {
		if info, err := os.Stat(name); err == nil { // compaction may have removed it
			count, bytes = count+1, bytes+info.Size()
		}
	}
	return count, bytes
}

// send has each station send frames until done. With a pause between them, a frame holds one Change.
func (a *agedCounty) send(ctx context.Context, pause time.Duration, done func() bool) error {
	changes, frames, padding := a.inFrame, max(4, 32/a.inFrame), a.padding
	if pause > 0 {
		changes, frames, padding = 1, 1, 0
	}
	for more := true; more; more = !done() {
		var round errgroup.Group
		for _, s := range a.stations {
			s.Padding = padding
			round.Go(func() error {
				for range frames {
					frame, err := s.Pack(changes)
					if err != nil {
						return err
					}
					if err := s.Send(ctx, &frame); err != nil {
						return err
					}
				}
				time.Sleep(pause)
				return nil
			})
		}
		if err := round.Wait(); err != nil {
			return err
		}
		status, err := a.node.Status(ctx)
		if err != nil {
			return err
		}
		if status.Quarantine > 0 { // a parked Change gets a receipt too
			return fmt.Errorf("%d Changes are parked", status.Quarantine)
		}
	}
	return nil
}

// underLoad runs work while the stations send about 80 Changes a second, seven times a county's peak hour.
func (a *agedCounty) underLoad(work func(context.Context) error) error {
	both, ctx := errgroup.WithContext(a.ctx)
	working, finished := context.WithCancel(ctx)
	both.Go(func() error { return a.send(ctx, 100*time.Millisecond, func() bool { return working.Err() != nil }) })
	both.Go(func() error {
		defer finished()
		return work(ctx)
	})
	return both.Wait()
}
