package raw9100

import (
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"time"
)

// isUSB reports whether an address leads to a printer device such as /dev/usb/lp0, which is no terminal.
func isUSB(address string) bool {
	if target, err := filepath.EvalSymlinks(address); err == nil {
		address = target
	}
	is, _ := filepath.Match("lp[0-9]*", filepath.Base(address)) // the pattern is valid
	return is && filepath.IsAbs(address)
}

// usb is a printer device as a connection.
type usb struct {
	*os.File
	readBy time.Time
}

func openUSB(path string) (net.Conn, error) {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return nil, err
	}
	return &usb{File: f}, nil
}

// Read waits for a status byte: Linux's usblp driver returns zero bytes while the printer has nothing to say.
func (u *usb) Read(b []byte) (int, error) {
	for ; time.Now().Before(u.readBy); time.Sleep(10 * time.Millisecond) {
		if n, err := u.File.Read(b); !errors.Is(err, io.EOF) {
			return n, err
		}
	}
	return 0, os.ErrDeadlineExceeded
}

func (u *usb) SetReadDeadline(t time.Time) error {
	u.readBy = t
	return ifSupported(u.File.SetReadDeadline(t))
}

func (u *usb) SetWriteDeadline(t time.Time) error { return ifSupported(u.File.SetWriteDeadline(t)) }
func (u *usb) LocalAddr() net.Addr                { return nil }
func (u *usb) RemoteAddr() net.Addr               { return nil }

// Close leaves the last transfer time to finish, since closing the device cancels it.
func (u *usb) Close() error {
	time.Sleep(200 * time.Millisecond)
	return u.File.Close()
}

func ifSupported(err error) error {
	if errors.Is(err, os.ErrNoDeadline) {
		return nil
	}
	return err
}
