package cluster

import (
	"context"
	"sync"

	"xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/connect/traffic"
)

// runConsole does the leader's work for the integration console.
func (n *Node) runConsole(ctx context.Context) {
	config := n.inboxConfig()
	config.Engine = n.local
	var work sync.WaitGroup
	work.Go(func() { hospital.NewConsole(config).Run(ctx) })
	traffic.From(ctx).PublishQueues(ctx, n.local)
	work.Wait()
}
