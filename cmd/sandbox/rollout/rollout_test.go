package rollout

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/edge/update"
	"xiangyi/protocol/release"
	"xiangyi/protocol/seal"
)

// scene is a county with one supervised station and an operator at the portal.
type scene struct {
	*testing.T
	ctx     context.Context
	county  *county.County
	bin     string
	home    *update.Home
	papers  string // the folder with key.pem and cert.pem of who signs updates
	browser *formclient.Browser
	officer *formclient.Browser
	portal  string
}

func TestAnUpdateFromThePortalToAStationAndBack(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 8*time.Minute)
	defer cancel()
	s := &scene{T: t, ctx: ctx}
	s.open()
	s.supervise(s.configure())
	s.signIn()
	s.until("0.0.0", "暂无升级安排")
	s.xyctlUpdate("key", "--node", string(s.county.Plan.Nodes[0].Ops), "--cert", s.cert())
	broken := filepath.Join(t.TempDir(), "broken")
	s.must(os.WriteFile(broken, []byte("#!/bin/sh\nexit 3\n"), 0o600))
	s.upload(broken)
	s.approve()
	s.until("0.0.0", "没有成功，已退回原版本")
	s.await("the rollout pauses", func() bool { return s.page().Says("有站点升级失败，已自动暂停") })
	if state, err := s.home.State(); err != nil || state.Good != "0.0.0" || state.Failed["0.0.1"].Reason != update.Exited {
		t.Errorf("on the station's disk: %+v, %v", state, err)
	}
}

func (s *scene) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

// open starts the county's nodes.
func (s *scene) open() {
	s.Helper()
	if testing.Short() {
		s.Skip("starts a county of processes")
	}
	var err error
	s.bin, err = programs.Tested(s.ctx)
	s.must(err)
	dir := s.TempDir()
	s.county, err = county.Open(county.Options{Dir: filepath.Join(dir, "county"), Bin: s.bin})
	s.must(err)
	s.Cleanup(func() {
		if err := s.county.Close(); err != nil {
			s.Error(err)
		}
	})
	for _, n := range s.county.Plan.Nodes {
		s.must(s.county.Process(n.ID).Start())
	}
	for _, n := range s.county.Plan.Nodes {
		s.await(string(n.ID), func() bool { return update.ReadyAt(string(n.Ops))(s.ctx) == nil })
	}
	s.portal = "http://" + string(s.county.Plan.Nodes[0].Portal)
}

// configure writes the configuration of a station that is updated, and an update key.
func (s *scene) configure() string {
	s.Helper()
	key, err := seal.NewPrivateKey(rand.Reader)
	s.must(err)
	now := time.Now()
	self, err := seal.Self(key, rand.Reader, seal.Holder{Name: "releases", From: now.Add(-time.Hour), To: now.AddDate(0, 1, 0)})
	s.must(err)
	private, err := key.MarshalPEM()
	s.must(err)
	dir := s.TempDir()
	s.papers = dir
	cert, config := filepath.Join(dir, "cert.pem"), filepath.Join(dir, "station.json")
	s.must(os.WriteFile(cert, self.Cert.MarshalPEM(), 0o600))
	s.must(os.WriteFile(filepath.Join(dir, "key.pem"), private, 0o600))
	raw, err := os.ReadFile(filepath.Join(s.county.Dir, "v01.json"))
	s.must(err)
	var c map[string]any
	s.must(json.Unmarshal(raw, &c))
	s.home = &update.Home{Dir: filepath.Join(dir, "programs")}
	var nodes []county.Address
	for _, n := range s.county.Plan.Nodes {
		nodes = append(nodes, n.Stations)
	}
	c["county"] = nodes // without the stand-in of the line
	c["updates"] = map[string]any{"home": s.home.Dir, "readySeconds": 60, "goodSeconds": 3, "lookSeconds": 1}
	raw, err = json.Marshal(c)
	s.must(err)
	s.must(os.WriteFile(config, raw, 0o600))
	return config
}

// supervise runs the station as its box does.
func (s *scene) supervise(config string) {
	s.Helper()
	c := exec.Command(filepath.Join(s.bin, "station"), "-supervise", "-config", config)
	c.Env = append(os.Environ(), s.county.MemoryEnv("v01"))
	c.Stderr = s.Output()
	s.must(c.Start())
	s.Cleanup(func() {
		_ = c.Process.Signal(syscall.SIGTERM) // it may have ended
		_ = c.Wait()
	})
}

func (s *scene) signIn() {
	s.Helper()
	s.browser, s.officer = s.enter("operator"), s.enter("security")
}

func (s *scene) enter(login string) *formclient.Browser {
	s.Helper()
	b, err := formclient.NewBrowser(strings.TrimPrefix(s.portal, "http://"))
	s.must(err)
	s.Cleanup(b.Close)
	password := s.county.Plan.Account(login).Password
	s.await(login+" is let in", func() bool { // a county that has just begun may not know its people yet
		return b.EnterStaff(s.ctx, login, password, password+"-2") == nil
	})
	return b
}

func (s *scene) page() *formclient.Page {
	s.Helper()
	p, err := s.browser.Open(s.ctx, s.portal+"/fleet")
	s.must(err)
	s.must(p.OK())
	return p
}

// xyctlUpdate runs a command of xyctl update, and gives what it printed.
func (s *scene) xyctlUpdate(args ...string) string {
	s.Helper()
	said, err := exec.CommandContext(s.ctx, filepath.Join(s.bin, "xyctl"), append([]string{"update"}, args...)...).CombinedOutput()
	if err != nil {
		s.Fatalf("xyctl update %v: %v\n%s", args, err, said)
	}
	return string(said)
}

func (s *scene) key() string  { return filepath.Join(s.papers, "key.pem") }
func (s *scene) cert() string { return filepath.Join(s.papers, "cert.pem") }

// upload packs a program away from the nodes, and brings it to the portal.
func (s *scene) upload(program string) {
	s.Helper()
	to := filepath.Join(s.TempDir(), "station.package")
	s.xyctlUpdate("pack", "--binary", program, "--key", s.key(), "--cert", s.cert(), "--out", to)
	raw, err := os.ReadFile(to)
	s.must(err)
	f, err := s.page().Form("/do/fleet.publish")
	s.must(err)
	p, err := s.browser.SubmitFile(s.ctx, f, nil, "package", raw)
	s.must(err)
	if !p.Says("待安全管理员核准") || p.OK() != nil {
		s.Fatalf("it was not published: %s", p.Short())
	}
}

func (s *scene) approve() {
	s.Helper()
	_, err := s.officer.Press(s.ctx, "/fleet", "/do/fleet.approve", nil)
	s.must(err)
}

// until waits for what the page says of the station.
func (s *scene) until(runs release.Version, words string) {
	s.Helper()
	s.await(words, func() bool {
		_, stations, _ := strings.Cut(s.page().Text, "站点版本")
		_, rest, _ := strings.Cut(stations, "v01")
		row, _, _ := strings.Cut(rest, "v02")
		return strings.Contains(row, words) && strings.Contains(row, string(runs))
	})
}

func (s *scene) await(what string, is func() bool) {
	s.Helper()
	again := time.NewTicker(200 * time.Millisecond)
	defer again.Stop()
	for !is() {
		select {
		case <-s.ctx.Done():
			if s.browser != nil {
				p, err := s.browser.Open(context.Background(), s.portal+"/fleet")
				s.Log(p.Text, err)
			}
			s.Fatal(errors.New("it did not come to this: " + what))
		case <-again.C:
		}
	}
}
