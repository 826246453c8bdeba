package port_test

import (
	"net"
	"testing"

	"xiangyi/devices/port"
)

func TestHostAndPortConnectWithOrWithoutPrefix(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	for _, address := range []string{l.Addr().String(), "tcp:" + l.Addr().String()} {
		conn, err := port.Open(t.Context(), address, port.Mode{})
		if err != nil {
			t.Fatalf("%s: %v", address, err)
		}
		conn.Close()
	}
}

func TestCheckRefusesAddressesThatCannotWork(t *testing.T) {
	for address, good := range map[string]bool{
		"127.0.0.1:24540": true, "tcp:converter:4001": true, "[::1]:4001": true, "listen::2575,192.0.2.31": true,
		"/dev/serial/by-path/pci-0000:00:14.0-usb-0:1:1.0@9600": true, "run:/opt/reader --usb": true,

		"192.0.2.31": false, "192.0.2.31：4001": false, "192.0.2.31:70000": false, "tcp://192.0.2.31:4001": false,
		"COM3": false, "/dev/ttyUSB0@fast": false, "run:": false, "listen:2575,192.0.2.31": false, " 192.0.2.31:4001": false,
	} {
		if err := port.Check(address); (err == nil) != good {
			t.Errorf("%q: %v", address, err)
		}
	}
}
