package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/internal/testcluster"
)

// county measures the county's three nodes, as processes of the shipped program,
// from where stations are.
func county(r *run) error {
	program, err := r.cloudProgram()
	if err != nil {
		return err
	}
	var failures []error
	for _, part := range []struct {
		name string
		run  func(*run, string) error
	}{
		{"commit", cellCommit}, {"idle", cellIdle}, {"failover", cellFailover}, {"silent", cellSilent},
		{"noise", cellFalse}, {"reconnect", cellReconnect}, {"storm", cellRush}, {"restore", cellRestore},
	} {
		if only := os.Getenv("PART"); only != "" && only != part.name && (only != "failover" || part.name != "silent") {
			continue
		}
		if err := part.run(r, program); err != nil {
			failures = append(failures, fmt.Errorf("%s: %w", part.name, err))
		}
	}
	return errors.Join(failures...)
}

// openCell starts a county with so many stations admitted, in a folder of its own.
func (r *run) openCell(program string, stations int) (*testcluster.Group, error) {
	return r.openCellWith(program, testcluster.Options{Sites: testcluster.Sites(stations)})
}

func (r *run) openCellWith(program string, o testcluster.Options) (g *testcluster.Group, err error) {
	if o.Dir, err = os.MkdirTemp(r.dir, "cell"); err != nil {
		return nil, err
	}
	o.Program = program
	g, err = testcluster.Open(o)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(r.ctx, time.Minute)
	defer cancel()
	if err := g.Start(ctx); err != nil {
		return nil, errors.Join(err, g.Close())
	}
	return g, nil
}

// connect brings so many stations to the county.
func connect(ctx context.Context, g *testcluster.Group, n int) ([]*testcluster.Station, error) {
	var out []*testcluster.Station
	for i, site := range testcluster.Sites(n) {
		s, err := g.Connect(site, i)
		if err != nil {
			return out, err
		}
		out = append(out, s)
	}
	for _, s := range out {
		if err := s.Up(ctx); err != nil {
			return out, err
		}
	}
	return out, nil
}

func hangUp(stations []*testcluster.Station) {
	for _, s := range stations {
		s.Close()
	}
}

// volley is one measurement of the commit.
type volley struct {
	metric                 string
	stations, frames, each int // frames a station, Changes a frame
}

func (v volley) records() int { return v.stations * v.frames * v.each }

// cellCommit measures Changes of 1 KB with receipts. Their frames are made before
// the clock runs.
func cellCommit(r *run, program string) error {
	g, stations, stop, err := r.connectedCell(program, 64)
	if err != nil {
		return err
	}
	defer stop()
	more := 1
	if r.long {
		more = 5
	}
	for _, v := range []volley{
		{"ops_1", 1, 150 * more, 64}, {"ops_16", 16, 25 * more, 64}, {"ops_64", 64, 12 * more, 64},
		{"ops_64_single", 64, 60 * more, 1}, {"ops_1_single", 1, 1000 * more, 1},
	} {
		if r.small {
			v.frames /= 10
		}
		if err := v.measure(r, g, stations); err != nil {
			return fmt.Errorf("%s: %w", v.metric, err)
		}
	}
	return nil
}

// pack makes the frames of each station.
func (v volley) pack(stations []*testcluster.Station) ([][]testcluster.Packed, error) {
	frames := make([][]testcluster.Packed, v.stations)
	for i := range frames {
		for range v.frames {
			p, err := stations[i].Pack(v.each)
			if err != nil {
				return nil, err
			}
			frames[i] = append(frames[i], p)
		}
	}
	return frames, nil
}

