package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/cluster"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/cmd/sandbox/county/pki"
	shaped "xiangyi/cmd/sandbox/peer/line"
	"xiangyi/edge/station"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/seal"
	"xiangyi/replication"
	"xiangyi/replication/link"
)

// monitored is a node with a real station v01 behind a link that can be cut, and a Prometheus that scrapes only the node.
type monitored struct {
	*testing.T
	trust      *pki.Authority
	node       cluster.Config
	uplink     *shaped.Line
	kiosk, api string
}

func TestInteropPrometheusSeesTheCountyThroughItsNodes(t *testing.T) {
	if os.Getenv("INTEROP") == "" {
		t.Skip("needs prometheus: make interop")
	}
	m := &monitored{T: t}
	m.startNode()
	m.startStation()
	rules := repositoryText(t, "deploy/monitoring/alerts.yml")
	m.startPrometheus(regexp.MustCompile(`(?m)^ +for: .*\n`).ReplaceAllString(rules, "")) // TestInteropPromtool covers the delays
	m.await(`xiangyi_fleet_waiting{machine="v01"} == 0`, true)
	m.await("xiangyi_node_backup_seconds", true) // first, since v02 counts as online for only two minutes
	m.reportTrouble()
	m.callDoctor()
	for _, query := range panelQueries(t) {
		m.await(query, true)
	}
	for _, selector := range regexp.MustCompile(`\b(xiangyi_\w+|up\b)(\{[^}]*\})?`).FindAllString(rules, -1) {
		if selector != `xiangyi_fleet_problem{problem=~"offline|silent"}` { // which the cut brings about
			m.await(selector, true)
		}
	}
	const offline = `ALERTS{alertname="XiangyiStationOffline",alertstate="firing",machine="v01"}`
	m.await(offline, false)

	m.uplink.Set(shaped.Settings{Down: true})
	m.callDoctor()
	m.await(offline, true)
	m.await(`xiangyi_fleet_waiting{machine="v01"}`, false)
	reconnected := time.Now().Unix()

	m.uplink.Set(shaped.Settings{})
	m.await(offline, false)
	m.await(fmt.Sprintf(`xiangyi_fleet_complete_seconds{machine="v01"} >= %d`, reconnected), true)
	m.await(`xiangyi_fleet_week_outages{machine="v01"} == 1`, true)
}

func (m *monitored) must(err error) {
	m.Helper()
	if err != nil {
		m.Fatal(err)
	}
}

// startNode gives it backups and a week of capacity samples, as a county in service has.
func (m *monitored) startNode() {
	var err error
	m.trust, err = pki.New()
	m.must(err)
	m.node = county(m.T, func(c *cluster.Config) {
		c.TLS, err = m.trust.Issue("n1", "node")
		m.must(err)
		c.Roots, c.Sites = m.trust.PEM(), []protocol.Site{"v01", "v02"}
		c.Backups = cluster.Backups{To: archive.Config{Dir: m.TempDir()}, Every: time.Hour, Keep: 1}
		var samples []map[string]any
		for day := -7; day < 0; day++ {
			samples = append(samples, map[string]any{"at": time.Now().AddDate(0, 0, day), "used": map[string]int{"descriptors": 50}})
		}
		raw, err := json.Marshal(samples)
		m.must(err)
		m.must(os.WriteFile(filepath.Join(c.Dir, "capacity.json"), raw, 0o600))
	})
}

