package driver_test

import (
	"context"
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/devices/driver"
	"xiangyi/devices/monitor"
	"xiangyi/devices/port"
	"xiangyi/devices/sim"
)

func listening(calls <-chan net.Conn) func(*driver.Config) {
	return func(c *driver.Config) {
		c.Address = "listen:test"
		c.Open = func(ctx context.Context, _ string, _ port.Mode) (io.ReadWriteCloser, error) {
			select {
			case conn := <-calls:
				return conn, nil
			case <-ctx.Done():
				return nil, ctx.Err()
			}
		}
	}
}

func TestNoConnectionBlocksAnother(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		calls := make(chan net.Conn)
		k := at(t, monitor.ORU, listening(calls))
		defer k.stop()
		var conns []net.Conn
		connect := func() {
			near, far := net.Pipe()
			calls <- near
			conns = append(conns, far)
			synctest.Wait()
		}
		for range 16 {
			connect()
		}
		k.write(conns[0], monitor.Simulated.Says(sim.Person(1, time.Now()))) // and it leaves its ACK unread
		connect()
		k.is(driver.Ready)
		k.write(conns[16], monitor.Simulated.Says(sim.Person(2, time.Now())))
		k.want(2)
		if _, err := conns[1].Read(make([]byte, 1)); err != io.EOF {
			t.Errorf("the longest idle connection was not closed: %v", err)
		}
		if _, err := conns[0].Read(make([]byte, 1)); err != nil {
			t.Errorf("the oldest connection was in use: %v", err)
		}
	})
}

func TestAListeningPortsStateOutlivesItsConnections(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		calls := make(chan net.Conn)
		k := at(t, monitor.ORU, listening(calls), func(c *driver.Config) { c.Silence = time.Minute })
		defer k.stop()
		send := func(b []byte) net.Conn {
			near, far := net.Pipe()
			calls <- near
			k.write(far, b)
			return far
		}
		whole := monitor.Simulated.Says(sim.Person(1, time.Now()))
		torn := send(whole[:100])
		_ = send(whole).Close()
		_ = torn.Close()
		_ = send(whole[:5]).Close()
		k.is(driver.Ready)
		time.Sleep(time.Minute)
		k.is(driver.Silent)
		_ = send(whole).Close()
		k.is(driver.Ready)
	})
}
