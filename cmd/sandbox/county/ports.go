package county

import (
	"fmt"
	"net"

	"xiangyi/cmd/sandbox/county/loopback"
)

// ports gives a plan the addresses of one block.
type ports struct {
	block *loopback.Block
	err   error // set once the block is used up
}

// reservePorts holds a block until Close. The county's processes bind their ports only after the sample data is
// written, and a second sandbox must not choose the same ones meanwhile.
func (c *County) reservePorts() (_ *ports, err error) {
	c.block, err = loopback.Reserve()
	return &ports{block: c.block}, err
}

func (p *ports) free() Address {
	address, err := p.block.Next()
	p.err = err
	return Address(address)
}

// holdControl binds the first free address for the control page. Otherwise a second sandbox would choose the same one
// while this one starts.
func (c *County) holdControl(choices ...Address) (err error) {
	for _, a := range choices {
		c.control, err = net.Listen("tcp", string(a))
		if err == nil {
			c.Plan.Control = Address(c.control.Addr().String())
			return nil
		}
	}
	return err
}

func (c *County) releasePorts() {
	if c.block != nil {
		_ = c.block.Close()
	}
	if c.control != nil {
		_ = c.control.Close() // the page may have closed it
	}
}

// ControlListener is bound to Plan.Control from Open until Close.
func (c *County) ControlListener() net.Listener { return c.control }

func onLoopback(port int) Address { return Address(loopback.Address(port)) }

// checkFree finds out before anything is started that an address of an earlier plan was taken meanwhile.
func (p *Plan) checkFree() error {
	for _, a := range p.listeners() {
		l, err := net.Listen("tcp", string(a))
		if err != nil {
			return fmt.Errorf("address %s of the kept county is taken: end what uses it, or start without --keep: %w", a, err)
		}
		_ = l.Close()
	}
	return nil
}

// listeners are the addresses that configurations name, so all but the control page's.
func (p *Plan) listeners() []Address {
	out := []Address{p.Hospital.Addr, p.Hospital.Admin}
	if p.Provider.Addr != "" {
		out = append(out, p.Provider.Addr)
	}
	if p.Cashier != "" {
		out = append(out, p.Cashier)
		for _, n := range p.Nodes {
			out = append(out, n.Pay)
		}
	}
	if p.FHIRHook != "" {
		out = append(out, p.FHIRHook)
	}
	if p.Province != "" {
		out = append(out, p.Province)
	}
	if p.WeChat != "" {
		out = append(out, p.WeChat)
	}
	for _, n := range p.Nodes {
		out = append(out, n.Raft, n.Stations, n.Routes, n.Portal, n.Ops, n.HL7)
		if n.Phone != "" {
			out = append(out, n.Phone)
		}
		if n.Calls != "" {
			out = append(out, n.Calls)
		}
		if n.FHIR != "" {
			out = append(out, n.FHIR)
		}
		if n.TV != "" {
			out = append(out, n.TV)
		}
		if n.Others != "" {
			out = append(out, n.Others)
		}
	}
	for _, s := range p.Stations {
		out = append(out, s.Kiosk, s.Desk, s.Ops, s.MQTT, s.Line.Near, s.Line.Admin, s.Reader.Addr, s.Reader.Admin,
			s.People.Finger, s.People.Face, s.People.Admin,
			s.Paper.Slips, s.Paper.Pages, s.Paper.Admin)
		for _, t := range s.Tools {
			out = append(out, t.Admin)
		}
	}
	return out
}
