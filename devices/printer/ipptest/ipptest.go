// Package ipptest starts the IPP printer of the CUPS project, ippeveprinter: an
// outsider to whom a station prints. Only tests import it.
package ipptest

import (
	"bytes"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

// Printer is a running one. Its tray is full at first.
type Printer struct {
	URL string
	dir string
}

// bus is a system bus of its own: the program wants one, and the machine's may be
// none, or somebody's.
const bus = `<!DOCTYPE busconfig PUBLIC "-//freedesktop//DTD D-Bus Bus Configuration 1.0//EN" "http://www.freedesktop.org/standards/dbus/1.0/busconfig.dtd">
<busconfig><type>system</type><listen>unix:path=%s</listen><auth>EXTERNAL</auth>
<policy context="default"><allow send_destination="*" eavesdrop="true"/><allow eavesdrop="true"/><allow own="*"/><allow user="*"/></policy></busconfig>`

// prints is what the printer does with a document: without paper it says so and
// waits. What it is told of its state goes to standard error.
const prints = `#!/bin/sh
dir=$(dirname "$0")
if [ ! -e "$dir/paper" ]; then
	echo "STATE: +media-empty-error,media-needed" >&2
	while [ ! -e "$dir/paper" ]; do [ -e "$0" ] || exit 1; sleep 0.05; done # the folder goes with the test
	echo "STATE: -media-empty,media-needed" >&2
fi
cp "$1" "$dir/printed.$(ls "$dir" | grep -c printed)"
`

// Start starts a printer that takes documents of a type. Without the programs the
// test is skipped, or fails where REQUIRE_BROWSER is 1.
func Start(t testing.TB, takes string) *Printer {
	t.Helper()
	for _, name := range []string{"ippeveprinter", "dbus-daemon"} {
		if _, err := exec.LookPath(name); err != nil && os.Getenv("REQUIRE_BROWSER") == "" {
			t.Skip("not installed: " + name)
		}
	}
	dir, err := os.MkdirTemp("", "ipptest") // t.TempDir is too long for a socket
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	p, socket := &Printer{dir: dir}, filepath.Join(dir, "bus")
	p.write(t, "bus.conf", fmt.Sprintf(bus, socket), 0o600)
	p.write(t, "print.sh", prints, 0o700)
	p.Fill(t)
	run(t, exec.Command("dbus-daemon", "--config-file="+filepath.Join(dir, "bus.conf"), "--nofork", "--nopidfile"))
	await(t, "the bus", answers("unix", socket))
	port := free(t)
	c := exec.Command("ippeveprinter", "-r", "off", "-n", "localhost", "-p", port, "-d", dir, "-c", filepath.Join(dir, "print.sh"), "-f", takes, "Trial")
	c.Env = append(os.Environ(), "DBUS_SYSTEM_BUS_ADDRESS=unix:path="+socket)
	run(t, c)
	await(t, "the printer", answers("tcp", "127.0.0.1:"+port))
	p.URL = "ipp://127.0.0.1:" + port + "/ipp/print"
	return p
}

// Empty takes the paper out.
func (p *Printer) Empty(t testing.TB) {
	t.Helper()
	if err := os.Remove(filepath.Join(p.dir, "paper")); err != nil {
		t.Fatal(err)
	}
}

// Fill puts paper in.
func (p *Printer) Fill(t testing.TB) {
	t.Helper()
	p.write(t, "paper", "", 0o600)
}

// Printed gives what came out, in order.
func (p *Printer) Printed(t testing.TB) (out [][]byte) {
	t.Helper()
	for n := 0; ; n++ {
		b, err := os.ReadFile(filepath.Join(p.dir, fmt.Sprintf("printed.%d", n)))
		if os.IsNotExist(err) {
			return out
		}
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, b)
	}
}

func (p *Printer) write(t testing.TB, name, text string, mode os.FileMode) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(p.dir, name), []byte(text), mode); err != nil {
		t.Fatal(err)
	}
}

func run(t testing.TB, c *exec.Cmd) {
	t.Helper()
	var says bytes.Buffer
	c.Stdout, c.Stderr = &says, &says
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = c.Process.Kill()
		_ = c.Wait() // it was killed
		if t.Failed() {
			t.Logf("%s says: %s", c.Path, says.String())
		}
	})
}

func answers(network, address string) func() bool {
	return func() bool {
		conn, err := net.Dial(network, address)
		if err == nil {
			conn.Close()
		}
		return err == nil
	}
}

func await(t testing.TB, what string, is func() bool) {
	t.Helper()
	look := time.NewTicker(5 * time.Millisecond)
	defer look.Stop()
	for late := time.After(20 * time.Second); !is(); {
		select {
		case <-look.C:
		case <-late:
			t.Fatalf("ipptest: %s does not come", what)
		}
	}
}

// free is a port that nobody has; the program takes only a number.
func free(t testing.TB) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	_, port, err := net.SplitHostPort(l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	return port
}
