package ledger

import (
	"context"
	"fmt"

	"xiangyi/protocol"
)

// Intake enters frames in groups. Raft writes what it has as soon as it gets the first entry, so frames that Enter checks
// and proposes in turn take two or more rounds, each with its messages and two fsyncs on every node. An Intake serves
// one goroutine.
type Intake struct {
	ledger *Ledger
	group  *frameGroup // nil: no frame waits for Flush
}

// frameGroup is commands that are proposed together. entered may be read once proposed is closed.
type frameGroup struct {
	commands [][]byte
	entered  []entered
	proposed chan struct{}
}

// NewIntake returns an Intake without frames.
func (l *Ledger) NewIntake() *Intake { return &Intake{ledger: l} }

// Enter is Ledger.Enter, but the frame gets its place in the log at the next Flush, which must follow.
func (in *Intake) Enter(raw []byte) (wait func(context.Context) (protocol.Receipt, error), err error) {
	return in.ledger.enterFrame(raw, in.add)
}

func (in *Intake) add(command []byte) func(context.Context) (verdict, error) {
	if in.group == nil {
		in.group = &frameGroup{proposed: make(chan struct{})}
	}
	g, n := in.group, len(in.group.commands)
	g.commands = append(g.commands, command)
	return func(ctx context.Context) (verdict, error) {
		select {
		case <-g.proposed:
			return g.entered[n].within(ctx)
		case <-ctx.Done():
			return nil, fmt.Errorf("%w: %w", protocol.ErrUnknown, ctx.Err())
		}
	}
}

// Flush proposes the frames that entered since the last call, in their order.
func (in *Intake) Flush() {
	g := in.group
	if g == nil {
		return
	}
	in.group = nil
	g.entered = make([]entered, len(g.commands))
	for i, command := range g.commands {
		g.entered[i] = in.ledger.apply(command)
	}
	close(g.proposed)
}
