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
	"xiangyi/protocol/care/service/operations/fleet"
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

func TestMetricsAreDocumentedAndAlertsNameOnlyThoseOfNodes(t *testing.T) {
	metric := regexp.MustCompile(`xiangyi_\w+`)
	node := repositoryText(t, "cloud/cluster/measure.go", "cloud/cluster/fleet.go", "cloud/cluster/fleet_sync.go",
		"protocol/host/ops/metrics.go", "protocol/host/ops/latency.go", "replication/store/health.go", "replication/scrub/status.go")
	source := node + repositoryText(t, "edge/station/pages.go")
	manual := repositoryText(t, "docs/reference/monitoring.md")
	for _, name := range metric.FindAllString(source, -1) {
		if !strings.Contains(manual, "`"+strings.TrimPrefix(name, "xiangyi_")+"`") {
			t.Errorf("%s is not in the manual", name)
		}
	}
	used := repositoryText(t, "deploy/monitoring/alerts.yml", "deploy/monitoring/dashboard.json")
	for _, name := range metric.FindAllString(used, -1) {
		if !strings.Contains(node, `"`+strings.TrimSuffix(name, "_bucket")+`"`) {
			t.Errorf("no node serves %s", name)
		}
	}
	for _, match := range regexp.MustCompile(`problem=~?"([^"]+)"`).FindAllStringSubmatch(used, -1) {
		for code := range strings.SplitSeq(match[1], "|") {
			if fleet.Problem(code).Words() == fleet.Unrecognised.Words() {
				t.Errorf("no machine has the problem %q", code)
			}
		}
	}
}

func panelQueries(t *testing.T) (queries []string) {
	t.Helper()
	var dashboard struct {
		Panels []struct{ Targets []struct{ Expr string } }
	}
	if err := json.Unmarshal([]byte(repositoryText(t, "deploy/monitoring/dashboard.json")), &dashboard); err != nil {
		t.Fatal(err)
	}
	for _, p := range dashboard.Panels {
		for _, target := range p.Targets {
			queries = append(queries, target.Expr)
		}
	}
	return queries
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

	queries := "groups:\n- name: dashboard\n  rules:\n"
	for _, query := range panelQueries(t) {
		queries += "  - {record: panel, expr: '" + query + "'}\n"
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
