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
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/host/ops"
	"xiangyi/replication"
)

func TestHealthIsRareWhileNothingChangesAndPromptWhenItDoes(t *testing.T) {
	var r reporter
	now := time.Now().UTC().Truncate(time.Second)
	st := stationapi.Status{Machine: ops.Machine{DiskFree: 40 << 30, DiskTotal: 64 << 30, Certificate: now.AddDate(0, 2, 0)}}
	st.Machine.Volume = ops.Volume{Free: 40 << 30, Total: 200 << 30}
	pull := func(d time.Duration) (reports, bytes int) {
		for end := now.Add(d); now.Before(end); now = now.Add(25 * time.Second) {
			st.Machine.Now = now
			h := healthOf(&st)
			h.Version, h.Traffic, h.Sync = "0.8.0", 99e6, &fleet.Sync{Kbps: 2000}
			h.Devices, h.Runway = 3, &fleet.Runway{Resource: "disk", Days: 900}
			if r.due(&h, now) {
				reports, bytes = reports+1, bytes+len(encodeReport(h))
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

func TestReportsAreFrequentOnlyWhileABacklogMoves(t *testing.T) {
	var r reporter
	now, photos := time.Now(), []fleet.Queue{{Lane: fleet.Photos, Count: 3}}
	for i, step := range []struct {
		after time.Duration
		sync  fleet.Sync
		due   bool
	}{
		{0, fleet.Sync{Queues: photos}, true},
		{25 * time.Second, fleet.Sync{Queues: photos}, false},
		{25 * time.Second, fleet.Sync{Queues: photos, Seconds: 90}, true},
		{10 * time.Second, fleet.Sync{Queues: photos, Seconds: 80}, false},
		{10 * time.Second, fleet.Sync{Queues: photos, Seconds: 70}, true},
		{25 * time.Second, fleet.Sync{}, true},
		{25 * time.Second, fleet.Sync{}, false},
		{3 * time.Minute, fleet.Sync{}, true}, // after an outage
	} {
		now = now.Add(step.after)
		if due := r.due(&fleet.Health{Clock: now, Sync: &step.sync}, now); due != step.due {
			t.Errorf("pull %d: due is %t", i, due)
		}
	}
}

func TestAReportWithFullLanesAndManyDevicesStillFits(t *testing.T) {
	now := time.Now().UTC().Truncate(time.Second)
	h := fleet.Health{Clock: now, Certificate: now, Waiting: 1e6, Oldest: now, Faulty: 100, Sync: &fleet.Sync{Kbps: 64, Seconds: 1e5}}
	for lane := range fleet.Photos + 1 {
		h.Sync.Queues = append(h.Sync.Queues, fleet.Queue{Lane: lane, Count: 1e6, Bytes: 1e9, Oldest: now, Incarnation: 1 << 63, Held: 1e6})
	}
	for i := range 100 {
		h.NoteDevice(fleet.DeviceState{Name: fmt.Sprint("bp-", i), Code: "paused"})
	}
	var got fleet.Health
	raw := encodeReport(h)
	if err := json.Unmarshal(raw, &got); err != nil {
		t.Fatal(err)
	}
	if len(raw) > replication.MaxHealth || len(got.Sync.Queues) != 5 || len(got.DeviceStates) == 0 {
		t.Errorf("%d bytes: %s", len(raw), raw)
	}
}

func TestOwnOutagesSurviveARestart(t *testing.T) {
	path, start := filepath.Join(t.TempDir(), "contacts.json"), time.Unix(1.9e9, 0)
	var before, after contacts
	before.load(path, time.Time{})
	for _, minute := range []time.Duration{0, 1, 60, 61, 62} {
		at := start.Add(minute * time.Minute)
		if err := before.note(at, at); err != nil {
			t.Fatal(err)
		}
	}
	after.load(path, start.Add(62*time.Minute))
	if want := (fleet.History{{From: 1.9e9, To: 1.9e9 + 60}, {From: 1.9e9 + 3600, To: 1.9e9 + 3720}}); !slices.Equal(after.history(), want) {
		t.Errorf("got %v, want %v", after.history(), want)
	}
}

func TestIndicatorHasThePhotosAndARoundedEstimate(t *testing.T) {
	for seconds, want := range map[uint64]time.Duration{0: 0, 170: 3 * time.Minute, 119 * 60: 2 * time.Hour} {
		var shown screen.Sync
		showSync(&shown, fleet.Sync{Seconds: seconds, Queues: []fleet.Queue{{Count: 9}, {Lane: fleet.Photos, Count: 2}}})
		if shown != (screen.Sync{Photos: 2, Remain: want, Page: fleet.SyncPath}) {
			t.Errorf("%d s: %+v", seconds, shown)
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
