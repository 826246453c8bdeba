package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/cmd/sandbox/formclient"
)

// guideCommands lists the lines of the shell blocks in the runbook's pages that followGuides works through.
func guideCommands(t *testing.T) (lines []string) {
	for _, name := range []string{"installation", "backups", "certificates", "recovery"} {
		for _, block := range captures(t, "docs/runbook/"+name+".md", "(?s)```sh\n(.*?)\n *```") {
			lines = append(lines, strings.Split(block, "\n")...)
		}
	}
	return lines
}

func TestTheRunbookNamesRealCommandsAndFlags(t *testing.T) {
	flags := regexp.MustCompile(`--[a-z-]+`)
	for _, line := range captures(t, "docs/runbook/*.md", "xyctl ([a-z][^`)\n]*)") {
		var named command
		for _, c := range commands {
			if strings.HasPrefix(line+" ", c.words+" ") && len(c.words) > len(named.words) {
				named = c
			}
		}
		if named.words == "" && !strings.HasPrefix(line, "completion ") {
			t.Errorf("no such command: xyctl %s", line)
		}
		for _, flag := range flags.FindAllString(line, -1) {
			if !slices.Contains(flags.FindAllString(named.args, -1), flag) {
				t.Errorf("xyctl %s has no %s: %s", named.words, flag, line)
			}
		}
	}
}

// guide runs the guides' commands for a system installation, with paths and addresses mapped to an installation's.
type guide struct {
	*installation
	ran         map[string]bool // by command line
	token, code string
}

// run runs the documented command that starts with prefix.
func (g *guide) run(machine, prefix, want string) string {
	g.Helper()
	base := g.base(machine)
	local := strings.NewReplacer(`"$TOKEN"`, g.token, `"$CODE"`, g.code, `"$NAME"`, machine, `"$ADDRESS"`, "127.0.0.1",
		"n1.county.example", "127.0.0.1", "n2.county.example", "127.0.0.1", "127.0.0.1:8091", g.address(machine, 1),
		"/backup/xiangyi", machine+"/disk2", "/var/lib/xiangyi", machine, "/media/usb/", "")
	for line := range g.ran {
		if !strings.HasPrefix(line, prefix) {
			continue
		}
		g.ran[line] = true
		args := strings.Fields(local.Replace(line))
		c := commands[slices.IndexFunc(commands, func(c command) bool { return strings.HasPrefix(line, c.words) })]
		if strings.Contains(c.args, "--port-base") {
			args = append(args, base, fmt.Sprint("--small=", machine != "v01"))
		}
		if !strings.Contains(c.args, "--dir") {
			machine = ""
		}
		return g.xyctl(machine, 0, want, args...)
	}
	g.Fatalf("the guides have no command xyctl %s", prefix)
	return ""
}

func (g *guide) join(machines ...string) {
	for _, machine := range machines {
		g.token = g.run("n1", "token", "xy1.")
		g.run(machine, `join "$TOKEN"`, machine+" has joined")
	}
}

var allNodes = []string{"n1", "n2", "n3"}

// disaster backs up, calls afterBackup, and leaves empty machines with a copy of that backup on the given ones.
func (g *guide) disaster(afterBackup func(), machines ...string) {
	g.run("n1", "backup now", "backup: done")
	offsite := g.TempDir()
	g.eventually("copy the backups", func() error { // a file may be renamed meanwhile
		g.check(os.RemoveAll(offsite))
		return os.CopyFS(offsite, os.DirFS(filepath.Join(g.root, "n1", "disk2")))
	})
	afterBackup()
	g.destroy(allNodes...)
	g.check(os.RemoveAll(filepath.Join(g.root, "restore.json")))
	for _, machine := range machines {
		g.check(os.CopyFS(filepath.Join(g.root, machine, "disk2"), os.DirFS(offsite)))
	}
}

// renewKit renames the first kit and exports a new one, which must still be able to sign updates.
func (g *guide) renewKit() {
	g.check(os.Rename(filepath.Join(g.root, "recovery.kit"), filepath.Join(g.root, "old.kit")))
	g.run("n1", "backup kit", "off-site")
	ops := g.address("n1", 1)
	g.xyctl("", 0, "Only packages", "update", "key", "--node", ops, "--kit", "recovery.kit") // another key is refused
	g.xyctl("", 0, "no new key was made", "update", "key", "--node", ops, "--kit", "recovery.kit", "--replace")
}

