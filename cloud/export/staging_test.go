package export_test

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/export"
)

// onPhoto calls a function when the export opens a photo, at which point it has written clear text.
type onPhoto struct {
	archive.Place
	inside bool
	do     func() error
}

func (p onPhoto) Within(name string) archive.Place { return onPhoto{p.Place.Within(name), true, p.do} }

func (p onPhoto) Open(ctx context.Context, name string) (io.ReadCloser, error) {
	if p.inside {
		if err := p.do(); err != nil {
			return nil, err
		}
	}
	return p.Place.Open(ctx, name)
}

func TestOutputIsCompleteOrAbsent(t *testing.T) {
	c := newCounty(t)
	c.put("resident/p1", "p1", `{"name":"王样例"}`)
	c.put("media/x", "p1", `{"blob":{"ref":"`+strings.Repeat("ab", 32)+`"}}`)
	job := c.backUp()
	refused := func(ctx context.Context, job export.Job, want string) {
		t.Helper()
		if _, err := export.Run(ctx, job); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error %v, want %q", err, want)
		}
	}
	midway := func(do func() error) export.Job {
		job := job
		job.From = onPhoto{Place: job.From, do: do}
		return job
	}

	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	refused(ctx, midway(func() error {
		wantBeside(t, job.Out, "out.partial out.scratch")
		refused(t.Context(), job, "another export")
		wantBeside(t, job.Out, "out.partial out.scratch")
		interrupt()
		return nil
	}), "interrupted")
	wantBeside(t, job.Out, "")

	refused(t.Context(), midway(func() error { return &os.PathError{Op: "read", Err: errors.New("disk failure")} }), "disk failure")
	wantBeside(t, job.Out, "")

	must(t, os.Mkdir(job.Out+".partial", 0o700))
	refused(t.Context(), job, "is in the way")
	wantBeside(t, job.Out, "out.partial")

	must(t, os.MkdirAll(job.Out+".scratch/records", 0o700)) // with these, it is what a killed run leaves
	must(t, os.WriteFile(job.Out+".scratch/xyctl-export.lock", nil, 0o600))
	must(t, os.WriteFile(job.Out+".partial/stale.jsonl", []byte("STALE"), 0o600))
	if names := c.export(job).holding("STALE"); names != nil {
		t.Errorf("leftovers are in %v", names)
	}
	if !slices.Equal(c.cleared, []string{"out.partial", "records"}) {
		t.Errorf("it named %v", c.cleared)
	}
	refused(t.Context(), job, "exists already")
	wantBeside(t, job.Out, "out")

	must(t, os.RemoveAll(job.Out))
	backup := filepath.Join(c.backups.String(), job.Chain.Whole)
	content, err := os.ReadFile(backup)
	must(t, err)
	content[len(content)/2] ^= 1
	must(t, os.WriteFile(backup, content, 0o600))
	refused(t.Context(), job, job.Chain.Whole)
	wantBeside(t, job.Out, "")
}
