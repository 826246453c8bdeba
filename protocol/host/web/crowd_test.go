package web_test

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"
	"testing"
	"time"

	"xiangyi/protocol/host/web"
)

// caller opens a connection from an address of this machine and asks for a page; ok says whether it was served.
func caller(t *testing.T, from byte, to string) (c net.Conn, ok bool) {
	t.Helper()
	c, err := (&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, from)}, Timeout: time.Minute}).Dial("tcp", to)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	_ = c.SetDeadline(time.Now().Add(time.Minute))
	_, _ = io.WriteString(c, "GET / HTTP/1.1\r\nHost: x\r\n\r\n") // it may be cut off already
	r, err := http.ReadResponse(bufio.NewReader(c), nil)
	if err != nil {
		return c, false
	}
	_, _ = io.Copy(io.Discard, r.Body)
	return c, r.StatusCode == http.StatusOK
}

// Whoever opens as many connections as they can takes room from themself alone, and never from the screen on this machine.
func TestACrowdFromOneAddressLeavesRoomForOthers(t *testing.T) {
	l, err := web.Listen("127.0.0.1:0", nil, web.Crowd{Each: 3, All: 5})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() {
		ended <- web.Serve(l, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "served") }), time.Second)(ctx)
	}()
	t.Cleanup(func() { stop(); <-ended })
	var first net.Conn
	for i, want := range []struct {
		from byte
		ok   bool
	}{{2, true}, {2, true}, {2, true}, {2, false}, {3, true}, {3, true}, {3, false}, {4, false}, {1, true}} {
		c, ok := caller(t, want.from, l.Addr().String())
		if ok != want.ok {
			t.Errorf("connection %d, from 127.0.0.%d, is served: %v", i, want.from, ok)
		}
		if i == 0 {
			first = c
		}
	}
	_ = first.Close()
	for deadline := time.Now().Add(time.Minute); ; {
		if _, ok := caller(t, 2, l.Addr().String()); ok {
			break
		}
		if time.Now().After(deadline) {
			t.Fatal("who hung up still takes room")
		}
	}
}
