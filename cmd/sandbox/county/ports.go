package county

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"strconv"
)

// Ports are taken from below the range out of which systems serve outgoing connections: a station that is down for a
// second must find its own port free when it comes back.
const (
	lowest  = 20000
	highest = 32000
)

// ports gives out ports that nobody listens on, each once.
type ports struct {
	next  int
	left  int
	tried map[int]bool
	err   error
}

func newPorts() *ports {
	return &ports{next: lowest + rand.IntN(highest-lowest), left: highest - lowest, tried: map[int]bool{}}
}

var errPorts = errors.New("no free port between 20000 and 32000")

// free gives a loopback address; after err is set it gives nothing more.
func (p *ports) free() Address {
	for ; p.left > 0; p.left-- {
		port := p.next
		if p.next++; p.next >= highest {
			p.next = lowest
		}
		if !p.tried[port] && quiet(port) {
			p.tried[port] = true
			return loopback(port)
		}
	}
	p.err = errPorts
	return ""
}

// holdControl binds the first free address for the control page. Otherwise a second sandbox would choose the same one
// while this one starts.
func (c *County) holdControl(choices ...Address) (err error) {
	for _, c.Plan.Control = range choices {
		if c.control, err = net.Listen("tcp", string(c.Plan.Control)); err == nil {
			break
		}
	}
	return err
}

func (c *County) releaseControl() {
	if c.control != nil {
		_ = c.control.Close() // the page may have closed it
	}
}

// ControlListener is bound to Plan.Control from Open until Close.
func (c *County) ControlListener() net.Listener { return c.control }

func loopback(port int) Address {
	return Address(net.JoinHostPort("127.0.0.1", strconv.Itoa(port)))
}

// quiet tells whether a port can be listened on.
func quiet(port int) bool {
	l, err := net.Listen("tcp", string(loopback(port)))
	if err != nil {
		return false
	}
	return l.Close() == nil
}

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

func (p *Plan) listeners() []Address {
	out := []Address{p.Control, p.Hospital.Addr, p.Hospital.Admin}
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
