package simulate

import (
	"context"

	"xiangyi/replication/frame"
)

// Programs of two releases live side by side, at stations and in the county; any process
// may start with the other one, which is an update or its being taken back. The later one knows
// another dictionary, another level of the ledger, a kind and some indexes (work.go), and says
// more in its messages.
//
// Beside that, a station may run the first release until it is upgraded. It keeps its incarnation across starts, so its
// restored or cloned disk forks the journal and mints IDs again.

// upgradeChance is the chance, in a thousand, that such a station is upgraded when it starts.
const upgradeChance = 60

// Release is what a program knows, as the county's ledger has it.
type Release struct {
	Level      int
	Dictionary uint32
}

// releaseOf gives the release of today, or the one after it.
func (w *world) releaseOf(later bool) Release {
	if later {
		return Release{w.Level + 1, laterDictionary}
	}
	return Release{w.Level, frame.Latest + 1}
}

const laterDictionary = frame.Latest + 2

// speaks puts behind a message what only a later release says.
func (r Release) speaks(message []byte) []byte {
	if r.Dictionary == laterDictionary {
		return append(message, "and the weather"...)
	}
	return message
}

func (n *node) release() Release { return n.releaseOf(n.later) }

// update brings the later release to one more node. When every node runs it, the county writes
// what that alone understands.
func (c *county) update() {
	for _, n := range c.nodes {
		if !n.up() {
			return
		}
		if !n.later {
			c.tell("%s is updated", n.name)
			n.die()
			n.later = true
			return
		}
	}
	if c.leader == nil || c.raised != 0 {
		return
	}
	c.tried = true
	if err := c.leader.replica.Raise(context.Background(), c.Level+1); err != nil {
		c.tell("the level is not raised: %v", err)
		return
	}
	if c.leader != nil {
		c.raised = c.leader.applied()
		c.tell("the level is raised at %d", c.raised)
		c.counts.Raised++
	}
}
