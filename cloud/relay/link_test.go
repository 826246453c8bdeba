package relay_test

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/protocol/host/call"
)

// slowLink stands between one browser and the TURN server. It counts IP and UDP headers, and queues for 300 ms.
type slowLink struct {
	t      *testing.T
	rate   atomic.Int64 // bit/s each way; zero: cut
	silent bool         // during a cut, signalling waits as TCP would, instead of failing
}

// carry makes a browser's media take the link. Signalling is cut with it, but not slowed.
func (l *slowLink) carry(relay call.Transport) call.Transport {
	return func(ctx context.Context, request []byte) ([]byte, error) {
		for l.silent && l.rate.Load() == 0 && l.t.Context().Err() == nil {
			time.Sleep(50 * time.Millisecond)
		}
		if l.rate.Load() == 0 {
			return nil, errors.New("link cut")
		}
		var reply call.Reply
		raw, err := relay(ctx, request)
		if err != nil || json.Unmarshal(raw, &reply) != nil || reply.Party == "" {
			return raw, err
		}
		near := listenUDP(l.t, "127.0.0.1")
		go l.proxy(near, turnAddress(reply.TURN.URLs[0]))
		reply.TURN.URLs = []string{"turn:" + near.LocalAddr().String()}
		return json.Marshal(reply)
	}
}

func (l *slowLink) proxy(near net.PacketConn, server string) {
	up, down, flows := l.direction(), l.direction(), map[string]net.Conn{}
	readAll(near, func(packet []byte, client net.Addr) {
		far := flows[client.String()]
		if far == nil {
			var err error
			if far, err = net.Dial("udp4", server); err != nil {
				return
			}
			flows[client.String()] = far
			context.AfterFunc(l.t.Context(), func() { far.Close() })
			go readAll(far.(net.PacketConn), func(p []byte, _ net.Addr) { down(len(p), func() { near.WriteTo(p, client) }) })
		}
		up(len(packet), func() { far.Write(packet) })
	})
}

func readAll(conn net.PacketConn, each func([]byte, net.Addr)) {
	for {
		buffer := make([]byte, 1600)
		n, from, err := conn.ReadFrom(buffer)
		if err != nil {
			return
		}
		each(buffer[:n], from)
	}
}

func (l *slowLink) direction() func(size int, deliver func()) {
	var busyUntil atomic.Int64
	return func(size int, deliver func()) {
		rate, now := l.rate.Load(), time.Now().UnixNano()
		if wait := max(0, busyUntil.Load()-now); rate > 0 && wait < int64(300*time.Millisecond) {
			wait += int64(size+28) * 8 * 1e9 / rate
			busyUntil.Store(now + wait)
			time.AfterFunc(time.Duration(wait), deliver)
		}
	}
}
