package county

import (
	"context"
	"fmt"
	"time"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
)

// progress is what Seeded reads of a node's or station's status.
type progress struct {
	Leader, Seeding bool
	Last            protocol.Cursor // of a node
	Position        protocol.Cursor // of a station
	Equal           bool            // its digest is the county's, so its first load is complete
	Refused         any             // a string if the county has shut this station out
}

// Seeded waits until the leader has written the county's first records, every node and station has them, and the
// regulator, if there is one, has subscribed.
func (c *County) Seeded(ctx context.Context) error {
	var mark protocol.Cursor
	err := await(ctx, "the leader", func() bool {
		for _, n := range c.Plan.Nodes {
			if p := progressOf(ctx, n.Ops); p.Leader && !p.Seeding {
				mark = p.Last
			}
		}
		return mark > 0
	})
	for _, n := range c.Plan.Nodes {
		if err == nil {
			err = await(ctx, n.ID, func() bool { return progressOf(ctx, n.Ops).Last >= mark })
		}
	}
	for _, s := range c.Plan.Stations {
		if err == nil {
			err = await(ctx, s.Site, func() bool {
				p := progressOf(ctx, s.Ops)
				return p.Position >= mark && p.Equal || p.Refused != nil
			})
		}
	}
	if err != nil {
		return err
	}
	return c.awaitRegulator(ctx)
}

func await(ctx context.Context, who Name, done func() bool) error {
	for !done() {
		if err := protocol.Pause(ctx, 200*time.Millisecond); err != nil {
			return fmt.Errorf("the first records have not reached %s (see its log, or raise --wait): %w", who, err)
		}
	}
	return nil
}

// progressOf is zero for a process that does not answer.
func progressOf(ctx context.Context, ops Address) progress {
	p, err := formclient.Ask[progress](ctx, string(ops), "/status")
	if err != nil {
		return progress{}
	}
	return p
}
