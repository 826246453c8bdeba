package station

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"xiangyi/edge/stationapi"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/host/ops"
	"xiangyi/replication"
)

func TestHealthIsRareWhileNothingChangesAndPromptWhenItDoes(t *testing.T) {
	var r reporter
	now := time.Now()
	st := stationapi.Status{Machine: ops.Machine{DiskFree: 40 << 30, DiskTotal: 64 << 30, Certificate: now.AddDate(0, 2, 0)}}
	st.Machine.Volume = ops.Volume{Free: 40 << 30, Total: 200 << 30}
	pull := func(d time.Duration) (reports, bytes int) {
		for end := now.Add(d); now.Before(end); now = now.Add(25 * time.Second) {
			st.Machine.Now = now
			if h := healthOf(&st); r.due(&h, now) {
				raw, _ := json.Marshal(h)
				reports, bytes = reports+1, bytes+len(raw)
			}
		}
		return reports, bytes
	}
	if reports, bytes := pull(24 * time.Hour); reports != 288 || 30*bytes > 2e6 {
		t.Errorf("an idle day has %d reports of %d bytes", reports, bytes)
	}
	pull(time.Minute)
	st.Machine.DiskFree = 1 << 30
	if reports, _ := pull(time.Minute); reports != 1 || !slices.Contains(r.problems, fleet.DiskFull) {
		t.Errorf("a full disk: %d reports, %v", reports, r.problems)
	}
	st.Waiting, st.Oldest = 3544, now
	now = now.Add(24 * time.Hour)
	if pull(29 * time.Minute); slices.Contains(r.problems, fleet.Stuck) {
		t.Error("an old backlog counts as stuck")
	}
	st.Stuck = []int{1}
	if pull(time.Minute); !slices.Contains(r.problems, fleet.Stuck) {
		t.Error("a stuck lane is not reported")
	}
}

func TestOneReportFollowsADrainedBacklog(t *testing.T) {
	var r reporter
	now := time.Now()
	for i, step := range []struct {
		waiting uint64
		due     bool
	}{{2, true}, {1, false}, {0, true}, {0, false}, {3, false}, {0, false}} {
		now = now.Add(25 * time.Second)
		h := fleet.Health{Clock: now, Waiting: step.waiting, Oldest: now}
		if due := r.due(&h, now); due != step.due {
			t.Errorf("pull %d with %d waiting: due is %t", i, step.waiting, due)
		}
	}
}

func TestAReportNamesFaultyDevicesFirstAndStaysSmall(t *testing.T) {
	st := stationapi.Status{Equipment: []equipment.Said{{Name: "well"}, {Name: "box", Sort: equipment.Box, Unconfirmed: equipment.Spoilt}}}
	for i := range 100 {
		st.Equipment = append(st.Equipment, equipment.Said{Name: care.ID(fmt.Sprint("bp-", i)), Unconfirmed: equipment.NeverHeard})
	}
	if h := healthOf(&st); slices.Contains(h.Problems(), fleet.DeviceFault) {
		t.Error("an unknown state is a fault")
	}
	st.Equipment = append(st.Equipment, equipment.Said{Name: "pages", Faults: []equipment.Fault{equipment.Paused}})
	h := healthOf(&st)
	if h.Devices != 102 || h.Faulty != 1 || h.Unconfirmed != 100 || h.DeviceStates[0].Code != "paused" {
		t.Errorf("%+v", h)
	}
	if raw, _ := json.Marshal(h); len(raw) > replication.MaxHealth*2/3 {
		t.Errorf("%d bytes leave no room for the other figures", len(raw))
	}
}

func TestTrafficAddsUpAcrossRestartsWithinAMonth(t *testing.T) {
	path, day := filepath.Join(t.TempDir(), "traffic.json"), time.Date(2030, 1, 31, 12, 0, 0, 0, care.Zone)
	var before, after traffic
	for i, c := range []struct {
		counter         *traffic
		sinceOpen, want uint64
		days            int
	}{{&before, 100, 100, 0}, {&before, 150, 150, 0}, {&after, 20, 170, 0}, {&after, 25, 5, 1}} {
		if got, err := c.counter.add(path, c.sinceOpen, day.AddDate(0, 0, c.days)); err != nil || got != c.want {
			t.Errorf("step %d: %d, want %d (%v)", i, got, c.want, err)
		}
	}
}

func TestReportNamesTheBuildWhereItDiffersFromThePackage(t *testing.T) {
	for _, c := range [][3]string{
		{"0.5.0", "0.5.0", "0.5.0"},
		{"0.0.0", "", "0.0.0"},
		{"0.0.0", "0.20261231.130839", "0.0.0 (0.20261231.130839)"},
	} {
		if got := versionLabel(c[0], c[1]); got != c[2] {
			t.Errorf("%q built as %q is reported as %q", c[0], c[1], got)
		}
	}
}
