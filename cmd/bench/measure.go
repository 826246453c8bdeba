package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"
)

var errNoFamily = errors.New("no such family")

// selected reports whether the value of -family includes a family.
func selected(selection, name string) bool {
	switch selection {
	case "small":
		return true
	case "", "long":
		return !namedOnly[name]
	}
	return strings.HasPrefix(selection, name)
}

// asPart skips a measurement if PART names another one.
func asPart(name string, measure func(*run) error) func(*run) error {
	return func(r *run) error {
		if only := os.Getenv("PART"); only != "" && only != name {
			return nil
		}
		return measure(r)
	}
}

// measureAll runs the selected families, and goes on after one that fails. The error names all that failed.
// A missed target is no error, since it depends on the machine.
func measureAll(ctx context.Context, all []family, targets map[string][]target, selection string, log io.Writer) error {
	size := run{
		ctx:     ctx,
		long:    strings.HasSuffix(selection, "long"),
		small:   strings.HasSuffix(selection, "small"),
		results: &results{},
	}
	var ran, failed []string
	var due []target
	for _, f := range all {
		if !selected(selection, f.name) {
			continue
		}
		if err := ctx.Err(); err != nil {
			return fmt.Errorf("stopped before %s: %w", f.name, err)
		}
		if !slices.Contains(ran, f.name) {
			ran, due = append(ran, f.name), append(due, targets[f.name]...)
		}
		began := time.Now()
		if err := measure(size, f.measure); err != nil {
			fmt.Fprintf(log, "bench %s: %v\n", f.name, err)
			failed = append(failed, f.name)
		}
		fmt.Fprintf(log, "bench %s took %v\n", f.name, time.Since(began).Round(time.Second))
	}
	if len(ran) == 0 {
		return fmt.Errorf("%w: %q", errNoFamily, selection)
	}
	missing := size.results.missing(due)
	if os.Getenv("PART") != "" {
		due = slices.DeleteFunc(due, func(t target) bool { return slices.Contains(missing, t) })
		missing = nil
	}
	if err := size.results.writeTable(log, due); err != nil {
		return fmt.Errorf("write the table of targets: %w", err)
	}
	if len(failed) > 0 {
		return fmt.Errorf("failed: %s", strings.Join(failed, ", "))
	}
	for _, t := range missing {
		leftOut := size.small && t.bench == "network"                        // the small size runs only its shortest part
		onlyByName := t.bench == "county.catchup" || t.metric == "cpu_ratio" // which needs another release's program
		if !leftOut && !onlyByName {
			return fmt.Errorf("%s %s has a target and was not measured", t.bench, t.metric)
		}
	}
	return nil
}

func measure(r run, f func(*run) error) (err error) {
	if r.dir, err = os.MkdirTemp("", "xiangyi-bench-"); err != nil {
		return err
	}
	defer os.RemoveAll(r.dir)
	err = f(&r)
	return errors.Join(err, r.invalid)
}
