package driver

import (
	"context"
	"errors"
	"io"
	"slices"
	"sync"
)

// maxConnections is how many connections of one listening port are served at a time.
const maxConnections = 16

// connections are those of a listening port, the longest idle first.
type connections struct {
	mu   sync.Mutex
	open []*connection
}

type connection struct {
	io.ReadWriteCloser
	among *connections
}

// add makes room by closing the connection that has been idle longest. Refusing the new one would let dead
// connections lock a monitor out.
func (s *connections) add(p io.ReadWriteCloser) *connection {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.open) == maxConnections {
		_ = s.open[0].ReadWriteCloser.Close()
		s.open = slices.Delete(s.open, 0, 1)
	}
	c := &connection{p, s}
	s.open = append(s.open, c)
	return c
}

// latest returns the connection that was last active, or nil.
func (s *connections) latest() *connection {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.open) == 0 {
		return nil
	}
	return s.open[len(s.open)-1]
}

func (c *connection) Read(b []byte) (int, error) {
	n, err := c.ReadWriteCloser.Read(b)
	s := c.among
	s.mu.Lock()
	defer s.mu.Unlock()
	if i := slices.Index(s.open, c); i >= 0 && n > 0 {
		s.open = append(slices.Delete(s.open, i, i+1), c)
	}
	return n, err
}

func (c *connection) Close() error {
	s := c.among
	s.mu.Lock()
	defer s.mu.Unlock()
	s.open = slices.DeleteFunc(s.open, func(other *connection) bool { return other == c })
	return c.ReadWriteCloser.Close()
}

// command writes to the connection that was last active: the others may be dead.
func (s *connections) command(ctx context.Context, b []byte) error {
	c := s.latest()
	if c == nil {
		return ErrNotOpen
	}
	defer context.AfterFunc(ctx, func() { _ = c.Close() })()
	_, err := c.Write(b)
	return err
}

// listen is Run for an instrument that connects to the station. Each connection has its own goroutine and decoder.
func (d *Driver) listen(ctx context.Context) error {
	ctx, stop := context.WithCancelCause(ctx)
	var served sync.WaitGroup
	defer served.Wait()
	defer stop(nil)
	d.mark(func(h *Health) { h.Condition = Waiting })
	mode := d.Modes[0]
	for pause := d.Pause; ctx.Err() == nil; {
		p, err := d.Open(ctx, d.Address, mode)
		if err != nil {
			if ctx.Err() != nil {
				break
			}
			d.mark(func(h *Health) { h.Condition = Unplugged })
			d.Log.Debug("port", "device", d.Device, "err", err)
			_ = rest(ctx, pause) // the loop ends with the context
			pause = min(2*pause, 30*d.Pause)
			continue
		}
		pause = d.Pause
		d.mark(func(h *Health) {
			if h.Condition == Unplugged {
				h.Condition = Waiting
			}
			h.Mode = mode.String()
			h.Opened++
		})
		c := d.connections.add(p)
		served.Go(func() {
			defer context.AfterFunc(ctx, func() { _ = c.Close() })() // a peer that does not read blocks its ACK
			var failed *stopped
			if errors.As(d.serve(ctx, c, mode), &failed) {
				stop(failed.err)
			}
		})
	}
	return context.Cause(ctx)
}