// rehearse recovers on a spare machine that has the live county's backup directory mounted.
func (g *guide) rehearse() {
	g.check(os.Mkdir(filepath.Join(g.root, "spare"), 0o700))
	g.check(os.Symlink(filepath.Join(g.root, "n1", "disk2"), filepath.Join(g.root, "spare", "disk2")))
	g.run("spare", "recover --rehearse", "The rehearsal is running")
	g.destroy("spare")
}

// patient is a resident whose readings must survive.
type patient struct {
	*installation
	desk     *formclient.Browser
	id       string
	readings map[string]string // systolic pressure by the reading's page
}

// measure enters a reading at the station, and waits until every node shows all readings so far.
func (p *patient) measure() {
	p.Helper()
	systolic := fmt.Sprint(121 + len(p.readings))
	page := p.submit(p.desk, "/exam/enter/"+p.id, "/do/exam.enter", "diastolic=79 systolic="+systolic)
	p.readings[page.URL.Path] = systolic
	for _, node := range allNodes {
		portal := p.enter(p.address(node, 0))
		for path, value := range p.readings {
			p.eventually(node+" shows "+value, func() error {
				page, err := portal.Open(p.Context(), path)
				if err == nil && !(page.Says(value) && page.Says("王样例")) {
					err = fmt.Errorf("it says %s", page.Short())
				}
				return err
			})
		}
		if s := look(p.Context(), p.address(node, 1)).node; s == nil || len(s.Peers) != len(allNodes) {
			p.Fatalf("%s does not have all members: %+v", node, s)
		}
	}
}

// followGuides installs three nodes and a station, then destroys and recovers the county three times.
func followGuides(t *testing.T, bin string) {
	in := &installation{T: t, bin: bin, root: t.TempDir(), ports: map[string]int{}}
	g := &guide{installation: in, ran: map[string]bool{}}
	for _, line := range guideCommands(t) {
		if _, args, ok := strings.Cut(line, "xyctl "); ok && !strings.Contains(line, "--dir") {
			g.ran[args] = false
		}
	}
	printed := g.run("n1", "init", "/setup")
	g.join("n2", "n3")
	portal := g.address("n1", 0)
	g.code = g.registerStation(g.signIn(portal, "operator", printed), g.signIn(portal, "security", printed))
	g.signIn(portal, "shi", doctorAccount)
	g.run("v01", `join "$CODE"`, "fingerprint=")
	p := &patient{installation: in, readings: map[string]string{}}
	p.register()
	p.measure()
	g.run("n1", "config check", ": ok")
	g.renewKit()
	g.run("n1", "backup prove", `"ok":true`)
	g.rehearse()

	for _, order := range [][]string{{"n3", "n2", "n1"}, {"n1", "n3", "n2"}} {
		g.disaster(p.measure, allNodes...)
		for _, node := range order {
			g.run(node, "recover --name", node+" is restored")
		}
		for _, node := range order {
			g.run(node, "start", "running")
		}
		p.measure()
	}
	g.disaster(p.measure, "n1")
	g.run("n1", "recover --kit", "The county is running")
	g.join("n3", "n2")
	for _, prefix := range []string{"certs list", "certs renew", "stop", "start"} {
		g.run("n2", prefix, "")
	}
	p.measure()
	g.run("n1", "restore report", "{")
	g.run("n1", "restore resume", "Connectors are resumed")
	g.run("n1", "doctor", "")
	for line, ran := range g.ran {
		if !ran {
			t.Errorf("never run: xyctl %s", line)
		}
	}
}

func (p *patient) register() {
	p.desk = p.enter(p.address("v01", 1))
	page := p.submit(p.desk, "/identity/register", "/do/identity.register", "name=王样例 type= number= sex=1 birth=1950-02-03")
	p.id = strings.Split(strings.TrimPrefix(page.URL.Path, "/identity/person/"), "/")[0]
	p.submit(p.desk, "/identity/person/"+p.id+"/consent/health", "/do/identity.consent", "")
}

// enter signs the doctor in, as soon as that machine can.
func (p *patient) enter(address string) *formclient.Browser {
	b, err := formclient.NewBrowser(address)
	p.check(err)
	p.Cleanup(b.Close)
	p.eventually("sign in at "+address, func() error {
		_, err := b.SignIn(p.Context(), "shi", "Chosen-by-me-1")
		return err
	})
	return b
}
