package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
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

// measureAll runs the selected families, and goes on after one that fails. The error names all that failed.
func measureAll(ctx context.Context, all []family, selection string, log io.Writer) error {
	size := run{ctx: ctx, long: strings.HasSuffix(selection, "long"), small: strings.HasSuffix(selection, "small")}
	var failed []string
	known := false
	for _, f := range all {
		if !selected(selection, f.name) {
			continue
		}
		if err := ctx.Err(); err != nil {
			return fmt.Errorf("stopped before %s: %w", f.name, err)
		}
		known = true
		began := time.Now()
		if err := measure(size, f.measure); err != nil {
			fmt.Fprintf(log, "bench %s: %v\n", f.name, err)
			failed = append(failed, f.name)
		}
		fmt.Fprintf(log, "bench %s took %v\n", f.name, time.Since(began).Round(time.Second))
	}
	if !known {
		return fmt.Errorf("%w: %q", errNoFamily, selection)
	}
	if len(failed) > 0 {
		return fmt.Errorf("failed: %s", strings.Join(failed, ", "))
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
