package damage

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/sitetime"
)

const year = 365 * 24 * time.Hour

func startClockCounty(t *testing.T, nodes int) *county {
	if testing.Short() {
		t.Skip("starts a county of processes")
	}
	bin, err := programs.Tested(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	c := startCounty(t, bin, nodes)
	c.populate()
	return c
}

// withClock runs start, whose process inherits a wrong clock.
func (c *county) withClock(offset time.Duration, start func()) {
	const variable = "XIANGYI_SANDBOX_CLOCK_OFFSET"
	c.Setenv(variable, offset.String())
	start()
	c.must(os.Unsetenv(variable))
}

func (c *county) restartNode(n *testcluster.Node, offset time.Duration) {
	c.stopNode(n, syscall.SIGTERM)
	c.withClock(offset, func() { c.must(n.Start()) })
	c.settled(n.Door, follows)
}

func (c *county) restartStation(offset time.Duration) {
	c.stopStation(syscall.SIGTERM)
	c.withClock(offset, c.startStation)
}

func (c *county) awaitVerdict(n *testcluster.Node, want sitetime.Reason) {
	c.Helper()
	c.eventually("verdict of "+n.Name, func() error {
		s, err := formclient.Ask[struct {
			Clock sitetime.Status `json:"clock"`
		}](c.Context(), n.Door, "/status")
		if err == nil && s.Clock.Doubt != want {
			return fmt.Errorf("%q, want %q", s.Clock.Doubt, want)
		}
		return err
	})
}

// awaitDesk waits until the home page and the note form show the warning, or none if it is empty.
func (c *county) awaitDesk(warning string) (desk *formclient.Browser) {
	c.Helper()
	desk, err := c.signIn(c.desk)
	c.must(err)
	for _, path := range []string{"/", "/record/new/" + c.people[0]} {
		c.eventually("warning on "+path, func() error {
			p, err := desk.Open(c.Context(), path)
			if err != nil {
				return err
			}
			warns := bytes.Contains(p.Body, []byte("本机时钟"))
			if warns != (warning != "") || !bytes.Contains(p.Body, []byte(warning)) {
				return fmt.Errorf("want %q: %s", warning, p.Short())
			}
			return p.OK()
		})
	}
	return desk
}

// nothingIsDatedAhead stops a node and reads its ledger. Work that falls due by a wrong clock would bear that date.
func (c *county) nothingIsDatedAhead(n *testcluster.Node) {
	c.Helper()
	c.stopNode(n, syscall.SIGTERM)
	c.must(c.Feed(n, func(_ protocol.Cursor, change *protocol.Change) error {
		if at := change.HLC.Time(); time.Until(at) > time.Minute {
			return fmt.Errorf("%s is dated %v", change.Action, at)
		}
		return nil
	}))
}

func TestAFollowerAYearAheadDoesNotLead(t *testing.T) {
	c := startClockCounty(t, 3)
	leader, err := c.Leader(c.context())
	c.must(err)
	wrong := c.Nodes[0]
	if wrong == leader {
		wrong = c.Nodes[1]
	}
	c.restartNode(wrong, year)
	for range 4 {
		c.awaitVerdict(wrong, sitetime.Outvoted)
		c.stopNode(leader, syscall.SIGTERM)
		next, err := c.Leader(c.context())
		c.must(err)
		if next == wrong {
			t.Fatal("the node with the wrong clock leads")
		}
		c.must(leader.Start())
		c.settled(leader.Door, follows)
		c.allRight(leader.Portal) // its audit entries show that the node has caught up
		leader = next
	}
	if out, _ := c.xyctl("doctor", wrong.Door); !strings.Contains(out, "a majority of the nodes shows another time") {
		t.Errorf("doctor says: %s", out)
	}
	if out, err := c.xyctl("clock", "confirm", "--node", wrong.Door); err == nil {
		t.Errorf("confirmed against the majority: %s", out)
	}
	c.allRight(wrong.Portal)
	c.awaitDesk("")
	c.restartNode(wrong, 0)
	c.awaitVerdict(wrong, "")
	c.nothingIsDatedAhead(wrong)
}

func TestALoneNodeAYearAheadWaitsForAPerson(t *testing.T) {
	c := startClockCounty(t, 1)
	n := c.Nodes[0]
	for range 2 { // a second restart does not make the wrong clock the last trusted one
		c.restartNode(n, year)
		c.awaitVerdict(n, sitetime.Jumped)
		c.allRight(n.Portal)
	}
	if out, _ := c.xyctl("doctor", n.Door); !strings.Contains(out, "xyctl clock confirm --node "+n.Door) {
		t.Errorf("doctor says: %s", out)
	}
	c.awaitDesk("")
	c.nothingIsDatedAhead(n)

	c.withClock(year, func() { c.must(n.Start()) })
	c.settled(n.Door, follows)
	if out, err := c.xyctl("clock", "confirm", "--node", n.Door); err != nil {
		t.Fatalf("confirm: %v: %s", err, out)
	}
	c.awaitVerdict(n, "")

	// The confirmation was a mistake. The station's clock ends the doubt after the correction.
	c.restartNode(n, 0)
	c.awaitVerdict(n, "")
	c.awaitDesk("")
}

func TestAStationWithAWrongClockWarnsAndRecovers(t *testing.T) {
	c := startClockCounty(t, 1)
	c.restartStation(year)
	c.writeNote(c.awaitDesk("已改用县中心的时间"), 0, "时钟快一年")

	c.online.Store(false)
	c.restartStation(-10 * year)
	desk := c.awaitDesk("日期和年龄是推算的")
	note, err := desk.Open(c.Context(), c.writeNote(desk, 1, "电池没电"))
	c.must(err)
	if !bytes.Contains(note.Body, []byte("就诊时间待核对")) {
		t.Errorf("the note is not marked: %s", note.Short())
	}
	born := time.Now().AddDate(-2, 0, 0).Format(time.DateOnly)
	child, err := desk.Press(c.Context(), "/identity/register", "/do/identity.register",
		map[string]string{"name": "岑示童", "type": "", "number": "", "sex": "1", "birth": born})
	c.must(err)
	c.must(child.OK())

	c.restartStation(0)
	c.awaitDesk("") // still offline
	c.online.Store(true)
	c.settled(c.ops, synced)
	c.nothingIsDatedAhead(c.Nodes[0])
}
