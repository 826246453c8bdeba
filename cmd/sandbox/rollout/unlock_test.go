package rollout

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/edge/update"
)

func TestCountyUnlocksOverGMTLSButNoCopyOrRevokedHost(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 8*time.Minute)
	defer cancel()
	s := &scene{T: t, ctx: ctx}
	s.open()
	gm := s.openTunnel()
	s.signIn()
	s.operate("catalogue.organisation", url.Values{"id": {"v03"}, "name": {"松岭村卫生站"}, "type": {"village"}, "site": {"v03"}})
	s.operate("catalogue.terminal", url.Values{"id": {"v03-kiosk"}, "name": {"自助机"}, "site": {"v03"}, "organisation": {"v03"}, "owner": {"primary-care"}, "theme": {"xiangyi"}})
	host := s.machine()
	s.setKey(host.config, "gm", gm)
	if said, err := host.command("-enrol", s.code()).CombinedOutput(); err != nil {
		t.Fatalf("enrolment: %v %s", err, said)
	}
	cutPower := host.powerOn()
	host.level()

	clone := s.machine()
	s.setKey(clone.config, "gm", gm)
	for _, name := range []string{"papers.json", "safe.json", "unlock.json", "gm-unlock.key"} {
		raw, err := os.ReadFile(filepath.Join(filepath.Dir(host.config), name))
		s.must(err)
		s.must(os.WriteFile(filepath.Join(filepath.Dir(clone.config), name), raw, 0o600))
	}
	clone.powerOn()
	clone.awaitDesk("本站另有一台主机连着县中心")

	cutPower()
	cutPower = host.powerOn()
	host.level()
	clone.awaitDesk("解锁凭据已经用过")

	cutPower()
	s.operate("stations.revoke", url.Values{"site": {"v03"}, "reason": {"机器被盗"}})
	host.powerOn()
	host.awaitDesk("县里已停止这台机器的连接")
	page := s.station()
	if got := strings.Count(page.Text, "县中心自动解锁"); got != 2 {
		t.Errorf("the portal lists %d unlocks, want 2: %s", got, page.Text)
	}
	if !page.Says("本站另有主机在线") || !page.Says("解锁凭据已用过") {
		t.Errorf("the portal does not list the copy: %s", page.Text)
	}
}

// openTunnel gives the first node a GM-TLS tunnel, and returns the configuration of a station that uses it.
func (s *scene) openTunnel() map[string]any {
	s.Helper()
	dir := s.TempDir()
	path := func(name string) string { return filepath.Join(dir, name) }
	issue := func(name string, args ...string) {
		args = append([]string{"keys", "new", "--name", name, "--key", path(name + ".key"), "--cert", path(name + ".pem")}, args...)
		if said, err := exec.CommandContext(s.ctx, filepath.Join(s.bin, "xyctl"), args...).CombinedOutput(); err != nil {
			s.Fatalf("%v: %v %s", args, err, said)
		}
	}
	issue("lines", "--days", "3650")
	by := []string{"--ca", path("lines.pem"), "--ca-key", path("lines.key"), "--organisation"}
	issue("node", append(by, "node")...)
	issue("exchange", append(by, "node", "--exchange")...)
	issue("station", append(by, "station")...)
	free, err := loopback.Free(1)
	s.must(err)
	node := s.county.Plan.Nodes[0]
	s.setKey(filepath.Join(s.county.Dir, string(node.ID)+".json"), "gm", map[string]any{
		"listen":       free[0],
		"ca":           path("lines.pem"),
		"cert":         path("node.pem"),
		"key":          path("node.key"),
		"exchangeCert": path("exchange.pem"),
		"exchangeKey":  path("exchange.key"),
	})
	s.must(s.county.Process(node.ID).Stop(time.Minute))
	s.must(s.county.Process(node.ID).Start())
	s.await("the node with the tunnel", func() bool { return update.ReadyAt(string(node.Ops))(s.ctx) == nil })
	port := netip.MustParseAddrPort(free[0]).Port()
	return map[string]any{"port": port, "ca": path("lines.pem"), "cert": path("station.pem"), "key": path("station.key")}
}

func (s *scene) setKey(config, key string, value any) {
	s.Helper()
	raw, err := os.ReadFile(config)
	s.must(err)
	var all map[string]any
	s.must(json.Unmarshal(raw, &all))
	all[key] = value
	raw, err = json.Marshal(all)
	s.must(err)
	s.must(os.WriteFile(config, raw, 0o600))
}

// powerOn starts a machine that remembers no key.
func (m *machine) powerOn() (cutPower func()) {
	m.Helper()
	c := m.command()
	c.Stderr = m.Output()
	m.must(c.Start())
	cutPower = func() {
		_ = c.Process.Kill() // it may have ended
		_ = c.Wait()
	}
	m.Cleanup(cutPower)
	return cutPower
}

func (m *machine) awaitDesk(text string) {
	m.Helper()
	m.await("the desk says "+text, func() bool {
		r, err := http.Get("http://" + m.desk + "/")
		if err != nil {
			return false
		}
		defer r.Body.Close()
		page, _ := io.ReadAll(r.Body)
		return strings.Contains(string(page), text)
	})
}
