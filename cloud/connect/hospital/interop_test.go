package hospital

import (
	"bufio"
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"xiangyi/protocol/care/service/visits/appointment"
)

// startHAPI runs cmd/internal/interop/hl7/Hospital.java. It returns its address and a way to give it commands.
func startHAPI(t *testing.T, county string) (addr string, command func(string) string) {
	const driver = "../../../cmd/internal/interop/hl7/"
	list := filepath.Join(t.TempDir(), "classpath")
	if out, err := exec.CommandContext(t.Context(), "mvn", "-q", "-B", "-f", driver+"pom.xml",
		"org.apache.maven.plugins:maven-dependency-plugin:3.6.1:build-classpath", "-Dmdep.outputFile="+list).CombinedOutput(); err != nil {
		t.Fatalf("resolve HAPI with Maven: %v\n%s", err, out)
	}
	classpath, err := os.ReadFile(list)
	mustSucceed(t, err)
	java := exec.CommandContext(t.Context(), "java", "-XX:TieredStopAtLevel=1", "-cp", string(classpath),
		driver+"Hospital.java", strings.TrimPrefix(county, "127.0.0.1:"))
	java.Stderr = os.Stderr
	stdin, err := java.StdinPipe()
	mustSucceed(t, err)
	stdout, err := java.StdoutPipe()
	mustSucceed(t, err)
	mustSucceed(t, java.Start())
	t.Cleanup(func() { _ = java.Wait() }) // the test's context has killed it
	answers := bufio.NewScanner(stdout)
	next := func() string {
		if !answers.Scan() {
			t.Fatal("the HAPI hospital ended")
		}
		return answers.Text()
	}
	return "127.0.0.1:" + next(), func(line string) string { fmt.Fprintln(stdin, line); return next() }
}

func TestInteropHAPI(t *testing.T) {
	if os.Getenv("INTEROP") != "1" {
		t.Skip("needs Java and Maven: set INTEROP=1")
	}
	l := newLink(t)
	l.inbox.InboxConfig.Addr = "127.0.0.1:0"
	inbox, err := Listen(l.inbox.InboxConfig)
	mustSucceed(t, err)
	dial(t, inbox)
	addr, hapi := startHAPI(t, inbox.Addr())
	validate := func(text string) string { return hapi("validate " + base64.StdEncoding.EncodeToString([]byte(text))) }
	sent := everyMessage(t)
	for _, m := range sent {
		if verdict := validate(wire(t, m)); verdict != "valid" {
			t.Errorf("%s: %s", outcome(m, nil).Type, verdict)
		}
	}
	for want, damage := range map[string][2]string{ // the validator can say no
		"AIG-4 is required": {"|SLOT", ""}, "MSH-10 is too long": {"|P|", "0|P|"},
		"out of place": {"RGS|1", "EVN|1\rRGS|1"}, "Validation failed": {"20300114083000", "Monday"},
	} {
		l.reads(validate(strings.Replace(wire(t, sent[0]), damage[0], damage[1], 1)), want)
	}

	l.config.Addr, l.config.Transport = addr, nil
	for _, command := range []string{"open A-1 203001140830", "open A-2 203001140840", "sell A-1 203001140830"} {
		l.is(command, hapi(command), "AA")
	}
	l.deliver()
	l.is("slots", l.states("A-1")+" "+l.states("A-2")+" "+hapi("state A-2"), "withdrawn free reserved")
	visit := l.book("A-2")
	l.deliver()
	l.is("booking", l.receipt(appointment.KindAppointment, visit).Foreign+" "+hapi("state A-2"), "YY-A-2 booked")
	l.is("result", hapi("result"), "AA")
	l.Settle()
	l.is("potassium at the station", l.filed("JY900").Items[0].Value, "4.1")

	l.config.Profiles = requestOnlyLink(t).config.Profiles
	l.is("open", hapi("open A-3 203001150830"), "AA")
	l.Settle()
	first, second := l.request("p2", "A-3"), l.request(l.county.person, "A-3")
	l.deliver()
	l.is("first request", l.state(first), appointment.Booked)
	l.is("second request", l.state(second), appointment.Displaced)
}
