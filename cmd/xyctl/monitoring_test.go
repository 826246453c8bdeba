package main

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/cluster"
)

func repositoryText(t *testing.T, names ...string) (text string) {
	t.Helper()
	for _, name := range names {
		data, err := os.ReadFile("../../" + name)
		if err != nil {
			t.Fatal(err)
		}
		text += string(data)
	}
	return text
}

func TestMetricsAreDocumentedAndAlertsNameRealOnes(t *testing.T) {
	metric := regexp.MustCompile(`xiangyi_\w+`)
	source := repositoryText(t, "cloud/cluster/measure.go", "cloud/cluster/fleet.go",
		"edge/station/pages.go", "protocol/host/ops/metrics.go",
		"protocol/host/ops/latency.go", "replication/store/health.go", "replication/scrub/status.go")
	manual := repositoryText(t, "docs/reference/monitoring.md")
	for _, name := range metric.FindAllString(source, -1) {
		if !strings.Contains(manual, "`"+strings.TrimPrefix(name, "xiangyi_")+"`") {
			t.Errorf("%s is not in the manual", name)
		}
	}
	used := repositoryText(t, "deploy/monitoring/alerts.yml", "deploy/monitoring/dashboard.json")
	for _, name := range metric.FindAllString(used, -1) {
		if !strings.Contains(source, `"`+strings.TrimSuffix(name, "_bucket")+`"`) {
			t.Errorf("no program exports %s", name)
		}
	}
}

func TestInteropPromtool(t *testing.T) {
	if os.Getenv("INTEROP") == "" {
		t.Skip("needs promtool: make interop")
	}
	promtool := func(input []byte, args ...string) {
		cmd := exec.Command("promtool", args...)
		cmd.Dir, cmd.Stdin = "../../deploy/monitoring", bytes.NewReader(input)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("promtool %v: %v\n%s", args, err, out)
		}
	}
	promtool(nil, "check", "rules", "alerts.yml")
	promtool(nil, "test", "rules", "alerts_test.yml")

	var dashboard struct {
		Panels []struct{ Targets []struct{ Expr string } }
	}
	if err := json.Unmarshal([]byte(repositoryText(t, "deploy/monitoring/dashboard.json")), &dashboard); err != nil {
		t.Fatal(err)
	}
	queries := "groups:\n- name: dashboard\n  rules:\n"
	for _, p := range dashboard.Panels {
		queries += "  - {record: panel, expr: '" + p.Targets[0].Expr + "'}\n"
	}
	promtool([]byte(queries), "check", "rules", "--lint=none", "/dev/stdin")

	address := "http://" + county(t, func(*cluster.Config) {}).Ops + "/metrics"
	answer, err := http.Get(address)
	for try := 0; err == nil && answer.StatusCode != http.StatusOK && try < 600; try++ { // until its first election
		answer.Body.Close()
		time.Sleep(100 * time.Millisecond)
		answer, err = http.Get(address)
	}
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	scrape, err := io.ReadAll(answer.Body)
	for _, name := range []string{"xiangyi_page_duration_seconds_bucket", "go_goroutines", "process_start_time_seconds"} {
		if !bytes.Contains(scrape, []byte(name)) {
			t.Errorf("a node's scrape lacks %s: %v", name, err)
		}
	}
	promtool(scrape, "check", "metrics")
}
