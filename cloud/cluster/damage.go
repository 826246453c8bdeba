package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/operations/nodes"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/host/web"
	"xiangyi/replication/store"
)

// wholeStore is the ledger as pages read it. While a damaged node is refilled, a missing record proves nothing.
type wholeStore struct{ guardedLedger }

var errRefilling = fmt.Errorf("this node is being refilled: %w", store.ErrDamaged)

// View implements protocol.Store.
func (s wholeStore) View(ctx context.Context, look func(protocol.Reader) error) error {
	if s.Incomplete() {
		return errRefilling
	}
	return s.guardedLedger.View(ctx, look)
}

// finishRefill lets the ledger delete its damaged store once the census has found this node equal to another.
func (n *Node) finishRefill(ctx context.Context) error {
	for {
		if err := protocol.Pause(ctx, protocol.UntilTick(time.Second)); err != nil {
			return err
		}
		if !n.agreed.Load() {
			continue
		}
		if err := n.ledger.FinishRefill(ctx); err != nil && ctx.Err() == nil {
			n.Log.Error("the refill is not verified yet", "err", err)
		}
	}
}

// warning is the portal's banner.
func (n *Node) warning(who web.Session) *screen.Notice {
	if notice := n.diskWarning(who); notice != nil || who.Actor.Role != care.Operator {
		return notice
	}
	if n.showsPaused(context.Background()) {
		return nodes.PausedNotice()
	}
	if n.timeInDoubt() {
		return nodes.ClockNotice()
	}
	if n.anyNodeDown() {
		return fleet.NodeNotice()
	}
	if n.ledger.Health().State != "" || len(n.hearsay.damaged(n.Now())) > 0 {
		return nodes.DamageNotice()
	}
	return nil
}

// damaged knows of other nodes only on the leader.
func (h *hearsay) damaged(now time.Time) map[string]store.HealthState {
	out := map[string]store.HealthState{}
	for _, name := range h.names() {
		if w := h.of(name, now); w != nil && w.Storage != "" {
			out[name] = w.Storage
		}
	}
	return out
}

const damagedPage = "县中心的硬盘损坏或没有挂载，记录暂时读不出来，正在等待运维人员恢复。村卫生站可以照常看诊。 / " +
	"The county's disk is damaged or missing, and its records cannot be read until an operator restores them. " +
	"Stations go on working."

// ServeDamaged stands in for a lone node whose records are damaged, until the context ends. It tells operators what
// happened and which backup to recover from, and touches neither records nor backups.
func ServeDamaged(ctx context.Context, c Config, damage *ledger.DamageError) error {
	status := nodeapi.Status{
		Node:     c.Node,
		Storage:  store.Health{State: store.Damaged, Since: c.Now(), Detail: damage.Cause.Error()},
		Recovery: &nodeapi.Recovery{BadCurrent: errors.Is(damage, ledger.ErrCurrent)},
	}
	if errors.Is(damage, ErrDataMissing) {
		status.Storage.Missing = c.Now()
	}
	var err error
	if status.Recovery.Backup, status.Recovery.Until, err = c.Backups.NewestProven(ctx); err != nil {
		c.Log.Error("the backups cannot be listed", "err", err)
	}
	c.Log.Error("this node serves nothing until it is recovered with xyctl recover", "in", status.Recovery.Backup, "err", damage)
	host := c.hostAt(nearestExisting(c.Dir))
	door := ops.Door{
		Log:   c.Log,
		Ready: func() error { return damage },
		Status: func(context.Context) (_ any, err error) {
			now := status
			now.Machine, err = host.Machine()
			return now, err
		},
		Measure: func(_ context.Context, m *ops.Metrics) error {
			status.Storage.Measure(m.Gauge)
			return nil
		},
	}
	opsAt, err := web.Listen(c.Ops, nil, web.County)
	if err != nil {
		return err
	}
	pagesAt, err := web.Listen(c.Portal, cmp.Or(c.Pages, c.Browsers, c.TLS), web.County)
	if err != nil {
		return errors.Join(err, opsAt.Close())
	}
	page := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, damagedPage, http.StatusServiceUnavailable)
	})
	commands := door.Handler()
	commands.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, "this node's records are damaged, and it takes no commands: run xyctl doctor", http.StatusServiceUnavailable)
	})
	ctx, cancel := context.WithCancel(ctx)
	ended := make(chan error, 2)
	go func() { ended <- web.Serve(opsAt, commands, grace)(ctx) }()
	go func() { ended <- web.Serve(pagesAt, page, grace)(ctx) }()
	err = <-ended
	cancel()
	<-ended
	return err
}
