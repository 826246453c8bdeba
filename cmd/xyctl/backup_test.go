package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/archive/archivetest"
	"xiangyi/cloud/cluster"
	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/cmd/sandbox/county/pki"
	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// node runs a county of one node that keeps backups in a folder, and gives its
// operators' address, with the files of its secrets and its public key.
func node(t *testing.T, backups string) (ops, secrets, public string) {
	t.Helper()
	c := county(t, func(c *cluster.Config) {
		c.Backups = cluster.Backups{To: archive.Config{Dir: backups}, Every: time.Hour, Since: time.Hour, Keep: 3}
		c.Seed = demo.Requests(c.Sites, map[string]string{"doctor1": "Demo-pass-1"})
	})
	secrets, public = papersOf(t, c.Secrets.Key)
	return c.Ops, secrets, public
}

// county runs one of one node until the test ends, and gives how it was set up.
func county(t *testing.T, change func(*cluster.Config)) cluster.Config {
	t.Helper()
	trust, err := pki.New()
	if err != nil {
		t.Fatal(err)
	}
	own, err := trust.Issue("n1", "node")
	if err != nil {
		t.Fatal(err)
	}
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	addr, err := loopback.Free(5)
	if err != nil {
		t.Fatal(err)
	}
	c := cluster.Config{Node: "n1", Dir: t.TempDir(), Raft: addr[0], Stations: addr[1], Routes: addr[2], Portal: addr[3], Ops: addr[4],
		Peers: []cluster.Peer{{ID: "n1", Raft: addr[0], Routes: addr[2]}}, TLS: own, Roots: trust.PEM(), Secrets: seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}, Key: key},
		Sites: []protocol.Site{"v01"}, Theme: "xiangyi", Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}
	change(&c)
	n, err := cluster.Open(c)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- n.Run(ctx) }()
	t.Cleanup(func() {
		cancel()
		<-ended
		if err := n.Close(); err != nil {
			t.Error(err)
		}
	})
	return c
}

// papersOf writes the county's secrets and its public key to files.
func papersOf(t *testing.T, key *seal.PrivateKey) (secrets, public string) {
	t.Helper()
	dir := t.TempDir()
	secrets, public = filepath.Join(dir, "secrets.json"), filepath.Join(dir, "county.pub")
	mine := key.Public()
	if err := errors.Join(boot.WriteSecrets(secrets, seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}, Key: key}),
		os.WriteFile(public, []byte(hex.EncodeToString(mine.Marshal())), 0o600)); err != nil {
		t.Fatal(err)
	}
	return secrets, public
}

// ctl runs xyctl.
func ctl(args ...string) (code int, said map[string]any, text string) {
	var out, complaints bytes.Buffer
	code = run(&out, &complaints, args)
	_ = json.Unmarshal(out.Bytes(), &said) // a complaint is no JSON
	return code, said, out.String() + complaints.String()
}

// addEntry makes the ledger grow, once it has a leader: a refusal is journaled too.
func addEntry(ops string) { ctl("admin", "reset", "--node", ops, "--account", "nobody") }

func TestABackupOfARunningNodeIsProven(t *testing.T) {
	dir := t.TempDir()
	ops, secrets, public := node(t, dir)
	path := ""
	for size := 0.0; size < 10 || !strings.HasSuffix(path, ".xyi"); { // until the new county has an increment
		addEntry(ops)
		code, said, text := ctl("backup", "now", "--node", ops)
		if code != 0 {
			t.Fatalf("backup now: %d %s", code, text)
		}
		path, size = said["path"].(string), said["size"].(float64)
	}
	code, said, text := ctl("backup", "prove", "--in", path, "--secrets", secrets, "--key", public, "--aside", t.TempDir())
	if code != 0 || said["ok"] != true || said["size"].(float64) < 10 || said["links"].(float64) < 1 {
		t.Errorf("prove: %d %s", code, text)
	}
	link, err := os.ReadFile(path)
	if err := errors.Join(err, os.Truncate(path, int64(len(link)-20))); err != nil {
		t.Fatal(err)
	}
	if code, said, text := ctl("backup", "prove", "--in", path, "--secrets", secrets, "--key", public); code != 1 || said["ok"] != false || !strings.Contains(text, "ends early") {
		t.Errorf("what came since is torn: %d %s", code, text)
	}
	code, said, text = ctl("backup", "now", "--node", ops, "--whole")
	if code != 0 {
		t.Fatalf("backup now: %d %s", code, text)
	}
	path = said["path"].(string)
	whole, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	torn := filepath.Join(dir, "torn")
	if err := os.WriteFile(torn, whole[:len(whole)-100], 0o600); err != nil {
		t.Fatal(err)
	}
	if code, said, text := ctl("backup", "prove", "--in", torn, "--secrets", secrets, "--key", public); code != 1 || said["ok"] != false || !strings.Contains(text, "whole") {
		t.Errorf("a torn one: %d %s", code, text)
	}
	if code, _, text := ctl("backup", "now", "--node", unanswering(t)); code == 0 || !strings.Contains(text, "does not answer") {
		t.Errorf("nobody there: %d %s", code, text)
	}
}

func TestWhenAllRecordsDoNotFitWhatCameSinceIsKeptAllTheSame(t *testing.T) {
	there := archivetest.New(t)
	c := county(t, func(c *cluster.Config) {
		c.Backups = cluster.Backups{To: archive.Config{S3: there.S3}, Every: time.Hour, Since: time.Hour, Keep: 3}
		c.Seed = demo.Requests(c.Sites, map[string]string{"doctor1": "Demo-pass-1"})
	})
	if code, _, text := ctl("backup", "now", "--node", c.Ops, "--whole"); code != 0 {
		t.Fatalf("backup now: %d %s", code, text)
	}
	links := func() (n int) {
		keys, _ := there.Keys()
		for _, key := range keys {
			if strings.HasSuffix(key, ".xyi") {
				n++
			}
		}
		return n
	}
	before := links()
	there.Fail(func(r *http.Request) bool { return r.Method == http.MethodPut && strings.HasSuffix(r.URL.Path, ".xyb") })
	for n := before; n == before; n = links() { // until the county has done something since
		addEntry(c.Ops)
		if code, _, text := ctl("backup", "now", "--node", c.Ops, "--whole"); code == 0 || !strings.Contains(text, "no backup was made") {
			t.Fatalf("the store takes none of all records: %d %s", code, text)
		}
	}
}
