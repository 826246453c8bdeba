package cluster

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/replication/store"
)

// ErrDataMissing is the cause of the ledger.DamageError of a lone node whose data directory is absent or empty.
var ErrDataMissing = errors.New("the data directory is missing or empty, though this node has held records")

// markEvery is how soon a node notices that a person has accepted a loss.
const markEvery = 2 * time.Second

// loadMark is this node's mark; the zero one, but for its Owner, if it has none. An unreadable one counts as there.
func (c *Config) loadMark() (m store.MachineMark, held bool) {
	owner := store.OwnerOf(protocol.County, &c.Secrets)
	m, err := c.Mark.Load()
	if err != nil {
		c.Log.Error("the mark is written anew", "err", err)
		return store.MachineMark{Owner: owner}, true
	}
	if m.Owner != owner {
		return store.MachineMark{Owner: owner}, false
	}
	return m, true
}

// checkDataDir runs before anything is created in the data directory. A node that has held records and finds none
// founds no county: among several it rejoins and warns, and alone it waits.
func (n *Node) checkDataDir() error {
	if n.Mark == nil {
		return nil
	}
	m, held := n.loadMark()
	has, err := ledger.HoldsRecords(n.Dir)
	if err != nil {
		return err
	}
	founder := n.Join && len(n.Peers) == 1 // it has founded the county, perhaps under a release without marks
	if !has && (held || founder) {
		if m.Lone && len(n.Peers) == 1 {
			return &ledger.DamageError{Cause: fmt.Errorf("%w: %s", ErrDataMissing, n.Dir)}
		}
		n.Log.Error("the data directory is missing or empty; this node waits to be refilled", "dir", n.Dir)
		n.Join = true
		if _, noted := m.Missing(); !noted {
			m.Absent = []store.AbsentStore{{Since: n.Now()}}
		}
		n.saveMark(m)
	}
	n.mark.Store(&m)
	return nil
}

// saveMark stops no node that cannot write beside its credentials.
func (n *Node) saveMark(m store.MachineMark) {
	if err := n.Mark.Save(m); err != nil {
		n.Log.Error("a missing data directory may go unnoticed", "err", err)
	}
}

// keepMark writes down that this node holds records, and whether another node could refill it.
func (n *Node) keepMark(ctx context.Context) error {
	var saved *store.MachineMark
	for {
		if n.Mark != nil && !n.ledger.Learning() {
			saved = n.refreshMark(saved)
		}
		if err := protocol.Pause(ctx, protocol.UntilTick(markEvery)); err != nil {
			return err
		}
	}
}

// refreshMark writes only what has changed since saved, and gives the mark as it is then.
func (n *Node) refreshMark(saved *store.MachineMark) *store.MachineMark {
	m := *n.mark.Load()
	if _, missing := m.Missing(); missing {
		if onDisk, held := n.loadMark(); held && len(onDisk.Absent) > 0 {
			m.Absent = onDisk.Absent
		}
	}
	m.Lone = !slices.ContainsFunc(n.ledger.Members(), func(o ledger.Member) bool { return o.Votes && o.ID != n.Node() })
	if n.missingBackupDir() == "" {
		m.Backups = n.Backups.To.Dir
	}
	if saved == nil || saved.Lone != m.Lone || saved.Backups != m.Backups {
		n.saveMark(m)
	}
	n.mark.Store(&m)
	return &m
}

// storage is the ledger's Health, and whether the data directory was missing.
func (n *Node) storage() store.Health {
	h := n.ledger.Health()
	if m := n.mark.Load(); m != nil {
		absent, _ := m.Missing()
		h.Missing = absent.Since
	}
	return h
}

// missingBackupDir names the backup directory while it does not exist.
func (c *Config) missingBackupDir() string {
	if _, err := os.Stat(c.Backups.To.Dir); errors.Is(err, fs.ErrNotExist) {
		return c.Backups.To.Dir
	}
	return ""
}

// nearestExisting is a directory, or the closest one above it that exists.
func nearestExisting(dir string) string {
	if _, err := os.Stat(dir); err == nil || filepath.Dir(dir) == dir {
		return dir
	}
	return nearestExisting(filepath.Dir(dir))
}
