package main

import (
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/sandbox/formclient"
)

// installation drives the built programs. Each machine is a directory with five loopback ports.
type installation struct {
	*testing.T
	bin, root string
	ports     map[string]int

	enrolmentCodes map[string]string // by login
}

// noteEnrolmentCodes reads them from what xyctl printed, or from the text of a security officer's list.
func (in *installation) noteEnrolmentCodes(text string) {
	if in.enrolmentCodes == nil {
		in.enrolmentCodes = map[string]string{}
	}
	for _, m := range regexp.MustCompile(`([a-z0-9-]+):?\s+(\d{4}-\d{4}-\d{4})`).FindAllStringSubmatch(text, -1) {
		in.enrolmentCodes[m[1]] = m[2]
	}
}

func (in *installation) check(err error) {
	in.Helper()
	if err != nil {
		in.Fatal(err)
	}
}

// xyctl runs a command on a machine, and requires its exit status and a text in its output.
func (in *installation) xyctl(machine string, status int, want string, args ...string) string {
	in.Helper()
	if machine != "" {
		args = append(args, "--dir", machine)
	}
	cmd := exec.Command(filepath.Join(in.bin, "xyctl"), args...)
	cmd.Dir = in.root
	out, _ := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != status || !strings.Contains(string(out), want) {
		log, _ := os.ReadFile(filepath.Join(in.root, machine, "cloud.log"))
		in.Fatalf("xyctl %v: %v\n%s\n%s", args, cmd.ProcessState, out, log)
	}
	return string(out)
}

// base finds a machine's ports, below the ephemeral range, and has the machine stopped at the end.
func (in *installation) base(machine string) string {
	for in.ports[machine] == 0 {
		base, free := 2000+len(in.ports)*1000+rand.IntN(990), true
		for i := range 5 {
			l, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", base+i))
			free = err == nil && l.Close() == nil && free
		}
		if free {
			in.ports[machine] = base
			in.Cleanup(func() { ctl("stop", "--dir", filepath.Join(in.root, machine)) })
		}
	}
	return "--port-base=" + strconv.Itoa(in.ports[machine])
}

func (in *installation) address(machine string, offset int) string {
	return fmt.Sprintf("127.0.0.1:%d", in.ports[machine]+offset)
}

func (in *installation) eventually(what string, try func() error) {
	in.Helper()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(200 * time.Millisecond) {
		if err := try(); err == nil {
			return
		} else if time.Now().After(deadline) {
			in.Fatalf("%s: %v", what, err)
		}
	}
}

func (in *installation) signIn(address, login, printed string) *formclient.Browser {
	b, err := formclient.NewBrowser(address)
	in.check(err)
	in.Cleanup(b.Close)
	first := regexp.MustCompile(login + ` +(A7\S+)`).FindStringSubmatch(printed)[1]
	in.noteEnrolmentCodes(printed)
	b.EnrolWith(in.enrolmentCodes[login])
	in.eventually("sign in "+login, func() error { return b.EnterStaff(in.Context(), login, first, "Chosen-by-me-1") })
	return b
}

// submit fills a form with "name=value" pairs.
func (in *installation) submit(b *formclient.Browser, page, action, pairs string) *formclient.Page {
	in.Helper()
	values := map[string]string{}
	for pair := range strings.FieldsSeq(pairs) {
		name, value, _ := strings.Cut(pair, "=")
		values[name] = value
	}
	p, err := b.Press(in.Context(), page, action, values)
	in.check(err)
	in.check(p.OK())
	if code := p.EnrolmentCode(); code != "" {
		in.noteEnrolmentCodes(path.Base(page) + " " + code) // staff numbers are logins here
	}
	return p
}

func (in *installation) ticked(operator *formclient.Browser, steps int) {
	in.Helper()
	in.eventually("checklist", func() error {
		p, err := operator.Open(in.Context(), "/setup")
		if err == nil && !p.Says(fmt.Sprintf("已完成 %d 步", steps)) {
			err = fmt.Errorf("want %d steps: %s", steps, p.Text)
		}
		return err
	})
}

const doctorAccount = "shi A7-first-Password"

