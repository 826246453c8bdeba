package damage

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"xiangyi/cmd/internal/programs"
	"xiangyi/replication/store"
)

// A restored county compares no digests with a station before it has that station's journal again, and a refill ends
// only with a comparison.
func TestDamagedStationRefillsFromARestoredCounty(t *testing.T) {
	if testing.Short() {
		t.Skip("starts a county of processes")
	}
	bin, err := programs.Tested(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	c := startCounty(t, bin, 1)
	c.populate()
	n := c.Nodes[0]
	c.backsUp(n.Door)
	c.online.Store(false)
	c.stopStation(syscall.SIGTERM)
	c.damageButServe()

	c.stopNode(n, syscall.SIGTERM)
	c.must(os.RemoveAll(n.Dir))
	config, paper := filepath.Join(c.dir, n.Name+".json"), filepath.Join(c.dir, "restore.json")
	if out, err := c.xyctl("restore", "--config", config, "--paper", paper); err != nil {
		t.Fatalf("restore: %v: %s", err, out)
	}
	c.must(n.Start())
	c.settled(n.Door, follows)

	c.online.Store(true)
	c.settled(c.ops, synced)
	c.allRight(c.desk)
	c.eventually("the end of the county's wait", func() error {
		if out, err := c.xyctl("restore", "report", "--node", n.Door); err != nil || !strings.Contains(out, `"awaited":[]`) {
			return fmt.Errorf("%s (%v)", out, err)
		}
		return nil
	})
}

// damageButServe starts the stopped station with a flipped byte that loses rows, but none that it needs to start.
func (c *county) damageButServe() {
	dir, saved := filepath.Join(c.dir, "v01"), filepath.Join(c.TempDir(), "v01")
	c.copy(dir, saved)
	for n := range 10 {
		c.flip(place{rand.New(rand.NewPCG(1, uint64(n))), n, stationFiles[0]}, "station", dir)
		c.startStation()
		if c.answers(c.ops).Storage.State == store.Damaged {
			return
		}
		c.stopStation(syscall.SIGKILL)
		c.copy(saved, dir)
	}
	c.Fatal("no flip left a damaged store that serves")
}
