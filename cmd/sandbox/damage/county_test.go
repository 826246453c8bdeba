package damage

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/replication/store"
)

// county is some nodes and one station, whose uplink can be cut.
type county struct {
	*testing.T
	*testcluster.Group
	bin, dir string

	station   *testcluster.StationHost
	desk, ops string
	online    atomic.Bool
	traffic   *traffic

	pages   map[string][]string // by path, the markers that it shows
	markers []string
	people  []string
	photo   string // path
	picture []byte
}

func (c *county) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

const patience = 2 * time.Minute

// eventually waits until check passes.
func (c *county) eventually(what string, check func() error) {
	c.Helper()
	for began := time.Now(); ; time.Sleep(200 * time.Millisecond) {
		err := check()
		if err == nil {
			return
		}
		if time.Since(began) > patience {
			c.Fatalf("%s: %v", what, err)
		}
	}
}

func (c *county) context() context.Context {
	ctx, cancel := context.WithTimeout(c.Context(), patience)
	c.Cleanup(cancel)
	return ctx
}

// startNodes starts a county without a station. Its nodes have the installed storage settings, and each keeps backups.
func startNodes(t *testing.T, bin string, o testcluster.Options) *county {
	c := &county{T: t, bin: bin, dir: t.TempDir(), pages: map[string][]string{}}
	o.Dir, o.Program = c.dir, filepath.Join(bin, "cloud")
	o.More = func(node int) map[string]any {
		return map[string]any{"backups": map[string]any{"dir": c.backupsOf(node)}}
	}
	var err error
	c.Group, err = testcluster.Open(o)
	c.must(err)
	t.Cleanup(func() {
		c.stopStation(syscall.SIGKILL)
		if err := c.Close(); err != nil {
			t.Error(err)
		}
		if t.Failed() {
			c.showLogs()
		}
	})
	c.must(c.Start(c.context()))
	return c
}

func startCounty(t *testing.T, bin string, nodes int) *county {
	c := startNodes(t, bin, testcluster.Options{
		Nodes: nodes,
		Sites: []protocol.Site{"v01"},
		Demo:  map[string]string{login: firstPassword},
	})
	var err error
	c.station, err = c.AddStationHost("v01", filepath.Join(bin, "station"), map[string]any{"county": c.uplinks()})
	c.must(err)
	c.desk, c.ops = c.station.Desk, c.station.Ops
	c.online.Store(true)
	c.startStation()
	return c
}

func (c *county) backupsOf(node int) string {
	return filepath.Join(c.dir, "backups-"+string(rune('1'+node)))
}

var chatter = regexp.MustCompile(`(?m)^.*(level=INFO|part=raft|gateway:).*\n`)

func (c *county) showLogs() {
	logs, _ := filepath.Glob(filepath.Join(c.dir, "*.log")) // the pattern is sound
	for _, name := range logs {
		said, err := os.ReadFile(name)
		said = chatter.ReplaceAll(said, nil)
		c.Logf("%s (%v):\n%s", filepath.Base(name), err, said[max(0, len(said)-4000):])
	}
}

// uplinks relays to each node, and refuses new connections while the station is offline.
func (c *county) uplinks() (addresses []string) {
	for _, n := range c.Nodes {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		c.must(err)
		c.Cleanup(func() { _ = l.Close() })
		addresses = append(addresses, l.Addr().String())
		go func() {
			for {
				near, err := l.Accept()
				if err != nil {
					return
				}
				go c.relay(near, n.Stations)
			}
		}()
	}
	return addresses
}

func (c *county) relay(near net.Conn, to string) {
	defer near.Close()
	if !c.online.Load() {
		return
	}
	far, err := net.Dial("tcp", to)
	if err != nil {
		return
	}
	var both sync.WaitGroup
	both.Go(func() { _, _ = io.Copy(far, near); far.Close() }) // either end may go away
	both.Go(func() { _, _ = io.Copy(near, far); near.Close() })
	both.Wait()
}

func (c *county) startStation() {
	c.must(c.station.Start())
	c.answers(c.ops)
}

func (c *county) stopStation(by syscall.Signal) {
	if c.station != nil {
		c.station.Signal(by)
		<-c.station.Ended()
	}
}

func (c *county) stopNode(n *testcluster.Node, by syscall.Signal) {
	n.Signal(by)
	<-n.Ended()
}

// status has what the test reads of a node's or a station's.
type status struct {
	Storage      store.Health `json:"storage"`
	DamagedBlobs int          `json:"damagedBlobs"`
	Recovery     *struct {
		Backup string `json:"backup"`
	} `json:"recovery"`
	Waiting  int    `json:"waiting"`
	Alarm    string `json:"alarm"`
	Compared bool   `json:"compared"`
	Equal    bool   `json:"equal"`
	Learning bool   `json:"learning"`
	LeaderID string `json:"leaderId"`
	Seeding  bool   `json:"seeding"`
}

func (c *county) answers(ops string) (s status) {
	c.Helper()
	c.eventually("status of "+ops, func() (err error) {
		s, err = formclient.Ask[status](c.Context(), ops, "/status")
		return err
	})
	return s
}

// settled waits until a machine's status passes and no repair is under way.
func (c *county) settled(ops string, good func(status) bool) (s status) {
	c.Helper()
	c.eventually("repair of "+ops, func() error {
		s = c.answers(ops)
		if s.Storage.State == store.Damaged || s.Storage.State == store.Refilling || !good(s) {
			raw, err := json.Marshal(s)
			return errors.Join(errors.New(string(raw)), err)
		}
		return nil
	})
	return s
}

func synced(s status) bool  { return s.Waiting == 0 && s.Alarm == "" && s.Compared && s.Equal }
func follows(s status) bool { return s.LeaderID != "" && !s.Learning && !s.Seeding }

func (c *county) xyctl(args ...string) (string, error) {
	out, err := exec.CommandContext(c.context(), filepath.Join(c.bin, "xyctl"), args...).CombinedOutput()
	return string(out), err
}

// reports checks that doctor and the metrics tell what the status does.
func (c *county) reports(ops string) {
	c.Helper()
	c.eventually("report of "+ops, func() error {
		if out, _ := c.xyctl("doctor", "--json", ops); !strings.Contains(out, `"storage-`) { // it exits 1 if grave
			return errors.New("doctor says: " + out)
		}
		r, err := http.Get("http://" + ops + "/metrics")
		if err != nil {
			return err
		}
		defer r.Body.Close()
		metrics, err := io.ReadAll(r.Body)
		if err == nil && !storageGauge.Match(metrics) {
			err = errors.New("no metric is raised")
		}
		return err
	})
}

var storageGauge = regexp.MustCompile(`(?m)^xiangyi_storage_state\{.*\} 1$`)
