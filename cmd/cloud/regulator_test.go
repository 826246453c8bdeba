package main

import (
	"crypto/tls"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/cluster"
	"xiangyi/cloud/connect/regulator"
	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

func TestManualsRegulatorSettingsLoadAndMistakesAreNamed(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/province.md")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	text := `{"fhir": {"listen": "127.0.0.1:0"}, "regulator": {`
	for _, block := range strings.Split(string(page), "```") {
		if inner, ok := strings.CutPrefix(strings.TrimSpace(strings.TrimPrefix(block, "json")), `"regulator": {`); ok {
			text += strings.TrimSuffix(inner, "}") + ","
		}
	}
	text = strings.ReplaceAll(strings.TrimSuffix(text, ","), "/etc/xiangyi", dir) + "}}"
	for _, c := range []struct{ old, new, key, want string }{
		{"", "", strings.Repeat("0a", 32) + "\n", "<nil>"},
		{"", "", "0a0a", "64 hexadecimal digits"},
		{"https:", "http:", strings.Repeat("0a", 32), "push[0]: url"},
		{`"day"`, `"hour"`, strings.Repeat("0a", 32), "push[0]: every"},
		{"2030-01-01", "yesterday", strings.Repeat("0a", 32), "push[0]: since"},
		{`["province"]`, "[]", strings.Repeat("0a", 32), "FHIR clients"},
	} {
		var f file
		config := cluster.Config{TLS: &tls.Config{}}
		for name, content := range map[string]string{"province.key": c.key, "cloud.json": strings.Replace(text, c.old, c.new, 1)} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		if err := boot.Load(filepath.Join(dir, "cloud.json"), &f); err != nil {
			t.Fatal(err)
		}
		err := f.regulator(&config, nil)
		if !strings.Contains(fmt.Sprint(err), c.want) || err == nil && (len(config.Pushes) != 1 || config.FHIR.Pseudonyms == nil) {
			t.Errorf("with %q: %v, want %s", c.new, err, c.want)
		}
	}
}

func TestNodePushesToTheRegulatorOverMutualTLS(t *testing.T) {
	f := sampleNode(t)
	got := make(chan regulator.Upload, 100)
	peer := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var u regulator.Upload
		if json.NewDecoder(r.Body).Decode(&u) == nil && len(r.TLS.PeerCertificates) > 0 {
			got <- u
		}
		fmt.Fprint(w, `{"receipt": "R-1"}`)
	}))
	must(t, json.Unmarshal(fmt.Appendf(nil, `{"push": [{"subscriber": "province", "county": "990101", "url": "https://%s", "ca": %q, "since": %q}]}`,
		peer.Listener.Addr(), f.TLS.CA, time.Now().AddDate(0, 0, -3).Format(time.DateOnly)), &f.Regulator))
	c, err := f.config(slog.New(slog.DiscardHandler))
	must(t, err)
	certificate, err := os.ReadFile(f.TLS.Cert)
	must(t, err)
	input, err := protocol.Encode(subscribers.Newcomer{Name: "province", Title: "省监管平台", Why: "互联网诊疗监管", Reads: []string{"staff"}, Certificate: string(certificate)})
	must(t, err)
	c.Seed = append(c.Seed, care.Request{Actor: care.Actor{ID: "e01", Role: care.Security, Assurance: 2}, Name: "subscribers.admit", Input: input})
	c.Seed, peer.TLS = append(c.Seed, demo.Subscriber("province")...), c.TLS
	peer.StartTLS()
	t.Cleanup(peer.Close)
	ctx := runNode(t, c)
	select {
	case u := <-got:
		if u.County != "990101" || u.Class != "staff" || len(u.Columns) == 0 {
			t.Errorf("pushed %+v", u)
		}
	case <-ctx.Done():
		t.Error("nothing is pushed")
	}
}
