package main

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/install"
)

const soundConfig = `{"node": "n1", "dir": "data",
"raft": "127.0.0.1:7400", "stations": "127.0.0.1:4222",
"portal": "127.0.0.1:8090",
"ops": "127.0.0.1:8091",
"peers": [
  {"id": "n1", "raft": "127.0.0.1:7400"}],
"tls": {"ca": "keys/ca.pem", "cert": "keys/node.pem", "key": "keys/node.key"},
"secrets": "keys/secrets.json",
"small": true}`

func TestCheckNamesFileLineAndKey(t *testing.T) {
	m, noDir := install.At(t.TempDir())
	credentials, noKeys := install.NewCredentials(time.Now())
	_, err := m.WriteKeys(credentials, install.Node{Name: "n1", Raft: "n1:1", Announce: "n1:2"}, nil, time.Now())
	if err := errors.Join(noDir, noKeys, err); err != nil {
		t.Fatal(err)
	}
	path := m.Config(install.Cloud)
	for _, c := range []struct{ old, changed, want string }{
		{"", "", "<nil>"},
		{`"ops": "127.0.0.1:8091",`, "", "cloud.json:1: ops: is required"},
		{`"portal": "127.0.0.1:8090",`, "", "cloud.json:1: portal: is required"},
		{`"portal"`, `"protal"`, `:3: protal: unknown key; did you mean "portal"?`},
		{`"id": "n1"`, `"id": 1`, ":6: peers[0].id: want a string"},
		{`"id": "n1"`, `"id": "n2"`, ":5: peers: must include this node"},
		{`:8091"`, `:8090"`, ":4: ops: port 8090 is also used by portal on line 3"},
		{`:8091"`, `：8091"`, ":4: ops: want HOST:PORT"},
		{`:8091",`, `:8091"，`, ":4: syntax near ops"},
		{"node.key", "absent", ":7: tls.key: cannot read"},
		{"node.pem", "county.pub", ":7: tls.cert: "},
		{`"data"`, `"keys"`, ":8: secrets: must be outside dir"},
		{`"small": true`, `"dir": "other"`, ":9: dir: already set on line 1"},
		{`"small": true`, `"check": "health.example"`, ":9: check: "},
		{`"small": true`, `"backups": {"hours": -1}`, ":9: backups.hours: "},
		{`"small": true`, `"sms": {"provider": "pigeon"}`, ":9: sms"},
	} {
		if err := os.WriteFile(path, []byte(strings.Replace(soundConfig, c.old, c.changed, 1)), 0o600); err != nil {
			t.Fatal(err)
		}
		err := check(path)
		if strings.HasSuffix(c.want, "is required") { // the node itself says the same, and does not panic
			err = run(t.Context(), path, slog.New(slog.DiscardHandler))
		}
		if !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("want %q, got %v", c.want, err)
		}
	}
}
