package storm

import (
	"context"
	"errors"
	"fmt"
	"syscall"
	"time"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol"
)

// Upgrade brings a county from an earlier program to this one, node by node, while its
// stations send. Operators leave the leader to the end; here it goes first, so that nodes
// of both programs lead while the other follows.
func Upgrade(ctx context.Context, o Options, report scripted.Report) (err error) {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Minute)
	defer cancel()
	w := &weather{Options: o, report: report}
	if err := w.report.Step("three nodes begin with the earlier program", func() (string, error) { return w.begin(ctx) }); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, w.group.Close()) }()
	stop, join := w.blow(ctx)
	err = w.upgrade(ctx)
	close(stop)
	if err = errors.Join(err, join()); err != nil {
		return err
	}
	return w.judge(ctx)
}

func (w *weather) upgrade(ctx context.Context) error {
	steps := []struct {
		name   string
		strike func(*weather, context.Context, *testcluster.Node) error
	}{
		{"the node that leads is upgraded", (*weather).renew},
		{"and the next one", (*weather).renew},
		{"a newer node leads an older one", (*weather).yield},
		{"the last one is upgraded", (*weather).renewLast},
	}
	for _, s := range steps {
		if err := w.report.Step(s.name, func() (string, error) { return w.one(ctx, fault{s.name, s.strike}) }); err != nil {
			return err
		}
	}
	return w.report.Step("the operator finishes the upgrade", func() (string, error) { return w.level(ctx) })
}

// renew upgrades a node, or if it was another that has not been.
func (w *weather) renew(ctx context.Context, n *testcluster.Node) error {
	if n.Program == w.Program {
		return w.renewLast(ctx, n)
	}
	n.Signal(syscall.SIGTERM)
	select {
	case <-n.Ended():
	case <-ctx.Done():
		return fmt.Errorf("%s does not end: %w", n.Name, ctx.Err())
	}
	n.Program = w.Program
	if err := n.Start(); err != nil {
		return err
	}
	return n.Ready(ctx)
}

func (w *weather) renewLast(ctx context.Context, _ *testcluster.Node) error {
	for _, n := range w.group.Nodes {
		if n.Program != w.Program {
			return w.renew(ctx, n)
		}
	}
	return nil
}

// yield has an older node that leads begin anew, until a newer one does.
func (w *weather) yield(ctx context.Context, n *testcluster.Node) (err error) {
	for n.Program != w.Program {
		n.Kill()
		if n, err = w.group.Leader(ctx); err != nil {
			return err
		}
	}
	for _, old := range w.group.Nodes {
		if !old.Running() {
			if err := old.Start(); err != nil {
				return err
			}
			return old.Ready(ctx)
		}
	}
	return nil
}

// level finishes the upgrade as soon as the leader has heard all nodes, and waits until the ledger has the newest level.
func (w *weather) level(ctx context.Context) (string, error) {
	finish := "/upgrade/finish?leave=" // these stations only send, and report no level
	for _, site := range testcluster.Sites(w.Stations + racing) {
		finish += string(site) + ","
	}
	for {
		_, refused := formclient.Tell[formclient.Told](ctx, w.group.Nodes[0].Door, finish, nil)
		list, err := formclient.Ask[struct{ Level int }](ctx, w.group.Nodes[0].Door, "/nodes")
		if err == nil && list.Level >= protocol.SupportedLevel() {
			return fmt.Sprintf("level %d", list.Level), nil
		}
		if err := protocol.Pause(ctx, 200*time.Millisecond); err != nil {
			return "", fmt.Errorf("all nodes are upgraded and the level is still %d: %w", list.Level, errors.Join(refused, err))
		}
	}
}
