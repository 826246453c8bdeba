package hospital

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/cloud/connect/traffic"
	"xiangyi/protocol/codec/hl7"
)

// caller is one MLLP connection on which one message waits for its answer.
// After any doubt it is closed: an answer that comes late must not be taken
// for another message's.
type caller struct {
	addr     string
	tls      *tls.Config
	timeout  time.Duration
	conn     net.Conn
	in       *bufio.Scanner
	response []byte // the last frame read, for the message log
	previous string // control ID of the last message sent

	transport Transport // replaces the connection
	profiles  *profile.Set
	log       *slog.Logger
}

// dialTimeout bounds how long a hospital may be looked for.
const dialTimeout = 5 * time.Second

// reach makes sure that there is a connection that is not known to be dead.
func (c *caller) reach(ctx context.Context) error {
	if c.transport != nil {
		return c.transport.Reach(ctx)
	}
	if c.conn != nil && !c.alive() {
		c.close()
	}
	if c.conn != nil {
		return nil
	}
	ctx, done := context.WithTimeout(ctx, dialTimeout)
	defer done()
	conn, err := c.dial(ctx)
	if err != nil {
		return fmt.Errorf("call hospital: %w", err)
	}
	c.conn, c.in = conn, hl7.NewScanner(conn)
	return nil
}

func (c *caller) dial(ctx context.Context) (net.Conn, error) {
	if c.tls == nil {
		return new(net.Dialer).DialContext(ctx, "tcp", c.addr)
	}
	began := time.Now()
	conn, err := (&tls.Dialer{Config: c.tls}).DialContext(ctx, "tcp", c.addr)
	if err != nil {
		return nil, err
	}
	// In TLS 1.3 the other side judges our certificate when the handshake is over for us. A message must not go before, or nobody could
	// tell whether it was taken. The word takes half of what the handshake took.
	if err := silent(conn, time.Since(began)+judged); err != nil {
		_ = conn.Close()
		return nil, err
	}
	return conn, nil
}

// judged is what the other side gets for its judgement, beside the way of it.
const judged = 50 * time.Millisecond

// alive looks whether the other end hung up while nothing was said: a message
// on such a line would be lost, and asked about for nothing. Bytes that nobody
// asked for are as bad.
func (c *caller) alive() bool { return silent(c.conn, time.Millisecond) == nil }

// silent waits for a while, and gives what ended a connection meanwhile, or that something was said.
func silent(conn net.Conn, wait time.Duration) error {
	if err := conn.SetReadDeadline(time.Now().Add(wait)); err != nil {
		return err
	}
	switch n, err := conn.Read(make([]byte, 1)); {
	case n > 0:
		return errors.New("it says something that nobody asked for")
	case errors.Is(err, os.ErrDeadlineExceeded):
		return nil
	default:
		return err
	}
}

// callMLLP sends a message and gives its answer. ErrAway means that nothing was
// sent; any other error that it may have been.
func (c *caller) callMLLP(ctx context.Context, m *hl7.Message) (*hl7.Message, error) {
	b, err := m.Encode()
	if err != nil {
		return nil, fmt.Errorf("write message: %w", err)
	}
	if c.conn == nil {
		if err := c.reach(ctx); err != nil {
			return nil, fmt.Errorf("%w: %w", connect.ErrAway, err)
		}
	}
	c.response = nil
	answer, err := c.exchange(ctx, b, m.ControlID())
	c.previous = m.ControlID()
	traffic.Capture(ctx, traffic.Wire{Type: outcome(m, nil).Type, ControlID: m.ControlID(), Request: b, Response: c.response})
	if err != nil {
		c.close()
		return nil, fmt.Errorf("%w: %w", connect.ErrLost, err)
	}
	return answer, nil
}

// exchange waits beyond a receipt (CA) for the result, and returns the receipt only if none follows.
func (c *caller) exchange(ctx context.Context, b []byte, id string) (*hl7.Message, error) {
	if err := c.conn.SetDeadline(time.Now().Add(c.timeout)); err != nil {
		return nil, err
	}
	conn := c.conn
	stop := context.AfterFunc(ctx, func() { _ = conn.SetDeadline(time.Unix(1, 0)) })
	defer stop()
	if _, err := c.conn.Write(hl7.FrameMLLP(b)); err != nil {
		return nil, err
	}
	answer, err := c.answerTo(id)
	if err != nil || !onlyReceipt(answer) {
		return answer, err
	}
	for result, err := c.answerTo(id); err == nil; result, err = c.answerTo(id) {
		if !onlyReceipt(result) {
			return result, nil
		}
	}
	c.close() // the result may still come, and must not answer the next message
	return answer, nil
}

// answerTo skips repeats of the previous answer, until the connection's deadline.
func (c *caller) answerTo(id string) (*hl7.Message, error) {
	for c.in.Scan() {
		c.response = bytes.Clone(c.in.Bytes())
		answer, err := c.profiles.Sender(c.in.Bytes()).Decode(c.in.Bytes())
		if err != nil {
			return nil, err
		}
		switch got := answer.First("MSA").Text(2); {
		case got == id:
			return answer, nil
		case got == "" || got != c.previous:
			return nil, fmt.Errorf("answer is to message %q, not to this one", got)
		}
	}
	return nil, fmt.Errorf("connection ended before the answer: %w", cmp.Or(c.in.Err(), io.EOF))
}

func (c *caller) close() {
	if c.transport != nil {
		c.transport.Close()
	}
	if c.conn != nil {
		_ = c.conn.Close()
		c.conn = nil
	}
}
