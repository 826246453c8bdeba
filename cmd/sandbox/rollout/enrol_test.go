package rollout

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/edge/update"
	"xiangyi/protocol/host/keystore"
)

func TestANewMachineBecomesAStationIsReplacedAndShutOut(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 8*time.Minute)
	defer cancel()
	s := &scene{T: t, ctx: ctx}
	s.open()
	s.signIn()
	s.operate("catalogue.organisation", url.Values{"id": {"v03"}, "name": {"松岭村卫生站"}, "type": {"village"}, "site": {"v03"}})
	s.operate("catalogue.terminal", url.Values{"id": {"v03-kiosk"}, "name": {"自助机"}, "site": {"v03"}, "organisation": {"v03"}, "owner": {"primary-care"}, "theme": {"xiangyi"}})

	// A village doctor types the code at the new machine's screen.
	code := s.code()
	one := s.machine()
	one.start()
	one.await("the page that asks for the code", func() bool {
		err := update.ReadyAt(one.ops)(ctx) // it answers, but is not ready until it is enrolled
		return err != nil && strings.Contains(err.Error(), "readyz: 503")
	})
	nodes := code[strings.Index(code, " "):]
	if p := one.enter("K7Q2-M9TD-4HRX-0WEB" + nodes); !p.Says("没有这个登记码") {
		t.Errorf("a code that nobody made: %s", p.Short())
	}
	p := one.enter(code)
	if !p.Says("松岭村卫生站 登记成功") {
		t.Fatalf("the code %s was not taken: %s", code, p.Short())
	}
	one.checkSealed()
	one.level()
	fingerprint := regexp.MustCompile(`\w{4}-\w{4}-\w{4}-\w{4}`).FindString(p.Text)
	if page := s.station(); !page.Says("已登记") || !page.Says(fingerprint) {
		t.Errorf("the portal does not show the fingerprint %s: %s", fingerprint, page.Text)
	}

	// Its screen breaks. Another machine comes with a code of its own, and the county fills it.
	two := s.machine()
	if said := two.refused("-enrol", code); !strings.Contains(said, "code-used") {
		t.Errorf("a code that was used: %s", said)
	}
	if said, err := two.command("-enrol", s.code()).CombinedOutput(); err != nil {
		t.Fatalf("a good code: %v %s", err, said)
	}
	two.checkSealed()
	two.start() // as after a power cut before any sign-in: the county unlocks it
	two.level()
	one.await("the old machine hears that it was replaced", func() bool { return one.status().Refused == "box-replaced" })
	if two.status().Incarnation == one.status().Incarnation {
		t.Error("both machines journal under one incarnation")
	}

	// It is stolen.
	s.operate("stations.revoke", url.Values{"site": {"v03"}, "reason": {"机器被盗"}})
	two.await("the stolen machine is cut off", func() bool { return !two.status().Line && two.status().Refused == "site-revoked" })
}

// operate does something as an operator's tool does, and gives the answer.
func (s *scene) operate(action string, fields url.Values) (out struct {
	Code struct{ Text string }
}) {
	s.Helper()
	req, err := http.NewRequestWithContext(s.ctx, http.MethodPost, s.portal+"/operate/"+action, strings.NewReader(fields.Encode()))
	s.must(err)
	req.SetBasicAuth("operator", s.county.Plan.Account("operator").Password+"-2")
	code, err := s.browser.Code(s.ctx)
	s.must(err)
	req.Header.Set(nodeapi.CodeHeader, code)
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r, err := http.DefaultClient.Do(req)
	s.must(err)
	defer r.Body.Close()
	var refusal struct{ Refused, Words string }
	raw := json.RawMessage{}
	s.must(json.NewDecoder(r.Body).Decode(&raw))
	s.must(json.Unmarshal(raw, &refusal))
	if refusal.Refused != "" {
		s.Fatalf("%s: %s", action, raw)
	}
	s.must(json.Unmarshal(raw, &out))
	return out
}

