package monitor

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"time"
)

const (
	typePubrec  byte = 0x50
	typePubrel  byte = 0x62
	typePubcomp byte = 0x70
	flagQoS2    byte = 0x04
)

// PublishQoS2 is PublishRaw at QoS 2. Without finish, the device loses power after PUBREC.
func PublishQoS2(ctx context.Context, o Options, topic, payload string, finish bool) error {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", o.Addr)
	if err != nil {
		return fmt.Errorf("mqtt: connect: %w", err)
	}
	defer conn.Close()
	if err := conn.SetDeadline(time.Now().Add(20 * time.Second)); err != nil {
		return err
	}
	in := bufio.NewReader(conn)
	if err := shake(conn, in, connectPacket(o, topic+"/will", []byte("offline"))); err != nil {
		return err
	}
	number := []byte{0, 1}
	publish := message{topic: topic, payload: []byte(payload), id: 1}.packet(false)
	publish.first = typePublish | flagQoS2
	if err := exchange(conn, in, publish, packet{typePubrec, number}); err != nil {
		return err
	}
	if !finish {
		return nil
	}
	if err := exchange(conn, in, packet{typePubrel, number}, packet{typePubcomp, number}); err != nil {
		return err
	}
	_, err = conn.Write(packet{first: typeDisconnect}.encode())
	return err
}

func exchange(out io.Writer, in io.Reader, send, want packet) error {
	if _, err := out.Write(send.encode()); err != nil {
		return fmt.Errorf("mqtt: send: %w", err)
	}
	got, err := readPacket(in)
	if err != nil {
		return fmt.Errorf("mqtt: wait for packet %02X: %w", want.first, err)
	}
	if !bytes.Equal(got.encode(), want.encode()) {
		return fmt.Errorf("mqtt: got % X, want % X", got.encode(), want.encode())
	}
	return nil
}
