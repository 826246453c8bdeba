package damage

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/replication/store"
)

// The files of a machine, below its directory. Tables come up most, as they do on a disk.
var (
	stationFiles = []string{
		"store/records/*.sst", "store/records/*.mem", "store/records/*.sst", "blobs/packs/*/*", "store/records/*.vlog",
		"store/records/*.sst", "store/records/MANIFEST", "blobs/heads/*/*",
	}
	nodeFiles = []string{
		"records-*/*.sst", "log/*.wal", "blobs/packs/*/*", "records-*/*.mem", "records-*/*.vlog", "records-*/*.sst",
		"log/*.wal", "records-*/MANIFEST",
	}
)

func setting(t *testing.T, name string, otherwise int) int {
	text := os.Getenv(name)
	if text == "" {
		return otherwise
	}
	n, err := strconv.Atoi(text)
	if err != nil || n < 1 {
		t.Fatalf("%s must be a positive number", name)
	}
	return n
}

// place is one flip.
type place struct {
	*rand.Rand
	number  int
	pattern string
}

// TestFlippedBytes keeps one county of three running, so that each flip also meets what the last repair left.
func TestFlippedBytes(t *testing.T) {
	if testing.Short() {
		t.Skip("starts counties of processes")
	}
	bin, err := programs.Tested(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	flips, seed := setting(t, "XIANGYI_FLIPS", 50), setting(t, "XIANGYI_FLIP_SEED", 1)
	each := func(role int, files []string, flip func(place)) {
		for n := role; n < flips; n += 4 {
			flip(place{rand.New(rand.NewPCG(uint64(seed), uint64(n))), n, files[n/4%len(files)]})
		}
	}
	t.Run("three nodes", func(t *testing.T) {
		c := startCounty(t, bin, 3)
		c.populate()
		c.run("station", func() { each(0, stationFiles, c.flipStation) })
		c.run("follower", func() { each(1, nodeFiles, c.flipFollower) })
		c.run("leader", func() { each(2, nodeFiles, c.flipLeader) })
		c.settled(c.ops, synced)
		c.allRight(c.desk)
	})
	t.Run("lone node", func(t *testing.T) {
		c := startCounty(t, bin, 1)
		c.populate()
		c.stopStation(syscall.SIGTERM)
		n := c.Nodes[0]
		c.makeTable(n)
		c.allRight(n.Portal)
		c.stopNode(n, syscall.SIGKILL)
		saved := t.TempDir()
		c.copy(n.Dir, filepath.Join(saved, "node"))
		c.copy(c.backupsOf(0), filepath.Join(saved, "backups"))
		each(3, nodeFiles, func(p place) {
			c.copy(filepath.Join(saved, "node"), n.Dir)
			c.copy(filepath.Join(saved, "backups"), c.backupsOf(0))
			c.flipLoneNode(p, n)
		})
	})
}

// run is a subtest that shares the county. After a failure the county is no basis for another.
func (c *county) run(name string, test func()) {
	parent := c.T
	passed := parent.Run(name, func(t *testing.T) {
		c.T = t
		defer func() { c.T = parent }()
		test()
	})
	if !passed {
		c.FailNow()
	}
}

// copy keeps sparse files sparse.
func (c *county) copy(from, to string) {
	c.must(os.RemoveAll(to))
	if out, err := exec.Command("cp", "-a", from, to).CombinedOutput(); err != nil {
		c.Fatalf("cp: %v: %s", err, out)
	}
}

// flip changes one of the used bytes of the files that match, each as likely as another.
func (c *county) flip(p place, role, dir string) (at time.Time) {
	paths, err := filepath.Glob(filepath.Join(dir, p.pattern))
	c.must(err)
	var used [][]byte
	total := 0
	for _, path := range paths {
		data, err := os.ReadFile(path)
		c.must(err)
		used = append(used, bytes.TrimRight(data, "\x00"))
		total += len(used[len(used)-1])
	}
	if total == 0 {
		c.Fatalf("flip %d: %s has no %s", p.number, role, p.pattern)
	}
	i, offset := 0, int(p.Float64()*float64(total))
	for ; offset >= len(used[i]); i++ {
		offset -= len(used[i])
	}
	f, err := os.OpenFile(paths[i], os.O_WRONLY, 0)
	c.must(err)
	_, err = f.WriteAt([]byte{used[i][offset] ^ 0x10}, int64(offset))
	c.must(err)
	c.must(f.Close())
	c.Logf("flip %d: %s, %.24s at %d of %d", p.number, role, filepath.Base(paths[i]), offset, len(used[i]))
	return time.Now().Add(-time.Second / 10) // file times are coarse
}

// judge logs the outcome. A page that cannot be shown needs a report.
func (c *county) judge(ops string, flipped time.Time, unknown error) {
	c.Helper()
	switch s := c.answers(ops); {
	case s.Storage.State != "" && s.Storage.Since.After(flipped):
		c.reports(ops)
		c.Logf("  reported: %s, %s; pages unknown: %v", s.Storage.State, s.Storage.Detail, unknown != nil)
	case s.DamagedBlobs > 0:
		c.Log("  reported: a damaged blob")
	case s.Alarm != "":
		c.Log("  reported: " + s.Alarm)
	case unknown != nil:
		c.Fatalf("nothing is reported, and yet: %v", unknown)
	default:
		c.Log("  harmless")
	}
}

// flipStation damages a station that is offline and has an unsent note.
func (c *county) flipStation(p place) {
	c.online.Store(false)
	c.stopStation(syscall.SIGTERM)
	c.startStation()
	desk, err := c.signIn(c.desk)
	c.must(err)
	marker := fmt.Sprintf("第%d次复诊", p.number+1)
	note := c.writeNote(desk, p.number/4%len(names), marker)
	c.must(c.browse(c.desk)) // so that the note is not the last write, which may count as cut off
	if strings.HasSuffix(p.pattern, ".mem") {
		c.stopStation(syscall.SIGKILL)
	} else {
		c.stopStation(syscall.SIGTERM)
	}
	flipped := c.flip(p, "station", filepath.Join(c.dir, "v01"))
	c.startStation()
	c.judge(c.ops, flipped, c.browse(c.desk))
	if s := c.answers(c.ops); s.Storage.State == store.Damaged && s.Alarm == "" {
		c.Fatal("custody is not frozen")
	}
	c.online.Store(true)
	health := c.settled(c.ops, synced).Storage
	c.allRight(c.desk)
	if health.Unsent {
		c.Log("  unsent Changes are reported as lost")
		c.must(os.RemoveAll(health.Kept)) // as doctor advises
		return
	}
	portal, err := c.signIn(c.Nodes[0].Portal)
	c.must(err)
	c.eventually("the unsent note in the county", func() error {
		page, err := portal.Open(c.Context(), note)
		if err == nil && !page.Says(marker) {
			err = fmt.Errorf("%s: %s", note, page.Short())
		}
		return err
	})
}

// makeTable restarts a node that has all its rows in memory.
func (c *county) makeTable(n *testcluster.Node) {
	if tables, _ := filepath.Glob(filepath.Join(n.Dir, nodeFiles[0])); len(tables) == 0 { // the pattern is sound
		c.stopNode(n, syscall.SIGTERM)
		c.must(n.Start())
		c.settled(n.Door, follows)
	}
}

func (c *county) leader() *testcluster.Node {
	n, err := c.Leader(c.context())
	c.must(err)
	return n
}

// flipFollower damages a follower that has lost power.
func (c *county) flipFollower(p place) {
	n := c.Nodes[(slices.Index(c.Nodes, c.leader())+1+p.IntN(2))%3]
	c.makeTable(n)
	c.stopNode(n, syscall.SIGKILL)
	flipped := c.flip(p, "follower", n.Dir)
	c.must(n.Start())
	c.answers(n.Door)
	c.recovers(n, flipped)
}

// flipLeader damages the leader while it runs. A restart then shows what no read has met.
func (c *county) flipLeader(p place) {
	for _, n := range c.Nodes {
		c.makeTable(n)
	}
	n := c.leader()
	flipped := c.flip(p, "leader", n.Dir)
	unknown := c.browse(n.Portal)
	c.backsUp(n.Door)
	if s := c.answers(n.Door); unknown != nil || s.Storage.Since.After(flipped) {
		c.judge(n.Door, flipped, unknown)
		c.settled(n.Door, follows)
		c.allRight(n.Portal)
		return
	}
	c.stopNode(n, syscall.SIGKILL)
	c.must(n.Start())
	c.recovers(n, flipped)
}

// recovers checks a node's pages from its start until it is sound, and then its backup.
func (c *county) recovers(n *testcluster.Node, flipped time.Time) {
	_ = c.browse(n.Portal) // it may not know the leader yet, but must show nothing wrong
	c.settled(n.Door, follows)
	c.judge(n.Door, flipped, nil)
	c.allRight(n.Portal)
	c.backsUp(n.Door)
}

func (c *county) flipLoneNode(p place, n *testcluster.Node) {
	flipped := c.flip(p, "lone node", n.Dir)
	c.must(n.Start())
	defer c.stopNode(n, syscall.SIGKILL)
	s := c.answers(n.Door)
	if s.Recovery == nil {
		c.recovers(n, flipped)
		return
	}
	c.judge(n.Door, flipped, c.browse(n.Portal))
	if out, _ := c.xyctl("doctor", n.Door); s.Recovery.Backup == "" || !strings.Contains(out, s.Recovery.Backup) { // it exits 1
		c.Fatalf("doctor names no backup: %s", out)
	}
	if out, err := c.xyctl("backup", "now", "--node", n.Door); err == nil || !strings.Contains(out, "records are damaged") {
		c.Fatalf("a backup of the damaged node: %v: %s", err, out)
	}
	c.prove(s.Recovery.Backup)
}

func (c *county) prove(backup string) {
	c.Helper()
	key := filepath.Join(c.TempDir(), "county.pub")
	c.must(os.WriteFile(key, fmt.Appendf(nil, "%x", c.Public.Marshal()), 0o600))
	out, err := c.xyctl("backup", "prove", "--in", backup, "--secrets", filepath.Join(c.dir, "secrets.json"), "--key", key)
	if err != nil {
		c.Fatalf("the backup %s fails: %v: %s", backup, err, out)
	}
}
