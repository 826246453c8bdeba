package main

import (
	"crypto/rand"
	"encoding/hex"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/cluster"
	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/formclient"
	boxes "xiangyi/edge/credentials"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/compliance"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/seal"
)

func TestAnOperatorWorksUnderTheirOwnName(t *testing.T) {
	portal := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		login, password, _ := r.BasicAuth()
		switch said := r.FormValue("site") + r.FormValue("reason") + r.FormValue("hours"); {
		case login != "op1" || password != "Pass word-1":
			w.WriteHeader(http.StatusConflict)
			_, _ = w.Write([]byte(`{"refused":"wrong-password","words":"Login or password is wrong"}`))
		case r.URL.Path == "/operate/stations.replace" && said == "v015":
			_, _ = w.Write([]byte(`{"code":{"site":"v01","code":"K7Q2-M9TD-4HRX-0WEB","text":"K7Q2-M9TD-4HRX-0WEB n1:4222","until":"2030-05-06 14:00"}}`))
		case r.URL.Path == "/operate/stations.revoke" && said == "v01stolen":
			_, _ = w.Write([]byte(`{"change":"county.1.2.9"}`))
		default:
			http.Error(w, "what is "+r.URL.Path+" "+said, http.StatusNotFound)
		}
	}))
	defer portal.Close()
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte("Pass word-1\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	as := func(login string, words ...string) (int, string) {
		code, _, text := ctl(append(words, "--portal", portal.URL, "--login", login, "--password-file", password, "--code", "123456", "--site", "v01")...)
		return code, text
	}
	if code, text := as("op1", "enrol", "--replace", "--hours", "5"); code != 0 || !strings.HasPrefix(text, "K7Q2-M9TD-4HRX-0WEB\n") || !strings.Contains(text, `-enrol "K7Q2-M9TD-4HRX-0WEB n1:4222"`) {
		t.Errorf("enrol: %d %s", code, text)
	}
	if code, text := as("op1", "stations", "revoke", "--reason", "stolen"); code != 0 || !strings.Contains(text, "county.1.2.9") {
		t.Errorf("revoke: %d %s", code, text)
	}
	if code, text := as("op2", "enrol"); code != 2 || !strings.Contains(text, "password is wrong") {
		t.Errorf("a wrong password: %d %s", code, text)
	}
	if code, _, text := ctl("enrol", "--portal", "portal.county.example", "--login", "op1", "--password-file", password, "--site", "v01"); code != 2 || !strings.Contains(text, "in the clear") {
		t.Errorf("a password for another machine without TLS: %d %s", code, text)
	}
	if code, text := as("", "enrol"); code != 2 || !strings.Contains(text, "--login") {
		t.Errorf("no login: %d %s", code, text)
	}
}

func TestAnAuditorFetchesAndChecksAYear(t *testing.T) {
	dir := t.TempDir()
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	write := func(name string, data []byte) string {
		t.Helper()
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, data, 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	public, password := write("county.pub", []byte(hex.EncodeToString(key.Public().Marshal()))), write("password", []byte("Pass word-1\n"))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		report := compliance.Report{From: r.FormValue("from"), To: r.FormValue("to"), By: "a01", Accounts: []care.Account{{Name: "roles", Title: "角色", Rows: [][]string{{"d01"}}}}}
		f, err := report.File(key, rand.Reader, nil)
		if err != nil || r.URL.Path != nodeapi.CompliancePath {
			http.Error(w, "no", http.StatusNotFound)
			return
		}
		_ = json.MarshalWrite(w, nodeapi.Audited{Name: f.Name, File: f.Data})
	}))
	defer server.Close()
	file := filepath.Join(dir, "audit.zip")
	if code, _, text := ctl("audit", "report", "--portal", server.URL, "--login", "auditor", "--password-file", password, "--code", "123456", "--from", "2030-01-01", "--to", "2030-12-31", "--out", file); code != 0 {
		t.Fatalf("report: %d %s", code, text)
	}
	if code, _, text := ctl("audit", "check", "--in", file, "--key", public); code != 0 || !strings.Contains(text, "from 2030-01-01") || !strings.Contains(text, `"ok":true`) {
		t.Errorf("check: %d %s", code, text)
	}
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if code, _, text := ctl("audit", "check", "--in", write("half.zip", data[:len(data)/2]), "--key", public); code != 1 || !strings.Contains(text, `"ok":false`) {
		t.Errorf("half of it is gone: %d %s", code, text)
	}
}

// A box breaks, and another takes its place, by the tool and a county's real door.
func TestABoxIsReplacedByTheTool(t *testing.T) {
	c := county(t, func(c *cluster.Config) {
		c.Sites = nil
		c.Seed = demo.Requests([]protocol.Site{"v01"}, map[string]string{"operator": first})
	})
	b, err := formclient.NewBrowser(c.Portal)
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	for err = errors.New("not asked yet"); err != nil; err = b.EnterStaff(t.Context(), "operator", first, own) {
		if protocol.Pause(t.Context(), 100*time.Millisecond) != nil {
			t.Fatal(err)
		}
	}
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte(own+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for given, want := range map[string]string{" ": "code-missing", "000000": "code-wrong"} {
		_, _, text := ctl("enrol", "--portal", c.Ops, "--login", "operator", "--password-file", password, "--code", given, "--site", "v01")
		if !strings.Contains(text, want) {
			t.Errorf("the right password with the code %q: %s", given, text)
		}
	}
	as := func(words ...string) (int, string) {
		code, _, text := ctl(append(words, "--code", nextCode(t, b), "--portal", c.Ops, "--login", "operator", "--password-file", password, "--site", "v01")...)
		return code, text
	}
	for _, words := range [][]string{{"enrol"}, {"enrol", "--replace"}} {
		status, text := as(words...)
		if status != 0 || !strings.Contains(text, `n1.county.example:4222"`) || !strings.Contains(text, "Put the address") {
			t.Fatalf("%v: %d %s", words, status, text)
		}
		code, err := enrol.ParseCode(text[:19])
		if err != nil {
			t.Fatal(err)
		}
		box, err := boxes.Open(boxes.Config{Path: filepath.Join(t.TempDir(), "papers.json"), Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)})
		if err != nil {
			t.Fatal(err)
		}
		if err := box.Join(t.Context(), enrol.Invitation{Code: code, Nodes: []string{c.Stations}}); err != nil {
			t.Fatalf("%v: %v", words, err)
		}
	}
	if status, text := as("enrol"); status != 2 || !strings.Contains(text, "has-box") {
		t.Errorf("a second machine beside it: %d %s", status, text)
	}
}
