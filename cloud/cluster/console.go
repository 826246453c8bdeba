package cluster

import (
	"context"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/connect/traffic"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
)

// consoleState implements delivery.Node: what the integration console shows from outside the ledger.
type consoleState struct {
	node     *Node
	recorder *traffic.Recorder
	heard    atomic.Pointer[[]delivery.Queue] // from the leader, on a follower
}

// openConsole needs the engines, which share the roster's slice.
func (n *Node) openConsole() {
	n.console.node, n.console.recorder = n, traffic.New(n.engine, n.ledger, n.Now, n.Log)
	n.console.recorder.Bodies = &traffic.Bodies{
		Dir:  filepath.Join(n.Dir, "messages"),
		Node: n.Node(),
		Keys: n.keys,
		Rand: n.Rand,
	}
	first := &n.roster[0]
	first.Contributes = append(slices.Clip(first.Contributes), care.HostState[delivery.Node]{Value: &n.console})
}

func (c *consoleState) Gauges() []delivery.Queue {
	if c.node.ledger.IsLeader() {
		return c.recorder.Gauges()
	}
	if heard := c.heard.Load(); heard != nil {
		return *heard
	}
	return nil
}

// gaugesAnswer is the leader's answer to "gauges".
type gaugesAnswer struct{ Queues []delivery.Queue }

// followGauges asks the leader in the background, so that no page waits for it.
func (c *consoleState) followGauges(ctx context.Context) error {
	for protocol.Pause(ctx, protocol.UntilTick(censusTime)) == nil {
		var answer gaugesAnswer
		if !c.node.ledger.IsLeader() && c.ask(ctx, "gauges", nil, &answer) == nil {
			c.heard.Store(&answer.Queues)
		} else {
			c.heard.Store(nil)
		}
	}
	return ctx.Err()
}

func (c *consoleState) ask(ctx context.Context, what string, request []byte, answer any) error {
	ctx, cancel := context.WithTimeout(ctx, censusTime)
	defer cancel()
	raw, err := c.node.gate.Ask(ctx, what, request)
	if err != nil {
		return err
	}
	return protocol.Decode(raw, answer)
}

// Body reads only this node's disk, since a page never waits for the network.
func (c *consoleState) Body(node string, id care.ID) (delivery.Content, error) {
	if node != c.node.Node() {
		return delivery.Content{}, delivery.ErrOtherNode
	}
	return c.recorder.Bodies.Read(id)
}

// sweepBodies deletes expired and erased content, a minute after the start and then hourly.
func (c *consoleState) sweepBodies(ctx context.Context) error {
	erasedAt := func(person care.ID) (time.Time, error) {
		input, err := protocol.Encode(care.AboutPerson{Person: person})
		if err != nil {
			return time.Time{}, err
		}
		shown, err := c.node.engine.Show(ctx, care.Request{Actor: care.Machine("connect"), Name: care.ErasedView, Input: input})
		at, _ := shown.(time.Time)
		return at, err
	}
	for pause := time.Minute; protocol.Pause(ctx, pause) == nil; pause = time.Hour {
		if err := c.recorder.Bodies.Sweep(c.node.Now(), erasedAt); err != nil && ctx.Err() == nil {
			c.node.Log.Warn("old message content could not be deleted", "err", err)
		}
	}
	return ctx.Err()
}

const (
	// totalsPause lies between two rounds of followTotals. In a county's busiest hour, eight visits arrive within it.
	totalsPause = 30 * time.Second
	// totalsRenewal is the longest time between two rounds, since the engine drops a value that is unused for 20 minutes.
	totalsRenewal = 10 * time.Minute
)

// followTotals keeps 上传核对 prepared, on every node since each serves the page. It rests ten times as long as it works.
func (c *consoleState) followTotals(ctx context.Context) error {
	var followed protocol.Cursor
	var prepared time.Time
	for pause := time.Duration(0); protocol.Pause(ctx, pause) == nil; {
		began, last := time.Now(), c.node.ledger.Last()
		if last != followed || began.Sub(prepared) >= totalsRenewal {
			followed, prepared = last, began
			if err := delivery.PrepareTotals(ctx, c.node.engine, c.node.Now()); err != nil {
				c.node.Log.Debug("the upload totals are not prepared", "err", err) // their page reports it
			}
		}
		pause = max(totalsPause, 10*time.Since(began))
	}
	return ctx.Err()
}

// runConsole does the leader's work for the integration console.
func (n *Node) runConsole(ctx context.Context) {
	config := n.inboxConfig()
	config.Engine = n.local
	var work sync.WaitGroup
	work.Go(func() { hospital.NewConsole(config).Run(ctx) })
	traffic.From(ctx).PublishQueues(ctx, n.local)
	work.Wait()
}