// registerStation follows the checklist up to the enrolment code of a station with a doctor.
func (in *installation) registerStation(operator, security *formclient.Browser) string {
	in.submit(operator, "/catalogue/places/new", "/do/catalogue.organisation", "id=v01 name=示例村卫生站 type=village site=v01")
	in.submit(operator, "/catalogue/terminals/new", "/do/catalogue.terminal",
		"id=v01-kiosk name=一号机 site=v01 organisation=v01 owner=primary-care theme=xiangyi")
	password := strings.Fields(doctorAccount)[1]
	in.submit(operator, "/identity/staff/new", "/do/identity.enrol-staff",
		"id=shi login=shi name=石示例 organisation=v01 secret.text="+password+" secret.again="+password)
	in.submit(security, "/identity/staff/shi", "/do/identity.assign-roles", "roles=doctor phone=13800000911")
	page := in.submit(operator, "/stations/v01", "/stations/code", "")
	return regexp.MustCompile(`xyctl join "(.*?)"`).FindStringSubmatch(page.Text)[1]
}

func (in *installation) openStation(code string) *formclient.Browser {
	in.xyctl("v01", 0, "on its screen", "join", "--at-screen", in.base("v01"))
	r, err := http.Get("http://" + in.address("v01", 2) + "/readyz")
	in.check(err)
	if in.check(r.Body.Close()); r.StatusCode != http.StatusServiceUnavailable {
		in.Errorf("an unenrolled station answers /readyz with %s", r.Status)
	}
	in.destroy("v01")
	in.xyctl("v01", 2, "not enrolled", "join", strings.Fields(code)[0], in.base("v01"))
	in.xyctl("v01", 0, "fingerprint=", "join", code, in.base("v01"))
	in.xyctl("v01", 0, ": ok", "config", "check")
	return in.signIn(in.address("v01", 1), "shi", doctorAccount)
}

func (in *installation) token(machine string) string {
	return strings.TrimSpace(in.xyctl(machine, 0, "xy1.", "token"))
}

func (in *installation) destroy(machines ...string) {
	for _, machine := range machines {
		in.xyctl(machine, 0, "stopped", "stop")
		in.check(os.RemoveAll(filepath.Join(in.root, machine)))
	}
}

func TestInstallJoinAndRecoverWithoutWritingAFile(t *testing.T) {
	if testing.Short() {
		t.Skip("runs a county of processes")
	}
	in := &installation{T: t, root: t.TempDir(), ports: map[string]int{}}
	var err error
	in.bin, err = programs.Tested(t.Context())
	in.check(err)
	create := []string{"init", "--hospital", "示例县人民医院", "--small", "--backups", "offsite", in.base("n1")}

	printed := in.xyctl("n1", 0, "/setup", create...)
	in.xyctl("n1", 2, "set up already", create...)
	in.check(os.Rename(filepath.Join(in.root, "n1", "recovery.kit"), filepath.Join(in.root, "kit")))
	operator := in.signIn(in.address("n1", 0), "operator", printed)
	in.ticked(operator, 0)
	doctor := in.openStation(in.registerStation(operator, in.signIn(in.address("n1", 0), "security", printed)))
	in.ticked(operator, 2) // the station and its host

	in.xyctl("n2", 0, "n2 has joined", "join", in.token("n1"), "--small", in.base("n2"))
	in.xyctl("", 0, "backup: done", "backup", "now", "--node", in.address("n1", 1))
	in.submit(doctor, "/identity/register", "/do/identity.register", "name=王样例 type= number= sex=1 birth=1950-02-03")
	in.ticked(operator, 3)

	in.destroy("n1", "n2")
	in.xyctl("n1", 2, "holds a county's backups", create...)
	in.xyctl("n1", 0, "restore: done", "recover", "--kit", "kit", "--backups", "offsite")
	in.xyctl("n3", 0, "n3 has joined", "join", in.token("n1"), "--small", in.base("n3")) // the lost n2 does not block it
	in.ticked(operator, 3)                                                               // the station has resent the resident registered after the backup
}

func TestAKitIsNotRenewedFromAReplacedUpdateKey(t *testing.T) {
	if testing.Short() {
		t.Skip("runs a county of processes")
	}
	in := &installation{T: t, root: t.TempDir(), ports: map[string]int{}}
	var err error
	in.bin, err = programs.Tested(t.Context())
	in.check(err)
	in.xyctl("n1", 0, "/setup", "init", "--hospital", "示例县人民医院", "--backups", "offsite", in.base("n1"))
	in.xyctl("n1", 0, "no update key", "backup", "kit", "--out", "second")
	in.xyctl("", 0, "Only packages", "update", "key", "--node", in.address("n1", 1), "--kit", "second", "--replace")
	in.xyctl("n1", 2, "was replaced", "backup", "kit", "--from", "n1/recovery.kit", "--out", "third")
	in.xyctl("n1", 0, "off-site", "backup", "kit", "--from", "second", "--out", "third")
	in.xyctl("n1", 0, "stopped", "stop")
	in.xyctl("n1", 0, "not compared", "backup", "kit", "--from", "third", "--out", "fourth")
}
