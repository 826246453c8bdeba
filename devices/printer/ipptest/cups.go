package ipptest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// Queue is a raw queue of a private cupsd on loopback. It prints to a folder, and its printer is on at first.
type Queue struct {
	URL     string
	server  string
	printer Printer
}

const queueName = "trial"

// cupsdConf lets anybody on loopback administer the queue. Jobs are private to their owner, as in Debian's policy.
const cupsdConf = `Listen %s
Browsing No
WebInterface No
<Policy default>
JobPrivateAccess default
JobPrivateValues default
SubscriptionPrivateAccess default
SubscriptionPrivateValues default
<Limit Cancel-Job>
Require user @OWNER
Order deny,allow
</Limit>
<Limit All>
Order deny,allow
</Limit>
</Policy>
`

const cupsFiles = `ServerRoot %[1]s/etc
ServerBin %[1]s/bin
StateDir %[1]s/state
CacheDir %[1]s/cache
RequestRoot %[1]s/spool
TempDir %[1]s/spool/tmp
Printcap %[1]s/printcap
AccessLog %[1]s/access.log
PageLog %[1]s/page.log
ErrorLog stderr
`

// backend waits for a printer that is off, and says so as CUPS's network backends do.
const backend = `#!/bin/sh
dir=%s
echo "STATE: +connecting-to-device" >&2
while [ -e "$dir/off" ]; do sleep 0.05; done
echo "STATE: -connecting-to-device" >&2
cp "$6" "$dir/printed.$(ls "$dir" | grep -c printed)"
`

// StartCUPS starts Debian's cupsd. The test is skipped unless INTEROP is set.
func StartCUPS(t testing.TB) *Queue {
	t.Helper()
	if os.Getenv("INTEROP") == "" {
		t.Skip("needs cups-daemon and cups-client: make interop")
	}
	dir := t.TempDir()
	q := &Queue{server: "127.0.0.1:" + free(t), printer: Printer{dir: dir}}
	q.URL = "ipp://" + q.server + "/printers/" + queueName
	for _, folder := range []string{"etc", "bin/backend", "bin/filter", "bin/notifier", "state", "cache", "spool/tmp"} {
		if err := os.MkdirAll(filepath.Join(dir, folder), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Symlink("/usr/lib/cups/daemon", filepath.Join(dir, "bin/daemon")); err != nil {
		t.Fatal(err)
	}
	q.printer.write(t, "etc/cupsd.conf", fmt.Sprintf(cupsdConf, q.server), 0o600)
	q.printer.write(t, "etc/cups-files.conf", fmt.Sprintf(cupsFiles, dir), 0o600)
	q.printer.write(t, "etc/mime.types", "application/pdf pdf string(0,%PDF)\napplication/octet-stream\n", 0o600)
	q.printer.write(t, "bin/backend/folder", fmt.Sprintf(backend, dir), 0o700) // this mode runs it as cupsd's own user
	c := exec.Command("cupsd", "-f", "-c", filepath.Join(dir, "etc/cupsd.conf"), "-s", filepath.Join(dir, "etc/cups-files.conf"))
	c.Env = append(os.Environ(), "DBUS_SYSTEM_BUS_ADDRESS=unix:path="+filepath.Join(dir, "no-bus"))
	run(t, c)
	await(t, "cupsd", answers("tcp", q.server))
	q.Admin(t, "lpadmin", "-p", queueName, "-v", "folder:/", "-E")
	return q
}

// Admin runs a command such as cupsdisable against this server. Without arguments it names the queue.
func (q *Queue) Admin(t testing.TB, command string, args ...string) {
	t.Helper()
	if len(args) == 0 {
		args = []string{queueName}
	}
	c := exec.Command(command, append([]string{"-h", q.server}, args...)...)
	c.Env = append(os.Environ(), "CUPS_SERVER="+q.server)
	if out, err := c.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v: %s", command, err, out)
	}
}

// SwitchOff switches the printer off. The queue still takes jobs.
func (q *Queue) SwitchOff(t testing.TB) {
	t.Helper()
	q.printer.write(t, "off", "", 0o600)
}

// SwitchOn lets what the queue still holds come out.
func (q *Queue) SwitchOn(t testing.TB) {
	t.Helper()
	if err := os.Remove(filepath.Join(q.printer.dir, "off")); err != nil {
		t.Fatal(err)
	}
}

// Printed gives what came out, in order.
func (q *Queue) Printed(t testing.TB) [][]byte {
	t.Helper()
	return q.printer.Printed(t)
}
