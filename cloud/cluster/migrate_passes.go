package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// runUpgradePasses waits on the leader until the upgrade is finished, and ends when no pass is left.
func (n *Node) runUpgradePasses(ctx context.Context) {
	for n.awaitTrustedTime(ctx) == nil {
		done, err := n.runDuePasses(ctx)
		if err != nil {
			n.Log.Warn("a pass over old records will be tried again", "err", err)
			_ = minute(ctx) // the loop's condition says when to end
			continue
		}
		if done {
			return
		}
		protocol.Pause(ctx, stewardTime)
	}
}

// runDuePasses lets no failing pass hold up the others.
func (n *Node) runDuePasses(ctx context.Context) (done bool, _ error) {
	status, err := n.upgradeStatus(ctx)
	if err != nil {
		return false, err
	}
	var failed []error
	for _, pass := range care.UpgradePasses(n.roster) {
		if slices.Contains(status.Passes, pass.Name) {
			failed = append(failed, n.runPass(ctx, pass))
		}
	}
	return !status.Unfinished, errors.Join(failed...)
}

func (n *Node) runPass(ctx context.Context, pass care.UpgradePass) error {
	refused, err := n.local.RunUpgradePass(ctx, pass)
	if err != nil {
		return err
	}
	if len(refused) > 0 {
		n.Log.Warn("a pass left records as they were; the audit log has the refusals", "pass", pass.Name, "count", len(refused))
	}
	return n.ledger.CompletePass(ctx, pass.Name)
}

// awaitedRecords asks each care.UpgradePass that is Awaited.
func (n *Node) awaitedRecords(ctx context.Context, passes []care.UpgradePass) (out []nodeapi.AwaitedPass, _ error) {
	for _, pass := range passes {
		if !pass.Awaited {
			continue
		}
		var items []care.UpgradeItem
		err := n.ledger.View(ctx, func(r protocol.Reader) (err error) {
			items, err = pass.Pending(n.local.Linked(r))
			return err
		})
		if err != nil {
			return nil, fmt.Errorf("list %s: %w", pass.Name, err)
		}
		awaited := nodeapi.AwaitedPass{Effect: pass.Effect}
		for _, item := range items {
			awaited.Items = append(awaited.Items, item.Note)
		}
		if len(items) > 0 {
			out = append(out, awaited)
		}
	}
	return out, nil
}
