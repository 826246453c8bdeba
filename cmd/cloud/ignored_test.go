package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/install"
	"xiangyi/cmd/sandbox/county/loopback"
)

// soundNode writes a node's keys, and soundConfig with more keys in it.
func soundNode(t *testing.T, more string) (path string) {
	t.Helper()
	m, err := install.At(t.TempDir())
	must(t, err)
	credentials, err := install.NewCredentials(time.Now())
	must(t, err)
	_, err = m.WriteKeys(credentials, install.Node{Name: "n1", Raft: "n1:1", Announce: "n1:2"}, nil, time.Now())
	must(t, err)
	path = m.Config(install.Cloud)
	must(t, os.WriteFile(path, []byte(strings.Replace(soundConfig, `"small": true`, more, 1)), 0o600))
	return path
}

// settingsWithoutEffect has one for each of boot.NodeDependencies, in its order.
var settingsWithoutEffect = []string{
	`"accounts": {"client": "xiangyi"}`,
	`"admin": {"from": ["10.0.0.0/28"]}`,
	`"backups": {"s3": {"prefix": "county"}}`,
	`"demo": {"operator": "Sample-password-1"}`,
	`"gm": {"port": 4223}`,
	`"hospital": {"addr": "127.0.0.1:2575", "from": ["10.0.0.9"]}`,
	`"hospital": {"profiles": "profiles.json"}`,
	`"hospital": {"records": "127.0.0.1:2577"}`,
	`"hospital": {"tls": {"ca": "keys/ca.pem"}}`,
	`"llm": {"secret": "profiles.json"}`,
	`"neighbours": {"listen": "127.0.0.1:7700"}`,
	`"outlet": {"data": "127.0.0.1:7424"}`,
	`"outlet": {"listen": "127.0.0.1:7422", "data": "127.0.0.1:7424"}, "regulator": {"listen": "127.0.0.1:7425"}`,
	`"outlet": {"routes": "127.0.0.1:7423", "peers": ["127.0.0.2:7423"]}`,
	`"outlet": {"listen": "127.0.0.1:7422", "routes": "127.0.0.1:7423"}`,
	`"pages": {"key": "keys/node.key"}`,
	`"phone": {"rate": 10}`,
	`"phone": {"address": "https://m.county.example", "tls": {"key": "keys/node.key"}}`,
	`"safe": {"keys": ["keys/*.key"]}`,
	`"smsDir": "sms"`,
	`"TV": {"tls": {"cert": "keys/node.pem", "key": "keys/node.key"}}`,
	`"tv": {"listen": "127.0.0.1:8095", "tls": {"key": "keys/node.key"}}`,
}

func TestCheckRefusesSettingsWithoutEffectThatStillLoad(t *testing.T) {
	for i, d := range boot.NodeDependencies {
		path := soundNode(t, settingsWithoutEffect[i])
		want := fmt.Sprintf("%s:9: %s: %s", path, d.Key, d.Problem())
		if err := check(path); !strings.EqualFold(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %s", err, want)
		}
		f := file{path: path}
		must(t, boot.Load(path, &f))
		t.Chdir(filepath.Dir(path)) // two settings name a file from the working directory
		must(t, os.WriteFile("profiles.json", []byte("[]"), 0o600))
		if _, err := f.config(slog.New(slog.DiscardHandler)); err != nil {
			t.Errorf("%s does not load: %v", settingsWithoutEffect[i], err)
		}
	}
	for _, sound := range []string{
		`"regulator": {"listen": "127.0.0.1:7424"}`,
		`"outlet": {"listen": "127.0.0.1:7422", "data": "127.0.0.1:7424", "peers": []}`,
		`"admin": {"listen": "127.0.0.1:8092", "from": ["10.0.0.0/28"]}`,
		`"hospital": {"listen": "127.0.0.1:2576", "from": ["10.0.0.9"]}`,
		`"trial": true, "smsDir": "sms", "gm": {}, "tv": null`,
	} {
		if err := check(soundNode(t, sound)); err != nil {
			t.Errorf("%s: %v", sound, err)
		}
	}
}

func TestSharedSettingWithoutEffectIsRefusedOnlyWhenItIsGiven(t *testing.T) {
	f := file{path: soundNode(t, `"outlet": {"data": "127.0.0.1:7424"}`)}
	must(t, boot.Load(f.path, &f))
	const stored = `{"sections": {"accounts": {"client": "xiangyi"}}}`
	for sections, want := range map[string]string{
		`{"accounts": {"client": "xiangyi"}}`:         "accounts: has no effect without accounts.issuer",
		`{"accounts": null}`:                          "<nil>",
		`{"regulator": {"listen": "127.0.0.1:7424"}}`: "<nil>",
		`{"outlet": {"data": "127.0.0.1:7424"}}`:      "set regulator.listen",
	} {
		_, err := f.mergeShared([]byte(stored), []byte(`{"sections": `+sections+`}`))
		if !strings.HasSuffix(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %s", sections, err, want)
		}
	}
}

func TestDataAPIOpensOnlyWhereItIsAskedForOrWasOpen(t *testing.T) {
	for settings, wantOpen := range map[string]bool{
		`{"regulator": {"listen": "DATA"}}`:                     true,
		`{"outlet": {"listen": "127.0.0.1:0", "data": "DATA"}}`: true,
		`{"outlet": {"data": "DATA"}}`:                          false,
	} {
		f := sampleNode(t)
		free, err := loopback.Free(1)
		must(t, err)
		address := string(free[0])
		var config map[string]any
		raw, err := os.ReadFile(f.path)
		must(t, err)
		must(t, json.Unmarshal(raw, &config))
		must(t, json.Unmarshal([]byte(strings.ReplaceAll(settings, "DATA", address)), &config))
		config["small"] = true
		raw, err = json.Marshal(config)
		must(t, err)
		must(t, os.WriteFile(f.path, raw, 0o600))

		var log bytes.Buffer
		n, err := f.open(slog.New(slog.NewTextHandler(&log, nil)))
		must(t, err)
		conn, err := net.Dial("tcp", address)
		open := err == nil
		if open {
			must(t, conn.Close())
		}
		must(t, n.Close())
		warned := strings.Contains(log.String(), "move the address to regulator.listen")
		if open != wantOpen || warned == wantOpen {
			t.Errorf("%s: open %v, warned %v", settings, open, warned)
		}
	}
}
