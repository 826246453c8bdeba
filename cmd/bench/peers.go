package main

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
)

// comparePeers runs the uplink beside PouchDB, and the county beside JetStream and PostgreSQL. Every ratio is ours over
// the peer's.
func comparePeers(r *run) error {
	only := os.Getenv("PART")
	if !slices.Contains([]string{"", "pouchdb", "jetstream", "postgres"}, only) {
		return fmt.Errorf("PART=%s: the parts are pouchdb, jetstream and postgres", only)
	}
	chosen := func(part string) bool { return only == "" || only == part }
	if chosen("pouchdb") {
		if err := comparePouchDB(r); err != nil {
			return fmt.Errorf("PouchDB: %w", err)
		}
	}
	if only == "pouchdb" {
		return nil
	}
	return compareCounty(r, chosen("jetstream"), chosen("postgres"))
}

// emitBeside prints our figure with its ratio, and then the peer's. There is no ratio to zero.
func (r *run) emitBeside(ours Figure, peer string, theirs float64) {
	if theirs > 0 {
		ours.Ratio, ours.RatioTo = ours.Value/theirs, peer
	}
	r.emit(ours)
	r.emit(Figure{Bench: ours.Bench, Metric: ours.Metric + "_peer", Value: theirs, Unit: ours.Unit})
}

func median(values []float64) float64 {
	slices.Sort(values)
	return values[len(values)/2]
}

// child is a process that answers in JSON strings and ends with its input.
type child struct {
	cmd      *exec.Cmd
	in       io.Writer
	out      *json.Decoder
	greeting string // its first answer
}

// startChild returns once the process has answered.
func (r *run) startChild(program string, args ...string) (c *child, err error) {
	c = &child{cmd: exec.CommandContext(r.ctx, program, args...)}
	c.cmd.Stderr = os.Stderr
	if c.in, err = c.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	out, err := c.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := c.cmd.Start(); err != nil {
		return nil, err
	}
	c.out = json.NewDecoder(out)
	if err := c.out.Decode(&c.greeting); err != nil {
		c.kill()
		return nil, fmt.Errorf("start %s: %w", program, err)
	}
	return c, nil
}

func (c *child) kill() {
	_ = c.cmd.Process.Kill() // it may have ended
	_ = c.cmd.Wait()
}
