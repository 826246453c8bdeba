package cluster

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"xiangyi/cloud/connect/regulator"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

func (n *Node) pushers() (out []*regulator.Pusher) {
	for _, p := range n.Pushes {
		out = append(out, &regulator.Pusher{Push: p, Engine: n.local, Store: n.ledger, Now: n.Now, Dir: n.Dir, Unsynced: n.unsynced})
	}
	return out
}

// schedulePushes runs while this node leads.
func (n *Node) schedulePushes(ctx context.Context) {
	var work sync.WaitGroup
	for _, p := range n.pushers() {
		work.Go(func() { p.Schedule(ctx, n.Log) })
	}
	work.Wait()
}

// unsynced is a subscribers.Unsynced. In a period that is still running, a station may lag by three health reports.
func (n *Node) unsynced(ctx context.Context, in subscribers.Wanted) (out []protocol.Site, err error) {
	err = n.ledger.View(ctx, func(r protocol.Reader) error {
		_, to, _ := in.Span(r.Now()) // the view refuses a bad one
		if to.After(r.Now()) {
			to = r.Now().Add(-15 * time.Minute)
		}
		through, err := n.syncedThrough(r)
		if err != nil {
			return err
		}
		for _, site := range slices.Sorted(maps.Keys(through)) {
			a, err := care.ReadOrNone(r, care.AdmissionKind, care.AdmissionRef(site).ID)
			if err != nil {
				return err
			}
			joinedLater := through[site].IsZero() && a.At.After(to)
			if through[site].Before(to) && !joinedLater {
				out = append(out, site)
			}
		}
		return nil
	})
	return out, err
}
