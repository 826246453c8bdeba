package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime/debug"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/sample"
)

// sampleCommand has this program play the sample year. That takes a process of its own, because the services' caches
// would keep the year's records in the sandbox's memory.
const sampleCommand = "play-sample"

// sampleJob is the standard input of sampleCommand. Its standard output is the plan, with the accounts that it added.
type sampleJob struct {
	Dir  string
	Plan county.Plan
}

// writeSampleData serves --sample-data. A kept county that has them stays as it is.
func writeSampleData(ctx context.Context, c *county.County, o options, say io.Writer) error {
	if !o.sample || c.Plan.Sample {
		return nil
	}
	self, err := os.Executable()
	if err != nil {
		return err
	}
	job, err := json.Marshal(sampleJob{c.Dir, c.Plan})
	if err != nil {
		return err
	}
	return c.Populate(func() error {
		fmt.Fprintln(say, "Filling the county with 200 fictional residents and a year of visits. This takes about half a minute:")
		cmd := exec.CommandContext(ctx, self, sampleCommand)
		cmd.Stdin, cmd.Stderr = bytes.NewReader(job), say
		plan, err := cmd.Output()
		if err != nil {
			return cmp.Or(ctx.Err(), fmt.Errorf("play the sample year: %w", err))
		}
		return json.Unmarshal(plan, &c.Plan)
	})
}

func playSample(ctx context.Context, in io.Reader, out, say io.Writer) error {
	var job sampleJob
	if err := json.NewDecoder(in).Decode(&job); err != nil {
		return fmt.Errorf("read the county's plan: %w", err)
	}
	// The year makes gigabytes of garbage. It may use about the memory that the county's programs take afterwards.
	debug.SetGCPercent(300)
	debug.SetMemoryLimit(900 << 20)
	c := &county.County{Dir: job.Dir, Plan: job.Plan}
	skipped, err := sample.Write(ctx, c, time.Now(), func(stage string) { fmt.Fprintf(say, "  %s …\n", stage) })
	if err != nil {
		return err
	}
	for _, why := range skipped {
		fmt.Fprintln(say, "A sample case is incomplete:", why)
	}
	return json.NewEncoder(out).Encode(c.Plan)
}
