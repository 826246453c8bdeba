// Package port opens the lines on which instruments speak: a serial device, or
// TCP for those behind a converter. It knows nothing of what is said.
package port

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.bug.st/serial"
)

// Parity of a character.
type Parity string

// The parities; empty is None.
const (
	None Parity = "N"
	Odd  Parity = "O"
	Even Parity = "E"
)

// Mode is how characters are sent. A TCP line has none.
type Mode struct {
	Baud     int    `json:"baud"`     // bit/s; 0 is 9600
	DataBits int    `json:"dataBits"` // 5 to 8; 0 is 8
	Parity   Parity `json:"parity"`
	StopBits int    `json:"stopBits"` // 1 or 2; 0 is 1
}

// String is the mode as people write it: 9600 8N1.
func (m Mode) String() string {
	m = m.whole()
	return fmt.Sprintf("%d %d%s%d", m.Baud, m.DataBits, m.Parity, m.StopBits)
}

func (m Mode) whole() Mode {
	if m.Baud == 0 {
		m.Baud = 9600
	}
	if m.DataBits == 0 {
		m.DataBits = 8
	}
	if m.Parity == "" {
		m.Parity = None
	}
	if m.StopBits == 0 {
		m.StopBits = 1
	}
	return m
}

// Byte is how long one byte takes.
func (m Mode) Byte() time.Duration {
	m = m.whole()
	bits := 1 + m.DataBits + m.StopBits
	if m.Parity != None {
		bits++
	}
	return time.Duration(bits) * time.Second / time.Duration(m.Baud)
}

// Check says what no serial port can do.
func (m Mode) Check() error {
	m = m.whole()
	switch {
	case m.Baud < 0:
		return fmt.Errorf("a speed of %d bit/s", m.Baud)
	case m.DataBits < 5 || m.DataBits > 8:
		return fmt.Errorf("no %d data bits", m.DataBits)
	case !slices.Contains([]Parity{None, Odd, Even}, m.Parity):
		return fmt.Errorf("no parity %q", m.Parity)
	case m.StopBits != 1 && m.StopBits != 2:
		return fmt.Errorf("no %d stop bits", m.StopBits)
	}
	return nil
}

const dialTime = 5 * time.Second

// Open opens an address once.
func Open(ctx context.Context, address string, m Mode) (io.ReadWriteCloser, error) {
	var o Opener
	defer o.leave()
	return o.Open(ctx, address, m)
}

// Opener opens one address again and again.
type Opener struct {
	door net.Listener // at which an instrument calls; nil before
}

// Open opens an address: host:port with or without tcp: before it, listen:host:port for an instrument that
// calls by itself (each Open accepts one connection; behind commas stand the addresses from which it may,
// at least one, and nobody else is heard), run:/path/of/program and its arguments for one
// behind a maker's program, or the path of a serial device, with @ and its speed
// where that is another than the mode's. A path that is a link is followed anew each
// time, so /dev/serial/by-id finds a device again that was plugged in elsewhere. The
// input that waited is thrown away.
//
// Where an instrument calls, it may call anew while nobody opens: it waits, until the
// first context ends.
//
// Close may be called from any goroutine and ends a Read that waits.
func (o *Opener) Open(ctx context.Context, address string, m Mode) (io.ReadWriteCloser, error) {
	if host, is := Dials(address); is {
		d := net.Dialer{Timeout: dialTime}
		conn, err := d.DialContext(ctx, "tcp", host)
		if err != nil {
			return nil, fmt.Errorf("open port: %w", err)
		}
		return conn, nil
	}
	if host, is := strings.CutPrefix(address, "listen:"); is {
		return o.accept(ctx, host)
	}
	if line, is := strings.CutPrefix(address, "run:"); is {
		return run(line)
	}
	address, m = speed(address, m)
	p, err := open(address, m.whole())
	if err != nil {
		return nil, fmt.Errorf("open port %s at %v: %w", address, m, err)
	}
	return p, nil
}

// speed takes the speed off an address that names one.
func speed(address string, m Mode) (string, Mode) {
	if path, text, named := strings.Cut(address, "@"); named {
		if baud, err := strconv.Atoi(text); err == nil && baud > 0 {
			m.Baud = baud
			return path, m
		}
	}
	return address, m
}

// Calls reports whether the instrument at an address calls by itself, so that no line is
// open while it has nothing to say.
func Calls(address string) bool { return strings.HasPrefix(address, "listen:") }

// CheckSources refuses the address of an instrument that calls unless it says from where. Such instruments have no secret.
func CheckSources(address string) error {
	if !Calls(address) {
		return nil
	}
	_, list, _ := strings.Cut(address, ",")
	for source := range strings.SplitSeq(list, ",") {
		if _, err := netip.ParseAddr(source); err != nil {
			return errNoSource
		}
	}
	return nil
}

var errNoSource = errors.New("needs the device's own IP address after a comma, as in listen:192.0.2.10:2575,192.0.2.31")

// accept waits until an instrument calls.
func (o *Opener) accept(ctx context.Context, host string) (io.ReadWriteCloser, error) {
	if err := CheckSources("listen:" + host); err != nil {
		return nil, fmt.Errorf("open port: %w", err)
	}
	host, list, _ := strings.Cut(host, ",")
	if o.door == nil {
		var c net.ListenConfig
		l, err := c.Listen(ctx, "tcp", host)
		if err != nil {
			return nil, fmt.Errorf("open port: %w", err)
		}
		o.door = l
		context.AfterFunc(ctx, func() { l.Close() })
	}
	for {
		conn, err := o.door.Accept()
		if err != nil {
			o.leave()
			return nil, fmt.Errorf("open port: %w", err)
		}
		if slices.Contains(strings.Split(list, ","), caller(conn)) {
			return conn, nil
		}
		_ = conn.Close()
	}
}

func caller(conn net.Conn) string {
	if at, ok := conn.RemoteAddr().(*net.TCPAddr); ok {
		return at.AddrPort().Addr().Unmap().String()
	}
	return ""
}

func (o *Opener) leave() {
	if o.door != nil {
		o.door.Close()
		o.door = nil
	}
}

// line is an open serial device and the lock on it.
type line struct {
	serial.Port
	lock io.Closer
}

func open(path string, m Mode) (io.ReadWriteCloser, error) {
	if err := m.Check(); err != nil {
		return nil, err
	}
	parity := map[Parity]serial.Parity{None: serial.NoParity, Odd: serial.OddParity, Even: serial.EvenParity}
	stop := map[int]serial.StopBits{1: serial.OneStopBit, 2: serial.TwoStopBits}
	mode := &serial.Mode{BaudRate: m.Baud, DataBits: m.DataBits, Parity: parity[m.Parity], StopBits: stop[m.StopBits]}
	lock, err := acquire(path)
	if err != nil {
		return nil, err
	}
	p, err := serial.Open(path, mode)
	if err != nil {
		_ = lock.Close() // nothing was written through it
		return nil, err
	}
	if err := p.ResetInputBuffer(); err != nil {
		_, _ = p.Close(), lock.Close() // the first error is the one to tell
		return nil, err
	}
	return &line{p, lock}, nil
}

// Close implements io.Closer. It may be called twice.
func (l *line) Close() error {
	err := l.Port.Close()
	_ = l.lock.Close() // nothing was written through it
	return err
}
