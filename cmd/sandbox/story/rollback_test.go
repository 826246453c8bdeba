package story

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/county/countytest"
	"xiangyi/cmd/sandbox/outsider"
)

// maxRecoveryEntries is far above what the recovery writes, and far below a second of unchecked retries.
const maxRecoveryEntries = 300

// rollbackTime covers three starts of the nodes on a busy machine.
const rollbackTime = 6 * time.Minute

func TestCountyRecoversFromAnOlderImage(t *testing.T) {
	c := countytest.Launch(t, county.Options{})
	ctx, cancel := context.WithTimeout(t.Context(), rollbackTime)
	defer cancel()
	s, err := newTale(c)
	noError(t, err)
	t.Cleanup(s.close)
	_, err = schedules(ctx, s)
	noError(t, err)
	noError(t, s.caughtUp(ctx))
	noError(t, s.county.SignIn(ctx, s.atDesk, s.a.Desk, "doctor1"))

	r := rollBack(ctx, t, s)
	r.expectRecovery(ctx)
}

// rollback is a county whose three nodes have returned to older images.
type rollback struct {
	*testing.T
	tale    *tale
	bin     string
	began   time.Time // when the nodes were started on them
	applied uint64    // the newest raft entry in them
}

// rollBack has station A register one resident whom the county then loses, and another afterwards.
func rollBack(ctx context.Context, t *testing.T, s *tale) *rollback {
	bin, err := programs.Tested(ctx)
	noError(t, err)
	r := &rollback{T: t, tale: s, bin: bin}
	_, err = allEqual(ctx, s)
	noError(t, err)
	r.applied = r.lastEntry(ctx)
	r.whileNodesStopped(ctx, func(dir string) error { return os.CopyFS(dir+".image", os.DirFS(dir)) })
	s.lost = newcomer{name: "邝示例", birth: "1951-02-03"}
	noError(t, s.register(ctx, &s.lost))
	_, err = allEqual(ctx, s)
	noError(t, err)
	if said := r.doctor(ctx); strings.Contains(said, "restore") {
		t.Fatalf("a restart without a loss: %s", said)
	}
	r.whileNodesStopped(ctx, func(dir string) error { return putBack(dir+".image", dir) })
	s.offline = newcomer{name: "岑示例", birth: "1964-05-06"}
	noError(t, s.register(ctx, &s.offline))
	return r
}

func (r *rollback) whileNodesStopped(ctx context.Context, change func(dir string) error) {
	c := r.tale.county
	for _, n := range c.Plan.Nodes {
		noError(r.T, c.Process(n.ID).Stop(20*time.Second))
	}
	for _, n := range c.Plan.Nodes {
		noError(r.T, change(filepath.Join(c.Dir, string(n.ID))))
	}
	r.began = time.Now()
	for _, n := range c.Plan.Nodes {
		noError(r.T, c.Process(n.ID).Start())
	}
	noError(r.T, c.Ready(ctx, func([]county.Name) {}))
}

// expectRecovery waits until the county awaits nobody, and its digests equal those of the stations.
func (r *rollback) expectRecovery(ctx context.Context) {
	s := r.tale
	noError(r.T, until(ctx, soon, func() (string, error) {
		report, err := outsider.Ask[struct {
			Rollback         bool
			Awaited, Missing []string
		}](ctx, string(s.county.Plan.Nodes[0].Ops), "/restored")
		// What the county wrote for itself while starting reached no station.
		ofStation := slices.ContainsFunc(report.Missing, func(p string) bool { return !strings.HasPrefix(p, "county.") })
		recovered := report.Rollback && len(report.Awaited) == 0 && !ofStation
		if err == nil && !recovered {
			return fmt.Sprintf("%+v", report), nil
		}
		return "", err
	}))
	back := time.Since(r.began)
	_, err := allEqual(ctx, s)
	noError(r.T, err)
	entries := r.lastEntry(ctx) - r.applied
	r.Logf("the records are back %v after the nodes' start, and all digests equal after %v; %d raft entries",
		back.Round(100*time.Millisecond), time.Since(r.began).Round(100*time.Millisecond), entries)
	if entries > maxRecoveryEntries {
		r.Errorf("%d raft entries were written", entries)
	}
	for _, pair := range [][2]newcomer{{s.lost, s.offline}, {s.offline, s.lost}} {
		noError(r.T, until(ctx, soon, func() (string, error) { return s.chartShows(ctx, pair[0], pair[1]) }))
	}
	said := r.doctor(ctx)
	r.Log(said)
	if !strings.Contains(said, "xyctl restore report") || strings.Contains(said, "xyctl restore begin") {
		r.Error("doctor does not tell of a finished recovery")
	}
	if !strings.Contains(said, "xyctl restore resume") {
		r.Error("the connectors are not paused")
	}
}

func (r *rollback) lastEntry(ctx context.Context) (last uint64) {
	for _, n := range r.tale.nodes(ctx) {
		last = max(last, n.Applied)
	}
	return last
}

func (r *rollback) doctor(ctx context.Context) string {
	args := []string{"doctor"}
	for _, n := range r.tale.county.Plan.Nodes {
		args = append(args, string(n.Ops))
	}
	said, _ := r.xyctl(ctx, append(args, string(r.tale.a.Ops))...) // it fails when it finds a fault
	return said
}

func (r *rollback) xyctl(ctx context.Context, args ...string) (string, error) {
	out, err := exec.CommandContext(ctx, filepath.Join(r.bin, "xyctl"), args...).CombinedOutput()
	return string(out), err
}
