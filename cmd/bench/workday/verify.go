package workday

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	bolt "go.etcd.io/bbolt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/signature"
)

// How long nothing may happen before the county counts as idle.
const (
	ShortRest = 600 * time.Millisecond // between steps that are not timed
	setupRest = 3 * time.Second        // outlasts a batch of reactions or of the FHIR index
	LongRest  = 11 * time.Second       // outlasts the insurance poll and the dashboard's interval
)

// settle waits until the county holds every journal, commits nothing and calls no external system. It returns when it
// last did.
func (c *County) settle(ctx context.Context, rest time.Duration) (last time.Time, err error) {
	ctx, cancel := context.WithTimeout(ctx, 5*patience)
	defer cancel()
	var applied float64
	var requests int64
	every := max(250*time.Millisecond, rest/10)
	err = poll(ctx, every, func() (bool, error) {
		m, err := c.LeaderMetrics(ctx)
		if err != nil {
			return false, err
		}
		if m.Quarantined > 0 {
			return false, fmt.Errorf("%v Changes are in quarantine", m.Quarantined)
		}
		active := m.Applied != applied || c.peers.requests.Load() != requests
		applied, requests = m.Applied, c.peers.requests.Load()
		for _, s := range c.stations {
			held, err := s.held()
			if err != nil {
				return false, err
			}
			active = active || s.uplink != nil && !held
		}
		if active {
			last = time.Now()
		}
		return time.Since(last) > rest, nil
	})
	if err != nil {
		return last, fmt.Errorf("wait until the county is idle: %w", err)
	}
	return last, nil
}

// AwaitDeliveries waits until the county is idle and the external systems hold every note, reviewed prescription and
// insured bill. It returns when the county was last active.
func (c *County) AwaitDeliveries(ctx context.Context, rest time.Duration) (time.Time, error) {
	work := c.Work()
	notes := work.Visits + work.Consultations + c.waiting
	want := delivered{hospital: notes + work.Reviews, platform: notes, regulator: notes, settlements: work.Insured}
	for began := time.Now(); ; {
		last, err := c.settle(ctx, rest)
		if err != nil {
			return last, err
		}
		got := c.peers.delivered()
		if got == want {
			return last, nil
		}
		if time.Since(began) > time.Minute { // twice the connectors' longest back-off
			return last, fmt.Errorf("the external systems hold %+v of %+v", got, want)
		}
	}
}

// Ledger is what a stopped node holds.
type Ledger struct {
	Changes    map[protocol.ActionName]int
	Last       protocol.Cursor
	Total      int   // of Changes
	Bytes      int64 // allocated to the records
	IndexBytes int64 // that the FHIR index uses
}

// Audit reads a stopped county's ledger, and fails if it lacks a visit or review, or if anything was parked.
func (c *County) Audit() (Ledger, error) {
	l, node := Ledger{Changes: map[protocol.ActionName]int{}}, c.Nodes.Nodes[0] // the leader varies, and so do sizes
	var err error
	if l.Bytes, err = recordBytes(node.Dir); err != nil {
		return l, fmt.Errorf("measure the records: %w", err)
	}
	if l.IndexBytes, err = indexBytes(node.Dir); err != nil {
		return l, fmt.Errorf("measure the FHIR index: %w", err)
	}
	var got Work
	err = c.Nodes.Feed(node, func(at protocol.Cursor, change *protocol.Change) error {
		l.Total++
		l.Last = at
		l.Changes[change.Action]++
		switch {
		case change.Outcome != protocol.Done:
		case change.Action == "record.write":
			got.Visits++
		case change.Action == "consult.close":
			got.Consultations++
		case change.Action == signature.Sign && change.Actor.Role == care.Pharmacist:
			got.Reviews++
		case change.Action == "engine.park":
			return fmt.Errorf("a reaction was parked at %s", change.Site)
		case slices.ContainsFunc(change.Writes, isUndelivered):
			return fmt.Errorf("a delivery to %s was parked", change.Actor.ID)
		}
		return nil
	})
	if err != nil {
		return l, err
	}
	want := c.Work()
	want.Visits, want.Insured = want.Visits+c.waiting, 0 // the insurer's books count those
	if got != want {
		return l, fmt.Errorf("the ledger holds %+v of %+v", got, want)
	}
	return l, nil
}

// CheckLogs fails if a node has read only a part of what it asked for, which shows only at a real county's size.
func (c *County) CheckLogs() error {
	for _, n := range c.Nodes.Nodes {
		log, err := os.ReadFile(n.Log())
		if err != nil {
			return err
		}
		for line := range strings.Lines(string(log)) {
			if strings.Contains(line, "scan cut at the default limit") {
				return fmt.Errorf("%s logged: %s", n.Name, strings.TrimSpace(line))
			}
		}
	}
	return nil
}

func isUndelivered(w protocol.Write) bool {
	if w.Ref.Kind != care.KindDelivery {
		return false
	}
	var d care.Delivery
	if err := w.Decode(&d); err != nil {
		return true
	}
	return d.State == care.DeliveryParked || d.State == care.DeliveryInDoubt
}

// recordBytes counts allocated blocks, after a clean shutdown has flushed Badger's memtable and truncated its
// preallocated logs. It leaves out the raft log, which snapshots bound.
func recordBytes(nodeDir string) (total int64, err error) {
	current, err := os.ReadFile(filepath.Join(nodeDir, "CURRENT"))
	if err != nil {
		return 0, err
	}
	err = filepath.WalkDir(filepath.Join(nodeDir, strings.TrimSpace(string(current))), func(_ string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := e.Info()
		if err != nil {
			return err
		}
		total += 512 * info.Sys().(*syscall.Stat_t).Blocks
		return nil
	})
	return total, err
}

// indexBytes counts the FHIR index's pages in use. The import leaves more free pages in the file than a day fills.
func indexBytes(nodeDir string) (total int64, err error) {
	options := &bolt.Options{ReadOnly: true, PreLoadFreelist: true, Timeout: time.Second}
	db, err := bolt.Open(filepath.Join(nodeDir, "fhir", "index.db"), 0, options)
	if err != nil {
		return 0, err
	}
	defer db.Close()
	err = db.View(func(tx *bolt.Tx) error {
		total = tx.Size() - int64(db.Stats().FreePageN*db.Info().PageSize)
		return nil
	})
	return total, err
}
