package station

import (
	"context"
	"io"
	"sync/atomic"

	"xiangyi/devices/port"
	"xiangyi/protocol/care/service/operations/equipment"
)

// plugged is an instrument of the kiosk. Its line is opened when it is needed, and
// anew after a fault. It is for one goroutine.
type plugged[D interface {
	comparable
	io.Closer
}] struct {
	addr   string
	mode   port.Mode
	over   func(io.ReadWriteCloser) D
	broke  func(error) bool // tells a fault of the line from what the instrument says
	open   D
	silent atomic.Bool // it did not answer last time; for anybody
	heard  atomic.Bool // it has answered since the start, or since its last fault
}

// state may be called from any goroutine.
func (p *plugged[D]) state() (faults []equipment.Fault, unconfirmed equipment.Fault) {
	switch {
	case p.silent.Load():
		return []equipment.Fault{equipment.Offline}, ""
	case !p.heard.Load():
		return nil, equipment.NeverHeard
	}
	return nil, ""
}

// with does something with the open instrument.
func (p *plugged[D]) with(ctx context.Context, do func(D) error) error {
	var none D
	if p.open == none {
		conn, err := port.Open(ctx, p.addr, p.mode)
		if err != nil {
			p.silent.Store(ctx.Err() == nil)
			p.heard.Store(false)
			return err
		}
		p.open = p.over(conn)
	}
	err := do(p.open)
	fault := err != nil && ctx.Err() == nil && p.broke(err)
	p.silent.Store(fault)
	if ctx.Err() == nil {
		p.heard.Store(!fault)
	}
	if fault {
		_ = p.Close() // it is broken
	}
	return err
}

// Close ends the line until it is needed again.
func (p *plugged[D]) Close() error {
	var none D
	if p.open == none {
		return nil
	}
	d := p.open
	p.open = none
	return d.Close()
}
