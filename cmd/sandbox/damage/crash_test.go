package damage

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/protocol"
)

// TestCrashesLoseNoReceipt injects faults into three nodes while stations send.
func TestCrashesLoseNoReceipt(t *testing.T) {
	if testing.Short() {
		t.Skip("starts a county of processes")
	}
	bin, err := programs.Tested(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	sites := testcluster.Sites(4)
	c := startNodes(t, bin, testcluster.Options{Sites: sites, Parted: true})
	for _, n := range c.Nodes {
		c.backsUp(n.Door)
	}
	faults := []struct {
		name   string
		inject func(*testcluster.Node)
	}{
		{"kill", func(n *testcluster.Node) { c.withoutNode(n, syscall.SIGKILL) }},
		{"restart", func(n *testcluster.Node) { c.withoutNode(n, syscall.SIGTERM) }},
		{"pause", c.pauseNode},
		{"power cut with a torn write", c.cutPower},
		{"uncommitted log tail", c.strandLogTail},
	}
	random := rand.New(rand.NewPCG(uint64(setting(t, "XIANGYI_CRASH_SEED", 1)), 0))
	c.startSending(sites[:3])
	for round, draw := range random.Perm(30) {
		fault, n := faults[draw%len(faults)], c.Nodes[random.IntN(len(c.Nodes))]
		time.Sleep(time.Duration(random.IntN(300)) * time.Millisecond) // varies where in a write the fault falls
		t.Logf("round %d: %s at %s; %s leads", round+1, fault.name, n.Name, c.leader().Name)
		fault.inject(n)
		c.allFollow()
		c.awaitReceipts()
	}
	receipted := c.stopAndCompare(nil)
	cleared := c.countInLogs("clearing log suffix")
	t.Logf("%d Changes have receipts, and %d log tails were truncated", len(receipted), cleared)
	if cleared == 0 {
		t.Error("no node truncated its log")
	}
	if c.countInLogs("storage is damaged") > 0 {
		t.Error("a crash was taken for damage")
	}

	saved := t.TempDir() // a refill replaces a log, so each leader starts from what the faults left
	var dirs []string
	for i, n := range c.Nodes {
		dirs = append(dirs, n.Dir, c.backupsOf(i))
	}
	for _, dir := range dirs {
		c.copy(dir, filepath.Join(saved, filepath.Base(dir)))
	}
	for _, n := range c.Nodes {
		for _, dir := range dirs {
			c.copy(filepath.Join(saved, filepath.Base(dir)), dir)
		}
		c.must(c.Start(c.context()))
		c.startSending(sites[3:])
		c.elect(n)
		c.fillEmptyNode(n)
		c.takeIncrement(n)
		c.stopAndCompare(receipted)
	}
}

// traffic is what simulated stations send until stop.
type traffic struct {
	stop     func()
	receipts atomic.Int64
	keys     [][]string // by station, of the Changes with a receipt
}

func (c *county) startSending(sites []protocol.Site) {
	ctx, cancel := context.WithCancel(c.Context())
	var senders sync.WaitGroup
	sent := &traffic{keys: make([][]string, len(sites)), stop: func() { cancel(); senders.Wait() }}
	c.traffic = sent
	c.Cleanup(sent.stop)
	for i, site := range sites {
		station, err := c.Connect(site, i)
		c.must(err)
		station.Patience = 2 * time.Second
		senders.Go(func() {
			defer station.Close()
			for protocol.Pause(ctx, 100*time.Millisecond) == nil {
				frame, err := station.Pack(2)
				if err == nil {
					err = station.Send(ctx, &frame)
				}
				if err != nil {
					if ctx.Err() == nil {
						c.Error(err)
					}
					return
				}
				sent.keys[i] = append(sent.keys[i], frame.Keys...)
				sent.receipts.Add(1)
			}
		})
	}
}

// awaitReceipts waits for more receipts than can have been under way.
func (c *county) awaitReceipts() {
	c.Helper()
	want := c.traffic.receipts.Load() + int64(len(c.traffic.keys)) + 1
	c.eventually("receipts", func() error {
		if got := c.traffic.receipts.Load(); got < want {
			return fmt.Errorf("%d of %d", got, want)
		}
		return nil
	})
}

// stopAndCompare stops the county, and checks that each node has each receipted Change once. It returns their keys.
func (c *county) stopAndCompare(earlier []string) []string {
	c.traffic.stop()
	receipted := append(slices.Concat(c.traffic.keys...), earlier...)
	_, err := c.Level(c.context())
	c.must(err)
	c.killAll()
	for _, n := range c.Nodes {
		stored := map[string]int{}
		c.must(c.Feed(n, func(_ protocol.Cursor, change *protocol.Change) error {
			stored[change.Key]++
			return nil
		}))
		for _, key := range receipted {
			if stored[key] != 1 {
				c.Fatalf("%s has the receipted Change %s %d times", n.Name, key, stored[key])
			}
		}
	}
	return receipted
}

func (c *county) countInLogs(text string) (count int) {
	for _, n := range c.Nodes {
		log, err := os.ReadFile(n.Log())
		c.must(err)
		count += bytes.Count(log, []byte(text))
	}
	return count
}

func (c *county) allFollow() {
	for _, n := range c.Nodes {
		c.settled(n.Door, follows)
	}
}

func (c *county) killAll() {
	for _, n := range c.Nodes {
		n.Signal(syscall.SIGKILL)
	}
	for _, n := range c.Nodes {
		<-n.Ended()
	}
}

func (c *county) except(nodes ...*testcluster.Node) []*testcluster.Node {
	return slices.DeleteFunc(slices.Clone(c.Nodes), func(n *testcluster.Node) bool { return slices.Contains(nodes, n) })
}

func (c *county) withoutNode(n *testcluster.Node, by syscall.Signal) {
	c.stopNode(n, by)
	c.awaitReceipts()
	c.must(n.Start())
}

// pauseNode lasts beyond an election, and until another node leads.
func (c *county) pauseNode(n *testcluster.Node) {
	n.Signal(syscall.SIGSTOP)
	time.Sleep(2 * time.Second)
	c.settled(c.except(n)[0].Door, func(s status) bool { return follows(s) && s.LeaderID != n.Name })
	n.Signal(syscall.SIGCONT)
}

// cutPower kills all nodes, and ends one's log with the beginning of an entry. A kill alone tears no write.
func (c *county) cutPower(n *testcluster.Node) {
	c.killAll()
	segments, err := filepath.Glob(filepath.Join(n.Dir, "log", "*.wal"))
	c.must(err)
	tail := segments[len(segments)-1]
	data, err := os.ReadFile(tail)
	c.must(err)
	f, err := os.OpenFile(tail, os.O_WRONLY, 0)
	c.must(err)
	end := (len(bytes.TrimRight(data, "\x00")) + 7) &^ 7 // frames are aligned
	_, err = f.WriteAt([]byte("\x01\x00\x00\x00\x00\x04\x00\x00the start of 1,024 bytes"), int64(end))
	c.must(err)
	c.must(f.Close())
	c.must(c.Start(c.context()))
}

// strandLogTail cuts the power while entries are only in a leader's log. The others go on without them.
func (c *county) strandLogTail(n *testcluster.Node) {
	c.elect(n)
	c.awaitReceipts()
	c.Part(n, true)
	c.settled(n.Door, func(s status) bool { return s.LeaderID != n.Name })
	c.killAll()
	c.Part(n, false)
	for _, other := range c.except(n) {
		c.must(other.Start())
	}
	c.awaitReceipts()
	c.must(n.Start())
}

// elect makes a node the leader, by leaving it alone with one whose log is shorter.
func (c *county) elect(n *testcluster.Node) {
	for old := c.leader(); old != n; old = c.leader() {
		behind := c.except(n, old)[0]
		behind.Kill()
		c.awaitReceipts()
		old.Kill()
		c.must(behind.Start())
		c.awaitReceipts()
		c.must(old.Start())
		c.allFollow()
	}
}

// fillEmptyNode deletes a follower's data directory.
func (c *county) fillEmptyNode(leader *testcluster.Node) {
	n := c.except(leader)[0]
	n.Kill()
	c.must(os.RemoveAll(n.Dir))
	c.must(n.Start())
	filled := c.settled(n.Door, follows)
	if filled.LeaderID != leader.Name { // a stall of the machine caused an election
		c.elect(leader)
		c.fillEmptyNode(leader)
	}
}

// takeIncrement also proves the chain that ends in it.
func (c *county) takeIncrement(n *testcluster.Node) {
	c.awaitReceipts()
	r, err := http.Post("http://"+n.Door+"/backup", "", nil)
	c.must(err)
	defer r.Body.Close()
	if r.StatusCode != http.StatusOK {
		c.Fatalf("backup of %s: %s", n.Name, r.Status)
	}
	var made struct {
		Path   string
		Number int
	}
	c.must(json.NewDecoder(r.Body).Decode(&made))
	if made.Number == 0 {
		c.Fatalf("%s made a full backup instead of an increment", n.Name)
	}
	c.prove(made.Path)
}
