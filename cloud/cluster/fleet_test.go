package cluster

import (
	"crypto/rand"
	"fmt"
	"path/filepath"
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