func (m *monitored) startStation() {
	own, err := m.trust.Issue("v01", "station")
	m.must(err)
	m.uplink, err = shaped.Open("127.0.0.1:0", func() []string { return []string{m.node.Stations} }, shaped.Settings{})
	m.must(err)
	m.Cleanup(func() { m.uplink.Close() })
	addr, err := loopback.Free(4)
	m.must(err)
	key := m.node.Secrets.Key
	s, err := station.Open(station.Config{
		Site: "v01", Name: "青石村卫生站", Dir: m.TempDir(), Kiosk: addr[0], Desk: addr[1], Ops: addr[2], MQTT: addr[3],
		County: []string{m.uplink.Addr()}, TLS: own, CountyKey: key.Public(),
		Secrets:  seal.Secrets{County: m.node.Secrets.County, Site: [32]byte{3}, Key: key},
		Terminal: "v01-kiosk", Theme: "xiangyi", WidthPx: 1080, WidthMM: 398,
		Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler),
	})
	m.must(err)
	ended := make(chan error, 1)
	go func() { ended <- s.Run(m.Context()) }()
	m.Cleanup(func() { <-ended; m.must(s.Close()) })
	m.kiosk = addr[0]
}

// callDoctor makes a Change at the station.
func (m *monitored) callDoctor() {
	answer, err := http.PostForm("http://"+m.kiosk+"/call", url.Values{"back": {"/"}})
	m.must(err)
	answer.Body.Close()
}

// reportTrouble sends one report as v02, with the faults and the backlog that a sound station does not have.
func (m *monitored) reportTrouble() {
	own, err := m.trust.Issue("v02", "station")
	m.must(err)
	l, err := link.Dial(link.Config{Site: "v02", Name: "bulk", Servers: []string{m.node.Stations}, TLS: own, Log: m.node.Log})
	m.must(err)
	m.Cleanup(l.Close)
	<-l.Stands()
	report, err := json.Marshal(fleet.Health{
		Clock: time.Now(), DiskFree: 1, DiskTotal: 2, Faults: []fleet.Problem{fleet.Differs, fleet.Frozen, fleet.Parked},
		Sync: &fleet.Sync{Kbps: 64, Seconds: 600, Queues: []fleet.Queue{{Lane: fleet.Photos, Count: 16, Bytes: 48e5, Oldest: time.Now()}}},
	})
	m.must(err)
	l.Ask(m.Context(), replication.AppendPull(nil, &replication.Pull{Site: "v02", Incarnation: 1, Health: report}))
}

func (m *monitored) startPrometheus(rules string) {
	dir := m.TempDir()
	config := fmt.Sprintf(`global: {scrape_interval: 2s, evaluation_interval: 2s}
rule_files: [alerts.yml]
scrape_configs:
  - job_name: xiangyi-node
    static_configs: [{targets: [%q], labels: {county: qingxi}}]
`, m.node.Ops)
	m.must(os.WriteFile(filepath.Join(dir, "prometheus.yml"), []byte(config), 0o600))
	m.must(os.WriteFile(filepath.Join(dir, "alerts.yml"), []byte(rules), 0o600))
	addr, err := loopback.Free(1)
	m.must(err)
	cmd := exec.CommandContext(m.Context(), "prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=data",
		"--web.listen-address="+addr[0], "--log.level=warn")
	cmd.Dir, cmd.Stderr = dir, m.Output()
	m.must(cmd.Start())
	m.Cleanup(func() { _ = cmd.Wait() }) // the context has killed it
	m.api = "http://" + addr[0] + "/api/v1/query?query="
}

// await waits until a query has a result, or has none.
func (m *monitored) await(query string, want bool) {
	m.Helper()
	ctx, cancel := context.WithTimeout(m.Context(), fleet.OfflineAfter+30*time.Second)
	defer cancel()
	for {
		var body struct {
			Status string
			Data   struct{ Result []any }
		}
		answer, err := http.Get(m.api + url.QueryEscape(query))
		if err == nil {
			err = json.NewDecoder(answer.Body).Decode(&body)
			answer.Body.Close()
		}
		if body.Status == "success" && len(body.Data.Result) > 0 == want {
			return
		}
		if protocol.Pause(ctx, 500*time.Millisecond) != nil {
			m.Fatalf("%s: want data %t, got %+v (%v)", query, want, body, err)
		}
	}
}
