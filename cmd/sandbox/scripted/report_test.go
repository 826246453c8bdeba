package scripted

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"time"
)

func TestAStepIsToldForPeopleAndForPrograms(t *testing.T) {
	s := Result{"the line is cut", false, 1234, "still up"}
	var people, programs bytes.Buffer
	if err := errors.Join(Printer(&people, false)(s), Printer(&programs, true)(s)); err != nil {
		t.Fatal(err)
	}
	if !strings.HasPrefix(people.String(), "✗    1.23 s  the line is cut") {
		t.Errorf("%q", people.String())
	}
	var got map[string]any
	if err := json.Unmarshal(programs.Bytes(), &got); err != nil {
		t.Fatal(err)
	}
	if len(got) != 4 || got["step"] != s.Step || got["ok"] != false || got["ms"] != 1234.0 || got["detail"] != "still up" {
		t.Errorf("%v", got)
	}
}

func TestAStepPastItsLimitIsReportedAsFailed(t *testing.T) {
	var got Result
	report := Report(func(r Result) error {
		got = r
		return nil
	})
	err := report.StepWithin(t.Context(), "the slip", time.Nanosecond, func(ctx context.Context) (string, error) {
		<-ctx.Done()
		return "printed", ctx.Err()
	})
	if !errors.Is(err, context.DeadlineExceeded) || !strings.Contains(err.Error(), "the slip") {
		t.Errorf("error %v", err)
	}
	if got.OK || got.Detail != context.DeadlineExceeded.Error() {
		t.Errorf("reported %+v", got)
	}
}
