package cluster

import (
	"crypto/rand"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/seal"
)

func contactOf(b *board, site string) fleet.Contact {
	all := []fleet.Machine{{Name: site}}
	b.fill(all)
	return all[0].Contact
}

func TestBoardsConvergeInPiecesAndSurviveARestart(t *testing.T) {
	now := time.Now().UTC()
	follower, leader := newBoard(now), newBoard(now)
	for i := range 25 {
		follower.hear(machineID{Name: fmt.Sprint("v", i)}, []byte(`{"waiting":7,"later":true}`), now)
	}
	leader.hear(machineID{Name: "v0"}, nil, now.Add(30*time.Second))
	leader.hear(machineID{Name: "v1"}, []byte("{"), now.Add(time.Second))
	leader.hear(machineID{Name: "v2"}, nil, now.Add(time.Hour)) // while its clock was wrong
	var sent uint64
	for range 3 {
		var entries []boardEntry
		entries, sent = follower.changes(sent, 10)
		leader.merge(entries, now)
	}
	follower.hear(machineID{Name: "v0"}, nil, now.Add(time.Second))
	if again, _ := follower.changes(sent, 10); len(again) != 0 {
		t.Errorf("a pull a second later is passed on: %v", again)
	}
	path, restarted := filepath.Join(t.TempDir(), "fleet.json"), newBoard(now.Add(time.Hour))
	if err := leader.save(path); err != nil {
		t.Fatal(err)
	}
	if err := restarted.load(path, now.Add(time.Hour)); err != nil || !restarted.since.Equal(now) {
		t.Fatal(restarted.since, err)
	}
	for site, want := range map[string]string{"v0": "30s true", "v1": "1s false", "v2": "0s true", "v24": "0s true"} {
		c := contactOf(restarted, site)
		if got := fmt.Sprint(c.At.Sub(now), c.Health != nil && c.Health.Waiting == 7); got != want {
			t.Errorf("%s: %s, want %s", site, got, want)
		}
	}
}

func TestOutagesSurviveAMoveBetweenNodesAndARestart(t *testing.T) {
	start, v01 := time.Unix(1.9e9, 0), machineID{Name: "v01"}
	at := func(minute int) time.Time { return start.Add(time.Duration(minute) * time.Minute) }
	first, second := newBoard(start), newBoard(start)
	second.hear(v01, nil, at(0)) // and then is cut off from the first, so it sees one long gap
	for _, minute := range []int{1, 2, 3, 30, 31} {
		first.hear(v01, nil, at(minute))
	}
	second.hear(v01, nil, at(32))
	for _, pair := range [][2]*board{{second, first}, {first, second}} {
		entries, _ := pair[0].changes(0, maxExchanged)
		pair[1].merge(entries, at(32))
	}
	path, restarted := filepath.Join(t.TempDir(), "fleet.json"), newBoard(at(33))
	if err := second.save(path); err != nil {
		t.Fatal(err)
	}
	if err := restarted.load(path, at(33)); err != nil {
		t.Fatal(err)
	}
	want := fleet.History{{From: at(0).Unix(), To: at(3).Unix()}, {From: at(30).Unix(), To: at(32).Unix()}}
	for name, b := range map[string]*board{"first": first, "second": second, "restarted": restarted} {
		if got := contactOf(b, "v01").Online; !slices.Equal(got, want) {
			t.Errorf("%s has %v, want %v", name, got, want)
		}
	}
	entries, _ := second.changes(0, maxExchanged)
	version := first.version
	if first.merge(entries, at(32)); first.version != version {
		t.Error("equal boards go on exchanging the entry")
	}
}

func TestAnOfflineStationHasNoBacklogMetric(t *testing.T) {
	now := time.Unix(1.9e9, 0)
	sync := &fleet.Sync{Queues: []fleet.Queue{{Lane: fleet.Photos, Count: 2, Bytes: 600, Oldest: now.Add(-time.Hour)}}, Kbps: 8, Seconds: 60}
	m := fleet.Machine{Contact: fleet.Contact{At: now, Reported: now, Health: &fleet.Health{Clock: now, Sync: sync}}}
	measured := func(at time.Time) map[string]float64 {
		out := map[string]float64{}
		measureSync(m.SyncState(at), func(name, _ string, value float64, labels ...string) {
			out[strings.TrimPrefix(name, "xiangyi_fleet_")+strings.Join(labels, "=")] = value
		})
		return out
	}
	online := measured(now)
	for name, want := range map[string]float64{"waiting": 0, "lane_waitinglane=photos": 2, "done_seconds": 1.9e9 + 60} {
		if got, has := online[name]; !has || got != want {
			t.Errorf("%s is %v (%t), want %v", name, got, has, want)
		}
	}
	want := map[string]float64{"reported_seconds": 1.9e9, "complete_seconds": 1.9e9 - 3600, "upload_bytes_per_second": 1000,
		"week_outages": 1, "week_offline_seconds": 600}
	if got := measured(now.Add(10 * time.Minute)); !maps.Equal(got, want) {
		t.Errorf("offline: %v", got)
	}
}

func TestSharedSettingsOpenOnlyWithTheNodesSecret(t *testing.T) {
	node, station := seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}}, seal.Secrets{County: [32]byte{1}, Site: [32]byte{3}}
	text := strings.Repeat("secret", 100)
	sealed, err := nodeapi.SealSettings(&node, rand.Reader, []byte(text))
	if plain, failed := sealed.Open(&node); err != nil || failed != nil || string(plain) != text {
		t.Error(err, failed)
	}
	if _, err := sealed.Open(&station); err == nil {
		t.Error("a station's secrets open them")
	}
}
