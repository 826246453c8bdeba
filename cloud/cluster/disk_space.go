package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"xiangyi/cloud/gateway"
	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/nodes"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/host/web"
	"xiangyi/replication/store"
)

// Every node stores every write, so the leader admits routine writes by the fullest disk among the running nodes. The
// shares are those of a station, and the ones that xyctl doctor announces.
const (
	diskLow  = 0.15
	diskFull = 0.07

	// frameDelay also holds back the station's urgent lane, so it is short.
	frameDelay = 5 * time.Second
)

// diskReport is the request "disk", and its answer: the fullest disk that the leader knows.
type diskReport struct {
	Node string
	Free float64 // share of the disk
}

// disks holds the recent reports: every follower's on the leader, the leader's answer on a follower.
type disks struct {
	mu    sync.Mutex
	heard map[string]heardDisk
}

type heardDisk struct {
	free float64
	at   time.Time
}

func (d *disks) note(r diskReport, now time.Time) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.heard == nil {
		d.heard = map[string]heardDisk{}
	}
	d.heard[r.Node] = heardDisk{r.Free, now}
}

// fullest ignores nodes that went silent, so that stopping a full node lets the others go on.
func (d *disks) fullest(own diskReport, now time.Time) diskReport {
	d.mu.Lock()
	defer d.mu.Unlock()
	out := own
	for node, h := range d.heard {
		if node != own.Node && now.Sub(h.at) < stale && h.free < out.Free {
			out = diskReport{node, h.free}
		}
	}
	return out
}

// hostAt describes this machine, with the disk of a directory.
func (c *Config) hostAt(dir string) ops.Host {
	return ops.Host{
		Started:  c.Now(),
		Now:      c.Now,
		TLS:      c.TLS,
		Expiries: c.Expiries,
		Disk:     func() (uint64, uint64, error) { return c.Disk.Room(dir) },
		Volume:   func() (uint64, uint64, error) { return store.FreeSpace(dir) },
	}
}

// ownDisk counts a disk that cannot be measured as empty. The node's status reports that error.
func (n *Node) ownDisk() diskReport {
	free, total, err := n.host.Disk()
	if err != nil || total == 0 {
		return diskReport{n.Node(), 1}
	}
	return diskReport{n.Node(), float64(free) / float64(total)}
}

func (n *Node) fullestDisk() diskReport { return n.disks.fullest(n.ownDisk(), time.Now()) }

func (n *Node) isDiskFull() bool { return n.fullestDisk().Free < diskFull }

// answerDisk runs on the leader.
func (n *Node) answerDisk(request []byte) ([]byte, error) {
	var r diskReport
	if err := json.Unmarshal(request, &r); err != nil {
		return nil, fmt.Errorf("disk report of another node: %w", err)
	}
	n.disks.note(r, time.Now())
	return json.Marshal(n.fullestDisk())
}

// watchDisks reports this node's disk to the leader, and logs when routine writes stop and resume.
func (n *Node) watchDisks(ctx context.Context) error {
	for full := false; ; {
		if !n.ledger.IsLeader() {
			_ = n.reportDisk(ctx) // the next round repeats it
		}
		d := n.fullestDisk()
		switch {
		case d.Free < diskFull && !full:
			n.Log.Error("disk full: the county refuses routine writes", "on", d.Node, "freePercent", int(100*d.Free))
		case d.Free >= diskFull && full:
			n.Log.Info("the county takes routine writes again")
		}
		full = d.Free < diskFull
		if err := protocol.Pause(ctx, protocol.UntilTick(censusTime)); err != nil {
			return err
		}
	}
}

func (n *Node) reportDisk(ctx context.Context) error {
	raw, err := json.Marshal(n.ownDisk())
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, censusTime)
	defer cancel()
	if raw, err = n.gate.Ask(ctx, "disk", raw); err != nil {
		return err
	}
	var fullest diskReport
	if err := json.Unmarshal(raw, &fullest); err != nil {
		return err
	}
	n.disks.note(fullest, time.Now())
	return nil
}

// routine reports whether an order can wait for disk space. The system's own orders cannot: they finish work that was
// admitted, and one that waited would hold up the urgent reactions and deliveries behind it.
func routine(o *protocol.Order) bool {
	if o.Always || o.Lane == protocol.Urgent || o.Actor.Role == care.System {
		return false
	}
	return !slices.Contains(neverPostponed, o.Action)
}

var neverPostponed = []protocol.ActionName{
	"identity.set-password", "identity.begin-factor", "identity.confirm-factor", // a sign-in may demand them
	"identity.suspend-staff", "stations.revoke", // they stop an intruder
	nodes.Add, nodes.Remove, nodes.Replace, // a full node can be replaced
}

// guardedLedger is the engines' store. It refuses routine orders while a disk is full; views are notes, and pass.
type guardedLedger struct {
	*ledger.Ledger
	full func() bool
}

// Do refuses inside the transaction, so that a follower still forwards and a repeated order gets its first answer.
func (g guardedLedger) Do(ctx context.Context, o protocol.Order, act func(protocol.Tx) error) (protocol.Change, error) {
	if routine(&o) && g.full() {
		act = func(protocol.Tx) error { return protocol.ErrSpace }
	}
	return g.Ledger.Do(ctx, o, act)
}

// postponed answers a station's routine frame while a disk is full. It is nil when the frame may enter.
func (n *Node) postponed(f *protocol.Frame) gateway.Wait {
	if f.Lane == protocol.Urgent || !n.isDiskFull() {
		return nil
	}
	return func(context.Context) ([]byte, error) {
		r, err := n.ledger.Postpone(f, frameDelay)
		if err != nil {
			return nil, err
		}
		return protocol.AppendReceipt(nil, &r), nil
	}
}

// diskWarning heads the portal's pages: the operators' while space is low, everybody's once saves are refused.
func (n *Node) diskWarning(who web.Session) *screen.Notice {
	switch free := n.fullestDisk().Free; {
	case free < diskFull && !who.IsVisitor():
		return nodes.DiskFullNotice()
	case free < diskLow && who.Actor.Role == care.Operator:
		return nodes.DiskLowNotice()
	}
	return nil
}