func (s *scene) station() *formclient.Page {
	s.Helper()
	p, err := s.browser.Open(s.ctx, s.portal+"/stations/v03")
	s.must(err)
	s.must(p.OK())
	return p
}

// code has the portal make one, for a station's first machine or another.
func (s *scene) code() string {
	s.Helper()
	f, err := s.station().Form("/stations/code")
	s.must(err)
	p, err := s.browser.Submit(s.ctx, f, map[string]string{"hours": "1"})
	s.must(err)
	s.must(p.OK())
	code := regexp.MustCompile(`\w{4}-\w{4}-\w{4}-\w{4}`).FindString(p.Text)
	if code == "" || strings.Contains(p.URL.String(), code) {
		s.Fatalf("no code, or one in the address: %s", p.Short())
	}
	var nodes []string
	for _, n := range s.county.Plan.Nodes {
		nodes = append(nodes, string(n.Stations))
	}
	return code + " " + strings.Join(nodes, " ")
}

// machine is a box whose folder holds nothing but where it listens.
type machine struct {
	*scene
	config, desk, ops string
}

func (s *scene) machine() *machine {
	s.Helper()
	dir := s.TempDir()
	free, err := loopback.Free(4)
	s.must(err)
	m := &machine{s, filepath.Join(dir, "station.json"), free[1], free[2]}
	raw, err := json.Marshal(map[string]any{"papers": filepath.Join(dir, "papers.json"), "dir": filepath.Join(dir, "data"),
		"kiosk": free[0], "desk": m.desk, "ops": m.ops, "mqtt": free[3], "screenWidthPx": 1080, "screenWidthMM": 398})
	s.must(err)
	s.must(os.WriteFile(m.config, raw, 0o600))
	return m
}

func (m *machine) checkSealed() {
	m.Helper()
	raw, err := os.ReadFile(filepath.Join(filepath.Dir(m.config), "papers.json"))
	m.must(err)
	if !keystore.IsSealed(raw) {
		m.Error("the new station's credentials are in clear")
	}
}

func (m *machine) command(args ...string) *exec.Cmd {
	return exec.CommandContext(m.ctx, filepath.Join(m.bin, "station"), append([]string{"-config", m.config}, args...)...)
}

func (m *machine) start(args ...string) {
	m.Helper()
	c := m.command(args...)
	c.Stderr = m.Output()
	m.must(c.Start())
	m.Cleanup(func() {
		_ = c.Process.Signal(syscall.SIGTERM) // it may have ended
		_ = c.Wait()
	})
}

// refused runs a machine that the county does not let in, and gives what it says.
func (m *machine) refused(args ...string) string {
	m.Helper()
	out, err := m.command(args...).CombinedOutput()
	if err == nil {
		m.Error("it ended as if all were well")
	}
	return string(out)
}

// enter types a code at the machine's screen.
func (m *machine) enter(code string) *formclient.Page {
	m.Helper()
	b, err := formclient.NewBrowser(m.desk)
	m.must(err)
	defer b.Close()
	p, err := b.Open(m.ctx, "http://"+m.desk+"/")
	m.must(err)
	f, err := p.Form("/enrol")
	m.must(err)
	p, err = b.Submit(m.ctx, f, map[string]string{"code": code})
	m.must(err)
	return p
}

type machineStatus struct {
	Incarnation, Alarm, Refused string
	Line, Compared, Equal       bool
	Waiting                     int
}

func (m *machine) status() (out machineStatus) {
	r, err := http.Get("http://" + m.ops + "/status")
	if err != nil {
		return out
	}
	defer r.Body.Close()
	_ = json.NewDecoder(r.Body).Decode(&out) // what is not there is not so
	return out
}

// level waits until the machine holds what the county holds, and the county all of it.
func (m *machine) level() {
	m.Helper()
	var s machineStatus
	m.Cleanup(func() {
		if m.Failed() {
			m.Logf("%s stood like this: %+v", m.ops, s)
		}
	})
	m.await("the station is level", func() bool {
		s = m.status()
		return s.Line && s.Compared && s.Equal && s.Waiting == 0 && s.Alarm == ""
	})
}
