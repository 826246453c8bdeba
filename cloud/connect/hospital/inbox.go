package hospital

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/hl7"
	"xiangyi/protocol/host/callers"
)

// InboxConfig of the incoming join.
type InboxConfig struct {
	Addr         string           // MLLP address, host:port
	TLS          *tls.Config      // nil: messages come in clear, or through a tunnel
	From         callers.Machines // who speaks in the hospital's name; empty: the machines at Hospital
	Hospital     []string         // where we call it, host:port
	Organisation care.ID          // which of our organisations speaks here ("c1"); empty: it is called as it calls itself
	Engine       *care.Engine     // any node's: it passes on to the leader
	Store        protocol.Store
	Now          func() time.Time
	Log          *slog.Logger
	Profiles     *profile.Set // nil: the default dialect
	Journal      Journal      // optional
}

// Inbox takes the hospital's messages, one after the other on each connection.
type Inbox struct {
	InboxConfig
	listener net.Listener
	said     atomic.Uint64 // answers given, for their control ids
	machines machines
	checking bool // a dry run, which assumes that the records a message names exist

	mu    sync.Mutex
	conns map[net.Conn]bool
	work  sync.WaitGroup
}

const (
	mostCalls = 32               // connections at once; a hospital needs one or two
	patience  = 15 * time.Second // for one message to be committed, and its answer to be taken
)

// Listen takes the address. Nothing is answered before Run.
func Listen(c InboxConfig) (*Inbox, error) {
	l, err := net.Listen("tcp", c.Addr)
	if err != nil {
		return nil, fmt.Errorf("listen for the hospital: %w", err)
	}
	if c.TLS != nil {
		l = tls.NewListener(l, c.TLS)
	}
	in := NewInbox(c)
	in.listener = l
	return in, nil
}

// Addr is where it listens, host:port.
func (in *Inbox) Addr() string { return in.listener.Addr().String() }

// Close gives the address back and hangs up. It may be called twice.
func (in *Inbox) Close() {
	_ = in.listener.Close()
	in.mu.Lock()
	defer in.mu.Unlock()
	for conn := range in.conns {
		_ = conn.Close()
	}
}

// Run answers until the context ends, and waits for what is under way.
func (in *Inbox) Run(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stop := context.AfterFunc(ctx, in.Close)
	defer stop()
	defer in.work.Wait()
	for {
		conn, err := in.listener.Accept()
		switch {
		case ctx.Err() != nil:
			if err == nil {
				_ = conn.Close()
			}
			return ctx.Err()
		case errors.Is(err, net.ErrClosed):
			return fmt.Errorf("listen for the hospital: %w", err)
		case err != nil: // too many open files: it passes
			in.Log.Warn("hospital's call was not taken", "err", err)
			protocol.Pause(ctx, 100*time.Millisecond)
		case !in.knows(ctx, conn):
			noteUnread(ctx, "来源地址不在允许的范围内", conn.RemoteAddr().String())
			_ = conn.Close()
		case !in.admit(conn):
			_ = conn.Close()
		default:
			in.work.Go(func() { in.serve(ctx, conn) })
		}
	}
}

func (in *Inbox) admit(conn net.Conn) bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	if len(in.conns) >= mostCalls {
		return false
	}
	in.conns[conn] = true
	return true
}

func (in *Inbox) leave(conn net.Conn) {
	_ = conn.Close()
	in.mu.Lock()
	defer in.mu.Unlock()
	delete(in.conns, conn)
}

// certified ends the handshake of a line under TLS, on which the hospital shows a certificate of its own.
func (in *Inbox) certified(ctx context.Context, conn net.Conn) bool {
	line, sealed := conn.(*tls.Conn)
	if !sealed {
		return true
	}
	ctx, done := context.WithTimeout(ctx, patience)
	defer done()
	err := line.HandshakeContext(ctx)
	if err != nil && !errors.Is(err, io.EOF) { // which only looked whether somebody answers
		in.Log.Warn("a call from the hospital's machine is not let in: it speaks no TLS 1.3, or its certificate does not count", "from", callers.Of(conn.RemoteAddr()), "err", err)
		noteUnread(ctx, "TLS 握手失败，请核对双方的证书", err.Error())
	}
	return err == nil
}

// serve answers one connection. It may stay open and silent for as long as the
// hospital likes.
func (in *Inbox) serve(ctx context.Context, conn net.Conn) {
	defer in.leave(conn)
	if !in.certified(ctx, conn) {
		return
	}
	frames, split := hl7.NewScanner(conn), hl7.NewSplitter()
	var oversized []byte // what was read of a frame that is too large
	frames.Split(func(data []byte, atEOF bool) (int, []byte, error) {
		advance, token, err := split(data, atEOF)
		if err != nil {
			_, oversized, _ = bytes.Cut(data, []byte("\v"))
		}
		return advance, token, err
	})
	for frames.Scan() {
		for _, answer := range in.hear(ctx, frames.Bytes()) {
			if !in.say(conn, answer) {
				return
			}
		}
	}
	var bad *hl7.Error
	if errors.As(frames.Err(), &bad) && bad.Kind == hl7.TooLarge {
		in.say(conn, in.unreadable(ctx, oversized, bad))
		drain(conn)
	}
}

// drain lets a sender finish writing. Closing at once would reset the connection before it reads the refusal, and it
// would retry for ever, with its later messages waiting behind.
func drain(conn net.Conn) {
	if half, ok := conn.(interface{ CloseWrite() error }); ok {
		_ = half.CloseWrite()
	}
	if conn.SetReadDeadline(time.Now().Add(time.Minute)) == nil {
		_, _ = io.Copy(io.Discard, conn)
	}
}

// say writes one answer. One that cannot be written in the hospital's character
// set is said without words.
func (in *Inbox) say(conn net.Conn, m *hl7.Message) bool {
	b, err := m.Encode()
	if err != nil {
		for i := range m.Segments {
			s := &m.Segments[i]
			if n := map[string]int{"MSA": 3, "ERR": 8}[s.Name]; n > 0 && len(s.Fields) >= n {
				s.Fields = s.Fields[:n-1]
			}
		}
		if b, err = m.Encode(); err != nil {
			return false
		}
	}
	if conn.SetWriteDeadline(time.Now().Add(patience)) != nil {
		return false
	}
	_, err = conn.Write(hl7.FrameMLLP(b))
	return err == nil
}