// measure fires a volley at the county.
func (v volley) measure(r *run, g *testcluster.Group, stations []*testcluster.Station) error {
	frames, err := v.pack(stations)
	if err != nil {
		return err
	}
	if err := awaitRest(r.ctx, g, 1); err != nil { // work left from the volley before
		return err
	}
	flushed, worked := flushes(), nodesCPU(g)
	took, times, err := v.fire(r.ctx, stations, frames)
	if err != nil {
		return err
	}
	flushed, worked = flushes()-flushed, nodesCPU(g)-worked
	changes := float64(v.records())
	rate := changes / took.Seconds()
	bytes := len(frames[0][0].Bytes)
	r.emit(Figure{Bench: "cell.commit", Metric: v.metric, Value: rate, Unit: "1/s"})
	r.emit(Figure{Bench: "cell.commit", Metric: v.metric + "_flushes", Value: float64(flushed) / took.Seconds(), Unit: "1/s"}) // of the whole disk: three nodes, and whoever else
	r.emit(Figure{Bench: "cell.commit", Metric: v.metric + "_cpu_us", Value: float64(worked) * 10_000 / changes, Unit: "us"})  // of all three nodes, a Change
	if v.metric == "ops_64" {
		cost, err := restCost(r, true)
		if err != nil {
			return err
		}
		emitRest(r, "cell.commit", 3*cost, float64(worked)*10_000/changes) // each of three nodes seals; of all their processor time
		r.emit(Figure{Bench: "cell.commit", Metric: "p99_64_ms", Value: percentile(times, 0.99), Unit: "ms"})
		r.emit(Figure{Bench: "cell.commit", Metric: "frame_bytes", Value: float64(bytes), Unit: "B"})
	}
	return nil
}

// nodesCPU is the three processes' time so far, in ticks of 10 ms.
func nodesCPU(g *testcluster.Group) (n int) {
	for _, node := range g.Nodes {
		n += cpuOf(node.PID())
	}
	return n
}

// fire has each station send one frame after the other.
func (v volley) fire(ctx context.Context, stations []*testcluster.Station, frames [][]testcluster.Packed) (time.Duration, []time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Minute)
	defer cancel()
	times := make([][]time.Duration, len(frames))
	took, err := atOnce(len(frames), func(i int) error {
		for n := range frames[i] {
			left := time.Now()
			if err := stations[i].Send(ctx, &frames[i][n]); err != nil {
				return err
			}
			times[i] = append(times[i], time.Since(left))
		}
		return nil
	})
	return took, slices.Concat(times...), err
}

// cloudProgram builds the county's program.
func (r *run) cloudProgram() (string, error) {
	if program := os.Getenv("CLOUD"); program != "" { // one that was built before, usually of another release
		return program, nil
	}
	return r.ourCloudProgram()
}

// ourCloudProgram builds this tree's node, unless OURS names one that was built before.
func (r *run) ourCloudProgram() (string, error) {
	program := os.Getenv("OURS")
	if program == "" {
		program = filepath.Join(r.dir, "cloud")
		scaled := fmt.Sprintf("-ldflags=-X=xiangyi/replication/store.scaleDown=%d", scale())
		build := exec.CommandContext(r.ctx, "go", "build", scaled, "-o", program, "xiangyi/cmd/cloud")
		build.Stderr = os.Stderr
		if err := build.Run(); err != nil {
			return "", fmt.Errorf("build the county's program: %w", err)
		}
	}
	return program, nil
}

// build compiles programs of this tree into the run's directory.
func (r *run) build(names ...string) error {
	module, err := programs.Module(r.ctx)
	if err != nil {
		return err
	}
	return programs.Build(r.ctx, module, r.dir, names...)
}

// connectedCell is openCell with the stations connected. Unless it fails, the caller ends both with stop.
func (r *run) connectedCell(program string, n int) (g *testcluster.Group, stations []*testcluster.Station, stop func(), err error) {
	if g, err = r.openCell(program, n); err != nil {
		return nil, nil, nil, err
	}
	ctx, cancel := context.WithTimeout(r.ctx, 10*time.Minute)
	defer cancel()
	stations, err = connect(ctx, g, n)
	stop = func() {
		hangUp(stations)
		g.Close()
	}
	if err != nil {
		stop()
	}
	return g, stations, stop, err
}
