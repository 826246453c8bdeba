package cluster

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/sitetime"
)

// bareNode has a real ledger, an empty disk and nothing else.
func bareNode(c *agingCounty) *Node {
	n := &Node{Config: Config{Node: "n1", Dir: c.TempDir(), Now: c.now, Log: c.log}, ledger: c.ledger, keys: c.trust.Keys}
	empty := func() (uint64, uint64, error) { return 100, 100, nil }
	n.host = ops.Host{Disk: empty, Volume: empty}
	n.keeper, n.board = newGatekeeper(&n.Config, c.ledger), newBoard(c.now())
	n.openBlobChecks()
	return n
}

func (c *agingCounty) write() {
	_, err := c.ledger.Note(c.Context(), protocol.Order{Action: "test.note"}, protocol.Seen, "")
	c.must(err)
}

func TestAWrongClockDoesNotAgeTheReportedBackup(t *testing.T) {
	c := newAgingCounty(t)
	n, trusted := bareNode(c), c.now()
	n.host.Now = func() time.Time { return trusted.AddDate(1, 0, 0) }
	n.clock = sitetime.NewKeeper(n.host.Now, func() time.Duration { return 0 })
	n.clock.Resume(trusted)
	n.Now = func() time.Time { return trusted.Add(-time.Minute) }
	n.Backups.To.Dir = t.TempDir()
	c.must(n.openBackups())
	_, _, err := n.backups.Request(t.Context(), true, false)
	c.must(err)
	n.Now = c.now
	n.blobs = c.newDisk().Blobs
	var h fleet.Health
	c.must(json.Unmarshal(n.health(), &h))
	if age := h.Clock.Sub(h.Backup.Proven); age != time.Minute {
		t.Errorf("the backup is reported as %v old", age)
	}
}

func TestConnectorsPauseInEachNewEpochUntilResumed(t *testing.T) {
	c := newAgingCounty(t)
	var n *Node
	expect := func(when string, want bool) {
		t.Helper()
		if got, err := n.connectorsPaused(t.Context()); got != want || err != nil {
			t.Fatalf("%s: paused is %v (%v)", when, got, err)
		}
	}
	lead := func() {
		n.recordPause(t.Context())
		c.must(n.publishOnce(t.Context()))
	}
	restore := func() {
		c.auditAndBackUp()
		all, err := ledger.Chains(t.Context(), c.backup, "")
		c.must(err)
		c.days.Add(1)
		c.restore(all[len(all)-1])
		n = bareNode(c)
	}
	n = bareNode(c)
	lead()
	expect("never restored", false)

	restore()
	c.must(n.publishHead(t.Context(), protocol.HeadRef(c.ledger.Epoch()))) // all that an earlier release's leader does
	expect("restored by an earlier release", false)
	lead()
	expect("and upgraded", false)

	for range 2 {
		restore()
		expect("restored", true)
		lead()
		lead()
		expect("under later leaders", true)
		_, err := n.answerResume(t.Context(), "n1")
		c.must(err)
		expect("resumed", false)
	}
}

func TestTheFirstRestorePausesAlthoughItsLeaderPublishes(t *testing.T) {
	c := newAgingCounty(t)
	c.write()
	c.auditAndBackUp()
	all, err := ledger.Chains(t.Context(), c.backup, "")
	c.must(err)
	c.restore(all[0])
	n := bareNode(c)
	n.recordPause(t.Context())
	c.must(n.publishOnce(t.Context()))
	if !n.showsPaused(t.Context()) {
		t.Error("connectors run")
	}
}

// fill gives every field that it can set a value other than zero.
func fill(v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		v.SetString("real")
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
	case reflect.Func:
		v.Set(reflect.MakeFunc(v.Type(), nil))
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Field(i).CanSet() {
				fill(v.Field(i))
			}
		}
	}
}

func TestARehearsalKeepsNoSettingThatReachesOut(t *testing.T) {
	var c Config
	fill(reflect.ValueOf(&c).Elem())
	isolated := c.forRehearsal()
	var kept []string
	for v, i := reflect.ValueOf(isolated), 0; i < v.NumField(); i++ {
		if !v.Field(i).IsZero() {
			kept = append(kept, v.Type().Field(i).Name)
		}
	}
	const local = "Node Release Dir Raft Stations Portal Admin AdminOf Pages Browsers Ops Peers TLS Secrets Sites Roots Theme Small Now Log"
	if got := strings.Join(kept, " "); got != local {
		t.Errorf("kept %s\nwant %s", got, local)
	}
	if isolated.Raft == c.Raft || isolated.Stations == c.Stations || len(isolated.Peers) != 0 {
		t.Errorf("it can be reached at %s and %s, and knows %v", isolated.Raft, isolated.Stations, isolated.Peers)
	}
}
