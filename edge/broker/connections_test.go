package broker_test

import (
	"io"
	"net"
	"testing"
	"time"

	"xiangyi/edge/broker"
)

// attempt sends a CONNECT with a will, a byte at a time, and waits for the refusal.
func attempt(t *testing.T, b *broker.Broker, level byte, clientID, user, password string) {
	t.Helper()
	text := func(s string) string { return string([]byte{0, byte(len(s))}) + s }
	name, properties := "MQTT", ""
	switch level {
	case 3:
		name = "MQIsdp"
	case 5:
		properties = "\x07\x26" + text("k") + text("v")
	}
	body := text(name) + string([]byte{level, 0xc6, 0, 60}) + properties + text(clientID) +
		properties + text("will") + text("gone") + text(user) + text(password)
	conn, err := net.Dial("tcp", b.Addr())
	noError(t, err)
	defer conn.Close()
	noError(t, conn.SetDeadline(time.Now().Add(20*time.Second)))
	for _, c := range append([]byte{0x10, byte(len(body))}, body...) {
		_, err := conn.Write([]byte{c})
		noError(t, err)
	}
	_, err = io.ReadAll(conn)
	noError(t, err)
}

func TestARefusalIsKeptUntilTheDeviceConnects(t *testing.T) {
	b := open(t)
	for _, c := range []struct {
		level                    byte
		clientID, user, password string
		want                     broker.Refusal
	}{
		{4, "x", "stranger", "s1", ""},
		{3, "x", "bp-1", "s1", broker.BadVersion},
		{4, "x", "bp-1", "wrong", broker.BadCredentials},
		{3, "x", "bp-1", "wrong", broker.BadCredentials}, // the client's fallback
		{5, "x", "bp-1", "s1", broker.BadVersion},
		{4, "cuff.1", "bp-1", "s1", broker.BadClientID},
		{4, "bp-1", "mistyped", "s1", broker.BadCredentials},
	} {
		attempt(t, b, c.level, c.clientID, c.user, c.password)
		if got := b.Connection("bp-1"); got != (broker.Connection{Refusal: c.want}) {
			t.Errorf("%+v: %+v", c, got)
		}
	}
	_, err := connect(t, b, "bp-1", "s1")
	noError(t, err)
	attempt(t, b, 4, "x", "bp-1", "wrong")
	if got := b.Connection("bp-1"); got != (broker.Connection{Accepted: true, Open: 1}) {
		t.Errorf("while it is connected: %+v", got)
	}
	b.Close()
	if got := b.Connection("bp-1"); got.Open != 0 {
		t.Errorf("after the connection ended: %+v", got)
	}
}
