package story

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/sandbox/scripted"
)

// maxRecoveryEntries is far above what the recovery writes, and far below a second of unchecked retries.
const maxRecoveryEntries = 300

// rollbackTime covers three starts of the nodes on a busy machine.
const rollbackTime = 6 * time.Minute

func TestCountyRecoversFromAnOlderImage(t *testing.T) {
	playInCounty(t, rollbackTime, func(s *tale) {
		s.schedules()
		s.A.CaughtUp()
		s.desk = openDesk(s.A)
		rollBack(t, s).expectRecovery()
	})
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
func rollBack(t *testing.T, s *tale) *rollback {
	r := &rollback{T: t, tale: s, bin: scripted.Must(programs.Tested(s.Ctx))}
	s.Converge()
	r.applied = r.lastEntry()
	r.whileNodesStopped(func(dir string) error { return os.CopyFS(dir+".image", os.DirFS(dir)) })
	s.lost = s.register("邝示例", "1951-02-03")
	s.Converge()
	if said := r.doctor(); strings.Contains(said, "restore") {
		t.Fatalf("a restart without a loss: %s", said)
	}
	r.whileNodesStopped(func(dir string) error { return putBack(dir+".image", dir) })
	s.offline = s.register("岑示例", "1964-05-06")
	return r
}

func (r *rollback) whileNodesStopped(change func(dir string) error) {
	c := r.tale.County
	for _, n := range c.Plan.Nodes {
		scripted.Check(c.Process(n.ID).Stop(20 * time.Second))
	}
	for _, n := range c.Plan.Nodes {
		scripted.Check(change(filepath.Join(c.Dir, string(n.ID))))
	}
	r.began = time.Now()
	for _, n := range c.Plan.Nodes {
		scripted.Check(c.Process(n.ID).Start())
	}
	r.tale.Ready()
}

// expectRecovery waits until the county awaits nobody, and its digests equal those of the stations.
func (r *rollback) expectRecovery() {
	s := r.tale
	s.Eventually(func() {
		report := scripted.Ask[struct {
			Rollback         bool
			Awaited, Missing []string
		}](s.Script, s.County.Plan.Nodes[0].Ops, "/restored")
		// What the county wrote for itself while starting reached no station.
		ofStation := slices.ContainsFunc(report.Missing, func(p string) bool { return !strings.HasPrefix(p, "county.") })
		if recovered := report.Rollback && len(report.Awaited) == 0 && !ofStation; !recovered {
			scripted.Failf("%+v", report)
		}
	})
	back := time.Since(r.began)
	s.Converge()
	entries := r.lastEntry() - r.applied
	r.Logf("the records are back %v after the nodes' start, and all digests equal after %v; %d raft entries",
		back.Round(100*time.Millisecond), time.Since(r.began).Round(100*time.Millisecond), entries)
	if entries > maxRecoveryEntries {
		r.Errorf("%d raft entries were written", entries)
	}
	s.awaitOwnCharts()
	said := r.doctor()
	r.Log(said)
	if !strings.Contains(said, "xyctl restore report") || strings.Contains(said, "xyctl restore begin") {
		r.Error("doctor does not tell of a finished recovery")
	}
	if !strings.Contains(said, "xyctl restore resume") {
		r.Error("the connectors are not paused")
	}
}

func (r *rollback) lastEntry() (last uint64) {
	for _, n := range r.tale.Nodes() {
		last = max(last, n.Applied)
	}
	return last
}

func (r *rollback) doctor() string {
	args := []string{"doctor"}
	for _, n := range r.tale.County.Plan.Nodes {
		args = append(args, string(n.Ops))
	}
	args = append(args, string(r.tale.A.Ops))
	said, _ := exec.CommandContext(r.tale.Ctx, filepath.Join(r.bin, "xyctl"), args...).CombinedOutput() // it fails at a fault
	return string(said)
}
