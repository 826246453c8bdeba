package scripted

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"time"
)

// Result is how one step ended.
type Result struct {
	Step   string `json:"step"`
	OK     bool   `json:"ok"`
	MS     int64  `json:"ms"`
	Detail string `json:"detail"`
}

// Report receives each step's result.
type Report func(Result) error

// Printer writes results for a person, or one JSON object each.
func Printer(w io.Writer, asJSON bool) Report {
	return func(r Result) error {
		if asJSON {
			return json.NewEncoder(w).Encode(r)
		}
		sign := "✓"
		if !r.OK {
			sign = "✗"
		}
		_, err := fmt.Fprintf(w, "%s %7.2f s  %s\n             %s\n", sign, float64(r.MS)/1000, r.Step, r.Detail)
		return err
	}
}

// Step plays a step and reports it. If the step fails, the error names it.
func (report Report) Step(name string, play func() (detail string, err error)) error {
	began := time.Now()
	detail, failure := play()
	if failure != nil {
		detail = failure.Error()
	}
	result := Result{Step: name, OK: failure == nil, MS: time.Since(began).Milliseconds(), Detail: detail}
	if err := report(result); err != nil {
		return fmt.Errorf("report %q: %w", name, err)
	}
	if failure != nil {
		return fmt.Errorf("the run ends at %q: %w", name, failure)
	}
	return nil
}

// StepWithin is Step with a time limit, which should allow for a busy machine.
func (report Report) StepWithin(ctx context.Context, name string, limit time.Duration, play func(context.Context) (string, error)) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	return report.Step(name, func() (string, error) { return play(ctx) })
}
